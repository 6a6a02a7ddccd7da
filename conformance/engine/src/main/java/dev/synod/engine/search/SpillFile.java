package dev.synod.engine.search;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A temporary file of blocks of bytes. The system removes it when it is closed, also if the process is killed. Any thread may use it. */
@NullMarked
final class SpillFile implements AutoCloseable {
    private static final long CHECK_EVERY = 16L << 20;

    private final SearchOptions options;
    private @Nullable FileChannel channel;
    private long size;
    private long checked = -CHECK_EVERY;

    /** Where a block is. */
    record Block(long position, int length) {
    }

    SpillFile(SearchOptions options) {
        this.options = options;
    }

    synchronized Block write(ByteBuffer bytes) {
        Block block = new Block(size, bytes.remaining());
        try {
            if (channel == null) {
                Files.createDirectories(options.folder());
                channel = FileChannel.open(Files.createTempFile(options.folder(), "synod-search", ".bin"), StandardOpenOption.READ,
                        StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
            }
            if (size - checked >= CHECK_EVERY) {
                checked = size;
                if (Files.getFileStore(options.folder()).getUsableSpace() < options.diskReserve()) {
                    throw new IOException("less than " + (options.diskReserve() >> 20) + " MiB are free");
                }
            }
            while (bytes.hasRemaining()) {
                size += channel.write(bytes, size);
            }
        } catch (IOException e) {
            throw failed(e);
        }
        return block;
    }

    /** Returns a new part of the file as memory. It is written first, so that a full disk is noticed here and not at a later access. */
    synchronized ByteBuffer map(int length) {
        long start = size;
        ByteBuffer zeros = ByteBuffer.allocate(Math.min(length, 1 << 18));
        while (size < start + length) {
            write(zeros.clear());
        }
        try {
            return Objects.requireNonNull(channel).map(FileChannel.MapMode.READ_WRITE, start, length);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    synchronized ByteBuffer read(Block block) {
        ByteBuffer bytes = ByteBuffer.allocate(block.length());
        try {
            while (bytes.hasRemaining()) {
                if (Objects.requireNonNull(channel).read(bytes, block.position() + bytes.position()) < 0) {
                    throw new IOException("the file is shorter than it was");
                }
            }
        } catch (IOException e) {
            throw failed(e);
        }
        return bytes.flip();
    }

    private Stop failed(IOException e) {
        return new Stop(SearchResult.Verdict.OUT_OF_DISK, "the search cannot keep its states in " + options.folder() + ": "
                + e.getMessage(),
                List.of());
    }

    @Override
    public synchronized void close() {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            // Nothing in it is needed any more.
        }
    }
}
