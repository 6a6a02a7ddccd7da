package dev.synod.engine.liveness;

import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** A list of ints that grows. */
@NullMarked
final class Ints {
    private int[] items = new int[16];
    private int size;

    void add(int item) {
        if (size == items.length) {
            items = Arrays.copyOf(items, Math.addExact(size, size / 2));
        }
        items[size++] = item;
    }

    void addAll(Ints others) {
        if (size + others.size > items.length) {
            items = Arrays.copyOf(items, Math.addExact(size + others.size, size / 2));
        }
        System.arraycopy(others.items, 0, items, size, others.size);
        size += others.size;
    }

    int get(int index) {
        return items[index];
    }

    int size() {
        return size;
    }

    int removeLast() {
        return items[--size];
    }

    /** Removes the items from an index on, and returns them. */
    int[] removeFrom(int index) {
        int[] removed = Arrays.copyOfRange(items, index, size);
        size = index;
        return removed;
    }
}
