package dev.synod.course.judge;

import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Every simulated run reaches its goal, whichever steps lead there. */
@NullMarked
final class Progress implements Judge {

    private static final String GOALS = "goals";
    private static final String EACH = "each";

    @Override
    public Set<String> settings() {
        Set<String> settings = new HashSet<>(ObservedRun.SETTINGS);
        settings.addAll(List.of(GOALS, EACH));
        return settings;
    }

    @Override
    public Finding judge(Case one) {
        if (!hasGoal(one)) {
            throw one.settings().wrong("no goal, so nothing is graded", "\"" + GOALS + "\" or \"" + EACH + "\"", "add one");
        }
        return ObservedRun.all(one).map(run -> unfinished(one, run)).flatMap(Optional::stream).findFirst()
                .orElseGet(() -> Finding.right("Every run reaches its goal."));
    }

    /** Returns whether the criterion says what a run must achieve. */
    static boolean hasGoal(Case one) {
        return !one.settings().texts(GOALS, List.of()).isEmpty() || !one.settings().map(EACH).isEmpty();
    }

    /** Returns what a run has not achieved at its end; empty if it has reached its goal. */
    static Optional<Finding> unfinished(Case one, ObservedRun<?> run) {
        String end = run.result().ending() == SimulationResult.Ending.QUIET ? "nothing more can happen"
                : "the run is stopped after " + run.result().events() + " steps";
        return run.failure()
                .or(() -> run.lastViolation(GOALS).map(found -> found.predicate() + " is false").or(() -> tooRare(one, run))
                        .map(what -> Finding.wrong(run.story(end + ", and " + what + "."))));
    }

    private static Optional<String> tooRare(Case one, ObservedRun<?> run) {
        for (Map.Entry<String, String> least : one.settings().map(EACH).entrySet()) {
            if (!run.result().actions().containsKey(least.getKey()) || !least.getValue().matches("\\d{1,9}")) {
                throw one.settings().wrongValue(EACH, least.toString(), "an action and how often each node takes it at least");
            }
            for (NodeId node : run.result().states().keySet()) {
                long count = run.count(node, least.getKey());
                if (count < Integer.parseInt(least.getValue())) {
                    return Optional.of(node + " has taken " + least.getKey() + " " + count + " of " + least.getValue() + " times");
                }
            }
        }
        return Optional.empty();
    }
}
