package dev.synod.engine.packed;

import dev.synod.engine.value.ArraySet;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * How the values of a variable, or of a part of one, are expected to look. It decides the speed of a search, never its result.
 *
 * @param codeBits   the bits to start with for the code of a whole value, or for the value at each key of a map
 * @param memberBits the bits to start with for the elements of a set or the keys of a map
 * @param keys       the domain of a function
 * @param parts      the shapes of its values
 */
@NullMarked
public record Shape(Form form, int codeBits, int memberBits, ArraySet keys, List<Shape> parts) {
    /** How a value is divided. */
    public enum Form {
        WHOLE,
        /** A function with a fixed domain. */
        FUNCTION,
        SET,
        /** A function whose domain varies. */
        MAP
    }

    static Shape of(Form form, int codeBits, int memberBits) {
        return new Shape(form, codeBits, memberBits, ArraySet.EMPTY, List.of());
    }

    /** Returns about how many bits it needs, and at least the number of its places. */
    long bits() {
        long bits = 1 + codeBits + memberBits * (1L + codeBits);
        for (Shape part : parts) {
            bits += part.bits();
        }
        return bits;
    }
}
