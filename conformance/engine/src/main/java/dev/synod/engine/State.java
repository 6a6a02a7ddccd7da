package dev.synod.engine;

import dev.synod.engine.value.Value;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The values of the variables. A state may be partial, and is immutable. */
@NullMarked
public final class State {
    /** Null for a variable that has no value. */
    final Value[] values;

    /** Creates a state that keeps the array. A null stands for a variable without a value. */
    public State(Value[] values) {
        this.values = values;
    }

    /** Returns the value of a variable that has one. */
    public Value get(Variable variable) {
        return Objects.requireNonNull(values[variable.index()], variable.name());
    }

    /** Returns the value of a variable; null if it has none. */
    public @Nullable Value find(Variable variable) {
        return values[variable.index()];
    }

    /** Returns a copy of the values. */
    public Value[] toArray() {
        return values.clone();
    }

    /** Returns whether every variable has a value. */
    public boolean isComplete() {
        for (Value value : values) {
            if (value == null) {
                return false;
            }
        }
        return true;
    }

    /** Returns a 64-bit hash of the values. */
    public long hash() {
        long hash = 0;
        for (Value value : values) {
            hash = Value.mix(hash + Value.mix(value == null ? 0 : value.hash()));
        }
        return hash;
    }

    /** Returns a 64-bit hash of the values of some variables, which continues another hash. */
    public long hash(long seed, Variable[] variables) {
        long hash = seed;
        for (Variable variable : variables) {
            hash = Value.mix(hash + values[variable.index()].hash());
        }
        return hash;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof State state && Arrays.equals(values, state.values);
    }

    @Override
    public int hashCode() {
        return (int) hash();
    }

    @Override
    public String toString() {
        return Arrays.toString(values);
    }
}
