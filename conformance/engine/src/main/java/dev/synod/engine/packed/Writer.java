package dev.synod.engine.packed;

import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Gives values to places, in bits that a subclass keeps. Where a method returns false, the value has no packed form. */
@NullMarked
public abstract class Writer {
    private final Tables tables;

    /** Creates a writer for one thread. */
    protected Writer(Tables tables) {
        this.tables = tables;
    }

    /** Returns the chunks of a field that is about to be overwritten. */
    protected abstract Chunk[] chunks(Field field);

    /** Returns some bits as they were before. */
    protected abstract int get(int position, int mask);

    /** Overwrites the bits of a mask. */
    protected abstract void put(int position, int mask, int bits);

    /** Writes a value. If the place's present value is given, the parts that both share are skipped. */
    @SuppressWarnings("ReferenceEquality")
    protected final boolean write(Place place, Value value, @Nullable Value present) {
        if (value == present) {
            return true;
        } else if (place.shape().form() == Shape.Form.WHOLE) {
            return write(place.whole(), value);
        } else if (place.divides(value)) {
            if (place.shape().form() == Shape.Form.FUNCTION) {
                return writeParts(place, (FunctionValue) value, present != null && place.divides(present) ? (FunctionValue) present : null);
            }
            if (value instanceof ArraySet set && present instanceof ArraySet before && writeChanges(place, set, before)) {
                return true;
            }
            int[] slots = slots(place.members(), value instanceof FunctionValue map ? map.keys() : ((SetValue) value).explicit());
            if (slots != null) {
                return writeMembers(place, slots, value);
            }
        }
        clear(place);
        return write(place.whole(), value);
    }

    /** Writes the code of a value. */
    protected final boolean write(Field field, Value value) {
        int code = tables.index(field, value);
        if (code >= 0) {
            writeCode(field, code);
        }
        return code >= 0;
    }

    private boolean writeParts(Place place, FunctionValue function, @Nullable FunctionValue present) {
        writeCode(place.whole(), 0);
        Value[] values = function.valuesOn(place.shape().keys());
        Value[] before = present == null ? null : present.valuesOn(place.shape().keys());
        for (int i = 0; i < values.length; i++) {
            if (!write(place.parts().get(i), values[i], before == null ? null : before[i])) {
                return false;
            }
        }
        return true;
    }

    /** Writes only the elements in which a set differs from the present one. Returns false if it must be written anew. */
    @SuppressWarnings("ReferenceEquality")
    private boolean writeChanges(Place place, ArraySet set, ArraySet present) {
        Chunk[] code = chunks(place.whole());
        if (code.length > 0 && get(code[0].position(), code[0].mask()) != 0) {
            return false;
        }
        // Both are ordered by hash, and a step leaves most elements the same objects.
        int kept = 0;
        for (int i = 0; i < set.size(); i++) {
            if (kept < present.size() && set.get(i) == present.get(kept)) {
                kept++;
            } else if (!writeMember(place.members(), set.get(i), 1)) {
                return false;
            }
        }
        for (int i = kept; i < present.size(); i++) {
            if (!set.contains(present.get(i))) {
                writeMember(place.members(), present.get(i), 0);
            }
        }
        return true;
    }

    private boolean writeMember(Field members, Value element, int bit) {
        int slot = tables.index(members, element);
        if (slot >= 0) {
            put(members.position(slot), 1, bit);
        }
        return slot >= 0;
    }

    private boolean writeMembers(Place place, int[] slots, Value value) {
        clear(place);
        Field members = place.members();
        Value[] images = value instanceof FunctionValue map ? map.values() : null;
        for (int i = 0; i < slots.length; i++) {
            put(members.position(slots[i]), 1, 1);
            if (images != null && !write(members.cell(slots[i]), images[i])) {
                return false;
            }
        }
        return true;
    }

    /** Returns the slots of some elements; null if one gets none. */
    protected final int @Nullable [] slots(Field members, ArraySet elements) {
        int[] slots = new int[elements.size()];
        for (int i = 0; i < slots.length; i++) {
            slots[i] = tables.index(members, elements.get(i));
            if (slots[i] < 0) {
                return null;
            }
        }
        return slots;
    }

    /** Writes a code that is in use, or 0. */
    protected final void writeCode(Field field, int code) {
        int left = code;
        for (Chunk chunk : chunks(field)) {
            int part = Math.min(left, chunk.mask());
            put(chunk.position(), chunk.mask(), part);
            left -= part;
        }
    }

    private void clear(Place place) {
        writeCode(place.whole(), 0);
        Chunk[] chunks = chunks(place.members());
        for (int index = 0; index < chunks.length; index++) {
            remove(place.members(), index, chunks[index].mask());
        }
        for (int i = 0; i < place.parts().size(); i++) {
            clear(place.parts().get(i));
        }
    }

    /** Removes some members of the chunk with an index, and their cells. */
    protected final void remove(Field members, int index, int mask) {
        int position = members.chunks()[index].position();
        for (int left = members.hasCells() ? get(position, mask) : 0; left != 0; left &= left - 1) {
            writeCode(members.cell(index * Integer.SIZE + Integer.numberOfTrailingZeros(left)), 0);
        }
        put(position, mask, 0);
    }
}
