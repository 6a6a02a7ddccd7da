package dev.synod.junit.threads;

import org.jspecify.annotations.NullMarked;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** Ends a test that has no verdict. It fails, unless the system property {@code synod.skipUnknown} is true. */
@NullMarked
public final class Undecided {
    private static final String PROPERTY = "synod.skipUnknown";

    private Undecided() {}

    /**
     * Returns the failure to throw.
     *
     * @throws TestAbortedException if such tests are to be skipped
     */
    public static AssertionFailedError failure(String message) {
        if (Boolean.getBoolean(PROPERTY)) {
            // Surefire does not show why a test is skipped.
            System.out.println(message);
            throw new TestAbortedException(message);
        }
        return new AssertionFailedError(message + "\nTo skip tests without a verdict, set -D" + PROPERTY + "=true.");
    }
}
