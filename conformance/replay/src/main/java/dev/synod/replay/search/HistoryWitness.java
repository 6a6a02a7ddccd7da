package dev.synod.replay.search;

import dev.synod.engine.State;
import dev.synod.engine.value.EvalException;
import dev.synod.replay.history.History;
import dev.synod.replay.history.Linearized;
import dev.synod.replay.history.Linearizer;
import dev.synod.replay.history.Sequential;
import dev.synod.replay.source.SpecException;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Guesses a behaviour for a trace in which each node logs invocations and responses in turn, and each call takes effect in one hidden step.
 * The three steps of a call that runs alone are its sequential specification. The guess counts only if all events can then be taken as
 * usual.
 */
@NullMarked
final class HistoryWitness implements Sequential<State> {
    private static final int MOST_STATES = 64;
    private static final int[] NO_PLACES = {};
    private static final long[] NO_CHANGES = {};

    private final WitnessSteps steps;
    /** The arguments that all hidden steps have. */
    private final Map<String, dev.synod.engine.value.Value> part;
    /** For each kind of invocation, one response of each kind that it got. A call without a response may have had any of them. */
    private final Map<Object, Map<Object, Integer>> responses = new HashMap<>();
    private final Map<Integer, Boolean> givenUp = new HashMap<>();
    private final int[] kinds;
    private final List<State> initial;
    private final History history;
    private final List<List<Value>> values = new ArrayList<>();

    private HistoryWitness(WitnessSteps steps, Map<String, dev.synod.engine.value.Value> part, List<State> initial,
            List<TraceEvent> events, List<History.Interval> calls) {
        this.part = part;
        this.steps = steps;
        this.initial = initial;
        history = History.of(calls, 0);
        kinds = kinds(history.size());
        for (int call = 0; call < history.size(); call++) {
            if (!history.isPending(call)) {
                responses.computeIfAbsent(steps.kind(history.start(call)), kind -> new LinkedHashMap<>())
                        .putIfAbsent(steps.kind(history.end(call)), history.end(call));
            }
            values.add(IntStream.of(history.start(call), history.end(call)).filter(at -> at < events.size()).mapToObj(events::get)
                    .flatMap(event -> Objects.requireNonNullElse(event.args(), Map.<String, Value>of()).values().stream()
                            .filter(value -> !value.equals(Value.of(event.node()))))
                    .flatMap(value -> value instanceof Value.Rec record ? record.fields().values().stream() : Stream.of(value)).toList());
        }
    }

    /** Returns the end of a behaviour that explains all events; null if the trace is of another kind, or if none was found. */
    static WitnessSearch.@Nullable Node find(WitnessSteps steps, Map<String, dev.synod.engine.value.Value> part, List<State> initial,
            List<TraceEvent> events, int effort, Function<Linearizer<State>, @Nullable Linearized<State>> guess) {
        List<History.Interval> calls = new ArrayList<>();
        Map<String, Integer> open = new HashMap<>();
        Map<String, Boolean> invokes = new HashMap<>();
        for (int at = 0; at < events.size(); at++) {
            TraceEvent event = events.get(at);
            Integer call = open.remove(event.node());
            if (event.action() == null || !event.state().isEmpty()
                    || invokes.computeIfAbsent(event.action(), action -> call == null) != (call == null)) {
                return null;
            } else if (call == null) {
                open.put(event.node(), calls.size());
                calls.add(new History.Interval(event.node(), at, History.PENDING));
            } else {
                calls.set(call, new History.Interval(event.node(), calls.get(call).start(), at));
            }
        }
        HistoryWitness witness = new HistoryWitness(steps, part, initial, events, calls);
        try {
            Linearized<State> order = guess.apply(new Linearizer<>(witness.history, witness, effort));
            return order == null ? null : witness.follow(order);
        } catch (SpecException | TraceFormatException | SearchEnd | EvalException e) {
            // The guess takes events out of their order. The usual search reports what is wrong, if it gets there.
            return null;
        }
    }

    @Override
    public List<State> initial() {
        return initial;
    }

    @Override
    public List<Value> values(int call) {
        return values.get(call);
    }

    @Override
    public Object kind(int call) {
        return List.of(steps.kind(history.start(call)), history.isPending(call) ? "" : steps.kind(history.end(call)));
    }

    /** A client has given up if its second event is allowed without a hidden step. */
    @Override
    public boolean mayBeLeftOut(int call) {
        return givenUp.computeIfAbsent(kinds[call], first -> taken(history.start(first), initial.get(0)).stream()
                .anyMatch(invoked -> !taken(history.end(first), invoked).isEmpty()));
    }

    @Override
    public List<State> after(State state, int call) {
        int start = history.start(call);
        List<State> effects = new ArrayList<>();
        taken(start, state).forEach(invoked -> steps.hiddenOf(start, part, invoked, (to, action, places) -> effects.add(to)));
        return effects.stream().flatMap(effect -> answered(call, effect).stream()).toList();
    }

    /** Returns the states after the response of a call. */
    private List<State> answered(int call, State from) {
        if (!history.isPending(call)) {
            return taken(history.end(call), from);
        }
        List<State> found = new ArrayList<>();
        Iterator<Integer> others = responses.getOrDefault(steps.kind(history.start(call)), Map.of()).values().iterator();
        while (found.isEmpty() && others.hasNext()) {
            steps.eventBy(history.start(call), others.next(), from, (to, action, places) -> found.add(to));
        }
        return found;
    }

    private List<State> taken(int event, State from) {
        List<State> found = new ArrayList<>();
        steps.event(event, from, (to, action, places) -> found.add(to));
        return found;
    }

    /** Takes the events, and the hidden step of each call as late as its place in the order allows. */
    private WitnessSearch.@Nullable Node follow(Linearized<State> order) {
        List<Integer> calls = order.calls();
        State first = order.prefixes().get(0).state();
        List<WitnessSearch.Node> nodes = List.of(new WitnessSearch.Node(first, null, "", NO_PLACES, 0, NO_CHANGES));
        boolean[] done = new boolean[history.size()];
        Arrays.fill(done, true);
        calls.forEach(call -> done[call] = false);
        int next = 0;
        for (int event = 0; event < history.events() && !nodes.isEmpty(); event++) {
            while (history.at(event) < 0 && !done[~history.at(event)]) {
                int call = calls.get(next++);
                done[call] = true;
                nodes = advanced(nodes, ~history.start(call));
                nodes = nodes.size() == 1 ? nodes : nodes.stream().filter(node -> !answered(call, node.state()).isEmpty()).toList();
            }
            nodes = advanced(nodes, event);
        }
        return nodes.isEmpty() ? null : nodes.get(0);
    }

    /** Returns the steps by an event, or for its complement the hidden steps of its node. */
    private List<WitnessSearch.Node> advanced(List<WitnessSearch.Node> nodes, int event) {
        Map<State, WitnessSearch.Node> next = new LinkedHashMap<>();
        for (WitnessSearch.Node from : nodes) {
            WitnessSearch.Found found = (to, action, places) ->
                    next.putIfAbsent(to, new WitnessSearch.Node(to, from, action, places, event < 0 ? from.depth() + 1 : 0, NO_CHANGES));
            if (event < 0) {
                steps.hiddenOf(~event, part, from.state(), found);
            } else {
                steps.event(event, from.state(), found);
            }
        }
        return next.values().stream().limit(MOST_STATES).toList();
    }
}
