package dev.synod.replay.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.value.Value;
import dev.synod.replay.engine.values.StateSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * The calls of a history. Each client's events come by twos, one with which a call begins and one with which it ends, and in
 * between the call takes effect by a hidden step. What a call does is asked of the specification, in a state where nobody else
 * calls: this is the sequential specification of Herlihy and Wing, which nobody need write. Such states have numbers.
 *
 * <p>A specification may be of another kind. So what is found out here serves a guess, {@link Linearization}, and no more.
 */
public final class Calls {
    /** The number that stands for the state behind an impossible call. */
    static final int NONE = -1;
    /** The end of a call that never ends. */
    static final int NEVER = Integer.MAX_VALUE;

    /** Finds the states behind steps. */
    public interface Steps {
        /** Returns states behind an event, perhaps not all. */
        List<State> behind(DecodedEvent event, List<State> from);

        /** Returns states behind one hidden step of an owner, perhaps not all. */
        List<State> behindHidden(Value owner, List<State> from);
    }

    /** Calls that begin alike. */
    private static final class Beginning {
        private final DecodedEvent event;
        private final List<Kind> kinds = new ArrayList<>();
        /** The states in which the call has taken effect, by the state before the call. */
        private final Map<Integer, List<State>> effects = new HashMap<>();

        Beginning(DecodedEvent event) {
            this.event = event;
        }
    }

    /** Calls that begin and end alike. */
    private static final class Kind {
        private final Beginning beginning;
        private final DecodedEvent end;
        /** The number of the state behind the call, plus 2, by the state before it; 0 if it is not known yet. */
        private int[] after = {};
        private boolean optional;
        private int result = NONE;

        Kind(Beginning beginning, DecodedEvent end) {
            this.beginning = beginning;
            this.end = end;
        }
    }

    private final Steps steps;
    private final Value client;
    private final StateSet states = new StateSet();
    private final Map<State, Integer> numbers = new IdentityHashMap<>();
    private final List<Kind> kinds = new ArrayList<>();
    private final List<Integer> begins = new ArrayList<>();
    private final List<Integer> ends = new ArrayList<>();
    /** The call that begins with each event, or the complement of the one that ends with it. */
    private final int[] calls;
    private long asked;

    /**
     * @param reader  tells whose an event is
     * @param steps   for trying steps
     * @param first   a state in which nobody calls; it gets the number 0
     */
    public Calls(EventReader reader, Steps steps, State first, List<DecodedEvent> events) {
        this.steps = steps;
        client = reader.whose(events.get(0));
        number(first);
        calls = new int[events.size()];
        Map<String, Integer> open = new HashMap<>();
        for (int i = 0; i < calls.length; i++) {
            Integer call = open.remove(reader.whose(events.get(i)).toString());
            if (call == null) {
                call = begins.size();
                open.put(reader.whose(events.get(i)).toString(), call);
                begins.add(i);
                ends.add(NEVER);
                calls[i] = call;
            } else {
                ends.set(call, i);
                calls[i] = ~call;
            }
        }
        Map<Object, Beginning> beginnings = new HashMap<>();
        Map<Object, Kind> known = new HashMap<>();
        for (int i = 0; i < begins.size(); i++) {
            DecodedEvent begin = events.get(begins.get(i));
            DecodedEvent end = ends.get(i) == NEVER ? null : events.get(ends.get(i));
            Object how = reader.withoutOwner(begin);
            Beginning beginning = beginnings.computeIfAbsent(how, k -> new Beginning(reader.by(client, begin)));
            kinds.add(known.computeIfAbsent(List.of(how, end == null ? "" : reader.withoutOwner(end)),
                    k -> new Kind(beginning, end == null ? null : reader.by(client, end))));
        }
        for (Kind kind : known.values()) {
            if (kind.end != null) {
                kind.beginning.kinds.add(kind);
            }
            kind.optional = kind.end == null
                    || !steps.behind(kind.end, steps.behind(kind.beginning.event, List.of(first))).isEmpty();
        }
        known.values().forEach(kind -> after(kind, 0));
    }

    private int number(State state) {
        return numbers.computeIfAbsent(states.keep(state), k -> numbers.size());
    }

    int size() {
        return begins.size();
    }

    /** Returns the number of events. */
    int events() {
        return calls.length;
    }

    /** Returns the call that begins with an event, or the complement of the one that ends. */
    int at(int event) {
        return calls[event];
    }

    public int begin(int call) {
        return begins.get(call);
    }

    public int end(int call) {
        return ends.get(call);
    }

    /** Returns whether a call need not take effect, since no answer to it was seen. */
    boolean isOptional(int call) {
        return kinds.get(call).optional;
    }

    /** Returns the state behind a call that is made in a state, or {@link #NONE}. */
    int after(int call, int state) {
        asked++;
        return after(kinds.get(call), state);
    }

    /** Returns how often the state behind a call was asked for, as a measure of the cost. */
    long asked() {
        return asked;
    }

    /** Returns a state to which a call is known to lead from another, or {@link #NONE}. */
    int result(int call) {
        return kinds.get(call).result;
    }

    private int after(Kind kind, int state) {
        if (state >= kind.after.length) {
            kind.after = Arrays.copyOf(kind.after, state * 2 + 1);
        }
        if (kind.after[state] == 0) {
            int after = ask(kind, state);
            kind.after[state] = after + 2;
            kind.result = after == NONE || after == state ? kind.result : after;
        }
        return kind.after[state] - 2;
    }

    private int ask(Kind kind, int state) {
        if (kind.end == null) {
            // What nobody heard is what others heard who called alike.
            return kind.beginning.kinds.stream().mapToInt(other -> after(other, state)).filter(s -> s != NONE).findFirst()
                    .orElse(NONE);
        }
        List<State> behind = steps.behind(kind.end, kind.beginning.effects.computeIfAbsent(state, k ->
                steps.behindHidden(client, steps.behind(kind.beginning.event, List.of(states.list().get(state))))));
        return behind.isEmpty() ? NONE : number(behind.get(0));
    }
}
