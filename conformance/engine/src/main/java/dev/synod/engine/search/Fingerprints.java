package dev.synod.engine.search;

import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** A set of 64-bit fingerprints that several threads may add to. */
@NullMarked
final class Fingerprints {
    private static final int SHARD_BITS = 6;

    private final Shard[] shards = Stream.generate(Shard::new).limit(1 << SHARD_BITS).toArray(Shard[]::new);

    private static final class Shard {
        long[] table = new long[64];
        int size;

        int slot(long fingerprint) {
            int mask = table.length - 1;
            int at = (int) (fingerprint >>> 1) & mask;
            while (table[at] != 0 && table[at] != fingerprint) {
                at = at + 1 & mask;
            }
            return at;
        }

        synchronized boolean add(long fingerprint) {
            int at = slot(fingerprint);
            if (table[at] != 0) {
                return false;
            }
            table[at] = fingerprint;
            if (++size > table.length / 4 * 3) {
                long[] old = table;
                table = new long[2 * old.length];
                for (long known : old) {
                    if (known != 0) {
                        table[slot(known)] = known;
                    }
                }
            }
            return true;
        }
    }

    /** Loads the place of a fingerprint into the processor's cache. Several such loads overlap, where several additions would wait. */
    long prefetch(long fingerprint) {
        long[] table = shards[(int) (fingerprint >>> Long.SIZE - SHARD_BITS)].table;
        return table[(int) (fingerprint >>> 1) & table.length - 1];
    }

    /** Returns whether the fingerprint is new. */
    boolean add(long fingerprint) {
        return shards[(int) (fingerprint >>> Long.SIZE - SHARD_BITS)].add(fingerprint | 1);
    }
}
