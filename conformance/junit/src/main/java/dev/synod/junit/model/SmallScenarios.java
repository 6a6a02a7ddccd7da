package dev.synod.junit.model;

import dev.synod.engine.State;
import dev.synod.engine.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Lists the smallest scenarios for two threads: one call against one, and then one against two. Most races need no more, and the scheduler
 * gets much further in them than in long scenarios. Of those that differ only by a renaming of the arguments, one is kept.
 */
@NullMarked
final class SmallScenarios {
    private static final int STARTS_OF_PAIRS = 100;
    private static final int STARTS_OF_TRIPLES = 8;
    static final int CALLS_OF_AN_ACTION = 4;

    /** A scenario whose threads have no calls yet, with a state in which they may start. */
    private record Start(Scenario scenario, State state) {
        boolean isInitial() {
            return scenario.calls().isEmpty();
        }
    }

    private final DrivenModel model;
    private final int most;
    private final Map<State, List<Call>> calls = new HashMap<>();
    private final Map<List<Object>, Scenario> byShape = new LinkedHashMap<>();

    /** Takes the most scenarios to list. */
    SmallScenarios(DrivenModel model, int most) {
        this.model = model;
        this.most = most;
    }

    /** Returns the scenarios, the smallest first, given the most calls of a thread. */
    List<Scenario> list(int callsOfAThread) {
        List<Start> starts = starts();
        starts.forEach(start -> addAll(start, false));
        if (callsOfAThread > 1) {
            starts.stream().limit(STARTS_OF_TRIPLES).forEach(start -> addAll(start, true));
        }
        return List.copyOf(byShape.values());
    }

    /** Returns the shortest ways to the states nearest to the initial ones. */
    private List<Start> starts() {
        List<Start> starts = new ArrayList<>();
        Set<State> reached = new HashSet<>();
        for (Call call : model.transitions.enabled(List.of(), true)) {
            model.transitions.after(List.of(), call).stream().limit(1).filter(reached::add)
                    .forEach(state -> starts.add(new Start(Scenario.empty(call, 2), state)));
        }
        for (int i = 0; i < starts.size() && starts.size() < STARTS_OF_PAIRS; i++) {
            Start start = starts.get(i);
            for (Call call : calls(start.state())) {
                Scenario longer = start.scenario().plus(Scenario.BEFORE, call);
                State next = after(start.state(), call);
                if (!reached.contains(next) && new Interleavings(model, longer).problem() == null) {
                    reached.add(next);
                    starts.add(new Start(longer, next));
                }
            }
        }
        return starts.stream().limit(STARTS_OF_PAIRS).toList();
    }

    private void addAll(Start start, boolean three) {
        State state = start.state();
        for (Call first : calls(state)) {
            if (byShape.size() == most || !isEnabled(state, first)) {
                continue;
            }
            State next = after(state, first);
            for (Call other : Stream.concat(calls(state).stream(), calls(next).stream()).distinct().toList()) {
                Scenario pair = start.scenario().plus(1, first).plus(2, other);
                if (three) {
                    calls(next).stream().filter(second -> isEnabled(next, second) && (isEnabled(state, other) || isEnabled(next, other)))
                            .forEach(second -> add(List.of(start.isInitial(), renamed(first, other, second)), pair.plus(1, second)));
                } else {
                    add(List.of(start.isInitial(), new HashSet<>(List.of(shape(state, first, other), shape(state, other, first)))), pair);
                }
            }
        }
    }

    /** Two calls are tried again in a state where they act otherwise on each other, such as where they compete for the last item. */
    private List<Object> shape(State state, Call first, Call second) {
        State next = after(state, first);
        return List.of(renamed(first, second), isEnabled(next, second), after(next, second).equals(next));
    }

    private static List<Object> renamed(Call... some) {
        List<Value> arguments = Arrays.stream(some).flatMap(call -> call.arguments().stream()).toList();
        return List.of(Arrays.stream(some).map(Call::action).toList(), arguments.stream().map(arguments::indexOf).toList());
    }

    private void add(List<Object> shape, Scenario scenario) {
        if (byShape.size() < most && !byShape.containsKey(shape) && new Interleavings(model, scenario).problem() == null) {
            byShape.put(shape, scenario);
        }
    }

    private List<Call> calls(State state) {
        return calls.computeIfAbsent(state, key -> {
            Map<String, Integer> taken = new HashMap<>();
            return model.guards.callable(key, true).stream()
                    .filter(call -> taken.merge(call.action(), 1, Integer::sum) <= CALLS_OF_AN_ACTION).toList();
        });
    }

    boolean isEnabled(State state, Call call) {
        return !model.transitions.outcomes(List.of(state), call).isEmpty();
    }

    State after(State state, Call call) {
        return model.transitions.after(List.of(state), call).stream().findFirst().orElse(state);
    }
}
