package dev.synod.replay;

import dev.synod.spec.limit.LimitClock;
import dev.synod.spec.limit.TimedTask;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * The limit of one replay: its {@link TimedTask} is given up when an evaluation makes no progress for too much CPU time. Time spent
 * waiting for input or in a listener does not count.
 */
@NullMarked
final class Watchdog {
    private static final long IDLE = 0;
    private static final long ABANDONED = -1;
    /** On a thread that runs several replays, the watchdog of the current one. */
    private static final ThreadLocal<AtomicReference<Watchdog>> SHARED = new ThreadLocal<>();

    private final Duration limit;
    /** The number of the running evaluation, or one of the two constants. */
    private final AtomicLong evaluation = new AtomicLong(IDLE);
    private long started;
    private volatile LongSupplier progress = () -> 0;
    /** What the waiting thread saw last, and since when. */
    private long seenEvaluation = IDLE;
    private long seenProgress;
    private long since;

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

    /**
     * Starts some replays on one thread, which costs less than a thread for each. The result waits for them, and says whether none was
     * given up.
     */
    static BooleanSupplier startTogether(Runnable replays) {
        AtomicReference<Watchdog> current = new AtomicReference<>(new Watchdog(Duration.ZERO));
        LimitClock clock = LimitClock.ofCpuTime();
        TimedTask<Boolean> task = new TimedTask<>("replay", () -> {
            clock.use();
            SHARED.set(current);
            replays.run();
            return true;
        });
        return () -> await(task, () -> Objects.requireNonNull(current.get()).givesUp(clock), () -> false);
    }

    /** Returns the result of a replay, or that of {@code timedOut} if the replay was given up. */
    <T> T run(Supplier<T> replay, Supplier<T> timedOut) {
        AtomicReference<Watchdog> current = SHARED.get();
        if (current == null) {
            LimitClock clock = LimitClock.ofCpuTime();
            return await(new TimedTask<>("replay", () -> {
                clock.use();
                return replay.get();
            }), () -> givesUp(clock), timedOut);
        }
        current.set(this);
        T result = replay.get();
        stop();
        return result;
    }

    private boolean givesUp(LimitClock clock) {
        long now = evaluation.get();
        long count = progress.getAsLong();
        if (limit.isZero() || now == IDLE || now != seenEvaluation || count != seenProgress) {
            seenEvaluation = now;
            seenProgress = count;
            since = clock.nanos();
            return false;
        }
        return clock.nanos() - since >= limit.toNanos() && evaluation.compareAndSet(now, ABANDONED);
    }

    /** An interrupt is passed on to the replay, which then ends with a verdict of its own. */
    private static <T> T await(TimedTask<T> task, BooleanSupplier givesUp, Supplier<T> timedOut) {
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    if (task.await(Optional.empty(), givesUp)) {
                        return task.result();
                    }
                    task.interrupt();
                    return timedOut.get();
                } catch (InterruptedException e) {
                    interrupted = true;
                    task.interrupt();
                }
            }
        } catch (ExecutionException e) {
            throw TimedTask.unchecked(e);
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
