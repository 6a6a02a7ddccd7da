package dev.synod.explore.search;

import dev.synod.runtime.simulation.ManualRun;
import dev.synod.runtime.system.Chance;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The adversarial schedules of a {@link ScheduleSearch}, one at a time and from any point of a run. */
@NullMarked
public final class RandomSchedules<S extends Record> {
    /** The steps of a run for each node; the lengths take turns. */
    private static final int[] LENGTHS = {15, 25, 40};
    private static final List<Strategy> STRATEGIES = List.of(Strategy.values());

    private final LocalSteps<S> steps;
    private final Chance chance;
    private int made;

    /** Prepares the runs that continue a given one. */
    public RandomSchedules(ManualRun<S, ?> start, long seed) {
        steps = new LocalSteps<>(start);
        chance = new Chance(seed);
    }

    /** Returns the steps of a further run. */
    public List<Move<S>> next() {
        Strategy strategy = STRATEGIES.get(made % STRATEGIES.size());
        int length = LENGTHS[made % LENGTHS.length] * steps.ensemble().nodes().size();
        Execution<S> run = new Execution<>(steps);
        Scheduler<S> scheduler = new Scheduler<>(run, strategy, Faults.ALL, length, chance.split("run " + made++));
        while (run.path().size() < length) {
            Optional<Move<S>> move = scheduler.next();
            if (move.isEmpty()) {
                break;
            }
            run.take(move.get());
        }
        return run.path();
    }

    /** Returns the run that takes the same actions with the same arguments, without those that are then disabled. */
    public List<Move<S>> possible(List<Move<S>> moves) {
        Execution<S> run = new Execution<>(steps);
        moves.forEach(move -> run.like(move).ifPresent(run::take));
        return run.path();
    }
}
