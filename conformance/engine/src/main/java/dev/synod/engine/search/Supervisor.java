package dev.synod.engine.search;

import dev.synod.engine.model.Model;
import dev.synod.engine.search.SearchResult.Verdict;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import org.jspecify.annotations.NullMarked;

/** Runs a search in a thread with a large stack, while the calling thread reports its progress and keeps its times. */
@NullMarked
final class Supervisor {
    private static final long STACK_BYTES = 64L << 20;
    private static final long POLL_MILLIS = 50;
    private static final int POLLS_BETWEEN_REPORTS = 20;

    private Supervisor() {
    }

    static ExecutorService threads(int count) {
        return Executors.newFixedThreadPool(count, task -> {
            Thread thread = new Thread(null, task, "synod-search", STACK_BYTES);
            thread.setDaemon(true);
            return thread;
        });
    }

    static SearchResult run(Model model, SearchOptions options, BiFunction<SearchState, ExecutorService, SearchResult> task)
            throws InterruptedException {
        ExecutorService pool = threads(options.workers());
        SearchState search = new SearchState(model, options);
        try {
            return await(search, pool.submit(() -> task.apply(search, pool)));
        } catch (ExecutionException e) {
            if (e.getCause() instanceof OutOfMemoryError) {
                return new SearchResult(Verdict.OUT_OF_MEMORY, "the search ran out of memory", List.of(), -1, search.counts(), Map.of());
            }
            throw new IllegalStateException(e.getCause());
        } finally {
            search.stop(Stop.outOfTime());
            pool.shutdownNow();
        }
    }

    private static SearchResult await(SearchState search, Future<SearchResult> result) throws ExecutionException, InterruptedException {
        for (int polls = 1; true; polls++) {
            try {
                return result.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (search.isLate()) {
                    search.suspend(Stop.outOfTime());
                } else if (polls % POLLS_BETWEEN_REPORTS == 0) {
                    search.options.progress().accept(search.counts());
                    search.endIfWanted();
                }
                if (search.options.saving() != null) {
                    search.reserve.keep();
                }
                if (search.isCheckpointDue()) {
                    search.pauseWanted = true;
                }
            } catch (InterruptedException e) {
                if (search.options.saving() != null) {
                    search.suspend(Stop.outOfTime());
                    awaitCheckpoint(search, result);
                }
                throw e;
            }
        }
    }

    /** Gives the workers some time to finish their states, and the checkpoint all the time that it needs. */
    private static void awaitCheckpoint(SearchState search, Future<SearchResult> result) throws ExecutionException, InterruptedException {
        try {
            result.get(SearchState.GRACE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            if (search.isPaused) {
                result.get();
            }
        }
    }
}
