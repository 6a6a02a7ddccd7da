package dev.synod.audit;

import org.jspecify.annotations.NullMarked;

/** The outcome of an examination. */
@NullMarked
public enum Standing {
    /** The check passed. */
    GOOD,
    /** The check failed. */
    WRONG,
    /** A limit was reached. */
    UNDECIDED,
    /** It was not run, on purpose. */
    NOT_RUN,
    /** There is nothing of the kind to examine. */
    NONE;

    static Standing of(boolean good) {
        return good ? GOOD : WRONG;
    }
}
