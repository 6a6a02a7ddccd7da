package dev.synod.threads;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jetbrains.kotlinx.lincheck.strategy.ThreadScheduler;
import org.jspecify.annotations.NullMarked;

/**
 * Makes Lincheck's threads sleep until it is their turn. Lincheck lets them spin, which takes a time slice for each switch if there are
 * fewer idle cores than threads. Lincheck still chooses the thread. {@link LincheckPatch} inserts the calls of these methods.
 */
@NullMarked
public final class Turns {
    /** A thread looks for its turn after so many nanoseconds even if nobody has woken it. */
    private static final long LOOK_AGAIN = 20_000_000;

    private Turns() {}

    /** Returns the number of processors. With one, Lincheck pauses after each look. */
    public static int processors(Runtime runtime) {
        return 1;
    }

    /** Returns the number of threads that have not reached the start. Nobody need wait for them, because one thread runs at a time. */
    public static int late(AtomicInteger threads) {
        return 0;
    }

    /** Waits for a turn. The permit is free for that, because Lincheck simulates the tested code's calls of {@code park}. */
    @SuppressWarnings("ThreadPriorityCheck")
    public static void pause() {
        if (!Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(LOOK_AGAIN);
        } else {
            Thread.yield();
        }
    }

    /** Wakes the thread whose turn it is. */
    public static void wake(ThreadScheduler scheduler, int thread) {
        Thread next = scheduler.getThread(thread);
        if (next != null && !next.equals(Thread.currentThread())) {
            LockSupport.unpark(next);
        }
    }

    /** Wakes all threads, so that they notice that the execution is aborted. */
    public static void wakeAll(ThreadScheduler scheduler) {
        scheduler.getRegisteredThreadIds().forEach(thread -> wake(scheduler, thread));
    }
}
