package dev.synod.engine.tree;

import dev.synod.engine.packed.Chunk;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** Rules out up to 64 trees at once, by the bits that they read first, such as a process's program counter. */
@NullMarked
final class Gates {
    private final long all;
    private Chunk[] chunks = {};
    /** For each chunk and each of its values, the trees that have no result. */
    private long[][] closed = {};

    Gates(int trees) {
        all = -1L >>> Long.SIZE - trees;
    }

    long all() {
        return all;
    }

    /** Returns the trees that may have a result for a state. */
    long open(long[] words) {
        long open = all;
        for (int i = 0; i < chunks.length; i++) {
            open &= ~closed[i][chunks[i].of(words)];
        }
        return open;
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
