package dev.synod.replay.linearize;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Runs a check on a thread of its own. Java operators cannot be cancelled, so at the limit the thread is interrupted and abandoned. */
@NullMarked
final class TimeLimit {
    private static final long STACK_BYTES = 16L << 20;

    private TimeLimit() {}

    /** Returns the result; empty if the time ran out or the caller was interrupted. A limit of zero means none. */
    static <T> Optional<T> within(Duration limit, Supplier<T> check) {
        if (limit.isZero()) {
            return Optional.of(check.get());
        }
        FutureTask<T> task = new FutureTask<>(check::get);
        Thread thread = new Thread(null, task, "synod-linearize", STACK_BYTES);
        thread.setDaemon(true);
        thread.start();
        try {
            return Optional.of(task.get(limit.toMillis(), TimeUnit.MILLISECONDS));
        } catch (TimeoutException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
        } finally {
            task.cancel(true);
        }
    }
}
