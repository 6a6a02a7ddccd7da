package dev.synod.engine.tree;

import dev.synod.engine.State;
import dev.synod.engine.Variable;
import dev.synod.engine.value.Value;
import java.util.Arrays;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The values of their variables on which predicates have passed recently, so that they need not be evaluated again. For one thread. */
@NullMarked
public final class RecentValues {
    private static final int LARGEST = 1 << 16;

    private long[] hashes = new long[1 << 6];
    private @Nullable Entry[] entries = new Entry[hashes.length];
    private int stored;

    @SuppressWarnings("ArrayRecordComponent")
    private record Entry(int predicate, Value[] values) {
    }

    /**
     * Returns whether a predicate passes a test, which is run unless the predicate has passed it on the same values.
     *
     * @param to the second state, in which no variable has a value unless the predicate is about steps
     */
    public boolean passes(int predicate, Variable @Nullable [] reads, State from, State to, BooleanSupplier test) {
        if (reads == null) {
            return test.getAsBoolean();
        }
        boolean ofStep = reads.length > 0 && to.find(reads[0]) != null;
        long hash = from.hash(Value.mix(predicate), reads);
        hash = ofStep ? to.hash(hash, reads) : hash;
        int slot = (int) hash & hashes.length - 1;
        Entry entry = null;
        // Values are kept only when their hash comes a second time, since many never do.
        if (hashes[slot] == hash) {
            Value[] values = new Value[ofStep ? 2 * reads.length : reads.length];
            for (int i = 0; i < values.length; i++) {
                values[i] = i < reads.length ? from.get(reads[i]) : to.get(reads[i - reads.length]);
            }
            Entry known = entries[slot];
            if (known != null && known.predicate() == predicate && Arrays.equals(known.values(), values)) {
                return true;
            }
            entry = new Entry(predicate, values);
        }
        if (!test.getAsBoolean()) {
            return false;
        }
        hashes[slot] = hash;
        entries[slot] = entry;
        if (hashes.length < LARGEST && ++stored > hashes.length) {
            hashes = new long[4 * hashes.length];
            entries = new Entry[hashes.length];
        }
        return true;
    }
}
