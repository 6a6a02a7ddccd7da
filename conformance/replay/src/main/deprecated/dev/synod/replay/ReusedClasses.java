package dev.synod.replay;

import java.io.Closeable;
import org.jspecify.annotations.NullMarked;

/**
 * Held the classes of TLC in which a specification was loaded.
 *
 * @deprecated has no effect
 */
@Deprecated
@NullMarked
public final class ReusedClasses implements Closeable {
    @Override
    public void close() {
        // It holds nothing.
    }
}
