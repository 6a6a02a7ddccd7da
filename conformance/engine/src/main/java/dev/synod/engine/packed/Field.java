package dev.synod.engine.packed;

import dev.synod.engine.value.KnownShapes;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Some bits of a state, with the table of the values that they stand for. Any thread may read it; only {@link Tables} changes it.
 *
 * <p>A field of codes holds one value. Its code is the sum of the chunks up to the first that is not full, and 0 stands for no value. A
 * field of members holds a set. The slot of an element is 32 times the index of its chunk plus its bit.
 */
@NullMarked
public final class Field {
    final Map<Value, Integer> indices = new ConcurrentHashMap<>();
    final KnownShapes shapes = new KnownShapes();
    volatile Chunk[] chunks = {};
    volatile Value[] values = new Value[2];
    volatile int end;
    /** For the keys of a function: the field of each key's value, and how many bits such a field starts with. Else 0 bits. */
    volatile Field[] cells = {};
    int cellBits;
    /** Shared by the keys and cells of a function. It gets a chunk before the first value that is no positive integer gets a code. */
    @Nullable Field nonCounts;

    private final int number;
    private final int place;
    private final TupleValue path;
    private final boolean members;

    Field(int number, int place, TupleValue path, boolean members) {
        this.number = number;
        this.place = place;
        this.path = path;
        this.members = members;
        end = members ? 0 : 1;
    }

    /** Returns its index among all fields. */
    public int number() {
        return number;
    }

    /** Returns the number of the place that it belongs to. */
    public int place() {
        return place;
    }

    /** Returns the index of its variable, followed by the keys that lead to it. */
    public TupleValue path() {
        return path;
    }

    /** Returns whether it holds a set, and not a code. */
    public boolean holdsMembers() {
        return members;
    }

    /** Returns whether its members are the keys of a function. */
    public boolean hasCells() {
        return cellBits > 0;
    }

    /** Returns its bits so far. Nobody may write to the array. */
    public Chunk[] chunks() {
        return chunks;
    }

    /** Returns a number above all codes or slots so far, and at or below all later ones. */
    public int end() {
        return end;
    }

    /** Returns the code or slot of a value; -1 if it has none yet. */
    public int indexOf(Value value) {
        Integer index = indices.get(value);
        return index == null ? -1 : index;
    }

    /** Returns the value of a code or slot that is in use. */
    public Value value(int index) {
        return values[index];
    }

    /** Returns whether a slot below {@link #end} has an element. */
    public boolean isUsed(int slot) {
        return values[slot] != null;
    }

    /** Returns the position of a slot's bit. */
    public int position(int slot) {
        return chunks[slot >>> 5].position() + (slot & 31);
    }

    /** Returns the field for the value at the key in a slot. */
    public Field cell(int slot) {
        return cells[slot];
    }

    /** Returns a field that has no chunk as long as the function with these keys has been a bag in all states. */
    public Field nonCounts() {
        return Objects.requireNonNull(nonCounts);
    }

    /** Returns the code in a state. */
    public int code(long[] words) {
        int code = 0;
        for (Chunk chunk : chunks) {
            int part = chunk.of(words);
            code += part;
            if (part != chunk.mask()) {
                break;
            }
        }
        return code;
    }
}
