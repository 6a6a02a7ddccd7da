package dev.synod.junit;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What went wrong outside a test's own thread. What comes after the test's end fails its class, or else the whole run. */
@NullMarked
final class Incidents {
    private static final int MOST = 5;

    private final @Nullable Incidents outer;
    private final Map<String, Throwable> found = new LinkedHashMap<>();
    private boolean ended;

    Incidents(@Nullable Incidents outer) {
        this.outer = outer;
    }

    synchronized void add(String message, Throwable cause) {
        if (ended && outer != null) {
            outer.add(message, cause);
        } else if (ended) {
            System.err.println("synod: after the last test: " + message);
        } else if (found.size() < MOST && !has(cause)) {
            found.putIfAbsent(message, cause);
        }
    }

    /** The exception of a late step may also end its thread, during another test. */
    private synchronized boolean has(Throwable cause) {
        return found.containsValue(cause) || outer != null && outer.has(cause);
    }

    /** Returns the first few messages with their causes. */
    synchronized Map<String, Throwable> end() {
        ended = true;
        return found;
    }
}
