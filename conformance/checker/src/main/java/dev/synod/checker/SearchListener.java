package dev.synod.checker;

import dev.synod.engine.State;
import dev.synod.engine.search.SearchOptions;
import dev.synod.engine.search.SearchResult;
import dev.synod.spec.analysis.VacuityAnalysis;
import dev.synod.tlc.result.Progress;
import dev.synod.tlc.result.ProgressListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;

/** Reports the progress of a search, ends it at the model's own limit, and keeps the states that later analyses need. */
@NullMarked
final class SearchListener implements SearchOptions.Listener {
    private static final int MOST_KEPT = 32;

    private final ProgressListener progress;
    private final LongConsumer initial;
    private final OwnLimit limit;
    private final List<State> deepest = new ArrayList<>();
    private Optional<VacuityAnalysis.Reached> reached = Optional.empty();
    private boolean isNewLevel;

    SearchListener(ProgressListener progress, LongConsumer initial, OwnLimit limit) {
        this.progress = progress;
        this.initial = initial;
        this.limit = limit;
    }

    @Override
    public void accept(SearchResult.Counts counts) {
        progress.progress(new Progress(counts.depth(), counts.generated(), counts.distinct(), counts.queued()));
    }

    @Override
    public void initialStates(long count) {
        initial.accept(count);
    }

    @Override
    public boolean wantsEnd(Duration elapsed, int level) {
        return limit.isReached(elapsed, level);
    }

    @Override
    public synchronized void levelBegins() {
        isNewLevel = true;
    }

    @Override
    public boolean wantsStates() {
        return true;
    }

    @Override
    public synchronized void completed(VacuityAnalysis.Reached states) {
        reached = Optional.of(states);
    }

    synchronized Optional<VacuityAnalysis.Reached> reached() {
        return reached;
    }

    /** Takes a new state. */
    synchronized void found(State state) {
        if (isNewLevel) {
            deepest.clear();
            isNewLevel = false;
        }
        if (deepest.size() < MOST_KEPT) {
            deepest.add(state);
        }
    }

    /** Returns the first states of the last level that has any. */
    synchronized List<State> deepest() {
        return List.copyOf(deepest);
    }
}
