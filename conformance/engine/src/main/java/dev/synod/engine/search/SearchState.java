package dev.synod.engine.search;

import dev.synod.engine.Evaluator;
import dev.synod.engine.compile.Anomalies;
import dev.synod.engine.model.Model;
import dev.synod.engine.value.EvalException;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.Step;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the workers of one search share. */
@NullMarked
final class SearchState implements AutoCloseable {
    /** The fingerprints may take this share of the memory, and each of the two levels that exist at a time that share. */
    private static final double FOR_FINGERPRINTS = 0.62;
    private static final double FOR_A_LEVEL = 0.05;

    final Model model;
    final SearchOptions options;
    final Fingerprints seen = new Fingerprints();
    final PathLog paths;
    final Anomalies anomalies = new Anomalies();
    final AtomicLong generated = new AtomicLong();
    final AtomicLong distinct = new AtomicLong();
    final AtomicLong expanded = new AtomicLong();
    final AtomicReference<@Nullable Stop> stop = new AtomicReference<>();
    /** The level of the states that are being expanded; 0 while the initial states are found. */
    volatile int depth;
    private final long start = System.nanoTime();
    private final StateCodec codec;

    SearchState(Model model, SearchOptions options) {
        this.model = model;
        this.options = options;
        paths = new PathLog(options);
        codec = new StateCodec(model.engine().variables().size());
    }

    synchronized void descend(int levels) {
        depth += levels;
    }

    LevelQueue newLevel() {
        return new LevelQueue(options, codec, (long) (options.memoryBytes() * FOR_A_LEVEL));
    }

    /** Returns an evaluator that keeps the time limit. */
    Evaluator evaluator() {
        Evaluator evaluator = new Evaluator(model.engine());
        evaluator.watch().checkModel(anomalies);
        if (options.limit() != null) {
            evaluator.watch().limit(options.limit().toNanos());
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
                            new EvalException("the assumption cannot be evaluated: " + e.getMessage()).at(at));
                }
            }
        }
    }

    Duration elapsed() {
        return Duration.ofNanos(System.nanoTime() - start);
    }

    boolean isLate() {
        return options.limit() != null && elapsed().compareTo(options.limit()) >= 0;
    }

    /** Throws a {@link Stop} if the search must end. */
    void checkpoint() {
        Stop known = stop.get();
        if (known != null) {
            throw known;
        } else if (seen.bytes() > options.memoryBytes() * FOR_FINGERPRINTS) {
            throw new Stop(SearchResult.Verdict.OUT_OF_MEMORY, "the fingerprints of the states fill the memory", List.of());
        }
    }

    SearchResult.Counts counts() {
        long found = distinct.get();
        return new SearchResult.Counts(generated.get(), found, Math.max(0, found - expanded.get()), depth);
    }

    @Override
    public void close() {
        paths.close();
    }
}
