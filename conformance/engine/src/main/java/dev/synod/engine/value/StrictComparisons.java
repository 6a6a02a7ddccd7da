package dev.synod.engine.value;

import org.jspecify.annotations.NullMarked;

/**
 * The further tests of a model check, in which a result must not depend on whether values of different kinds are equal. Trace validation
 * does without them, because there such a value may come from the trace. They test samples, so that they take constant time.
 */
@NullMarked
public final class StrictComparisons {
    private StrictComparisons() {
    }

    /** Returns {@code a = b}. */
    public static boolean equal(Value a, Value b) {
        if (Comparisons.equal(a, b)) {
            return true;
        } else if (a instanceof SetValue left && b instanceof SetValue right) {
            if (left.bound() == right.bound()) {
                requireAlike(left, right);
            }
        } else if (a instanceof FunctionValue left && b instanceof FunctionValue right && a.getClass() != b.getClass()) {
            equal(left.domain(), right.domain());
        }
        return false;
    }

    /** Fails if it is undefined whether the first element of one set is in another. */
    public static void requireAlike(SetValue some, SetValue other) {
        if (some instanceof ArraySet array && !array.isEmpty()) {
            Comparisons.member(array.get(0), other);
        } else if (some instanceof Interval range) {
            Comparisons.member(range.low, other);
        }
    }

    /** Fails if it is undefined whether two elements of a set differ. TLC sorts model values of any type among all other values. */
    public static void requireDistinct(Value a, Value b) {
        if (isUndecided(a, b)) {
            Comparisons.requireComparable(a, b);
        }
    }

    private static boolean isUndecided(Value a, Value b) {
        if (a.kind() != b.kind()) {
            return a.kind() != Value.Kind.MODEL && b.kind() != Value.Kind.MODEL;
        } else if (a instanceof MapValue left && b instanceof MapValue right) {
            return left.domain().equals(right.domain()) && isUndecided(left.values(), right.values());
        } else if (a instanceof TupleValue left && b instanceof TupleValue right) {
            return left.size() == right.size() && isUndecided(left.values(), right.values());
        }
        return a instanceof ArraySet left && b instanceof ArraySet right && left.size() == 1 && right.size() == 1
                && isUndecided(left.get(0), right.get(0));
    }

    private static boolean isUndecided(Value[] left, Value[] right) {
        for (int i = 0; i < left.length; i++) {
            if (!left[i].equals(right[i])) {
                return isUndecided(left[i], right[i]);
            }
        }
        return false;
    }
}
