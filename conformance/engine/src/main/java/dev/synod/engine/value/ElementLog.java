package dev.synod.engine.value;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An append-only list of distinct values with a hash index, shared by the versions of a {@link LargeSet}. As long as nobody enumerates it,
 * elements beyond the first {@value #UNPACKED} are kept as a few bytes each.
 */
@NullMarked
final class ElementLog {
    private static final int UNPACKED = 1 << 15;

    private Value[] objects = new Value[LargeSet.LEAST];
    /** How many elements are kept as objects; the others are packed. */
    private int plain;
    private @Nullable PackedValues packed;
    private boolean enumerated;
    private int size;
    private final FieldIndex<Value> byFields = new FieldIndex<>();
    /** Open addressing. An entry has one more than an element's index in the bits of the table's mask, and hash bits above them. */
    private int[] table = new int[4 * LargeSet.LEAST];

    synchronized int size() {
        return size;
    }

    synchronized Value get(int index) {
        return index < plain ? objects[index] : Objects.requireNonNull(packed).get(index - plain);
    }

    /** Returns whether a value is among the first elements. */
    synchronized boolean contains(Value value, int count) {
        long hash = Value.mix(value.hash());
        int mask = table.length - 1;
        int tag = (int) (hash >>> 32) & ~mask;
        for (int at = (int) hash & mask; table[at] != 0; at = at + 1 & mask) {
            int index = (table[at] & mask) - 1;
            if ((table[at] & ~mask) == tag && get(index).equals(value)) {
                return index < count;
            }
        }
        return false;
    }

    /** Returns whether the first elements are followed by the given ones, which are appended if nothing follows yet. */
    synchronized boolean extend(int count, ArraySet more) {
        if (count == size) {
            more.forEach(this::append);
            return true;
        }
        return count + more.size() <= size && more.allMatch(element -> contains(element, count + more.size()));
    }

    synchronized void append(Value value) {
        LimitException.checkSize(size + 1.0);
        if (enumerated || size < UNPACKED) {
            if (plain == objects.length) {
                objects = Arrays.copyOf(objects, 2 * plain);
            }
            objects[plain++] = value;
        } else {
            packed = packed == null ? new PackedValues() : packed;
            packed.add(value);
        }
        index(value, size++);
        if (size > table.length / 4 * 3) {
            table = new int[2 * table.length];
            for (int i = 0; i < size; i++) {
                index(get(i), i);
            }
        }
    }

    private void index(Value value, int index) {
        long hash = Value.mix(value.hash());
        int mask = table.length - 1;
        int at = (int) hash & mask;
        while (table[at] != 0) {
            at = at + 1 & mask;
        }
        table[at] = (int) (hash >>> 32) & ~mask | index + 1;
    }

    /** Returns the elements that may have some fields; null if these are more than a limit. */
    synchronized @Nullable List<Value> candidates(Map<? extends FieldIndex.Field<Value>, Value> wanted, int most) {
        Value[] all = elements();
        while (byFields.size() < size) {
            byFields.add(all[byFields.size()]);
        }
        List<Value> found = byFields.candidates(wanted);
        return found.size() > most ? null : List.copyOf(found);
    }

    /** Returns an array that begins with the elements so far. Nobody may write to it. */
    synchronized Value[] elements() {
        if (packed != null) {
            Value[] all = Arrays.copyOf(objects, size + size / 2);
            for (int i = plain; i < size; i++) {
                all[i] = get(i);
            }
            objects = all;
            plain = size;
            packed = null;
        }
        enumerated = true;
        return objects;
    }
}
