package dev.synod.engine.value;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A function whose values are computed when they are asked for: a recursive one, or one with a large or infinite domain. */
@NullMarked
public final class LazyFunction extends FunctionValue {
    private static final int MOST_REMEMBERED = 1 << 20;

    /** Computes one value. It may be called by any thread. */
    public interface Rule {
        /** Returns the value at an argument of the domain, given the function itself. */
        Value at(LazyFunction self, Value argument);
    }

    private final SetValue domain;
    private final Map<Value, Value> known = new ConcurrentHashMap<>();
    /** The rule, until the table replaces it. The rule holds the state in which the function was made. */
    private volatile Object source;

    /** Creates a function. */
    public LazyFunction(SetValue domain, Rule rule) {
        this.domain = domain;
        this.source = rule;
    }

    @Override
    public @Nullable Value get(Value argument) {
        Object from = source;
        if (!(from instanceof Rule rule)) {
            return ((FunctionValue) from).get(argument);
        }
        Value value = known.get(argument);
        if (value == null && domain.contains(argument)) {
            value = rule.at(this, argument);
            if (known.size() < MOST_REMEMBERED) {
                known.put(argument, value);
            }
        }
        return value;
    }

    @Override
    public SetValue domain() {
        return domain;
    }

    @Override
    public FunctionValue with(Value argument, Value value) {
        return Sets.staysLazy(domain) ? new LazyFunction(domain, (self, key) -> key.equals(argument) ? value : apply(key))
                : table().with(argument, value);
    }

    @Override
    public FunctionValue table() {
        if (source instanceof FunctionValue table) {
            return table;
        }
        FunctionValue table = over(domain.explicit(), this::apply);
        source = table;
        known.clear();
        return table;
    }

    @Override
    public Value[] values() {
        return table().values();
    }

    @Override
    public Value settled() {
        return domain.isEnumerable() ? table() : this;
    }

    @Override
    protected long computeHash() {
        return table().hash();
    }

    @Override
    protected boolean equalTo(Value other) {
        return domain.equals(((FunctionValue) other).domain()) && table().equals(((FunctionValue) other).table());
    }
}
