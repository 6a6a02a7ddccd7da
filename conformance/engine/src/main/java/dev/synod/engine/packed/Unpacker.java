package dev.synod.engine.packed;

import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.Sets;
import dev.synod.engine.value.Value;
import java.util.Arrays;
import java.util.BitSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Rebuilds the values of packed states, for one thread. Recent values are reused, so that their hashes need not be computed again. */
@NullMarked
public final class Unpacker {
    private static final int RECENT_BITS = 12;

    private final Layout layout;
    private final long[][] bitsOfVariable;
    private final @Nullable Recent[][] recent;
    private int growth = -1;

    /** The value that a variable has in some state. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Recent(long[] state, Value value) {
        boolean isIn(long[] words, long[] bits) {
            for (int i = 0; i < bits.length; i++) {
                if (((words[i] ^ (i < state.length ? state[i] : 0)) & bits[i]) != 0) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Creates an unpacker. */
    public Unpacker(Layout layout) {
        this.layout = layout;
        bitsOfVariable = new long[layout.variables().size()][];
        recent = new Recent[bitsOfVariable.length][1 << RECENT_BITS];
    }

    /** Returns the value of each variable. */
    public Value[] unpack(long[] words) {
        Value[] values = new Value[bitsOfVariable.length];
        int present = layout.tables().growth();
        for (int i = 0; i < values.length; i++) {
            Place place = layout.variables().get(i);
            if (place.shape().form() == Shape.Form.WHOLE) {
                values[i] = read(place, words);
                continue;
            } else if (growth != present) {
                BitSet parts = new BitSet();
                parts.set(place.number(), place.end());
                bitsOfVariable[i] = layout.tables().bitsOf(parts);
            }
            values[i] = recalled(i, place, words);
        }
        growth = present;
        return values;
    }

    private Value recalled(int variable, Place place, long[] words) {
        long[] bits = bitsOfVariable[variable];
        long hash = 0;
        for (int i = 0; i < bits.length; i++) {
            hash = bits[i] == 0 ? hash : Value.mix(hash + (words[i] & bits[i]));
        }
        int slot = (int) (hash >>> Long.SIZE - RECENT_BITS);
        Recent known = recent[variable][slot];
        if (known == null || !known.isIn(words, bits)) {
            known = new Recent(Arrays.copyOf(words, bits.length), read(place, words));
            recent[variable][slot] = known;
        }
        return known.value();
    }

    private static Value read(Place place, long[] words) {
        int code = place.whole().code(words);
        if (code != 0) {
            return place.whole().value(code);
        } else if (place.shape().form() == Shape.Form.FUNCTION) {
            Value[] values = new Value[place.parts().size()];
            for (int i = 0; i < values.length; i++) {
                values[i] = read(place.parts().get(i), words);
            }
            return FunctionValue.of(place.shape().keys(), values);
        }
        Field members = place.members();
        Sets.Builder elements = new Sets.Builder();
        Chunk[] chunks = members.chunks();
        for (int index = 0; index < chunks.length; index++) {
            for (int left = chunks[index].of(words); left != 0; left &= left - 1) {
                elements.add(members.value(index * Integer.SIZE + Integer.numberOfTrailingZeros(left)));
            }
        }
        return !members.hasCells() ? elements.build() : FunctionValue.over(elements.build(), key -> {
            Field cell = members.cell(members.indexOf(key));
            return cell.value(cell.code(words));
        });
    }
}
