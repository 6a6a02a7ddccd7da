package dev.synod.engine.search;

import org.jspecify.annotations.NullMarked;

/** Numbers odd fingerprints in the order in which they come. For one thread. */
@NullMarked
final class FingerprintIndex {
    /** Pairs of a fingerprint and its number. */
    private long[] table = new long[32];
    private int size;

    int size() {
        return size;
    }

    /** Returns whether a fingerprint is new. */
    boolean add(long fingerprint) {
        int before = size;
        return number(fingerprint) == before;
    }

    int number(long fingerprint) {
        int at = slot(fingerprint);
        if (table[at] != 0) {
            return (int) table[at + 1];
        }
        table[at] = fingerprint;
        table[at + 1] = size++;
        if (4 * size > table.length) {
            grow();
        }
        return size - 1;
    }

    private int slot(long fingerprint) {
        int at = (int) fingerprint & table.length - 2;
        while (table[at] != 0 && table[at] != fingerprint) {
            at = at + 2 & table.length - 2;
        }
        return at;
    }

    private void grow() {
        long[] old = table;
        table = new long[2 * old.length];
        for (int at = 0; at < old.length; at += 2) {
            if (old[at] != 0) {
                System.arraycopy(old, at, table, slot(old[at]), 2);
            }
        }
    }
}
