package dev.synod.engine.packed;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.MapValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.StrictComparisons;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import org.jspecify.annotations.NullMarked;

/** A value with nothing lazy in it, so that it refers to no evaluation and a table may keep it. */
@NullMarked
public final class StoredValue {
    private static final int MOST_PARTS = 200_000;
    private static final int ENTRY_BYTES = 120;
    private static final int PART_BYTES = 12;

    private final Value value;
    private int parts;

    /** Throws {@link Unpackable} if the value is too large or infinite, or has a set of incomparable elements. */
    public StoredValue(Value original) {
        try {
            value = explicit(original);
        } catch (EvalException e) {
            throw new Unpackable();
        }
    }

    /** Returns the value, which is the original if nothing in that is lazy. */
    public Value value() {
        return value;
    }

    /** Returns about how much memory an entry with the value takes. */
    public int bytes() {
        return ENTRY_BYTES + PART_BYTES * parts;
    }

    @SuppressWarnings("ReferenceEquality")
    private Value explicit(Value part) {
        if (++parts > MOST_PARTS || part instanceof SetValue large && large.bound() > MOST_PARTS) {
            throw new Unpackable();
        } else if (part instanceof SetValue set) {
            ArraySet listed = set.explicit();
            Value[] elements = listed.toArray();
            ArraySet stored = replaceLazy(elements) ? ArraySet.of(elements) : listed;
            StrictComparisons.requireDistinct(stored);
            return stored;
        } else if (part instanceof FunctionValue function) {
            FunctionValue table = function.table();
            Value[] images = table.values().clone();
            boolean replaced = replaceLazy(images);
            if (table instanceof TupleValue) {
                return replaced ? TupleValue.of(images) : table;
            }
            ArraySet keys = (ArraySet) explicit(table.keys());
            return replaced || keys != table.keys() ? new MapValue(keys, images) : table;
        }
        return part;
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean replaceLazy(Value[] values) {
        boolean replaced = false;
        for (int i = 0; i < values.length; i++) {
            Value stored = explicit(values[i]);
            replaced |= stored != values[i];
            values[i] = stored;
        }
        return replaced;
    }
}
