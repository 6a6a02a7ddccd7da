package dev.synod.engine.tree;

import dev.synod.engine.packed.Tables;
import dev.synod.engine.value.Value;
import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers which trees of a group have results, by the bits of all places that the group reads. That pays for a quantifier over a large
 * constant set, whose many trees read the same few places and mostly fail. It is used only while it saves enough walks.
 */
@NullMarked
final class EnabledTrees {
    private static final int SLOT_BITS = 13;
    private static final int WIDEST = 4;
    private static final int PERIOD = 2_048;
    private static final int LEAST_FAILURES = 8;
    private static final int LONGEST_REST = 64;

    private final Tables tables;
    private final boolean always;
    private final BitSet places = new BitSet();
    private int growth = -1;
    /** The indices of the words with bits of these places, and those bits. */
    private int[] indices = {};
    private long[] masks = {};
    /** For each slot the trees without a result, and the bits of the state. */
    private long[] table = {};
    private boolean used;
    private int states;
    private long failures;
    private int hits;
    private int rest = 1;

    EnabledTrees(Tables tables, boolean always) {
        this.tables = tables;
        this.always = always;
        used = always;
    }

    /** Takes the places that a tree of the group has read. */
    void noteReads(BitSet read) {
        int before = places.cardinality();
        places.or(read);
        growth = places.cardinality() == before ? growth : -1;
    }

    /** Returns trees that have no result for a state; none if the state is not remembered. */
    long failing(long[] words) {
        if (!used || !prepare()) {
            return 0;
        }
        int at = slot(words);
        for (int i = 0; i < indices.length; i++) {
            if (table[at + 1 + i] != (words[indices[i]] & masks[i])) {
                return 0;
            }
        }
        hits += table[at] == 0 ? 0 : 1;
        return table[at];
    }

    /** Takes the trees that had no result for a state that was not remembered, and how many of them were walked to find that out. */
    void remember(long[] words, long failing, int walked) {
        failures += walked;
        if (++states >= PERIOD) {
            review();
        }
        if (used && prepare()) {
            int at = slot(words);
            table[at] = failing;
            for (int i = 0; i < indices.length; i++) {
                table[at + 1 + i] = words[indices[i]] & masks[i];
            }
        }
    }

    private void review() {
        boolean wasUsed = used;
        used = always || (wasUsed ? 2L * hits > PERIOD : failures > (long) LEAST_FAILURES * PERIOD * rest);
        rest = wasUsed && !used ? Math.min(LONGEST_REST, 2 * rest) : rest;
        states = used ? 0 : PERIOD - rest * PERIOD;
        failures = 0;
        hits = 0;
    }

    /** Empties the table if the group's bits have changed, and returns whether they are few enough. */
    private boolean prepare() {
        if (growth != tables.growth()) {
            growth = tables.growth();
            long[] bits = tables.bitsOf(places);
            indices = IntStream.range(0, bits.length).filter(word -> bits[word] != 0).toArray();
            masks = Arrays.stream(bits).filter(mask -> mask != 0).toArray();
            table = new long[masks.length > WIDEST ? 0 : masks.length + 1 << SLOT_BITS];
        }
        return table.length > 0;
    }

    private int slot(long[] words) {
        long hash = 0;
        for (int i = 0; i < indices.length; i++) {
            hash = Value.mix(hash + (words[indices[i]] & masks[i]));
        }
        return (int) (hash >>> Long.SIZE - SLOT_BITS) * (indices.length + 1);
    }
}
