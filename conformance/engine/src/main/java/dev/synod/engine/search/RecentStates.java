package dev.synod.engine.search;

import org.jspecify.annotations.NullMarked;

/**
 * The packed states that one worker has generated last. Most duplicates follow soon after each other, and this table is small enough for
 * the processor's cache. It holds whole states, so it never mistakes one for another.
 */
@NullMarked
final class RecentStates {
    private static final int WORDS = 1 << 15;

    private long[] table = {};
    private int width;
    private int mask;

    /** Enters a state of the present width, and returns 0 if it was there, and else 1. The state that is all zeros never is. */
    int enter(long[] words, int presentWidth) {
        if (width != presentWidth) {
            width = presentWidth;
            mask = Integer.highestOneBit(WORDS / Math.min(width, 4)) - 1;
            table = new long[(mask + 1) * width];
        }
        long hash = 0;
        for (int i = 0; i != width; i++) {
            hash = (hash ^ words[i]) * 0x9E3779B97F4A7C15L;
            hash ^= hash >>> 29;
        }
        int at = ((int) (hash >>> 48) & mask) * width;
        long difference = 0;
        for (int i = 0; i != width; i++) {
            difference |= table[at + i] ^ words[i];
            table[at + i] = words[i];
        }
        // Without a branch on the result, the loads for successive states overlap.
        return hash == 0 ? 1 : (int) ((difference | -difference) >>> 63);
    }
}
