package dev.synod.engine.search;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Records the fingerprint of each state with that of its predecessor, level after level. Older records are kept on disk. */
@NullMarked
final class PathLog implements AutoCloseable {
    /** The predecessor of an initial state. No fingerprint is even. */
    static final long NONE = 0;
    private static final int RECORD = 2 * Long.BYTES;

    private final SpillFile file;
    private final int capacity;
    private final List<SpillFile.Block> blocks = new ArrayList<>();
    private ByteBuffer recent = ByteBuffer.allocate(RECORD);

    PathLog(SearchOptions options) {
        file = new SpillFile(options);
        capacity = (int) Math.max(RECORD, Long.highestOneBit(Math.min(options.memoryBytes() / 64, 8 << 20)));
    }

    /** Adds some states, given their predecessors. */
    synchronized void add(Batch batch, long[] predecessors) {
        for (int i = 0; i < batch.size; i++) {
            if (!recent.hasRemaining() && recent.capacity() < capacity) {
                recent = ByteBuffer.allocate(2 * recent.capacity()).put(recent.flip());
            } else if (!recent.hasRemaining()) {
                blocks.add(file.write(recent.flip()));
                recent.clear();
            }
            recent.putLong(batch.fingerprints[i]).putLong(predecessors[i]);
        }
    }

    /** Returns the fingerprints on the path to a state, without its own; empty if it has no record or is an initial state. */
    synchronized List<Long> before(long fingerprint) {
        List<Long> path = new ArrayList<>();
        long wanted = fingerprint;
        for (int block = blocks.size(); block >= 0 && wanted != NONE; block--) {
            ByteBuffer records = block == blocks.size() ? recent.duplicate().flip() : file.read(blocks.get(block));
            for (int at = records.limit() - RECORD; at >= 0 && wanted != NONE; at -= RECORD) {
                if (records.getLong(at) == wanted) {
                    wanted = records.getLong(at + Long.BYTES);
                    path.add(wanted);
                }
            }
        }
        path.remove(Long.valueOf(NONE));
        Collections.reverse(path);
        return path;
    }

    @Override
    public void close() {
        file.close();
    }
}
