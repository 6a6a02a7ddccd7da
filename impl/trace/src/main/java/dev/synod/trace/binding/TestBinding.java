package dev.synod.trace.binding;

import java.io.Closeable;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Holds the test framework's binder, while a test is running. */
@NullMarked
public final class TestBinding {
    private static volatile @Nullable Binder binder;

    /** Decides which trace gets a step. It is called on the threads that take steps, and never throws. */
    public interface Binder {
        /**
         * Returns the trace of a tracer in the running test, which will close it; null if the step belongs to no test.
         *
         * @param open begins that trace in a file, at the first step
         */
        @Nullable Closeable trace(Object tracer, Function<Path, Closeable> open);
    }

    private TestBinding() {
    }

    /** Sets the one binder of this JVM; null for none. */
    public static void set(@Nullable Binder to) {
        binder = to;
    }

    /** Returns the binder; null outside tests. */
    public static @Nullable Binder get() {
        return binder;
    }
}
