package dev.synod.engine.value;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The further tests of a model check, in which a result must not depend on whether values of different kinds are equal. Trace validation
 * does without them, because there such a value may come from the trace. Elements are compared only if their {@link Shapes} clash.
 */
@NullMarked
public final class StrictComparisons {
    private StrictComparisons() {
    }

    /** Returns {@code a = b}. */
    public static boolean equal(Value a, Value b) {
        if (Comparisons.equal(a, b)) {
            return true;
        } else if (a instanceof SetValue left && b instanceof SetValue right && left.bound() == right.bound()) {
            requireKind(left, right);
            requireDecided(a, b);
        } else if (a instanceof FunctionValue) {
            requireDecided(a, b);
        }
        return false;
    }

    /** Returns {@code value \in set}. */
    public static boolean member(Value value, SetValue set) {
        if (Comparisons.member(value, set)) {
            return true;
        } else if (Shapes.isListed(set) && Shapes.clashesWithElement(value, set)) {
            set.forEach(element -> requireDecided(value, element));
        }
        return false;
    }

    /** Returns {@code a \subseteq b}. */
    public static boolean subset(SetValue a, SetValue b) {
        if (Comparisons.subset(a, b)) {
            return true;
        }
        requireKind(a, b);
        if (Shapes.isListed(a) && Shapes.clash(a, b)) {
            ArraySet all = a.explicit();
            Comparisons.requireOneFalse(all.size(), i -> member(all.get(i), b));
        }
        return false;
    }

    /** Returns whether no test of membership can fail because it compares two values. */
    public static boolean areComparable(Value a, Value b) {
        try {
            return Comparisons.equal(a, b) || !isUndecided(a, b) && !isUndecided(b, a);
        } catch (EvalException e) {
            return false;
        }
    }

    /** Fails if it is undefined whether an element of one set is in another. */
    public static void requireAlike(SetValue some, SetValue other) {
        requireKind(some, other);
        if (Shapes.isListed(some) && Shapes.clash(some, other)) {
            some.forEach(element -> member(element, other));
        }
    }

    /** Fails if it is undefined whether two elements of a set differ. */
    public static void requireDistinct(SetValue set) {
        if (Shapes.isListed(set) && !set.distinct && set.bound() > 1 && Shapes.clash(set, set)) {
            Value[] all = set.explicit().elements;
            for (int i = 1; i < all.length; i++) {
                LimitException.checkInterrupt();
                for (int j = 0; j < i; j++) {
                    requireDecided(all[j], all[i]);
                }
            }
        }
        set.distinct = true;
    }

    /** Tests one element, for a second set that is a rule and so has no shapes. */
    private static void requireKind(SetValue some, SetValue other) {
        if (some instanceof ArraySet array && !array.isEmpty()) {
            Comparisons.member(array.get(0), other);
        } else if (some instanceof Interval range) {
            Comparisons.member(range.low, other);
        }
    }

    private static void requireDecided(Value a, Value b) {
        if (isUndecided(a, b)) {
            throw new EvalException.Incomparable(ValueText.brief(a), ValueText.brief(b), List.of(a, b));
        }
    }

    /** Returns whether two unequal values differ only where their kinds do. TLC sorts model values of any type among all other values. */
    private static boolean isUndecided(Value a, Value b) {
        if (a.kind() != b.kind()) {
            return Shapes.clash(a, b);
        } else if (a instanceof SetValue left && b instanceof SetValue right) {
            return left.bound() == right.bound() && Shapes.clash(left, right)
                    && left.allMatch(one -> right.contains(one) || right.anyMatch(other -> isUndecided(one, other)));
        }
        return Shapes.isTable(a) && Shapes.isTable(b) && areUndecided((FunctionValue) a, (FunctionValue) b);
    }

    private static boolean areUndecided(FunctionValue a, FunctionValue b) {
        Value[] left = a.values();
        Value[] right = b.values();
        if (left.length != right.length) {
            return false;
        } else if ((a instanceof MapValue || b instanceof MapValue) && !a.domain().equals(b.domain())) {
            return isUndecided(a.domain(), b.domain());
        } else if (b instanceof MapValue map) {
            right = map.valuesAlong(a.keys());
        }
        for (int i = 0; i < left.length; i++) {
            if (!left[i].equals(right[i]) && !isUndecided(left[i], right[i])) {
                return false;
            }
        }
        return true;
    }
}
