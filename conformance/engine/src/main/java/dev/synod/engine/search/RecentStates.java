package dev.synod.engine.search;

import dev.synod.engine.tree.PackedState;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * The packed states that one worker has generated last. Most duplicates follow soon after each other, and this table is small enough for
 * the processor's cache. It holds whole states, so it never mistakes one for another.
 */
@NullMarked
final class RecentStates {
    private static final int BITS = 13;
    private static final int WORDS = 1 << BITS;

    private long[] table = new long[WORDS];
    private int width = PackedState.NARROW;
    private int mask = WORDS / PackedState.NARROW - 1;

    /** Enters a state of the present width, and returns whether it was there. The state that is all zeros never is. */
    boolean repeats(long[] words, int presentWidth) {
        if (presentWidth <= PackedState.NARROW) {
            return repeats(words[0], words[1]);
        } else if (width < presentWidth) {
            width = presentWidth;
            mask = WORDS / 4 - 1;
            table = new long[(mask + 1) * width];
        }
        long hash = 0;
        for (int i = 0; i < width; i++) {
            hash = extended(hash, words[i]);
        }
        int at = slot(hash);
        for (int i = 0; i < width; i++) {
            if (table[at + i] != words[i]) {
                System.arraycopy(words, 0, table, at, width);
                return false;
            }
        }
        return hash != 0;
    }

    /** Does the same as long as states have at most two words. */
    boolean repeats(long first, long second) {
        long hash = extended(extended(0, first), second);
        int at = slot(hash);
        return (exchange(at, first) | exchange(at + 1, second)) == 0 && hash != 0;
    }

    /** Forgets all states. */
    void clear() {
        Arrays.fill(table, 0);
    }

    private int slot(long hash) {
        return ((int) (hash >>> Long.SIZE - BITS + 1) & mask) * width;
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
