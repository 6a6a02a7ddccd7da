package tlc2.tool.extension;

import org.jspecify.annotations.NullMarked;

/** Repairs the places where one of TLC's threads can miss a notification from another. */
@NullMarked
public final class Notifications {
    private static final long MILLIS = 100;

    private Notifications() {
    }

    /**
     * Waits for a notification, but only briefly. To suspend its workers, TLC counts the waiting ones under one lock and then waits under
     * another. The caller holds the monitor, and counts the workers again in a loop.
     */
    @SuppressWarnings("WaitNotInLoop")
    public static void await(Object monitor) throws InterruptedException {
        monitor.wait(MILLIS);
    }

    /**
     * Starts the thread that reports on a simulation, and returns once it waits. If the simulation ended before that, the thread would
     * never print the number of states, or only after a minute.
     */
    public static void start(Thread reporter) throws InterruptedException {
        reporter.start();
        while (reporter.isAlive() && reporter.getState() != Thread.State.TIMED_WAITING) {
            Thread.sleep(1);
        }
    }
}
