package dev.synod.agent;

import dev.synod.trace.Tracer;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/** The times of one thread's steps. They tell the replay which steps overlap, so that their order is not known. */
@NullMarked
final class StepClock {
    private static final AtomicLong TICKS = new AtomicLong();

    private long lastEnd = Long.MIN_VALUE;

    /** Returns nanoseconds if the plan asks for intervals, and otherwise a count, which never gives two events one time. */
    static long now(PlannedStep step) {
        return step.timed ? System.nanoTime() : TICKS.incrementAndGet();
    }

    /** Gives a step its interval. Nested calls overlap, but their steps keep the order in which the thread logs them. */
    void stamp(PlannedStep planned, Tracer.Step step, long start, long end) {
        long from = planned.interval ? start : Math.max(start, lastEnd + 1);
        lastEnd = from <= end ? end : Math.max(from, now(planned));
        step.time(from, lastEnd);
    }
}
