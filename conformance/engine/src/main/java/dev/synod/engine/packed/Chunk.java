package dev.synod.engine.packed;

import org.jspecify.annotations.NullMarked;

/** At most 32 adjacent bits in one word of a state. The mask starts at bit 0. */
@NullMarked
public record Chunk(int position, int mask) {
    /** Returns these bits of a state. */
    public int of(long[] words) {
        return (int) (words[position >>> 6] >>> position) & mask;
    }
}
