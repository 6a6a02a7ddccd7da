package dev.synod.junit.model;

import dev.synod.engine.State;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Adds a scenario for each pair of actions that are enabled together in some state, however far that is from the initial ones. */
@NullMarked
final class ActionPairs {
    private static final int MOST_STATES = 3_000;
    /** The most scenarios that are tried for a pair which the driver may be unable to race. */
    private static final int ATTEMPTS = 20;

    /**
     * Two actions, and how their calls meet.
     *
     * @param related  whether they have an argument in common
     * @param disables whether one disables the other
     */
    private record Pair(List<String> actions, boolean related, boolean disables) {}

    private record Start(Scenario scenario, State state) {}

    private final DrivenModel model;
    private final SmallScenarios small;
    private final Set<Pair> raced = new HashSet<>();
    private final Map<Pair, Integer> attempts = new LinkedHashMap<>();
    private final List<Scenario> added = new ArrayList<>();
    private int states;
    private boolean complete;

    /** Takes the scenarios that are run anyway. */
    ActionPairs(DrivenModel model, SmallScenarios small, List<Scenario> given) {
        this.model = model;
        this.small = small;
        given.stream().filter(scenario -> scenario.threads().stream().allMatch(calls -> calls.size() == 1)).forEach(this::note);
        try {
            search();
        } catch (EvalException e) {
            // The summary says how far the search came. A state that no scenario reaches must not fail the test.
        }
    }

    /** Returns the scenarios for the pairs that the given ones lack. */
    List<Scenario> scenarios() {
        return added;
    }

    /** Returns the end of a summary, which says what was not raced. */
    String gaps() {
        Set<String> missing = new TreeSet<>();
        attempts.keySet().stream().filter(pair -> !raced.contains(pair)).forEach(pair -> missing.add(String.join(" with ", pair.actions)));
        return (missing.isEmpty() ? "" : "; not raced where they compete: " + String.join(", ", missing))
                + (complete ? "" : "; pairs of actions were taken from the first " + states + " states");
    }

    private void note(Scenario scenario) {
        State state = model.transitions.after(List.of(), scenario.start()).iterator().next();
        for (Call call : scenario.parts().get(Scenario.BEFORE)) {
            state = small.after(state, call);
        }
        Call one = scenario.threads().get(0).get(0);
        Call other = scenario.threads().get(1).get(0);
        if (small.isEnabled(state, one) && small.isEnabled(state, other)) {
            raced.add(pair(state, one, other));
        }
    }

    private void search() {
        Deque<Start> left = new ArrayDeque<>();
        Set<State> reached = new HashSet<>();
        for (Call call : model.transitions.enabled(List.of(), true)) {
            model.transitions.after(List.of(), call).stream().limit(1).filter(reached::add)
                    .forEach(state -> left.add(new Start(Scenario.empty(call, 2), state)));
        }
        for (; !left.isEmpty() && states < MOST_STATES; states++) {
            LimitException.checkInterrupt();
            Start start = left.remove();
            List<Call> calls = enabled(start.state);
            for (int i = 0; i < calls.size(); i++) {
                Call call = calls.get(i);
                calls.subList(i, calls.size()).forEach(other -> race(start, call, other));
                State next = small.after(start.state, call);
                if (reached.size() <= MOST_STATES && reached.add(next)) {
                    left.add(new Start(start.scenario.plus(Scenario.BEFORE, call), next));
                }
            }
        }
        complete = left.isEmpty();
    }

    private List<Call> enabled(State state) {
        Map<String, Integer> taken = new HashMap<>();
        return model.transitions.enabled(List.of(state), true).stream()
                .filter(call -> taken.merge(call.action(), 1, Integer::sum) <= SmallScenarios.CALLS_OF_AN_ACTION).toList();
    }

    private void race(Start start, Call one, Call other) {
        Pair pair = pair(start.state, one, other);
        if (raced.contains(pair) || attempts.getOrDefault(pair, 0) == ATTEMPTS
                || !Scenario.empty(start.scenario.start(), 2).plus(1, one).plus(2, other).hasOwnCallers(model.driver)) {
            return;
        }
        attempts.merge(pair, 1, Integer::sum);
        Stream.of(start.scenario.plus(1, one).plus(2, other), start.scenario.plus(1, other).plus(2, one))
                .filter(scenario -> new Interleavings(model, scenario).problem() == null).findFirst().ifPresent(scenario -> {
                    raced.add(pair);
                    added.add(scenario);
                });
    }

    private Pair pair(State state, Call one, Call other) {
        return new Pair(Stream.of(one.action(), other.action()).sorted().toList(),
                !Collections.disjoint(one.arguments(), other.arguments()),
                !small.isEnabled(small.after(state, one), other) || !small.isEnabled(small.after(state, other), one));
    }
}
