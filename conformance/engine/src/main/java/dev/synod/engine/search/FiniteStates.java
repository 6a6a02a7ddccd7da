package dev.synod.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.StrictComparisons;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import org.jspecify.annotations.NullMarked;

/**
 * Fails on a state that a search cannot tell from others: one with an infinite set, all of which have the same hash, or with a set of
 * incomparable values.
 */
@NullMarked
final class FiniteStates {
    private static final int REMEMBERED = 1 << 14;

    /** The hashes of recent values without an infinite set. Most parts of a new state are among them. */
    private final long[] finite = new long[REMEMBERED];

    void require(State state) {
        for (Value value : state.toArray()) {
            require(value);
        }
    }

    private void requireElements(ArraySet set) {
        set.forEach(this::require);
        StrictComparisons.requireDistinct(set);
    }

    private void require(Value value) {
        if (!(value instanceof FunctionValue || value instanceof SetValue)) {
            return;
        }
        int slot = (int) (value.hash() >>> Integer.SIZE) & REMEMBERED - 1;
        if (finite[slot] == value.hash()) {
            return;
        } else if (value instanceof FunctionValue function) {
            if (!(function instanceof TupleValue)) {
                require(function.domain());
            }
            for (Value image : function.values()) {
                require(image);
            }
        } else if (((SetValue) value).isEnumerable()) {
            requireElements(((SetValue) value).explicit());
        } else {
            throw new EvalException("a state contains an infinite set");
        }
        finite[slot] = value.hash();
    }
}
