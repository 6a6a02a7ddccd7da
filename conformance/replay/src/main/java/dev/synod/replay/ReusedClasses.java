package dev.synod.replay;

import java.io.Closeable;

/** Has no effect, and remains for programs that pass it. Specifications no longer need classes of their own. */
public final class ReusedClasses implements Closeable {
    @Override
    public void close() {
        // It holds nothing.
    }
}
