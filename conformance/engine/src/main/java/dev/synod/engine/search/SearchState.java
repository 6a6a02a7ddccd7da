package dev.synod.engine.search;

import dev.synod.engine.Evaluator;
import dev.synod.engine.compile.Anomalies;
import dev.synod.engine.model.Model;
import dev.synod.engine.value.EvalException;
import dev.synod.spec.limit.LimitClock;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.Step;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The counts of one search, and the signals between its threads. */
@NullMarked
final class SearchState {
    /** How long after its end a search may go on to finish the states that it is expanding, if it is to be saved. */
    static final Duration GRACE = Duration.ofSeconds(5);

    final Model model;
    final SearchOptions options;
    final Anomalies anomalies = new Anomalies();
    final HeapReserve reserve = new HeapReserve();
    final LongAdder generated = new LongAdder();
    final LongAdder distinct = new LongAdder();
    final LongAdder expanded = new LongAdder();
    /** Asks the workers to return after the states that they are expanding. */
    volatile boolean pauseWanted;
    volatile boolean isPaused;
    /** The end of the search, once it has been saved. */
    volatile @Nullable Stop suspension;
    /** The level of the states that are being expanded; 0 while the initial states are found. */
    volatile int depth;
    private final long start = System.nanoTime();
    private final LimitClock clock = LimitClock.current();
    private final long startOnClock = clock.nanos();
    private final AtomicReference<@Nullable Stop> stop = new AtomicReference<>();
    private volatile long savedAt = start;

    SearchState(Model model, SearchOptions options) {
        this.model = model;
        this.options = options;
    }

    synchronized void descend(int levels) {
        depth += levels;
    }

    /** Returns an evaluator that keeps the time limit. */
    Evaluator evaluator() {
        Evaluator evaluator = new Evaluator(model.engine());
        evaluator.watch().checkModel(anomalies);
        if (options.limit() != null) {
            evaluator.watch().limit(options.limit().minus(spent()).plus(options.saving() == null ? Duration.ZERO : GRACE).toNanos());
        }
        return evaluator;
    }

    /** Throws a {@link Stop} at the first assumption that is false or undefined. */
    void checkAssumptions(Evaluator evaluator) {
        for (Step statement : model.engine().spec().statements()) {
            if (statement.claim() instanceof Step.Assume assumed) {
                Position at = assumed.statement().position();
                try {
                    if (!evaluator.grants(assumed.statement())) {
                        throw Stop.ofAssumption(statement.position(), new EvalException("the assumption is false").at(at));
                    }
                } catch (EvalException e) {
                    throw !e.isOfSpecification() ? e : Stop.ofAssumption(statement.position(),
                            new EvalException.Undefined("the assumption cannot be evaluated: " + e.getMessage()).at(at));
                }
            }
        }
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    private Duration spent() {
        return Duration.ofNanos(clock.nanos() - startOnClock);
    }

    boolean isLate() {
        return options.limit() != null && spent().compareTo(options.limit()) >= 0;
    }

    boolean isCheckpointDue() {
        return options.saving() != null && System.nanoTime() - savedAt >= options.saving().period().toNanos();
    }

    void noteCheckpoint() {
        savedAt = System.nanoTime();
    }

    /** Ends the search, unless it has ended already. */
    void stop(Stop end) {
        stop.compareAndSet(null, end);
        pauseWanted = true;
    }

    /** Ends the search, after a checkpoint if it makes any. */
    void suspend(Stop end) {
        if (options.saving() == null) {
            stop(end);
        } else {
            suspension = end;
            pauseWanted = true;
        }
    }

    /** Ends the search if its listener says so. */
    void endIfWanted() {
        if (options.progress().wantsEnd(elapsed(), depth + 1)) {
            suspend(Stop.outOfTime());
        }
    }

    void throwIfStopped() {
        Stop known = stop.get();
        if (known != null) {
            throw known;
        }
    }

    /** Throws a {@link Stop} if the search is to end, at a point where it cannot be saved. */
    void throwIfSuspended() {
        throwIfStopped();
        Stop known = suspension;
        if (known != null) {
            throw known;
        }
    }

    SearchResult.Counts counts() {
        long found = distinct.sum();
        return new SearchResult.Counts(generated.sum(), found, Math.max(0, found - expanded.sum()), depth);
    }
}
