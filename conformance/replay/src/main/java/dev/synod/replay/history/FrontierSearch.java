package dev.synod.replay.history;

import dev.synod.replay.history.Configurations.Configuration;
import dev.synod.replay.history.Configurations.Guide;
import dev.synod.replay.history.Configurations.Step;
import dev.synod.replay.history.PendingCalls.Detour;
import dev.synod.replay.history.Sequential.Role;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Follows all linearizations of a history, event by event. Calls take effect only when a response needs them to. The package's description
 * says why each reduction loses nothing.
 */
@NullMarked
final class FrontierSearch<S> {
    private static final int ATTEMPTS = 50;

    private final History history;
    private final Sequential<S> specification;
    private final Effort effort;
    private final @Nullable Guide<S> beam;
    /** Whether calls may be reordered. Otherwise a pending call keeps a slot for ever, and no call has a role. */
    private final boolean reduces;
    private final boolean overwrites;
    private final int[] kinds;
    private final PendingCalls<S> pending;
    /** The open call in each slot. */
    private final int[] slots;
    private final BitSet open = new BitSet();
    private final BitSet reads = new BitSet();
    /** The open calls that are always allowed, if the history has an overwrite. */
    private final BitSet coverable = new BitSet();
    private List<Configuration<S>> frontier = new ArrayList<>();
    private int event;
    private final @Nullable GrowingCounter counter;
    /** The latest response for whose sake a configuration was dropped ahead of time. A refutation needs the events up to it. */
    private int foreseen;
    /** A configuration that explains the current response, but whose revision is too high for another call. */
    private @Nullable Configuration<S> overshot;
    private final RevisionLimits limits;

    FrontierSearch(History history, Sequential<S> specification, Effort effort) {
        this(history, specification, effort, null);
    }

    /** With a beam, only a linearization counts. */
    FrontierSearch(History history, Sequential<S> specification, Effort effort, @Nullable Guide<S> beam) {
        this.beam = beam;
        this.history = history;
        this.specification = specification;
        this.effort = effort;
        reduces = history.size() > 0 && specification.kind(0) != null && (beam != null || !history.hasTies());
        overwrites = IntStream.range(0, history.size()).anyMatch(call -> role(call) == Role.OVERWRITE);
        kinds = reduces ? specification.kinds(history.size()) : new int[0];
        pending = new PendingCalls<>(specification, effort, beam);
        limits = new RevisionLimits(history, specification);
        slots = new int[history.size()];
        counter = reduces ? GrowingCounter.of(history, specification) : null;
    }

    private Role role(int call) {
        return reduces ? specification.role(call) : Role.OTHER;
    }

    /** Returns the verdict. A refutation counts only if no alternative was {@linkplain Effort#dropped dropped}. */
    Linearizability<S> run() {
        specification.initial().forEach(state -> frontier.add(new Configuration<>(new Step<>(null, -1, 0, state), new BitSet(),
                new BitSet(), Usage.NONE)));
        return resume(0, frontier);
    }

    /** Starts at an event, with the frontier that another search had there. */
    Linearizability<S> resume(int first, List<Configuration<S>> configurations) {
        for (; event < first; event++) {
            if (history.at(event) >= 0) {
                start(history.at(event));
            } else {
                end(slotOf(~history.at(event)), List.of());
            }
        }
        frontier = configurations;
        for (; event < history.events(); event++) {
            if (beam != null) {
                beam.at(event, frontier);
            }
            int call = history.at(event);
            if (call >= 0) {
                start(call);
                continue;
            }
            int slot = slotOf(~call);
            List<Configuration<S>> reached = reach(slot);
            if (effort.isExhausted()) {
                return new Linearizability.Unknown<>(event);
            }
            end(slot, reached);
            if (frontier.isEmpty()) {
                return refuted(reached);
            }
        }
        Configuration<S> last = ending(frontier);
        List<Configuration<S>> reached = last == null ? reach(slots.length) : frontier;
        last = last == null ? ending(reached) : last;
        if (last != null && !effort.merges()) {
            return new Linearizability.Yes<>(order(last));
        }
        return last != null || effort.isExhausted() ? new Linearizability.Unknown<>(event) : refuted(reached);
    }

    private void start(int call) {
        if (reduces && history.isPending(call)) {
            pending.add(call);
            return;
        }
        int slot = open.nextClearBit(0);
        slots[slot] = call;
        open.set(slot);
        reads.set(slot, role(call) == Role.READ);
        coverable.set(slot, overwrites && (role(call) == Role.UPDATE || role(call) == Role.OVERWRITE));
    }

    private void end(int slot, List<Configuration<S>> reached) {
        frontier = new ArrayList<>();
        for (Configuration<S> each : reached) {
            if (each.satisfied.get(slot)) {
                frontier.add(new Configuration<>(each.last, with(each.taken, slot, false), with(each.satisfied, slot, false), each.usage));
            }
        }
        open.clear(slot);
        reads.clear(slot);
        coverable.clear(slot);
    }

    /** Returns the slot of a call; -1 if it is not open. */
    private int slotOf(int call) {
        int slot = open.nextSetBit(0);
        while (slot >= 0 && slots[slot] != call) {
            slot = open.nextSetBit(slot + 1);
        }
        return slot;
    }

    private @Nullable Configuration<S> ending(List<Configuration<S>> reached) {
        return reached.stream().filter(each -> specification.mayEnd(each.last.state)).findFirst().orElse(null);
    }

    private Linearizability<S> refuted(List<Configuration<S>> reached) {
        Configuration<S> high = overshot;
        if (high != null && beam == null) {
            foreseen = limits.missed(specification.revision(high.last.state), event + 1,
                    call -> slotOf(call) < 0 || !high.satisfied.get(slotOf(call)));
        }
        if (foreseen > event) {
            return new Linearizability.No<>(foreseen, List.of());
        }
        int shown = reduces ? 1 : ATTEMPTS;
        return new Linearizability.No<>(event, reached.stream().limit(effort.merges() ? 0 : shown).map(this::order).toList());
    }

    /** Lets open calls take effect in every order, until the one in a slot has. */
    private List<Configuration<S>> reach(int wanted) {
        Configurations<S> reached = new Configurations<>(coverable, effort, beam);
        overshot = null;
        if (counter != null) {
            counter.at(event);
        }
        frontier.forEach(each -> reached.add(withReads(each.last, each.taken, each.satisfied, each.usage)));
        for (int i = 0; i < reached.all().size() && !effort.isExhausted(); i++) {
            Configuration<S> from = reached.all().get(i);
            from.replaced = from.replaced || counter != null && isTooHigh(counter, (Long) from.last.state, from);
            if (!from.replaced && specification.revision(from.last.state) > limit(from)) {
                from.replaced = true;
                overshot = from.satisfied.get(wanted) ? from : overshot;
            }
            if (from.replaced || isOver(wanted, from)) {
                continue;
            }
            for (int slot = open.nextSetBit(0); slot >= 0; slot = open.nextSetBit(slot + 1)) {
                if (!isOver(slot, from) && isNext(slot, from)) {
                    take(slot, from, slot == wanted, reached);
                }
            }
        }
        reached.all().removeIf(each -> each.replaced);
        return reached.all();
    }

    /** Returns the greatest revision at which all calls that have not taken effect still can. */
    private long limit(Configuration<S> from) {
        long limit = limits.from(event);
        for (int slot = open.nextSetBit(0); slot >= 0; slot = open.nextSetBit(slot + 1)) {
            limit = from.satisfied.get(slot) ? limit : Math.min(limit, limits.of(slots[slot]));
        }
        return limit;
    }

    private boolean isTooHigh(GrowingCounter bounds, long value, Configuration<S> from) {
        int missed = bounds.missed(value, slots, open, from.satisfied);
        foreseen = Math.max(foreseen, missed);
        return missed >= 0;
    }

    private boolean isOver(int slot, Configuration<S> from) {
        return (reads.get(slot) ? from.satisfied : from.taken).get(slot);
    }

    /** Returns whether no other call has to come first: an earlier one of its thread, or an equal one that ends earlier. */
    private boolean isNext(int slot, Configuration<S> from) {
        int call = slots[slot];
        if (!reduces || !followsItsThread(call, from.satisfied)) {
            return followsItsThread(call, from.satisfied);
        }
        for (int other = open.nextSetBit(0); other >= 0; other = open.nextSetBit(other + 1)) {
            if (kinds[slots[other]] == kinds[call] && history.end(slots[other]) < history.end(call) && !isOver(other, from)
                    && from.satisfied.get(other) == from.satisfied.get(slot)) {
                return false;
            }
        }
        return true;
    }

    private boolean followsItsThread(int call, BitSet satisfied) {
        for (int earlier : history.before(call)) {
            if (history.end(earlier) >= event && slotOf(earlier) >= 0 && !satisfied.get(slotOf(earlier))) {
                return false;
            }
        }
        return true;
    }

    private boolean followsItsThread(Detour<S> detour, BitSet satisfied) {
        return detour.previous == null || followsItsThread(detour.call, satisfied) && followsItsThread(detour.previous, satisfied);
    }

    /** Lets a call take effect, at once and after each detour that it may need. */
    private void take(int slot, Configuration<S> from, boolean returns, Configurations<S> reached) {
        int call = slots[slot];
        S before = from.last.state;
        effort.spend(1);
        if (counter != null && counter.needs(call) != Long.MAX_VALUE && isTooHigh(counter, counter.needs(call), from)) {
            return;
        }
        boolean canWait = history.isPending(call) || !returns && role(call) != Role.OTHER && specification.isSink(before);
        for (S state : specification.after(before, call)) {
            if (!canWait || !state.equals(before)) {
                reached.add(after(from, slot, state));
            }
        }
        for (Detour<S> detour : pending.before(call, before, from.usage, Math.min(limit(from), specification.lastRevision(call)))) {
            effort.spend(1);
            for (S state : specification.after(detour.state, call)) {
                if ((beam == null || followsItsThread(detour, from.satisfied)) && !pending.canPostpone(detour, call, state)) {
                    reached.add(after(after(from, detour), slot, state));
                }
            }
        }
    }

    private Configuration<S> after(Configuration<S> from, int slot, S state) {
        BitSet satisfied = with(role(slots[slot]) == Role.OVERWRITE ? covering(from.satisfied) : from.satisfied, slot, true);
        return withReads(new Step<>(from.last, slots[slot], event, state), with(from.taken, slot, !reads.get(slot)), satisfied, from.usage);
    }

    private Configuration<S> after(Configuration<S> from, Detour<S> detour) {
        Deque<Detour<S>> calls = new ArrayDeque<>();
        for (Detour<S> each = detour; each.previous != null; each = each.previous) {
            calls.addFirst(each);
        }
        Step<S> last = from.last;
        // A merged detour also stands for others, which may overwrite.
        boolean covers = effort.merges();
        for (Detour<S> each : calls) {
            last = new Step<>(last, each.call, event, each.state);
            covers |= role(each.call) == Role.OVERWRITE;
        }
        return new Configuration<>(last, from.taken, covers ? covering(from.satisfied) : from.satisfied, detour.usage);
    }

    private BitSet covering(BitSet satisfied) {
        BitSet more = (BitSet) satisfied.clone();
        more.or(coverable);
        return more;
    }

    /** Returns a configuration in which every read that its state allows has taken effect. */
    private Configuration<S> withReads(Step<S> step, BitSet taken, BitSet before, Usage usage) {
        Step<S> last = step;
        BitSet satisfied = before;
        for (int slot = reads.nextSetBit(0); slot >= 0; slot = reads.nextSetBit(slot + 1)) {
            if (!satisfied.get(slot) && followsItsThread(slots[slot], satisfied)
                    && !specification.after(step.state, slots[slot]).isEmpty()) {
                last = new Step<>(last, slots[slot], event, step.state);
                satisfied = with(satisfied, slot, true);
            }
        }
        return new Configuration<>(last, taken, satisfied, usage);
    }

    /** Returns the calls of a configuration. One that has returned without being taken comes right before the overwrite that covered it. */
    private Linearized<S> order(Configuration<S> end) {
        Deque<Step<S>> steps = new ArrayDeque<>();
        BitSet placed = new BitSet();
        Step<S> first = end.last;
        for (; first.previous != null; first = first.previous) {
            steps.addFirst(first);
            placed.set(first.call);
        }
        Linearized<S> order = Linearized.from(first.state);
        int passed = 0;
        for (Step<S> step : steps) {
            for (; role(step.call) == Role.OVERWRITE && passed < step.event; passed++) {
                int call = history.at(passed);
                if (call >= 0 && !placed.get(call) && history.end(call) < event) {
                    order = order.then(call, specification.after(order.state(), call).get(0));
                }
            }
            order = order.then(step.call, step.state);
        }
        return order;
    }

    private static BitSet with(BitSet set, int bit, boolean value) {
        if (set.get(bit) == value) {
            return set;
        }
        BitSet copy = (BitSet) set.clone();
        copy.set(bit, value);
        return copy;
    }
}
