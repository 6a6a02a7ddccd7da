package dev.synod.engine.value;

import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** {@code SUBSET base}. */
@NullMarked
final class PowerSet extends LazySet {
    final SetValue base;
    private final double bound;

    PowerSet(SetValue base) {
        this.base = base;
        bound = base.isEnumerable() ? Math.min(Double.MAX_VALUE, Math.scalb(1.0, (int) base.bound())) : Double.POSITIVE_INFINITY;
    }

    @Override
    public boolean contains(Value value) {
        return Comparisons.known(value) instanceof SetValue set && Sets.subset(set, base);
    }

    @Override
    boolean enumerate(Predicate<Value> test) {
        Value[] all = base.explicit().elements;
        if (all.length >= Long.SIZE - 1) {
            throw new LimitException("SUBSET of " + all.length + " elements is too large to enumerate");
        }
        for (long chosen = 0; chosen < 1L << all.length; chosen++) {
            Value[] subset = new Value[Long.bitCount(chosen)];
            int count = 0;
            for (long rest = chosen; rest != 0; rest &= rest - 1) {
                subset[count++] = all[Long.numberOfTrailingZeros(rest)];
            }
            if (test.test(new ArraySet(subset))) {
                return true;
            }
        }
        return false;
    }

    @Override
    public IntValue cardinality() {
        return IntValue.of(2).power(base.cardinality());
    }

    @Override
    public double bound() {
        return bound;
    }

    @Override
    public boolean isInfinite() {
        return base.isInfinite();
    }

    @Override
    public boolean isEmpty() {
        return false;
    }

    @Override
    void requireComparable(Value outsider) {
        Comparisons.requireKind(outsider, Kind.SET, this);
        if (outsider instanceof SetValue set) {
            Comparisons.subset(set, base);
        }
    }

    @Override
    String rule() {
        return "SUBSET " + ValueText.operand(base);
    }

    @Override
    List<Object> parts() {
        return List.of(base);
    }
}
