package dev.synod.threads;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jetbrains.kotlinx.lincheck.strategy.ThreadScheduler;
import org.jspecify.annotations.NullMarked;

/**
 * The simulated time of one execution. A thread in a timed wait is blocked, but a schedule may choose it all the same. Its wait then
 * expires, and the clock jumps to its deadline. A deferred wait is chosen only if no other thread can run.
 */
@NullMarked
final class Timeouts {
    /** After so many switches out of loops, the threads that run are taken to spin until a deferred wait ends. */
    private static final int MOST_SPINS = 100;
    /** Keeps the clock from overflowing. */
    static final long LONGEST = TimeUnit.DAYS.toNanos(365);

    private record Wait(int thread, long nanos, long deadline, boolean deferred) {}

    private final ThreadScheduler threads;
    private final Map<Integer, Wait> waits = new TreeMap<>();
    private final Map<Integer, Long> waited = new HashMap<>();
    private long now;
    private int spins;

    Timeouts(ThreadScheduler threads) {
        this.threads = threads;
    }

    /** Returns the nanoseconds since the execution began. */
    long now() {
        return now;
    }

    /** Returns the nanoseconds of a thread's own waits that have expired. */
    long waitedBy(int thread) {
        return waited.getOrDefault(thread, 0L);
    }

    /** Begins a wait. One that is longer than {@link #LONGEST} never expires. */
    void begin(int thread, long nanos, boolean deferred) {
        if (nanos <= LONGEST) {
            waits.put(thread, new Wait(thread, nanos, now + nanos, deferred));
        }
    }

    /** Returns whether some wait has neither expired nor been ended by another thread. */
    boolean hasWait() {
        return !waits.isEmpty();
    }

    boolean hasDeferredWait() {
        return pending().anyMatch(Wait::deferred);
    }

    /** Ends a thread's wait before its time, if it has one. */
    void cancel(int thread) {
        waits.remove(thread);
    }

    /** Lets a thread's wait expire, and returns whether it had one. */
    boolean expire(int thread) {
        Wait wait = waits.remove(thread);
        if (wait != null) {
            now = Math.max(now, wait.deadline());
            waited.merge(thread, wait.nanos(), Long::sum);
            spins = wait.deferred() ? 0 : spins;
            // Before the concurrent calls, this would mark the thread as started, and Lincheck could no longer start it.
            if (threads.isBlocked(thread)) {
                threads.unblockThread(thread);
            }
        }
        return wait != null;
    }

    /** Notes that Lincheck has switched out of a loop. */
    void spin() {
        spins = waits.values().stream().allMatch(Wait::deferred) && !waits.isEmpty() ? spins + 1 : spins;
    }

    /** Returns some threads and those whose waits may expire now. The clock does not pass the deadline of a deferred wait. */
    List<Integer> withExpiring(List<Integer> runnable) {
        if (waits.isEmpty()) {
            return runnable;
        }
        long limit = pending().filter(Wait::deferred).mapToLong(Wait::deadline).min().orElse(Long.MAX_VALUE);
        return Stream.concat(runnable.stream(), pending()
                .filter(wait -> wait.deadline() <= limit && (!wait.deferred() || spins > MOST_SPINS)).map(Wait::thread))
                .distinct().toList();
    }

    /** Returns the thread with the next deadline, or -1. */
    int earliest() {
        return pending().min(Comparator.comparingLong(Wait::deadline)).map(Wait::thread).orElse(-1);
    }

    private Stream<Wait> pending() {
        return waits.values().stream().filter(wait -> threads.isBlocked(wait.thread()) || wait.thread() == threads.getCurrentThreadId());
    }
}
