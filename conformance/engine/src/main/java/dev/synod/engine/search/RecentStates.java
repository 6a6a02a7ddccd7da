package dev.synod.engine.search;

import dev.synod.engine.tree.PackedState;
import org.jspecify.annotations.NullMarked;

/**
 * The packed states that one worker has generated last. Most duplicates follow soon after each other, and this table is small enough for
 * the processor's cache. It holds whole states, so it never mistakes one for another.
 */
@NullMarked
final class RecentStates {
    private static final int WORDS = 1 << 14;

    private long[] table = {};
    private int width;
    private int mask;

    /** Enters a state of the present width, and returns 0 if it was there, and else 1. The state that is all zeros never is. */
    int enter(long[] words, int presentWidth) {
        if (width < presentWidth) {
            width = Math.max(PackedState.NARROW, presentWidth);
            mask = Integer.highestOneBit(WORDS / Math.min(width, 4)) - 1;
            table = new long[(mask + 1) * width];
        }
        long hash = extended(extended(0, words[0]), words[1]);
        for (int i = PackedState.NARROW; i < width; i++) {
            hash = extended(hash, words[i]);
        }
        int at = ((int) (hash >>> 48) & mask) * width;
        long difference = exchange(at, words[0]) | exchange(at + 1, words[1]);
        for (int i = PackedState.NARROW; i < width; i++) {
            difference |= exchange(at + i, words[i]);
        }
        // Without a branch on the result, the loads for successive states overlap.
        return hash == 0 ? 1 : (int) ((difference | -difference) >>> 63);
    }

    private static long extended(long hash, long word) {
        return (Long.rotateLeft(hash, 23) + word) * 0x9E3779B97F4A7C15L;
    }

    /** Stores a word, and returns its difference from the one that was there. */
    private long exchange(int at, long word) {
        long difference = table[at] ^ word;
        table[at] = word;
        return difference;
    }
}
