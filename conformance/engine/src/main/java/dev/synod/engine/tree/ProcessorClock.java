package dev.synod.engine.tree;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import org.jspecify.annotations.NullMarked;

/** The processor time of threads. */
@NullMarked
public final class ProcessorClock {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private ProcessorClock() {
    }

    /** Returns the processor time of this thread in nanoseconds, or the elapsed time where that is not available. */
    public static long nanos() {
        return THREADS.isCurrentThreadCpuTimeSupported() && THREADS.isThreadCpuTimeEnabled() ? THREADS.getCurrentThreadCpuTime()
                : System.nanoTime();
    }
}
