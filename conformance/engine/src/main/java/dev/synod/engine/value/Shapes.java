package dev.synod.engine.value;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * The shape of a value is what remains if its numbers, strings, booleans and model values are replaced by their kinds. Most sets have
 * elements of few shapes, so one element of each shows quickly that none can be incomparable with a value.
 */
@NullMarked
final class Shapes {
    private static final Value[] NONE = {};

    private Shapes() {
    }

    /** Returns whether a set has its elements at hand. Other sets are rules, which test the kind of a value themselves. */
    static boolean isListed(Value set) {
        return set instanceof ArraySet || set instanceof LargeSet;
    }

    /** Returns whether a value is a function with its values at hand. */
    static boolean isTable(Value function) {
        return function instanceof TupleValue || function instanceof MapValue;
    }

    /** Returns whether two values have different kinds at some place that a comparison may reach. */
    static boolean clash(Value a, Value b) {
        if (a.kind() != b.kind()) {
            return a.kind() != Value.Kind.MODEL && b.kind() != Value.Kind.MODEL;
        } else if (a instanceof SetValue left) {
            for (Value sample : samples(left)) {
                if (clashesWithElement(sample, (SetValue) b)) {
                    return true;
                }
            }
        } else if (isTable(a) && isTable(b) && hash(a) != hash(b)) {
            return tablesClash((FunctionValue) a, (FunctionValue) b);
        }
        return false;
    }

    /** Returns whether a value clashes with an element of a set. */
    static boolean clashesWithElement(Value value, SetValue set) {
        for (Value sample : samples(set)) {
            if (clash(value, sample)) {
                return true;
            }
        }
        return false;
    }

    private static boolean tablesClash(FunctionValue a, FunctionValue b) {
        Value[] left = a.values();
        Value[] right = b.values();
        if (left.length != right.length) {
            return false;
        } else if ((a instanceof MapValue || b instanceof MapValue) && !a.domain().equals(b.domain())) {
            return clash(a.domain(), b.domain());
        }
        for (int i = 0; i < left.length; i++) {
            if (clash(left[i], right[i])) {
                return true;
            }
        }
        return false;
    }

    /** Returns one element of each shape. */
    private static Value[] samples(SetValue set) {
        Value[] known = set.samples;
        if (known == null) {
            known = set instanceof Interval range ? new Value[] {range.low} : NONE;
            for (Value element : isListed(set) ? set.explicit().elements : NONE) {
                known = with(known, element);
            }
            set.samples = known;
        }
        return known;
    }

    static Value[] with(Value[] samples, Value element) {
        int shape = hash(element);
        for (Value sample : samples) {
            if (hash(sample) == shape) {
                return samples;
            }
        }
        Value[] more = Arrays.copyOf(samples, samples.length + 1);
        more[samples.length] = element;
        return more;
    }

    /** Returns a hash of the shape. */
    private static int hash(Value value) {
        long sum = value.kind().name().hashCode();
        if (value instanceof SetValue set) {
            for (Value sample : samples(set)) {
                sum += Value.mix(hash(sample));
            }
        } else if (value instanceof FunctionValue function && isTable(function)) {
            if (function.shape == 0) {
                sum += function instanceof MapValue ? function.domain().hash() : 0;
                for (Value item : function.values()) {
                    sum = Value.mix(sum + hash(item));
                }
                function.shape = (int) sum;
            }
            return function.shape;
        }
        return (int) sum;
    }
}
