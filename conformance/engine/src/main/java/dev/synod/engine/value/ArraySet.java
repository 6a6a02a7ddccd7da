package dev.synod.engine.value;

import java.util.Arrays;
import java.util.Collection;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A finite set whose elements are in an array, ordered by hash. Small integers are therefore in their natural order. */
@NullMarked
public final class ArraySet extends SetValue {
    public static final ArraySet EMPTY = new ArraySet(new Value[0]);
    public static final ArraySet BOOLEAN = of(BoolValue.FALSE, BoolValue.TRUE);

    private static final int FEW = 8;
    private static final int INSERTION_SORTED = 24;

    /** Each has its hash computed. */
    final Value[] elements;
    /** Kept for {@link Order}. Threads that race to set it write the same. */
    @Nullable Sorted sorted;
    /** A hash table of the indices plus one, for a set that is searched often. Threads that race to set it write the same. */
    private volatile int @Nullable [] table;
    private int searches;

    /** The elements in TLC's order, and what the comparisons have met. */
    @SuppressWarnings("ArrayRecordComponent")
    record Sorted(Value[] elements, boolean guessed, boolean comparedDomains) {
        boolean isCertain() {
            return !guessed && !comparedDomains;
        }
    }

    ArraySet(Value[] byHash) {
        elements = byHash;
    }

    /** Returns the set of some values. It may reorder and keep the array. */
    public static ArraySet of(Value... values) {
        return of(values, values.length);
    }

    /** Returns the set of some values. */
    public static ArraySet of(Collection<? extends Value> values) {
        return of(values.toArray(new Value[0]));
    }

    /** Returns the set of the first values of an array. It may reorder and keep the array. */
    public static ArraySet of(Value[] values, int count) {
        for (int i = 0; i < count; i++) {
            values[i].hash();
        }
        if (count > INSERTION_SORTED) {
            Arrays.sort(values, 0, count, (a, b) -> Long.compare(a.hash, b.hash));
        } else {
            for (int i = 1; i < count; i++) {
                Value value = values[i];
                int at = i;
                for (; at > 0 && values[at - 1].hash > value.hash; at--) {
                    values[at] = values[at - 1];
                }
                values[at] = value;
            }
        }
        int kept = 0;
        for (int i = 0; i < count; i++) {
            int same = kept - 1;
            while (same >= 0 && values[same].hash == values[i].hash && !values[same].equals(values[i])) {
                same--;
            }
            if (same < 0 || values[same].hash != values[i].hash) {
                values[kept++] = values[i];
            }
        }
        return new ArraySet(kept == values.length ? values : Arrays.copyOf(values, kept));
    }

    /** Returns the number of elements. */
    public int size() {
        return elements.length;
    }

    /** Returns an element by its index. */
    public Value get(int index) {
        return elements[index];
    }

    /** Returns a copy of the elements. */
    public Value[] toArray() {
        return elements.clone();
    }

    /** Returns the index of an element, or the complement of the index at which it would be inserted. */
    public int indexOf(Value value) {
        return search(value, true);
    }

    /** Returns the index of an element, or a negative number. Where it would be inserted is found only if that is asked for. */
    @SuppressWarnings("ReferenceEquality")
    int search(Value value, boolean placed) {
        Value[] all = elements;
        if (all.length <= FEW) {
            for (int i = 0; i < all.length; i++) {
                if (all[i] == value) {
                    return i;
                }
            }
        }
        long wanted = value.hash();
        int[] known = all.length <= FEW ? null : table();
        if (known != null) {
            int mask = known.length - 1;
            for (int at = spread(wanted) & mask; known[at] != 0; at = at + 1 & mask) {
                Value element = all[known[at] - 1];
                if (element.hash == wanted && element.equals(value)) {
                    return known[at] - 1;
                }
            }
            if (!placed) {
                return -1;
            }
        }
        int low = 0;
        int high = all.length;
        while (low < high) {
            int middle = low + high >>> 1;
            if (all[middle].hash < wanted) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        for (; low < all.length && all[low].hash == wanted; low++) {
            if (all[low].equals(value)) {
                return low;
            }
        }
        return ~low;
    }

    private int @Nullable [] table() {
        int[] known = table;
        if (known == null && ++searches > 4 * elements.length) {
            known = new int[Integer.highestOneBit(elements.length) << 2];
            for (int i = 0; i < elements.length; i++) {
                int at = spread(elements[i].hash) & known.length - 1;
                while (known[at] != 0) {
                    at = at + 1 & known.length - 1;
                }
                known[at] = i + 1;
            }
            table = known;
        }
        return known;
    }

    private static int spread(long hash) {
        return (int) (hash * 0x9E3779B97F4A7C15L >>> Integer.SIZE);
    }

    /** Returns the set with one more element. */
    public ArraySet with(Value value) {
        int at = indexOf(value);
        return at >= 0 ? this : new ArraySet(inserted(elements, ~at, value));
    }

    /** Returns the set without an element. */
    public ArraySet without(Value value) {
        int at = indexOf(value);
        if (at < 0) {
            return this;
        }
        ArraySet rest = new ArraySet(removed(elements, at));
        Value[] known = samples;
        // If all elements have one shape, the rest need not be scanned for it.
        if (known != null && known.length == 1 && !rest.isEmpty()) {
            rest.samples = known;
        }
        Sorted order = sorted;
        // A recursion over a set usually removes the element that CHOOSE gives.
        if (order != null && order.isCertain() && order.elements()[0].equals(value)) {
            rest.sorted = new Sorted(removed(order.elements(), 0), false, false);
        }
        return rest;
    }

    static Value[] inserted(Value[] values, int at, Value value) {
        Value[] more = new Value[values.length + 1];
        System.arraycopy(values, 0, more, 0, at);
        more[at] = value;
        System.arraycopy(values, at, more, at + 1, values.length - at);
        return more;
    }

    static Value[] removed(Value[] values, int at) {
        Value[] fewer = new Value[values.length - 1];
        System.arraycopy(values, 0, fewer, 0, at);
        System.arraycopy(values, at + 1, fewer, at, fewer.length - at);
        return fewer;
    }

    ArraySet union(ArraySet other) {
        Value[] a = elements;
        Value[] b = other.elements;
        if (b.length <= 1 || a.length <= 1) {
            return b.length == 0 ? this : a.length == 0 ? other : b.length == 1 ? with(b[0]) : other.with(a[0]);
        }
        Value[] all = new Value[a.length + b.length];
        int count = 0;
        int i = 0;
        for (Value next : b) {
            while (i < a.length && a[i].hash <= next.hash) {
                all[count++] = a[i++];
            }
            if (i == 0 || a[i - 1].hash != next.hash || !a[i - 1].equals(next) && indexOf(next) < 0) {
                all[count++] = next;
            }
        }
        if (count == i) {
            return this;
        }
        System.arraycopy(a, i, all, count, a.length - i);
        count += a.length - i;
        return new ArraySet(count == all.length ? all : Arrays.copyOf(all, count));
    }

    /** Returns the elements that pass a test. */
    public ArraySet filter(Predicate<Value> test) {
        Value[] kept = null;
        int count = 0;
        for (int i = 0; i < elements.length; i++) {
            if (test.test(elements[i])) {
                if (kept == null) {
                    kept = new Value[elements.length - i];
                }
                kept[count++] = elements[i];
            }
        }
        return kept == null ? EMPTY : count == elements.length ? this
                : new ArraySet(count == kept.length ? kept : Arrays.copyOf(kept, count));
    }

    /** Returns whether the elements are the integers from 1 to the size. */
    boolean isOneToSize() {
        for (int i = 0; i < elements.length; i++) {
            if (elements[i].hash != i + 1 || !(elements[i] instanceof IntValue number && number.isSmall())) {
                return false;
            }
        }
        return true;
    }

    /** Returns whether another set has equal elements at the same indices, as an equal set has unless hashes collide. */
    boolean isAlignedWith(ArraySet other) {
        return Arrays.equals(elements, other.elements);
    }

    @Override
    public boolean contains(Value value) {
        return elements.length > 0 && search(value, false) >= 0;
    }

    @Override
    public boolean anyMatch(Predicate<Value> test) {
        for (Value element : elements) {
            if (test.test(element)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean isEmpty() {
        return elements.length == 0;
    }

    @Override
    public double bound() {
        return elements.length;
    }

    @Override
    public ArraySet explicit() {
        return this;
    }

    @Override
    public Value settled() {
        return elements.length < LargeSet.LEAST ? this : LargeSet.of(this);
    }

    @Override
    void requireComparable(Value outsider) {
        // Only the first element is compared in depth, because most tests of membership end here.
        for (int i = 0; i < Math.min(elements.length, FEW); i++) {
            if (i == 0 || elements[i].kind() != outsider.kind()) {
                Comparisons.requireComparable(outsider, elements[i]);
            }
        }
    }

    @Override
    protected long computeHash() {
        long sum = 0;
        for (Value element : elements) {
            sum += mix(element.hash);
        }
        return hashOf(sum);
    }
}
