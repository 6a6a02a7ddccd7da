package dev.synod.engine.value;

import java.util.List;
import java.util.function.IntPredicate;
import org.jspecify.annotations.NullMarked;

/**
 * Equality and membership as a specification uses them. TLA+ does not say whether 1 equals "a", so a comparison fails if it is false only
 * because of such a difference. An untyped model value differs from everything else.
 */
@NullMarked
public final class Comparisons {
    private static final int FEW = 8;

    private Comparisons() {
    }

    /** Returns {@code a = b}. */
    public static boolean equal(Value a, Value b) {
        if (a.equals(b)) {
            return true;
        }
        // Most guards that fail compare two strings or two numbers.
        if (a.kind() != b.kind() || a.kind() != Value.Kind.STRING && a.kind() != Value.Kind.INTEGER) {
            requireComparable(a, b);
        }
        return false;
    }

    /** Returns {@code value \in set}. */
    public static boolean member(Value value, SetValue set) {
        if (set.contains(value)) {
            return true;
        }
        set.requireComparable(value);
        return false;
    }

    /** Returns {@code a \subseteq b}. */
    public static boolean subset(SetValue a, SetValue b) {
        if (Sets.subset(a, b)) {
            return true;
        } else if (a instanceof ArraySet few && few.size() <= FEW) {
            requireOneFalse(few.size(), i -> member(few.get(i), b));
        }
        return false;
    }

    /** Returns a set after a spot check that its elements can be compared with those of another, or with each other. */
    public static SetValue alike(SetValue set, SetValue other) {
        if (set instanceof ArraySet left && other instanceof ArraySet right && !left.isEmpty() && !right.isEmpty()) {
            Value first = left.get(0);
            Value last = right.get(right.size() - 1);
            if (first.kind() != last.kind()) {
                requireComparable(first, last);
            }
        }
        return set;
    }

    /** Returns a value unless it is a hole. */
    static Value known(Value value) {
        if (value instanceof Hole hole) {
            throw hole.failure();
        }
        return value;
    }

    /** Fails unless two values that are not equal are known to differ. */
    static void requireComparable(Value a, Value b) {
        Value.Kind kind = a.kind();
        if (kind != b.kind() || kind == Value.Kind.MODEL) {
            if (!isDistinct(known(a), known(b)) && !isDistinct(b, a)) {
                throw new EvalException.Incomparable(ValueText.brief(a), ValueText.brief(b), List.of(a, b));
            }
        } else if (a instanceof LargeFunction || b instanceof LargeFunction) {
            requireDifference((FunctionValue) a, (FunctionValue) b);
        } else if (a instanceof MapValue left && b instanceof MapValue right) {
            if (left.domain().equals(right.domain())) {
                requireDifference(left.values(), right.valuesAlong(left.domain()));
            }
        } else if (a instanceof TupleValue left && b instanceof TupleValue right) {
            if (left.size() == right.size()) {
                requireDifference(left.values(), right.values());
            }
        } else if (a instanceof ArraySet left && b instanceof ArraySet right && left.size() == 1 && right.size() == 1) {
            requireComparable(left.get(0), right.get(0));
        }
    }

    private static boolean isDistinct(Value model, Value other) {
        return model.kind() == Value.Kind.MODEL && (((Atom) model).type() == 0
                || other.kind() == Value.Kind.MODEL && ((Atom) model).type() == ((Atom) other).type());
    }

    private static void requireDifference(FunctionValue left, FunctionValue right) {
        if (left.domain().equals(right.domain())) {
            ArraySet keys = LargeFunction.differences(left, right).explicit();
            requireOneFalse(keys.size(), i -> equal(left.apply(keys.get(i)), right.apply(keys.get(i))));
        }
    }

    private static void requireDifference(Value[] left, Value[] right) {
        EvalException failure = null;
        for (int i = 0; i < left.length; i++) {
            try {
                if (!equal(left[i], right[i])) {
                    return;
                }
            } catch (EvalException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Fails if none of some tests is false and one of them fails. */
    static void requireOneFalse(int count, IntPredicate test) {
        EvalException failure = null;
        for (int i = 0; i < count; i++) {
            try {
                if (!test.test(i)) {
                    return;
                }
            } catch (EvalException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
    }

    /** Fails unless a value is of the kind of a set's elements, or an untyped model value. */
    static void requireKind(Value value, Value.Kind kind, SetValue set) {
        if (value.kind() != kind && !isDistinct(known(value), set)) {
            throw new EvalException.Incomparable(ValueText.brief(value), "the elements of " + ValueText.brief(set), List.of(value));
        }
    }
}
