package dev.synod.junit.model;

import dev.synod.engine.State;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Runs all interleavings of a scenario on the specification. A scenario is usable if each call is enabled whenever its thread can make it.
 * A concurrent call that blocks need be enabled in only one interleaving, and one that the driver can refuse in none.
 */
@NullMarked
final class Interleavings {
    private static final int MOST_POINTS = 30_000;

    /** A state, with the number of calls that each part has made. */
    private record Point(List<Integer> made, State state) {}

    private final DrivenModel model;
    private final Scenario scenario;
    private final Set<Point> reached = new LinkedHashSet<>();
    private final @Nullable String problem;

    Interleavings(DrivenModel model, Scenario scenario) {
        this(model, scenario, true);
    }

    /** Takes whether to stop at a call that must not be made. Otherwise that call waits. */
    Interleavings(DrivenModel model, Scenario scenario, boolean strict) {
        this.model = model;
        this.scenario = scenario;
        problem = !strict || scenario.hasOwnCallers(model.driver) ? explore(strict)
                : "two threads have the same @Caller, or one thread has two";
    }

    /** Returns why the scenario cannot be run; null if it can. */
    @Nullable String problem() {
        return problem;
    }

    /** Returns the states that some interleaving passes. */
    List<State> states() {
        return reached.stream().map(Point::state).distinct().toList();
    }

    /** Returns the states in which a further call of a part could be made. */
    List<State> atEndOf(int part) {
        return reached.stream().filter(point -> isDone(point, part) && isActive(point, part)).map(Point::state).distinct().toList();
    }

    private @Nullable String explore(boolean strict) {
        // Once all threads have finished, Lincheck cannot tell that a call is blocked.
        if (strict && scenario.parts().get(scenario.after()).stream().anyMatch(call -> model.driver.blocks(call.action()))) {
            return "a call that may block is made after the threads have finished";
        }
        List<Integer> none = scenario.parts().stream().map(part -> 0).toList();
        model.transitions.after(List.of(), scenario.start()).forEach(state -> reached.add(new Point(none, state)));
        Deque<Point> left = new ArrayDeque<>(reached);
        Set<List<Integer>> enabled = new HashSet<>();
        while (!left.isEmpty()) {
            Point point = left.remove();
            for (int part = 0; part <= scenario.after(); part++) {
                if (isDone(point, part) || !isActive(point, part)) {
                    continue;
                }
                int index = point.made().get(part);
                Call call = scenario.parts().get(part).get(index);
                Set<State> after = model.transitions.after(List.of(point.state()), call);
                if (after.isEmpty() && model.guards.mustRefuse(point.state(), call)) {
                    after = model.transitions.withHiddenSteps(List.of(point.state()));
                }
                if (strict && after.isEmpty() && (part == Scenario.BEFORE || !model.driver.blocks(call.action()))) {
                    return call + " can be made while its action is disabled";
                } else if (!after.isEmpty()) {
                    enabled.add(List.of(part, index));
                    List<Integer> made = new ArrayList<>(point.made());
                    made.set(part, index + 1);
                    after.stream().map(state -> new Point(made, state)).filter(reached::add).forEach(left::add);
                }
            }
            if (reached.size() > MOST_POINTS) {
                return "its interleavings have more than " + MOST_POINTS + " states";
            }
        }
        return enabled.size() < scenario.calls().size() ? "some call is never enabled" : null;
    }

    private boolean isDone(Point point, int part) {
        return point.made().get(part) == scenario.parts().get(part).size();
    }

    /** Returns whether the parts that must finish before one have finished. */
    private boolean isActive(Point point, int part) {
        for (int earlier = 0; earlier < (part == scenario.after() ? part : Math.min(part, 1)); earlier++) {
            if (!isDone(point, earlier)) {
                return false;
            }
        }
        return true;
    }
}
