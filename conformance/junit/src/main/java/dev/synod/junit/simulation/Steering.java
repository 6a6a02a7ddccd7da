package dev.synod.junit.simulation;

import dev.synod.replay.result.Coverage;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the runs to continue with new faults. Uncovered branches of a specification may lie behind rare ones, so a run that took a rare
 * branch is continued from that moment. Each branch has a budget, which bounds the loss where nothing lies behind it.
 */
@NullMarked
final class Steering {
    /** A branch is rare if at most one in so many independent runs takes it. */
    private static final int RARE = 8;
    private static final int CONTINUATIONS = 60;

    private final Function<Schedule, @Nullable Coverage> coverageOf;
    private final Map<Integer, Branch> branches = new TreeMap<>();
    private int independentRuns;

    private static final class Branch {
        private final int index;
        private final int order;
        private Schedule first;
        private int independentRuns;
        private int continuations;

        Branch(int index, int order, Schedule first) {
            this.index = index;
            this.order = order;
            this.first = first;
        }
    }

    /** The function makes the run of a schedule, and returns what it covers; null if it has no step. */
    Steering(Function<Schedule, @Nullable Coverage> coverageOf) {
        this.coverageOf = coverageOf;
    }

    /** Notes a run, which is independent unless it continues a {@link #prefix}. */
    void add(Schedule schedule, Coverage coverage, boolean independent) {
        independentRuns += independent ? 1 : 0;
        List<Coverage.Place> places = coverage.places();
        for (int i = 0; i < places.size(); i++) {
            if (places.get(i).taken() > 0) {
                int order = branches.size();
                branches.computeIfAbsent(i, index -> new Branch(index, order, schedule)).independentRuns += independent ? 1 : 0;
            }
        }
    }

    /** Returns a schedule that ends as it takes the rare branch that was found last; empty if no such branch has a budget left. */
    Optional<Schedule> prefix() {
        return branches.values().stream()
                .filter(branch -> branch.independentRuns * RARE <= independentRuns && branch.continuations < CONTINUATIONS)
                .max(Comparator.comparingInt(branch -> branch.order)).map(branch -> {
                    if (branch.continuations++ == 0) {
                        branch.first = shortest(branch.first, branch.index);
                    }
                    return branch.first;
                });
    }

    /** Coverage does not say when a branch was taken, so the time is found by bisection. */
    private Schedule shortest(Schedule schedule, int branch) {
        long without = -1;
        long with = schedule.end();
        while (with - without > 1) {
            long middle = (without + with) / 2;
            Coverage coverage = coverageOf.apply(new Schedule(schedule.seed(), middle, schedule.events()));
            if (coverage != null && coverage.places().get(branch).taken() > 0) {
                with = middle;
            } else {
                without = middle;
            }
        }
        return new Schedule(schedule.seed(), with, schedule.events());
    }
}
