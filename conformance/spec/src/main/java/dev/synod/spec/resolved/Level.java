package dev.synod.spec.resolved;

import org.jspecify.annotations.NullMarked;

/** What the value of an expression can depend on. */
@NullMarked
public enum Level {
    CONSTANT, STATE, ACTION, TEMPORAL;

    /** Returns the higher of two levels. */
    public Level max(Level other) {
        return compareTo(other) >= 0 ? this : other;
    }

    /** Returns whether this level is the given one or lower. */
    public boolean atMost(Level other) {
        return compareTo(other) <= 0;
    }
}
