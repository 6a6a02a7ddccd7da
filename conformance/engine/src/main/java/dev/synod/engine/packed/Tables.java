package dev.synod.engine.packed;

import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.StrictComparisons;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Gives bits to fields, and codes and slots to values, within a budget. Every answer is final. Any thread may use it. */
@NullMarked
public final class Tables {
    /** The greatest width of a packed state. */
    public static final int MOST_WORDS = 128;

    private static final int MOST_SLOTS = 4096;
    private static final int WIDEST_CODE = 28;

    private final int[] usedBits;
    private final Field[] fieldAt;
    private final int[] slotAt;
    private final int[] placeAt;
    private final long[] partAt;
    private final List<Field> fields = new ArrayList<>();
    private final List<Entry> entries = new ArrayList<>();
    private long bytesLeft;
    private volatile int width = 1;
    private volatile int growth;
    private volatile boolean frozen;

    /** A value that was added to the field with some number. The same entries in the same order give the same tables. */
    public record Entry(int field, Value value) {
    }

    Tables(int words, long bytes) {
        usedBits = new int[words];
        fieldAt = new Field[words * Long.SIZE];
        slotAt = new int[fieldAt.length];
        placeAt = new int[fieldAt.length];
        partAt = new long[fieldAt.length];
        bytesLeft = bytes;
    }

    /** Returns how many words are in use. */
    public int width() {
        return width;
    }

    /** Returns a number that changes after a field has grown, and before any state uses the new bits. */
    public int growth() {
        return growth;
    }

    /** Returns the field of a bit that is in use. */
    public Field fieldAt(int position) {
        return fieldAt[position];
    }

    /** Returns the number of its place. */
    public int placeAt(int position) {
        return placeAt[position];
    }

    /** Returns the bits of its word that belong with it: its chunk of a code, or the bit alone if it is a member's. */
    public long partAt(int position) {
        return partAt[position];
    }

    /** Returns the slot of a bit in a field of members. */
    public int slotAt(int position) {
        return slotAt[position];
    }

    /** Refuses all further values. */
    public synchronized void freeze() {
        frozen = true;
    }

    /** Returns whether further values are refused. */
    public boolean isFrozen() {
        return frozen;
    }

    /** Returns the number of values in all tables. */
    public synchronized int size() {
        return entries.size();
    }

    /** Returns what was added so far. */
    public synchronized List<Entry> entries() {
        return List.copyOf(entries);
    }

    /** Repeats an entry of earlier tables for the same shapes, whatever the budget of bytes is now. */
    public synchronized void restore(Entry entry) {
        frozen = false;
        add(fields.get(entry.field()), entry.value());
    }

    /** Returns the bits of the places with some numbers. */
    public synchronized long[] bitsOf(BitSet places) {
        long[] bits = new long[width];
        for (int position = 0; position < bits.length * Long.SIZE; position++) {
            Field field = fieldAt[position];
            if (field != null && places.get(field.place())) {
                bits[position >>> 6] |= 1L << position;
            }
        }
        return bits;
    }

    synchronized Field newField(int place, TupleValue path, boolean members, int bits) {
        Field field = new Field(fields.size(), place, path, members);
        fields.add(field);
        for (int left = bits; left > 0; left -= Integer.SIZE) {
            frozen |= !grow(field, Math.min(left, Integer.SIZE));
        }
        return field;
    }

    private synchronized boolean grow(Field field, int bits) {
        int word = 0;
        while (usedBits[word] + bits > Long.SIZE) {
            if (++word == usedBits.length) {
                return false;
            }
        }
        int position = word * Long.SIZE + usedBits[word];
        int count = field.chunks.length;
        for (int bit = 0; bit < bits; bit++) {
            fieldAt[position + bit] = field;
            placeAt[position + bit] = field.place();
            partAt[position + bit] = field.holdsMembers() ? 1L << position + bit : (1L << bits) - 1 << position;
            slotAt[position + bit] = count * Integer.SIZE + bit;
        }
        usedBits[word] += bits;
        Chunk[] chunks = Arrays.copyOf(field.chunks, count + 1);
        chunks[count] = new Chunk(position, -1 >>> Integer.SIZE - bits);
        width = Math.max(width, word + 1);
        field.chunks = chunks;
        growth++;
        return true;
    }

    /** Returns the code of a value or the slot of an element; -1 if it gets none. The elements of one field are all comparable. */
    int index(Field field, Value value) {
        boolean complete = frozen;
        int known = field.indexOf(value);
        return known >= 0 || complete ? known : add(field, value);
    }

    /** Sets leave the last quarter of the words to codes. */
    private boolean isFull(Field members) {
        return members.end >= MOST_SLOTS || 4 * width > 3 * usedBits.length;
    }

    private synchronized int add(Field field, Value value) {
        int known = field.indexOf(value);
        if (known >= 0 || frozen || field.holdsMembers() && isFull(field)) {
            return known;
        }
        StoredValue stored;
        try {
            stored = new StoredValue(value);
        } catch (Unpackable e) {
            frozen = true;
            return -1;
        }
        int index = field.holdsMembers() ? newSlot(field, stored.value()) : newCode(field, stored.value());
        if (index >= 0) {
            Value[] values = index < field.values.length ? field.values : Arrays.copyOf(field.values, 2 * index);
            values[index] = stored.value();
            field.values = values;
            field.end = index + 1;
            field.indices.put(stored.value(), index);
            entries.add(new Entry(field.number(), stored.value()));
            bytesLeft -= stored.bytes();
            frozen |= bytesLeft < 0;
        }
        return index;
    }

    private int newCode(Field field, Value value) {
        int capacity = 0;
        int bits = 0;
        for (Chunk chunk : field.chunks) {
            capacity += chunk.mask();
            bits = Integer.bitCount(chunk.mask());
        }
        Field nonCounts = field.nonCounts;
        boolean isCount = value instanceof IntValue count && count.compare(IntValue.of(0)) > 0;
        if (field.end >= capacity && !grow(field, Math.min(WIDEST_CODE, bits + 3))
                || !isCount && nonCounts != null && nonCounts.chunks.length == 0 && !grow(nonCounts, 1)) {
            frozen = true;
            return -1;
        }
        return field.end;
    }

    private int newSlot(Field field, Value element) {
        int slot = field.end;
        for (int other = field.shapes.admits(element) ? slot : 0; other < slot; other++) {
            if (field.isUsed(other) && !StrictComparisons.areComparable(element, field.value(other))) {
                return -1;
            }
        }
        if (slot >>> 5 < field.chunks.length && (field.chunks[slot >>> 5].mask() >>> slot & 1) == 0) {
            slot = (slot | 31) + 1;
        }
        if (slot >>> 5 == field.chunks.length && !grow(field, Math.min(Integer.SIZE, 4 + field.indices.size()))) {
            return -1;
        } else if (field.hasCells()) {
            Field cell = new Field(fields.size(), field.place(), field.path().append(element), false);
            cell.nonCounts = field.nonCounts;
            fields.add(cell);
            // Without room the cell stays empty, and its first value freezes the tables.
            grow(cell, field.cellBits);
            Field[] cells = Arrays.copyOf(field.cells, slot + 1);
            cells[slot] = cell;
            field.cells = cells;
        }
        return slot;
    }
}
