package dev.synod.explore.search;

import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.RecordShape;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A state or a message as the key of a hash table. Java adds up the hash codes in a set or a map, so thousands of states that map nodes to
 * small numbers would have the same one.
 */
@NullMarked
public final class StateKey {
    private final @Nullable Object value;
    private final int hash;

    /** Takes an immutable value that consists of records, collections and scalars. */
    public StateKey(@Nullable Object value) {
        this.value = value;
        this.hash = hash(value);
    }

    private static int hash(@Nullable Object value) {
        int hash = 1;
        if (value instanceof Integer || value instanceof NodeId) {
            hash = value.hashCode();
        } else if (value instanceof Record record) {
            RecordShape shape = RecordShape.of(record.getClass());
            for (int i = 0; i < shape.size(); i++) {
                hash = 31 * hash + hash(shape.value(record, i));
            }
        } else if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                hash += mixed(31 * hash(entry.getKey()) + hash(entry.getValue()));
            }
        } else if (value instanceof Set<?> set) {
            for (Object element : set) {
                hash += hash(element);
            }
        } else if (value instanceof List<?> list) {
            for (Object element : list) {
                hash = 31 * hash + hash(element);
            }
        } else {
            hash = Objects.hashCode(value);
        }
        return mixed(hash);
    }

    private static int mixed(int hash) {
        long product = (hash + 1L) * 0x9E3779B97F4A7C15L;
        return Long.hashCode(product);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof StateKey key && hash == key.hash && Objects.equals(value, key.value);
    }

    @Override
    public int hashCode() {
        return hash;
    }
}
