package dev.synod.engine.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Keeps the batches that a search has expanded, if its listener wants them and as long as they are few. Any thread may use it. */
@NullMarked
final class ExpandedBatches {
    private static final int MOST = 4096;
    private static final double SHARE_OF_MEMORY = 0.05;
    /** States that are not packed share most of their parts, which {@link ValueBytes} counts each time. */
    private static final int SHARING = 8;

    /** A batch with the level of its states. */
    record Entry(Batch batch, int level) {
    }

    private final List<Entry> entries = new ArrayList<>();
    private final ValueBytes unpacked = new ValueBytes();
    private final double budget;
    private long packedBytes;
    private volatile boolean complete;

    ExpandedBatches(SearchOptions options) {
        budget = options.memoryBytes() * SHARE_OF_MEMORY;
        // A resumed search has not expanded the states before its checkpoint.
        complete = options.progress().wantsStates() && options.saving() == null;
    }

    /** Returns whether it has taken a batch, which must then not be reused. */
    boolean keep(Batch batch, int level) {
        return complete && add(new Entry(batch, level));
    }

    private synchronized boolean add(Entry entry) {
        entries.add(entry);
        unpacked.add(entry.batch().rows);
        packedBytes += (entry.batch().rows.width() + 2L) * Long.BYTES * Rows.CAPACITY;
        if (entries.size() > MOST || packedBytes + unpacked.total() / SHARING > budget) {
            complete = false;
            entries.clear();
        }
        return true;
    }

    /** Returns the batches by level; empty if some were not kept. */
    synchronized Optional<List<Entry>> all() {
        return complete ? Optional.of(List.copyOf(entries)) : Optional.empty();
    }
}
