package dev.synod.engine.value;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A set that is given by a rule. It is enumerated only when that is needed, and remembers its elements if it is used again. */
@NullMarked
abstract class LazySet extends SetValue {
    /** The size up to which a lazy set is replaced by its elements wherever that is convenient. */
    static final int SMALL = 1024;
    static final int REMEMBERED = 200_000;

    private @Nullable ArraySet elements;
    private boolean enumeratedBefore;

    /** Applies a test to the elements until one passes. */
    abstract boolean enumerate(Predicate<Value> test);

    /** Returns the rule in TLA+ notation. */
    abstract String rule();

    /** Returns whether messages must show neither its elements nor the values of a function on it. */
    boolean isSecret() {
        return false;
    }

    /** Returns what the set is made of. Sets of one class with equal parts are equal. */
    abstract List<Object> parts();

    @Override
    public final boolean anyMatch(Predicate<Value> test) {
        return beginEnumeration() ? explicit().anyMatch(test) : enumerate(test);
    }

    /** Notes an enumeration, and returns whether it should use the stored elements. Fails if the set cannot be enumerated. */
    final boolean beginEnumeration() {
        if (elements != null || enumeratedBefore && bound() <= REMEMBERED) {
            return true;
        }
        requireEnumerable();
        enumeratedBefore = true;
        return false;
    }

    private void requireEnumerable() {
        if (!isEnumerable()) {
            throw new EvalException.NotEnumerable(rule());
        }
    }

    @Override
    public ArraySet explicit() {
        ArraySet known = elements;
        if (known == null) {
            requireEnumerable();
            Sets.Builder all = new Sets.Builder();
            enumerate(element -> {
                all.add(element);
                return false;
            });
            known = all.build();
            elements = known;
        }
        return known;
    }

    @Override
    public final Value settled() {
        return bound() <= SMALL ? explicit() : this;
    }

    @Override
    protected final long computeHash() {
        return isInfinite() ? hashOf(1) : explicit().hash();
    }
}
