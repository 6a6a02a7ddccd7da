package tlc2.tool.extension;

import org.jspecify.annotations.NullMarked;

/**
 * Keeps TLC from hanging when it suspends its workers for periodic work. It counts the waiting workers under one lock and then waits under
 * another, so it can miss the last worker's notification.
 */
@NullMarked
public final class Suspension {
    private static final long MILLIS = 100;

    private Suspension() {
    }

    /** Waits for a notification, but only briefly. The caller holds the monitor, and counts the workers again in a loop. */
    @SuppressWarnings("WaitNotInLoop")
    public static void await(Object monitor) throws InterruptedException {
        monitor.wait(MILLIS);
    }
}
