package dev.synod.engine.value;

import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A set. */
@NullMarked
public abstract class SetValue extends Value {
    /** Kept for {@link Shapes} and {@link StrictComparisons}. Threads that race to set them write the same. */
    volatile Value @Nullable [] samples;
    boolean distinct;

    SetValue() {
        super(Kind.SET);
    }

    /** Returns a value that must be a set. */
    public static SetValue cast(Value value) {
        if (value instanceof SetValue set) {
            return set;
        }
        throw ValueText.expected("a set", value);
    }

    /** Returns whether a value is an element. A value of another kind than the elements is not. */
    public abstract boolean contains(Value value);

    /** Returns whether an element passes a test, which is applied until one does. Fails if the set cannot be enumerated. */
    public abstract boolean anyMatch(Predicate<Value> test);

    /** Returns an upper bound of the number of elements; infinity if the set cannot be enumerated. */
    public abstract double bound();

    /** Returns the set with all of its elements in an array. Fails if it cannot be enumerated. */
    public abstract ArraySet explicit();

    /** Returns whether the set can be enumerated. */
    public final boolean isEnumerable() {
        return bound() < Double.POSITIVE_INFINITY;
    }

    /** Returns whether the set is known to be infinite. */
    public boolean isInfinite() {
        return false;
    }

    /** Returns the number of elements. */
    public IntValue cardinality() {
        return IntValue.of(explicit().size());
    }

    /** Returns whether there is no element. */
    public boolean isEmpty() {
        return !isInfinite() && !anyMatch(element -> true);
    }

    /** Returns whether all elements pass a test. */
    public final boolean allMatch(Predicate<Value> test) {
        return !anyMatch(element -> !test.test(element));
    }

    /** Visits the elements. */
    public final void forEach(Consumer<Value> visitor) {
        anyMatch(element -> {
            visitor.accept(element);
            return false;
        });
    }

    /** Fails if TLA+ does not say that a value, which {@link #contains} denies, is no element. */
    abstract void requireComparable(Value outsider);

    /** Returns the hash of a set from the sum of its elements' mixed hashes. */
    static long hashOf(long sum) {
        return mix(sum ^ 0x6A09E667F3BCC908L) | 1;
    }

    @Override
    protected final boolean equalTo(Value other) {
        return Sets.equal(this, (SetValue) other);
    }
}
