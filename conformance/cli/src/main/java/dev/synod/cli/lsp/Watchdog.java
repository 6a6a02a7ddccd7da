package dev.synod.cli.lsp;

import dev.synod.engine.model.Evaluation;
import dev.synod.engine.search.HeapReserve;
import dev.synod.engine.search.ModelSearch;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Runs a task that may not end or may fill the heap, and abandons it then. */
@NullMarked
final class Watchdog {
    private static final int POLL_MILLIS = 20;

    /** The task has no result. The message says why. */
    static final class CutShort extends Exception {
        private static final long serialVersionUID = 1L;

        CutShort(String why) {
            super(why);
        }
    }

    private Watchdog() {
    }

    static <T> T run(Duration limit, Callable<T> task) throws CutShort, InterruptedException {
        ExecutorService thread = ModelSearch.threads(1);
        try {
            Future<T> result = thread.submit(task);
            thread.shutdown();
            long deadline = System.nanoTime() + limit.toNanos();
            // The process has other threads, any of which an OutOfMemoryError could strike.
            HeapReserve reserve = new HeapReserve();
            while (!thread.awaitTermination(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                reserve.keep();
                if (reserve.isSpent()) {
                    throw new CutShort("the check was cut short because it ran out of memory");
                } else if (System.nanoTime() - deadline > 0) {
                    throw new CutShort("the check was cut short in an evaluation that takes too long");
                }
            }
            return result.get();
        } catch (ExecutionException e) {
            throw new CutShort(Evaluation.message(Objects.requireNonNull(e.getCause())));
        } finally {
            thread.shutdownNow();
            // The caller deletes the task's files next.
            thread.awaitTermination(1, TimeUnit.SECONDS);
        }
    }
}
