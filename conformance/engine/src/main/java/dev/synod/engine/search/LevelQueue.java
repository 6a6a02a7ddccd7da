package dev.synod.engine.search;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The states of one level of a search. Those that do not fit into its share of the memory are kept on disk. Any thread may use it. */
@NullMarked
final class LevelQueue implements AutoCloseable {
    /** About how many bytes of heap a byte of a written state takes. */
    private static final int EXPANSION = 12;
    /** So many batches are kept without estimating their size. */
    private static final int FEW = 16;

    private final StateCodec codec;
    private final SpillFile file;
    private final long budget;
    private final Deque<Batch> inMemory = new ArrayDeque<>();
    private final Deque<SpillFile.Block> onDisk = new ArrayDeque<>();
    private long mostBatches = FEW;
    private boolean estimated;

    LevelQueue(SearchOptions options, StateCodec codec, long budget) {
        this.codec = codec;
        this.file = new SpillFile(options);
        this.budget = budget;
    }

    void add(Batch batch) {
        synchronized (this) {
            if (inMemory.size() == FEW && !estimated) {
                estimated = true;
                mostBatches = budget / ((long) codec.encode(batch).remaining() * EXPANSION);
            }
            if (inMemory.size() < mostBatches) {
                inMemory.add(batch);
                return;
            }
        }
        SpillFile.Block block = file.write(codec.encode(batch));
        synchronized (this) {
            onDisk.add(block);
        }
    }

    /** Returns the batches in the order in which they were added; null if there is none left. */
    @Nullable Batch poll() {
        SpillFile.Block block;
        synchronized (this) {
            if (!inMemory.isEmpty()) {
                return inMemory.remove();
            }
            block = onDisk.poll();
        }
        return block == null ? null : codec.decode(file.read(block));
    }

    synchronized int batches() {
        return inMemory.size() + onDisk.size();
    }

    @Override
    public void close() {
        file.close();
    }
}
