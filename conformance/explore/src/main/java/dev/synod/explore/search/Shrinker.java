package dev.synod.explore.search;

import dev.synod.runtime.FailedMachineException;
import dev.synod.runtime.Ways;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Shortens a failing run by leaving out steps, in ever smaller blocks. A later step that is then impossible is left out too. */
@NullMarked
public final class Shrinker {
    private static final int MOST_ATTEMPTS = 1_500;
    private static final int MOST_SHORT_RUNS = 1_000;

    private Shrinker() {
    }

    /**
     * Returns a run that fails too and is no longer.
     *
     * @param failsAfter the number of steps after which a run fails; negative if it does not
     */
    static <S extends Record> Execution<S> shrink(LocalSteps<S> steps, List<Move<S>> failing, ToIntFunction<Execution<S>> failsAfter) {
        return execution(steps, shorten(failing, fewer -> {
            Execution<S> run = new Execution<>(steps);
            fewer.forEach(move -> run.like(move).ifPresent(run::take));
            int length = failsAfter.applyAsInt(run);
            return length < 0 ? Optional.empty() : Optional.of(List.copyOf(run.path().subList(0, length)));
        }));
    }

    /**
     * Returns a run of any kind that is no longer.
     *
     * @param attempt returns the run that some of the steps give, if it is as good
     */
    public static <M> List<M> shorten(List<M> found, Function<List<M>, Optional<List<M>>> attempt) {
        List<M> best = List.copyOf(found);
        int attempts = 0;
        int block = Math.max(1, best.size() / 2);
        while (block > 0 && attempts < MOST_ATTEMPTS) {
            int before = best.size();
            for (int from = best.size() - block; from >= 0 && attempts++ < MOST_ATTEMPTS; from = Math.min(from, best.size()) - block) {
                List<M> fewer = new ArrayList<>(best);
                fewer.subList(from, from + block).clear();
                best = attempt.apply(fewer).orElse(best);
            }
            block = block == 1 && best.size() < before ? 1 : block / 2;
        }
        return best;
    }

    /**
     * Searches breadth first, within a limit and without faults, for a failing run that is shorter than a given one. Leaving out steps
     * cannot find one that needs other steps.
     */
    static <S extends Record> Execution<S> shortest(LocalSteps<S> steps, Execution<S> failing, Predicate<Execution<S>> fails) {
        List<List<Move<S>>> paths = new ArrayList<>(List.of(List.of()));
        try {
            for (int i = 0; i < paths.size() && paths.get(i).size() < failing.path().size(); i++) {
                Execution<S> run = execution(steps, paths.get(i));
                if (i > 0 && fails.test(run)) {
                    return run;
                } else if (paths.size() < MOST_SHORT_RUNS) {
                    run.offers().stream().filter(offer -> offer.choice().way.kind() == Ways.Kind.HONEST)
                            .flatMap(offer -> run.effective(offer).stream())
                            .forEach(move -> paths.add(Stream.concat(run.path().stream(), Stream.of(move)).toList()));
                }
            }
            return failing;
        } catch (FailedMachineException anotherBug) {
            return failing;
        }
    }

    private static <S extends Record> Execution<S> execution(LocalSteps<S> steps, List<Move<S>> path) {
        Execution<S> run = new Execution<>(steps);
        path.forEach(run::take);
        return run;
    }
}
