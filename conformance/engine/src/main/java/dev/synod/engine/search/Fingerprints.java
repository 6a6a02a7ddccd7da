package dev.synod.engine.search;

import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** A set of odd 64-bit fingerprints that several threads may add to. A large one takes about 11 bytes for each. */
@NullMarked
final class Fingerprints {
    private static final int SHARD_BITS = 8;
    /** A table of more slots is filled further and grows more slowly, because memory then matters more than time. */
    private static final int LARGE = 1 << 16;

    private final Shard[] shards = IntStream.range(0, 1 << SHARD_BITS).mapToObj(Shard::new).toArray(Shard[]::new);
    private final AtomicLong bytes = new AtomicLong();

    private final class Shard {
        long[] table;
        int size;
        int most;

        /** The shards differ in size, so that they do not all grow at once. */
        Shard(int number) {
            table = new long[16 + number % 16];
            most = table.length / 2;
        }

        int slot(long fingerprint) {
            int at = home(fingerprint, table);
            while (table[at] != 0 && table[at] != fingerprint) {
                at = at + 1 == table.length ? 0 : at + 1;
            }
            return at;
        }

        synchronized boolean add(long fingerprint) {
            int at = slot(fingerprint);
            if (table[at] != 0) {
                return false;
            }
            table[at] = fingerprint;
            if (++size > most) {
                long[] old = table;
                table = new long[old.length < LARGE ? 2 * old.length : old.length + old.length / 4];
                most = (int) (table.length * (table.length < LARGE ? 0.7 : 0.85));
                bytes.addAndGet((long) Long.BYTES * (table.length - old.length));
                for (long known : old) {
                    if (known != 0) {
                        table[slot(known)] = known;
                    }
                }
            }
            return true;
        }
    }

    private static int home(long fingerprint, long[] table) {
        return (int) ((fingerprint >>> 1 & 0xFFFFFFFFL) * table.length >>> Integer.SIZE);
    }

    /** Loads the place of a fingerprint into the processor's cache. Several such loads overlap, where several additions would wait. */
    long prefetch(long fingerprint) {
        long[] table = shards[(int) (fingerprint >>> Long.SIZE - SHARD_BITS)].table;
        return table[home(fingerprint, table)];
    }

    /** Returns whether the fingerprint is new. */
    boolean add(long fingerprint) {
        return shards[(int) (fingerprint >>> Long.SIZE - SHARD_BITS)].add(fingerprint);
    }

    /** Returns about how much memory the set takes. */
    long bytes() {
        return bytes.get();
    }
}
