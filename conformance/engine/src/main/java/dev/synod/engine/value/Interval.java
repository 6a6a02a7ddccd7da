package dev.synod.engine.value;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The integers from one number to another. */
@NullMarked
final class Interval extends LazySet {
    private static final int SHARED = 64;
    /** Most intervals are short and begin at 0 or 1, as the domains of sequences do. */
    private static final ArraySet[] FROM_ZERO_OR_ONE = new ArraySet[2 * SHARED];

    static {
        for (int i = 0; i < FROM_ZERO_OR_ONE.length; i++) {
            Value[] elements = new Value[i % SHARED + 1 - i / SHARED];
            for (int k = 0; k < elements.length; k++) {
                elements[k] = IntValue.of(k + i / SHARED);
            }
            FROM_ZERO_OR_ONE[i] = new ArraySet(elements);
        }
    }

    final IntValue low;
    final IntValue high;
    /** The elements of a short interval, once they were asked for. */
    private @Nullable ArraySet few;

    /** The interval is not empty. */
    Interval(IntValue low, IntValue high) {
        this.low = low;
        this.high = high;
    }

    @Override
    public boolean contains(Value value) {
        return Comparisons.known(value) instanceof IntValue number && low.compare(number) <= 0 && number.compare(high) <= 0;
    }

    @Override
    boolean enumerate(Predicate<Value> test) {
        IntValue one = IntValue.of(1);
        for (IntValue number = low; number.compare(high) <= 0; number = number.plus(one)) {
            if (test.test(number)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the elements if they are at hand, and else this. */
    SetValue shared() {
        return low.isSmall() && high.isSmall() && low.hash >= 0 && low.hash <= 1 && high.hash < SHARED
                ? FROM_ZERO_OR_ONE[(int) (low.hash * SHARED + high.hash)] : this;
    }

    @Override
    public ArraySet explicit() {
        ArraySet known = shared() instanceof ArraySet common ? common : few;
        if (known != null) {
            return known;
        }
        LimitException.checkSize(bound());
        Value[] all = new Value[(int) bound()];
        for (int i = 0; i < all.length; i++) {
            all[i] = low.plus(IntValue.of(i));
        }
        known = low.isSmall() && high.isSmall() ? new ArraySet(all) : ArraySet.of(all);
        few = all.length <= SMALL ? known : null;
        return known;
    }

    @Override
    public IntValue cardinality() {
        return high.minus(low).plus(IntValue.of(1));
    }

    @Override
    public double bound() {
        IntValue size = cardinality();
        return size.isSmall() ? (double) size.value() : Math.min(Double.MAX_VALUE, size.toBig().doubleValue());
    }

    @Override
    void requireComparable(Value outsider) {
        Comparisons.requireKind(outsider, Kind.INTEGER, this);
    }

    @Override
    String rule() {
        return low + ".." + high;
    }

    @Override
    List<Object> parts() {
        return List.of(low, high);
    }
}
