package dev.synod.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.model.Model;
import dev.synod.engine.search.SearchResult.Verdict;
import dev.synod.engine.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Checks safety on random behaviours of a model. Each behaviour is drawn from the seed and its own number, and the failure with the least
 * number is reported, so the verdict and the counterexample do not depend on the number of workers.
 */
@NullMarked
public final class RandomSearch {
    private final SearchState search;
    private final int depth;
    private final long seed;
    private final Consumer<List<State>> passed;
    private final AtomicLong nextNumber = new AtomicLong();
    /** The number of the first behaviour that has failed, or else the number of behaviours. */
    private volatile long endNumber;
    private Stop end = new Stop(Verdict.SAFE, "", List.of());

    private RandomSearch(SearchState search, long behaviours, int depth, long seed, Consumer<List<State>> passed) {
        this.search = search;
        this.passed = passed;
        this.endNumber = behaviours;
        this.depth = depth;
        this.seed = seed;
    }

    /** Takes some behaviours of at most so many steps. The verdict is {@code SAFE} if none of them violates anything. */
    public static SearchResult run(Model model, SearchOptions options, long behaviours, int depth, long seed) throws InterruptedException {
        return run(model, options, behaviours, depth, seed, behaviour -> { });
    }

    /** Does the same, and passes on each behaviour that violates nothing. With one worker they come in the order of their numbers. */
    public static SearchResult run(Model model, SearchOptions options, long behaviours, int depth, long seed,
            Consumer<List<State>> passed) throws InterruptedException {
        return Supervisor.run(model, options, (search, pool) -> new RandomSearch(search, behaviours, depth, seed, passed).run(pool));
    }

    private SearchResult run(ExecutorService pool) {
        try {
            SimulationWorker first = new SimulationWorker(search);
            List<State> initial = first.initialStates();
            new WorkerThreads(pool).run(search.options.workers(), i -> work(i == 0 ? first : new SimulationWorker(search), initial));
        } catch (Stop e) {
            endAt(-1, e);
        }
        return new SearchResult(end.verdict, end.reason, end.last, -1, search.counts(), Map.of(), end.failure, search.anomalies);
    }

    private void work(SimulationWorker worker, List<State> initial) {
        for (long number = nextNumber.getAndIncrement(); number < endNumber; number = nextNumber.getAndIncrement()) {
            try {
                passed.accept(worker.walk(initial, depth, new Random(Value.mix(Value.mix(seed) + number))));
            } catch (Stop e) {
                endAt(number, e);
            }
        }
    }

    /** The time limit does not replace a failure, although it may cut short an earlier behaviour. */
    private synchronized void endAt(long number, Stop stop) {
        boolean hasFailed = end.verdict != Verdict.SAFE && end.verdict != Verdict.OUT_OF_TIME;
        if (!hasFailed || number < endNumber && stop.verdict != Verdict.OUT_OF_TIME) {
            endNumber = number;
            end = stop;
        }
    }
}
