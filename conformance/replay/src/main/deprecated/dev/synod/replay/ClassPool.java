package dev.synod.replay;

import java.io.Closeable;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * A pool of {@link ReusedClasses}.
 *
 * @deprecated has no effect
 */
@Deprecated
public final class ClassPool implements Closeable {
    private final Queue<ReusedClasses> idle = new ConcurrentLinkedQueue<>();

    /** Returns a copy that nobody else uses until it is given back. */
    public ReusedClasses borrow() {
        ReusedClasses known = idle.poll();
        return known == null ? new ReusedClasses() : known;
    }

    /** Takes a copy back. What was loaded into it must be closed. */
    public void giveBack(ReusedClasses classes) {
        idle.add(classes);
    }

    /** Closes the copies that nobody uses. */
    @Override
    public void close() {
        for (ReusedClasses classes = idle.poll(); classes != null; classes = idle.poll()) {
            classes.close();
        }
    }
}
