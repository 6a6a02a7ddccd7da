package dev.synod.spec.analysis;

import org.jspecify.annotations.NullMarked;

/**
 * The result of testing a SYMMETRY or VIEW.
 *
 * @param detail the states that were tested, the states that disagree, or why there was no test
 */
@NullMarked
public record ReductionTest(Verdict verdict, String detail) {
    /** What a test found. */
    public enum Verdict {
        PASSED, INVALID, UNTESTED
    }
}
