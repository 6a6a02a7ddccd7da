package dev.synod.spec.limit;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** Work on a thread of its own, which the caller awaits under a limit. */
@NullMarked
public final class TimedTask<T> {
    /** How often a caller that waits is asked whether it gives up. */
    public static final Duration POLL = Duration.ofMillis(25);

    private static final long STACK_BYTES = 256L << 20;

    private final FutureTask<T> task;
    private final Thread thread;

    /** The work. */
    public interface Work<T> {
        /** Returns its result. */
        T run() throws IOException;
    }

    /** Starts the work on a thread with a name. */
    public TimedTask(String name, Callable<T> work) {
        task = new FutureTask<>(work);
        thread = thread(name, task);
        thread.start();
    }

    /** Returns a daemon thread, not yet started, with the stack that every evaluation gets. */
    public static Thread thread(String name, Runnable work) {
        LimitClock clock = LimitClock.current();
        Thread thread = new Thread(null, () -> {
            clock.use();
            work.run();
        }, "synod-" + name, STACK_BYTES);
        thread.setDaemon(true);
        return thread;
    }

    /** Returns a pool of such threads. */
    public static ExecutorService threads(String name, int count) {
        return Executors.newFixedThreadPool(count, work -> thread(name, work));
    }

    /** Returns the result of some work, or throws what it throws; empty if the time ran out. */
    public static <T> Optional<T> within(Optional<Duration> limit, Work<T> work)
            throws IOException, InterruptedException {
        TimedTask<T> task = new TimedTask<>("timed-task", work::run);
        try {
            return task.await(limit, () -> false) ? Optional.of(task.result()) : Optional.empty();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            throw unchecked(e);
        } finally {
            task.interrupt();
        }
    }

    /**
     * Waits for the work, and returns whether it has ended. Otherwise it continues, and can be awaited again.
     *
     * @param limit   how long to wait at most
     * @param givesUp asked on the calling thread at every {@link #POLL}
     */
    public boolean await(Optional<Duration> limit, BooleanSupplier givesUp) throws InterruptedException {
        long start = System.nanoTime();
        long allowed = limit.map(TimeUnit.NANOSECONDS::convert).orElse(Long.MAX_VALUE);
        for (long left = allowed; left > 0; left = allowed - (System.nanoTime() - start)) {
            TimeUnit.NANOSECONDS.timedJoin(thread, Math.min(left, POLL.toNanos()));
            if (task.isDone()) {
                return true;
            } else if (givesUp.getAsBoolean()) {
                return false;
            }
        }
        return task.isDone();
    }

    /** Returns the result, and waits for it if necessary. */
    public T result() throws ExecutionException, InterruptedException {
        return task.get();
    }

    /** Interrupts the work, and gives it some time to end and to release its files and memory. */
    public void stop(Duration patience) throws InterruptedException {
        interrupt();
        await(Optional.of(patience), () -> false);
    }

    /** Interrupts the work. It may ignore that, and is then left to its thread. */
    public void interrupt() {
        thread.interrupt();
    }

    /** Returns the cause of another thread's failure, to be thrown. An error, such as a full heap, is thrown here. */
    public static RuntimeException unchecked(Exception failure) {
        if (failure.getCause() instanceof Error error) {
            throw error;
        }
        return failure.getCause() instanceof RuntimeException cause ? cause
                : new IllegalStateException(failure.getCause());
    }
}
