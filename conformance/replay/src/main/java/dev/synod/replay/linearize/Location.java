package dev.synod.replay.linearize;

import dev.synod.engine.State;
import dev.synod.engine.Variable;
import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Sets;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A part of the state: a variable, an entry of a function or record, or an element of a set. An element has the value TRUE. An absent entry
 * or element has the value null.
 */
@NullMarked
record Location(Variable variable, List<Object> keys) {
    /** Last keys that are no values: some element that is not known, and the mere presence of the parent. */
    enum Key { ANY, PRESENCE }

    Location child(Object key) {
        List<Object> longer = new ArrayList<>(keys);
        longer.add(key);
        return new Location(variable, longer);
    }

    int depth() {
        return keys.size();
    }

    Location prefix(int length) {
        return new Location(variable, keys.subList(0, length));
    }

    /** Returns the locations that contain this one, from the variable to itself. */
    Stream<Location> prefixes() {
        return IntStream.rangeClosed(0, depth()).mapToObj(this::prefix);
    }

    /** Returns this location without a last {@link Key}. */
    Location plain() {
        return depth() > 0 && keys.get(depth() - 1) instanceof Key ? prefix(depth() - 1) : this;
    }

    boolean isAny() {
        return keys.contains(Key.ANY);
    }

    /** Returns whether another location is this one or lies within it, for some element in the place of {@link Key#ANY}. */
    boolean contains(Location other) {
        if (isAny()) {
            return depth() <= other.depth() && plain().contains(other);
        }
        return variable.index() == other.variable.index() && depth() <= other.depth() && keys.equals(other.keys.subList(0, depth()));
    }

    @Nullable Value in(State state) {
        return in(state.get(variable), 0);
    }

    /** Returns the value here, given that of the prefix of some length. */
    @Nullable Value in(@Nullable Value outer, int length) {
        Value value = outer;
        for (int i = length; i < depth() && value != null; i++) {
            value = entry(value, (Value) keys.get(i));
        }
        return value;
    }

    State with(State state, @Nullable Value value) {
        Value[] values = state.toArray();
        values[variable.index()] = Objects.requireNonNull(with(state.get(variable), 0, value));
        return new State(values);
    }

    /** Returns the value of the prefix of some length, with another value here. */
    @Nullable Value with(@Nullable Value outer, int length, @Nullable Value value) {
        if (length == depth()) {
            return value;
        }
        Value key = (Value) keys.get(length);
        return outer == null ? null : updated(outer, key, with(entry(outer, key), length + 1, value));
    }

    static @Nullable Value entry(Value container, Value key) {
        if (container instanceof SetValue set) {
            return set.contains(key) ? BoolValue.TRUE : null;
        }
        return FunctionValue.cast(container).get(key);
    }

    static Value updated(Value container, Value key, @Nullable Value entry) {
        Value old = entry(container, key);
        if (Objects.equals(old, entry)) {
            return container;
        } else if (container instanceof SetValue set) {
            return (entry == null ? Sets.minus(set, ArraySet.of(key)) : Sets.union(set, ArraySet.of(key))).settled();
        }
        FunctionValue function = FunctionValue.cast(container);
        if (entry == null) {
            return function.remove(key);
        }
        return old == null ? function.put(key, entry) : function.with(key, entry);
    }

    /** Returns a formula that says what a state has here. */
    String shown(State state) {
        Value value = in(state);
        if (depth() > 0) {
            Location parent = prefix(depth() - 1);
            String key = ValueText.brief((Value) keys.get(depth() - 1));
            if (parent.in(state) instanceof SetValue) {
                return key + (value == null ? " \\notin " : " \\in ") + parent;
            } else if (value == null) {
                return key + " \\notin DOMAIN " + parent;
            }
        }
        return this + " = " + ValueText.brief(Objects.requireNonNull(value));
    }

    @Override
    public String toString() {
        return variable.name() + keys.stream().map(key -> "[" + (key instanceof Value value ? ValueText.brief(value) : key) + "]")
                .collect(Collectors.joining());
    }
}
