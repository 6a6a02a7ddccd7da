package dev.synod.engine.tree;

import dev.synod.engine.packed.Chunk;
import dev.synod.engine.packed.Tables;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** Rules out up to 64 trees at once, by the bits that they read first, such as a process's program counter. */
@NullMarked
final class Gates {
    private final long all;
    /** The first has no bits, and rules out nothing. */
    private Chunk[] chunks = {new Chunk(0, 0)};
    /** For each chunk and each of its values, the trees that have no result. */
    private long[][] closed = {{0}};
    /** For each position in a state, the index of a chunk that has it, or 0. */
    private final short[] gateAt = new short[Tables.MOST_WORDS * Long.SIZE];

    Gates(int trees) {
        all = -1L >>> Long.SIZE - trees;
    }

    long all() {
        return all;
    }

    /** Returns the trees that may have a result for a state. */
    long open(long[] words) {
        long open = all;
        for (int i = 1; i < chunks.length; i++) {
            open &= ~closed[i][chunks[i].of(words)];
        }
        return open;
    }

    /** Returns some trees that the bits around a position rule out. */
    long closedAt(int position, long[] words) {
        int gate = gateAt[position];
        return closed[gate][chunks[gate].of(words)];
    }

    /** Notes that a tree has no result for any state that agrees with a given one on some bits. */
    void close(int tree, Chunk bits, long[] words) {
        int gate = 0;
        while (gate < chunks.length && (chunks[gate].position() != bits.position() || chunks[gate].mask() != bits.mask())) {
            gate++;
        }
        if (gate == chunks.length) {
            chunks = Arrays.copyOf(chunks, gate + 1);
            closed = Arrays.copyOf(closed, gate + 1);
            chunks[gate] = bits;
            closed[gate] = new long[bits.mask() + 1];
            for (int left = bits.mask(); left != 0 && bits.position() < gateAt.length; left &= left - 1) {
                gateAt[bits.position() + Integer.numberOfTrailingZeros(left)] = (short) gate;
            }
        }
        closed[gate][bits.of(words)] |= 1L << tree;
    }

    void forget(int tree) {
        for (long[] gate : closed) {
            for (int value = 0; value < gate.length; value++) {
                gate[value] &= ~(1L << tree);
            }
        }
    }
}
