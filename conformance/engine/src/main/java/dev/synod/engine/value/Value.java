package dev.synod.engine.value;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A value of TLA+. */
@NullMarked
public abstract class Value {
    /** The kinds of values, in the order in which they are sorted. */
    public enum Kind {
        MODEL, BOOLEAN, INTEGER, STRING, FUNCTION, SET,
        /** A placeholder, which no operator accepts. */
        UNKNOWN
    }

    /** Zero until it is computed. Threads that race to set it write the same number. */
    long hash;
    private final Kind kind;

    /** Creates a value of a kind. */
    protected Value(Kind kind) {
        this.kind = kind;
    }

    /** Returns the kind. */
    public final Kind kind() {
        return kind;
    }

    /** Returns a 64-bit hash that is the same for equal values, in every run. That of a small integer is the integer. */
    public final long hash() {
        long known = hash;
        if (known == 0) {
            known = computeHash();
            hash = known;
        }
        return known;
    }

    /** Computes {@link #hash}. */
    protected abstract long computeHash();

    /** Returns whether this equals another object of the same kind. */
    protected abstract boolean equalTo(Value other);

    /** Returns an equal value in the form that is best for keeping in a state. */
    public Value settled() {
        return this;
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return this == other || other instanceof Value value && kind == value.kind
                && (hash == value.hash || hash == 0 || value.hash == 0) && equalTo(value);
    }

    @Override
    public final int hashCode() {
        return (int) mix(hash());
    }

    /** Returns the value in TLA+ notation, abbreviated if it is very large. */
    @Override
    public final String toString() {
        return ValueText.of(this);
    }

    /** Spreads the bits of a number. */
    public static long mix(long number) {
        long z = number + 0x9E3779B97F4A7C15L;
        z = (z ^ z >>> 30) * 0xBF58476D1CE4E5B9L;
        z = (z ^ z >>> 27) * 0x94D049BB133111EBL;
        return z ^ z >>> 31;
    }
}
