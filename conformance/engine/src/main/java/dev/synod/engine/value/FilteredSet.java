package dev.synod.engine.value;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** The elements of a large or infinite set that pass a test. */
@NullMarked
final class FilteredSet extends LazySet {
    private final SetValue base;
    private final Predicate<Value> test;
    private final Supplier<String> rule;
    private final Object identity;
    private final boolean infinite;

    /** The identity is equal for equal tests. */
    FilteredSet(SetValue base, Predicate<Value> test, Supplier<String> rule, Object identity, boolean infinite) {
        this.base = base;
        this.test = test;
        this.rule = rule;
        this.identity = identity;
        this.infinite = infinite;
    }

    SetValue base() {
        return base;
    }

    boolean passes(Value element) {
        return test.test(element);
    }

    @Override
    public boolean contains(Value value) {
        return base.contains(value) && test.test(value);
    }

    @Override
    boolean enumerate(Predicate<Value> wanted) {
        return base.anyMatch(element -> test.test(element) && wanted.test(element));
    }

    @Override
    public double bound() {
        return base.bound();
    }

    @Override
    public boolean isInfinite() {
        return infinite;
    }

    @Override
    void requireComparable(Value outsider) {
        Comparisons.member(outsider, base);
    }

    @Override
    String rule() {
        return rule.get();
    }

    @Override
    List<Object> parts() {
        return List.of(base, identity);
    }
}
