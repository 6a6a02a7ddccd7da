package dev.synod.engine.value;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** A finite set that reports which of its elements an evaluation depends on, and that messages do not list. The environment has one. */
@NullMarked
public final class ObservedSet extends LazySet {
    private final ArraySet base;
    private final String name;
    private final Consumer<Value> onTest;
    private final Runnable onEnumeration;

    /** Takes the elements, the expression to print for them, and what to call for a test of membership and for an enumeration. */
    public ObservedSet(ArraySet base, String name, Consumer<Value> onTest, Runnable onEnumeration) {
        this.base = base;
        this.name = name;
        this.onTest = onTest;
        this.onEnumeration = onEnumeration;
    }

    @Override
    public boolean contains(Value value) {
        onTest.accept(value);
        return base.contains(value);
    }

    @Override
    boolean enumerate(Predicate<Value> test) {
        onEnumeration.run();
        return base.anyMatch(test);
    }

    /** A smaller bound would let the evaluator enumerate the set for its own convenience. */
    @Override
    public double bound() {
        return Math.max(base.bound(), SMALL + 1);
    }

    @Override
    void requireComparable(Value outsider) {
        base.requireComparable(outsider);
    }

    @Override
    boolean isSecret() {
        return true;
    }

    @Override
    String rule() {
        return name;
    }

    @Override
    List<Object> parts() {
        return List.of(base);
    }
}
