package dev.synod.engine.value;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** The union of sets of which at least one is large or infinite. */
@NullMarked
public final class UnionSet extends LazySet {
    private final List<SetValue> operands;
    private final double bound;

    UnionSet(List<SetValue> operands) {
        this.operands = operands;
        double sum = 0;
        for (SetValue operand : operands) {
            sum = operand.isEnumerable() && sum < Double.POSITIVE_INFINITY ? Math.min(Double.MAX_VALUE, sum + operand.bound())
                    : Double.POSITIVE_INFINITY;
        }
        bound = sum;
    }

    /** Returns the sets that are united. */
    public List<SetValue> operands() {
        return operands;
    }

    @Override
    public boolean contains(Value value) {
        for (SetValue operand : operands) {
            if (operand.contains(value)) {
                return true;
            }
        }
        return false;
    }

    @Override
    boolean enumerate(Predicate<Value> test) {
        for (int i = 0; i < operands.size(); i++) {
            List<SetValue> earlier = operands.subList(0, i);
            if (operands.get(i).anyMatch(element -> earlier.stream().noneMatch(set -> set.contains(element)) && test.test(element))) {
                return true;
            }
        }
        return false;
    }

    @Override
    public double bound() {
        return bound;
    }

    @Override
    public boolean isInfinite() {
        return operands.stream().anyMatch(SetValue::isInfinite);
    }

    @Override
    public boolean isEmpty() {
        return operands.stream().allMatch(SetValue::isEmpty);
    }

    @Override
    void requireComparable(Value outsider) {
        operands.forEach(operand -> operand.requireComparable(outsider));
    }

    @Override
    String rule() {
        return operands.stream().map(ValueText::operand).collect(Collectors.joining(" \\cup "));
    }

    @Override
    List<Object> parts() {
        return List.of(operands);
    }
}
