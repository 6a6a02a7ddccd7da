package dev.synod.engine.value;

import java.util.Arrays;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The functions on a finite domain with a set of values for each argument: {@code [S -> T]}, {@code [a : S, b : T]} or {@code S \X T}. */
@NullMarked
public final class ProductSet extends LazySet {
    private final ArraySet domain;
    private final SetValue[] ranges;
    private final boolean tuples;

    /** The ranges are in the order of the domain's elements. */
    ProductSet(ArraySet domain, SetValue[] ranges) {
        this.domain = domain;
        this.ranges = ranges;
        this.tuples = domain.isOneToSize();
    }

    /** Returns the domain that all elements have. */
    public ArraySet domain() {
        return domain;
    }

    /** Returns the set of values for the element of the domain with an index. */
    public SetValue range(int index) {
        return ranges[index];
    }

    /** Returns the set with each range replaced by a subset, given the argument and its range. */
    public SetValue narrowed(BiFunction<Value, SetValue, SetValue> narrower) {
        SetValue[] smaller = new SetValue[ranges.length];
        Arrays.setAll(smaller, i -> narrower.apply(domain.get(i), ranges[i]));
        return Sets.product(domain, smaller);
    }

    @Override
    public boolean contains(Value value) {
        Value[] values = Comparisons.known(value) instanceof FunctionValue function ? valuesOf(function) : null;
        for (int i = 0; values != null && i < values.length; i++) {
            if (!ranges[i].contains(values[i])) {
                return false;
            }
        }
        return values != null;
    }

    private Value @Nullable [] valuesOf(FunctionValue function) {
        if (function instanceof TupleValue tuple) {
            return tuples && tuple.size() == ranges.length ? tuple.values() : null;
        } else if (function instanceof MapValue map) {
            return domain.equals(map.domain()) ? map.valuesAlong(domain) : null;
        }
        return domain.equals(function.domain()) ? valuesOf(function.table()) : null;
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    boolean enumerate(Predicate<Value> test) {
        if (Arrays.stream(ranges).anyMatch(range -> range instanceof LazySet && range.bound() > REMEMBERED)) {
            return enumerate(new Value[ranges.length], 0, test);
        }
        ArraySet[] sets = new ArraySet[ranges.length];
        Value[] current = new Value[sets.length];
        for (int i = 0; i < sets.length; i++) {
            sets[i] = i > 0 && ranges[i] == ranges[i - 1] ? sets[i - 1] : ranges[i].explicit();
            if (sets[i].isEmpty()) {
                return false;
            }
            current[i] = sets[i].get(0);
        }
        int[] indices = new int[sets.length];
        while (!test.test(tuples ? TupleValue.of(current.clone()) : new MapValue(domain, current.clone()))) {
            int i = sets.length - 1;
            for (; i >= 0 && ++indices[i] == sets[i].size(); i--) {
                indices[i] = 0;
                current[i] = sets[i].get(0);
            }
            if (i < 0) {
                return false;
            }
            current[i] = sets[i].get(indices[i]);
        }
        return true;
    }

    /** Enumerates the values from an index on without storing any range. */
    private boolean enumerate(Value[] current, int index, Predicate<Value> test) {
        return index == current.length ? test.test(FunctionValue.of(domain, current.clone())) : ranges[index].anyMatch(value -> {
            current[index] = value;
            return enumerate(current, index + 1, test);
        });
    }

    @Override
    public IntValue cardinality() {
        return Arrays.stream(ranges).map(SetValue::cardinality).reduce(IntValue.of(1), IntValue::times);
    }

    @Override
    public double bound() {
        double product = 1;
        for (SetValue range : ranges) {
            if (!range.isEnumerable()) {
                return Double.POSITIVE_INFINITY;
            }
            product = Math.min(Double.MAX_VALUE, product * range.bound());
        }
        return product;
    }

    @Override
    public boolean isInfinite() {
        return Arrays.stream(ranges).anyMatch(SetValue::isInfinite) && !isEmpty();
    }

    @Override
    public boolean isEmpty() {
        return Arrays.stream(ranges).anyMatch(SetValue::isEmpty);
    }

    @Override
    void requireComparable(Value outsider) {
        Comparisons.requireKind(outsider, Kind.FUNCTION, this);
        Value[] values = outsider instanceof FunctionValue function ? valuesOf(function) : null;
        if (values != null) {
            Comparisons.requireOneFalse(values.length, i -> Comparisons.member(values[i], ranges[i]));
        }
    }

    @Override
    String rule() {
        if (ValueText.isRecord(domain)) {
            return Order.sorted(domain).stream().map(name -> ((Atom) name).text() + " : " + ranges[domain.indexOf(name)])
                    .collect(Collectors.joining(", ", "[", "]"));
        }
        return tuples && ranges.length > 1 && ranges.length < 5 ? Arrays.stream(ranges).map(ValueText::operand)
                .collect(Collectors.joining(" \\X ")) : "[" + domain + " -> " + ranges[0] + "]";
    }

    @Override
    List<Object> parts() {
        return List.of(domain, List.of(ranges));
    }
}
