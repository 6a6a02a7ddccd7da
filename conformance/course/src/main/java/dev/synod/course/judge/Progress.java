package dev.synod.course.judge;

import dev.synod.explore.search.Faults;
import dev.synod.explore.search.Goal;
import dev.synod.explore.search.SearchResult;
import dev.synod.explore.search.StatePredicates;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.values.NodeId;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Every simulated run reaches its goal, whichever steps lead there. */
@NullMarked
final class Progress implements Judge {

    private static final String GOALS = "goals";
    private static final String EACH = "each";
    private static final String NOT_DONE = "the algorithm has not finished";

    @Override
    public Set<String> settings() {
        Set<String> settings = new HashSet<>(ObservedRun.SETTINGS);
        settings.remove(Runs.RARE);
        settings.addAll(List.of(GOALS, EACH, ObservedRun.DONE, ObservedRun.DOWN, Searches.RUNS, "sizes"));
        return settings;
    }

    @Override
    public Finding judge(Case one) {
        if (!hasGoal(one)) {
            throw one.settings().wrong("no goal, so nothing is graded", "\"goals\", \"each\" or \"done\"", "add one");
        }
        Searches.checkRequested(one.settings());
        return unfinished(one, ObservedRun.all(one))
                .or(() -> unfinished(one, one.settings().flag(ObservedRun.DOWN) ? ObservedRun.withNodesDown(one) : Stream.empty()))
                .or(() -> deadlock(one)).orElseGet(() -> Finding.right("Every run reaches its goal."));
    }

    private static Optional<Finding> unfinished(Case one, Stream<ObservedRun<?>> runs) {
        return runs.map(run -> unfinished(one, run)).flatMap(Optional::stream).findFirst();
    }

    /** Searches for a state in which no step is possible and the goal is not reached. */
    private static Optional<Finding> deadlock(Case one) {
        if (!one.settings().has(Searches.RUNS)) {
            return Optional.empty();
        } else if (!one.settings().has(GOALS) && !one.settings().flag(ObservedRun.DONE)) {
            throw one.settings().wrongValue(Searches.RUNS, "a search without a goal", "\"goals\" or \"done\" beside it");
        }
        SearchResult result = Searches.of(one, Searches.instances(one, one.algorithm(), Searches.seed(one)))
                .faults(new Faults(false, false))
                .goal(instance -> goal(one, instance)).run((int) one.settings().number(Searches.RUNS, 0));
        return Searches.wrong(one, result, "nothing more can happen, and ");
    }

    private static <S extends Record> Goal goal(Case one, Ensemble<S, ?> instance) {
        Optional<StatePredicates> goals = Optional.of(GOALS).filter(one.settings()::has)
                .map(name -> Searches.predicates(one, instance, name));
        return new Goal() {
            @Override
            @SuppressWarnings("unchecked") // They are the states of this instance.
            public Optional<String> whenStuck(List<? extends Record> states, Set<Integer> traitors) {
                return one.settings().flag(ObservedRun.DONE) && !instance.algorithm().done((List<S>) states) ? Optional.of(NOT_DONE + ".")
                        : goals.flatMap(all -> all.violated(states, traitors)).map(goal -> goal + " is false.");
            }
        };
    }

    /** Returns whether the criterion says what a run must achieve. */
    static boolean hasGoal(Case one) {
        return !one.settings().texts(GOALS, List.of()).isEmpty() || !one.settings().map(EACH).isEmpty()
                || one.settings().flag(ObservedRun.DONE);
    }

    /** Returns what a run has not achieved at its end; empty if it has reached its goal. */
    static Optional<Finding> unfinished(Case one, ObservedRun<?> run) {
        String end = run.result().ending() == SimulationResult.Ending.QUIET ? "nothing more can happen"
                : "the run is stopped after " + run.result().events() + " steps";
        return run.failure()
                .or(() -> run.violatedAtEnd(GOALS).map(goal -> goal + " is false").or(() -> tooRare(one, run))
                        .or(() -> Optional.of(NOT_DONE).filter(text -> one.settings().flag(ObservedRun.DONE)
                                && run.result().ending() != SimulationResult.Ending.DONE))
                        .map(what -> run.wrong(end + ", and " + what + ".")));
    }

    private static Optional<String> tooRare(Case one, ObservedRun<?> run) {
        for (Map.Entry<String, String> least : one.settings().map(EACH).entrySet()) {
            if (!run.result().actions().containsKey(least.getKey()) || !least.getValue().matches("\\d{1,9}")) {
                throw one.settings().wrongValue(EACH, least.toString(), "an action and how often each node takes it at least");
            }
            for (NodeId node : run.up()) {
                long count = run.count(node, least.getKey());
                if (count < Integer.parseInt(least.getValue())) {
                    return Optional.of(node + " has taken " + least.getKey() + " " + count + " of " + least.getValue() + " times");
                }
            }
        }
        return Optional.empty();
    }
}
