package dev.synod.course.judge;

import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.system.Bound;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Runs that reach their end need no more messages than the bound that the lab's provider states. */
final class Messages implements Judge {

    @Override
    public Set<String> settings() {
        Set<String> settings = new HashSet<>(ObservedRun.SETTINGS);
        settings.addAll(Set.of("goals", "each"));
        return settings;
    }

    @Override
    public Finding judge(Case one) {
        if (Progress.hasGoal(one) && one.settings().has(Runs.RARE)) {
            throw one.settings().wrong("\"rare\" beside a goal, with which no action has to occur", "only one of them", "remove \"rare\"");
        }
        AlgorithmProvider<?, ?> algorithm = one.algorithm();
        Bound bound = algorithm.bounds().stream()
                .filter(b -> b.cost() == Bound.Cost.MESSAGES && b.extreme() == Bound.Extreme.MOST).findFirst()
                .orElseThrow(() -> one.settings().wrong("a provider without a bound on messages", "bounds() with one", "state it there"));
        // Who sends nothing sends few messages: the work must have been done. Without a goal only conformance shows that.
        Optional<Finding> wrong = Progress.hasGoal(one) ? Optional.empty()
                : Runs.wrong(one, algorithm, Runs.schedules(algorithm, one.settings()));
        return wrong.or(() -> ObservedRun.all(one).map(run -> Progress.unfinished(one, run).or(() -> tooMany(run, bound)))
                        .flatMap(Optional::stream).findFirst())
                .orElseGet(() -> Finding.right("No run needs more than " + bound.formula() + " messages."));
    }

    private static Optional<Finding> tooMany(ObservedRun<?> run, Bound bound) {
        SimulationResult<?> result = run.result();
        int nodes = result.states().size();
        double most = bound.of().at(nodes, nodes * (nodes - 1));
        if (result.ending() == SimulationResult.Ending.STEPS || result.ending() == SimulationResult.Ending.STALLED) {
            return Optional.of(Finding.wrong(run.story("the run does not terminate, so its messages cannot be counted.")));
        }
        return result.sent() <= most ? Optional.empty() : Optional.of(Finding.wrong(run.story(String.format(Locale.ROOT,
                "%,d messages are sent; %s, which is %,.0f, are enough (%s).", result.sent(), bound.formula(), most, bound.source()))));
    }
}
