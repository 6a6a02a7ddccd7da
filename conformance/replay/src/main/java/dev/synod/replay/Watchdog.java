package dev.synod.replay;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Runs one replay on a thread of its own and gives up on it when an evaluation makes no progress for too long.
 *
 * <p>Java operators cannot be cancelled, so the thread is interrupted and abandoned, not awaited. Time spent waiting for input or
 * in a listener does not count.
 */
@NullMarked
final class Watchdog {
    private static final long IDLE = 0;
    private static final long ABANDONED = -1;
    private static final long POLL = TimeUnit.MILLISECONDS.toNanos(100);
    /** The evaluator recurses deeply. With a stack of its own, a verdict does not depend on the caller's. */
    static final long STACK_BYTES = 16L << 20;

    private final Duration limit;
    /** The number of the running evaluation, or one of the two constants. */
    private final AtomicLong evaluation = new AtomicLong(IDLE);
    private long started;
    private volatile LongSupplier progress = () -> 0;

    /** Ends the thread of a replay that was given up. */
    private static final class Abandoned extends Error {
        private static final long serialVersionUID = 1L;
    }

    /** Creates a watchdog for one replay; a limit of zero means none. */
    Watchdog(Duration limit) {
        this.limit = limit;
    }

    /** Starts the clock. Called by the replay before it evaluates something. */
    void start() {
        if (evaluation.get() == IDLE) {
            // Nobody else writes while the clock is stopped.
            evaluation.lazySet(++started);
        } else {
            advance(++started);
        }
    }

    /** Stops the clock. When this returns, the replay has not been given up, and will not be before the next {@link #start}. */
    void stop() {
        advance(IDLE);
    }

    private void advance(long to) {
        long now = evaluation.get();
        if (now == ABANDONED || !evaluation.compareAndSet(now, to)) {
            throw new Abandoned();
        }
    }

    /** Restarts the clock whenever a counter changes. */
    void follow(LongSupplier counter) {
        progress = counter;
    }

    /** A thread for replays, with the watchdog of the one that it is running. */
    private static final class Worker extends Thread {
        private final boolean shared;
        private volatile Watchdog watchdog;

        Worker(Runnable task, Watchdog watchdog, boolean shared) {
            super(null, task, "synod-replay", STACK_BYTES);
            this.watchdog = watchdog;
            this.shared = shared;
            setDaemon(true);
        }
    }

    /**
     * Starts some replays on one thread, which costs less than a thread for each. The result waits for them, and says whether none was
     * given up.
     */
    static BooleanSupplier startTogether(Runnable replays) {
        FutureTask<Boolean> task = new FutureTask<>(replays, true);
        Worker thread = new Worker(task, new Watchdog(Duration.ZERO), true);
        thread.start();
        return () -> await(task, thread, () -> false);
    }

    /** Returns the result of a replay, or that of {@code timedOut} if the replay was given up. */
    <T> T run(Supplier<T> replay, Supplier<T> timedOut) {
        if (Thread.currentThread() instanceof Worker worker && worker.shared) {
            worker.watchdog = this;
            T result = replay.get();
            stop();
            return result;
        }
        FutureTask<T> task = new FutureTask<>(replay::get);
        Worker thread = new Worker(task, this, false);
        thread.start();
        return await(task, thread, timedOut);
    }

    private static <T> T await(FutureTask<T> task, Worker thread, Supplier<T> timedOut) {
        Watchdog watched = thread.watchdog;
        boolean interrupted = false;
        long seen = IDLE;
        long counted = 0;
        long since = System.nanoTime();
        try {
            while (true) {
                try {
                    return task.get(POLL, TimeUnit.NANOSECONDS);
                } catch (InterruptedException e) {
                    interrupted = true;
                    thread.interrupt();
                } catch (ExecutionException e) {
                    if (e.getCause() instanceof Error error) {
                        throw error;
                    }
                    throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e.getCause());
                } catch (TimeoutException e) {
                    Watchdog current = thread.watchdog;
                    long now = current.evaluation.get();
                    long count = current.progress.getAsLong();
                    if (current != watched || current.limit.isZero() || now == IDLE || now != seen || count != counted) {
                        watched = current;
                        seen = now;
                        counted = count;
                        since = System.nanoTime();
                    } else if (System.nanoTime() - since >= current.limit.toNanos() && current.evaluation.compareAndSet(now, ABANDONED)) {
                        thread.interrupt();
                        return timedOut.get();
                    }
                }
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
