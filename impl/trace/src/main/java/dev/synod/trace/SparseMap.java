package dev.synod.trace;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Completes a map that has no entry where the specification's function has a default value.
 *
 * @param keys   the domain of the function
 * @param absent its value at the keys that the map lacks
 */
@NullMarked
record SparseMap(List<?> keys, @Nullable Object absent) {
    /** Returns a map with its missing entries, and any other value as it is. */
    Value completed(Value logged, ValueConversion conversion) {
        if (!(logged instanceof Value.Fun map)) {
            return logged;
        }
        List<Value.Entry> entries = new ArrayList<>(map.entries());
        Set<Value> present = new HashSet<>();
        entries.forEach(entry -> present.add(entry.key()));
        Value filler = conversion.of(absent);
        for (Object object : keys) {
            Value key = conversion.of(object);
            if (present.add(key)) {
                entries.add(new Value.Entry(key, filler));
            }
        }
        return new Value.Fun(entries);
    }

    /** Completes the map of each node in the whole value of an observed variable. */
    Value completedAtNodes(Value whole, ValueConversion conversion) {
        return !(whole instanceof Value.Fun nodes) ? whole : new Value.Fun(nodes.entries().stream()
                .map(node -> new Value.Entry(node.key(), completed(node.value(), conversion))).toList());
    }
}
