package dev.synod.prove.inference;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The sets of atoms in which a row of an unwanted state differs from each row of a table. A clause excludes that row, and no row of the
 * table, if it has an atom of each set. Only the minimal sets are kept. A selection of them is a bit set of their indices.
 */
@NullMarked
final class Differences {
    /** The sets are nearly in order of size, so the smallest of a selection is among its first ones. */
    private static final int COMPARED = 12;
    private static final int WORD_BITS = 6;

    final long[] row;
    final long[] usable;
    private final TruthTable table;
    private final List<long[]> sets = new ArrayList<>();
    /** For each atom, the sets that lack it; null until that is needed. */
    private final long[][] lacking;
    /** The sets again, for the inner loops. */
    private long[][] ordered = new long[0][];
    private int compared;

    /** Takes the state variables that usable atoms may read. */
    Differences(TruthTable table, long[] row, long slice) {
        this.table = table;
        this.row = row;
        usable = new long[row.length];
        lacking = new long[table.atoms.size()][];
        for (int atom = 0; atom < table.atoms.size(); atom++) {
            if ((table.atoms.get(atom).term().reads() & ~slice) == 0 && (atom < table.general || !TruthTable.has(row, atom))) {
                TruthTable.set(usable, atom);
            }
        }
    }

    /** Takes note of the new rows of the table, and returns whether the row differs from all. */
    boolean update() {
        List<long[]> added = new ArrayList<>();
        for (; compared < table.rows.size(); compared++) {
            long[] other = table.rows.get(compared);
            long[] difference = new long[row.length];
            for (int i = 0; i < row.length; i++) {
                difference[i] = (row[i] ^ other[i]) & usable[i];
            }
            if (common(difference, usable) == 0) {
                return false;
            }
            added.add(difference);
        }
        int before = sets.size();
        added.sort(Comparator.comparingInt(set -> common(set, usable)));
        for (long[] difference : added) {
            if (!includesOne(difference)) {
                sets.add(difference);
            }
        }
        if (sets.size() > before) {
            sets.sort(Comparator.comparingInt(set -> common(set, usable)));
            ordered = sets.toArray(long[][]::new);
            Arrays.fill(lacking, null);
        }
        return true;
    }

    private boolean includesOne(long[] difference) {
        for (int next = 0; next < sets.size(); next++) {
            long[] set = sets.get(next);
            int word = 0;
            while (word < set.length && (set[word] & ~difference[word]) == 0) {
                word++;
            }
            if (word == set.length) {
                return true;
            }
        }
        return false;
    }

    /** Returns the selection of all sets. */
    long[] all() {
        BitSet all = new BitSet();
        all.set(0, sets.size());
        return all.toLongArray();
    }

    /** Returns the selected sets that lack an atom. */
    long[] without(long[] selected, int atom) {
        if (lacking[atom] == null) {
            long[] column = new long[selected.length];
            int word = atom / Long.SIZE;
            for (int i = 0; i < ordered.length; i++) {
                column[i >> WORD_BITS] |= (~ordered[i][word] >> atom & 1) << i;
            }
            lacking[atom] = column;
        }
        return intersection(selected, lacking[atom]);
    }

    /** Returns those of some atoms that are in all selected sets. */
    long[] inAll(long[] selected, long[] atoms) {
        long[] left = intersection(atoms, atoms);
        long any = -1;
        for (int index = next(selected, 0); index >= 0 && any != 0; index = next(selected, index + 1)) {
            long[] set = ordered[index];
            any = 0;
            for (int i = 0; i < left.length; i++) {
                left[i] &= set[i];
                any |= left[i];
            }
        }
        return left;
    }

    /** Returns those of some atoms that are in a selected set which has few of them. */
    long[] inSmallest(long[] selected, long[] atoms) {
        long[] smallest = atoms;
        int fewest = Integer.MAX_VALUE;
        int index = next(selected, 0);
        for (int seen = 0; index >= 0 && seen < COMPARED; seen++, index = next(selected, index + 1)) {
            int count = common(ordered[index], atoms);
            if (count < fewest) {
                fewest = count;
                smallest = ordered[index];
            }
        }
        return intersection(smallest, atoms);
    }

    /** Returns the first bit from an index on; -1 if there is none. */
    static int next(long[] bits, int from) {
        long mask = -1L << from;
        for (int word = from / Long.SIZE; word < bits.length; word++, mask = -1L) {
            if ((bits[word] & mask) != 0) {
                return word * Long.SIZE + Long.numberOfTrailingZeros(bits[word] & mask);
            }
        }
        return -1;
    }

    static long[] intersection(long[] one, long[] other) {
        long[] both = new long[one.length];
        for (int i = 0; i < both.length; i++) {
            both[i] = one[i] & other[i];
        }
        return both;
    }

    private static int common(long[] one, long[] other) {
        int count = 0;
        for (int i = 0; i < one.length; i++) {
            count += Long.bitCount(one[i] & other[i]);
        }
        return count;
    }
}
