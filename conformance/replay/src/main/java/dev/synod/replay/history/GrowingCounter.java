package dev.synod.replay.history;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the results of calls say about a {@link Cell} that only grows: it was never above a value that a later call needs. */
@NullMarked
final class GrowingCounter {
    /** How many of the coming events are looked at. Further ones rarely say more. */
    private static final int AHEAD = 100;
    private static final long ANY = Long.MAX_VALUE;

    private final History history;
    private final long initial;
    /** What each call adds, and the value that it needs. */
    private final long[] amounts;
    private final long[] needs;
    /** For each event, what the calls that have ended before it have added. */
    private final long[] ended;
    /** The calls ahead that each allow less than those that end before them. */
    private final List<Integer> ahead = new ArrayList<>();
    private int event;

    private GrowingCounter(History history, long initial, long[] amounts, long[] needs) {
        this.history = history;
        this.initial = initial;
        this.amounts = amounts;
        this.needs = needs;
        ended = new long[history.events() + 1];
        for (int at = 0; at < history.events(); at++) {
            ended[at + 1] = ended[at] + (history.at(at) < 0 ? amounts[~history.at(at)] : 0);
        }
    }

    /** Returns null unless each call of a specification adds a fixed amount that is not negative. */
    static @Nullable GrowingCounter of(History history, Sequential<?> specification) {
        if (!(specification instanceof Cell cell && cell.adds() && cell.initial().get(0) instanceof Long initial)) {
            return null;
        }
        long[] amounts = new long[history.size()];
        long[] needs = new long[history.size()];
        for (int call = 0; call < amounts.length; call++) {
            Access access = cell.kind(call);
            needs[call] = access.required() instanceof Long needed ? needed : ANY;
            if (access.isAlways(Access.Change.ADD)) {
                amounts[call] = (Long) access.effect().operand();
            } else if (access.role() != Sequential.Role.READ) {
                amounts[call] = needs[call] != ANY && needs[call] >= initial && access.atPivot() instanceof Long after
                        ? after - needs[call] : -1;
            }
        }
        return Arrays.stream(amounts).allMatch(amount -> amount >= 0) ? new GrowingCounter(history, initial, amounts, needs) : null;
    }

    /** Returns the first response that needs less than was there when its call began, or more than was ever added; -1 if none does. */
    int impossibleResponse() {
        long[] least = new long[history.size()];
        long seen = initial;
        long most = initial;
        for (int at = 0; at < history.events(); at++) {
            int call = history.at(at);
            if (call >= 0) {
                least[call] = Math.max(seen, initial + ended[at]);
                most += amounts[call];
            } else if (needs[~call] != ANY && (needs[~call] < least[~call] || needs[~call] > most)) {
                return at;
            } else if (needs[~call] != ANY) {
                seen = Math.max(seen, needs[~call] + amounts[~call]);
            }
        }
        return -1;
    }

    /** Moves to an event. */
    void at(int next) {
        event = next;
        ahead.clear();
        long least = ANY;
        for (int at = event; at < Math.min(history.events(), event + AHEAD); at++) {
            int call = ~history.at(at);
            if (call >= 0 && needs[call] != ANY && history.start(call) > event && room(call) < least) {
                least = room(call);
                ahead.add(call);
            }
        }
    }

    /** Returns the most that the counter may hold now, without the open calls, if a call that starts later is to find its value. */
    private long room(int call) {
        return needs[call] - (ended[history.start(call)] - ended[event]);
    }

    /** Returns the value that a call needs; the greatest long if it needs none. */
    long needs(int call) {
        return needs[call];
    }

    /** Returns a response that is impossible once the counter has a value and some of the open calls have taken effect; -1 if none is. */
    int missed(long value, int[] slots, BitSet open, BitSet satisfied) {
        long withoutOpen = value;
        int first = Integer.MAX_VALUE;
        for (int slot = open.nextSetBit(0); slot >= 0; slot = open.nextSetBit(slot + 1)) {
            if (satisfied.get(slot)) {
                withoutOpen -= amounts[slots[slot]];
            } else if (needs[slots[slot]] < value) {
                first = Math.min(first, history.end(slots[slot]));
            }
        }
        for (int call : ahead) {
            if (withoutOpen > room(call)) {
                return Math.min(first, history.end(call));
            }
        }
        return first == Integer.MAX_VALUE ? -1 : first;
    }
}
