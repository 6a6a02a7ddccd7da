package dev.synod.engine.search;

import dev.synod.engine.value.Atom;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.Renaming;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Permutes values, and remembers recent results by object identity: unpacked states share most of their parts. For one thread. */
@NullMarked
final class RecentImages {
    private final @Nullable Entry[] entries = new Entry[1 << 14];

    private record Entry(Value value, Map<Value, Value> permutation, Value image) {
    }

    @SuppressWarnings("ReferenceEquality")
    Value of(Value value, Map<Value, Value> permutation) {
        if (!(value instanceof SetValue) && !(value instanceof FunctionValue)) {
            return value instanceof Atom ? permutation.getOrDefault(value, value) : value;
        }
        int slot = (System.identityHashCode(value) ^ System.identityHashCode(permutation)) & entries.length - 1;
        Entry known = entries[slot];
        if (known == null || known.value() != value || known.permutation() != permutation) {
            known = new Entry(value, permutation, Renaming.withParts(value, part -> of(part, permutation)));
            entries[slot] = known;
        }
        return known.image();
    }
}
