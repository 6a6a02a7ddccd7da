package dev.synod.trace;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Where a tracer's bytes go. The header can be replaced at the end, and a test can get a copy. */
@NullMarked
final class TraceOutput extends OutputStream {
    private static final int BLOCK = 1 << 16;

    private final OutputStream out;
    private final @Nullable RandomAccessFile file;
    /** Whether nothing is passed on before the end, because a stream cannot take back its header. */
    private final boolean deferred;
    private final @Nullable ByteArrayOutputStream kept;
    /** Whether a write has failed, perhaps halfway. A buffer repeats that write when it is closed, which would garble the last line. */
    private boolean isBroken;

    /** Takes the regular file behind the stream, if there is one. */
    TraceOutput(OutputStream out, @Nullable RandomAccessFile file, boolean headerChanges, @Nullable ByteArrayOutputStream copy) {
        this.out = out;
        this.file = file;
        deferred = headerChanges && file == null;
        kept = copy == null && deferred ? new ByteArrayOutputStream() : copy;
    }

    /** Keeps a file from other tracers until it is closed; null on a file system without locks. */
    static @Nullable FileLock alone(RandomAccessFile opened, Path file) throws IOException {
        FileLock lock;
        try {
            // Beyond all that is ever written: on some systems nobody can read what is locked.
            lock = opened.getChannel().tryLock(Long.MAX_VALUE - 1, 1, false);
        } catch (OverlappingFileLockException e) {
            lock = null;
        } catch (IOException e) {
            return null;
        }
        if (lock == null) {
            opened.close();
            throw new IllegalStateException("Another tracer writes to " + file + ". Let the threads of a program share one tracer, and "
                    + "give each process a file of its own (synod replay --merge).");
        }
        return lock;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int length) throws IOException {
        if (isBroken) {
            return;
        }
        if (kept != null) {
            kept.write(bytes, from, length);
        }
        if (!deferred) {
            isBroken = true;
            out.write(bytes, from, length);
            isBroken = false;
        }
    }

    /** Replaces the header by a longer one. */
    void replace(TraceHeader written, TraceHeader longer) {
        int old = line(written).length;
        byte[] line = padded(line(longer), old);
        if (kept != null) {
            byte[] all = kept.toByteArray();
            kept.reset();
            kept.writeBytes(line);
            kept.write(all, old, all.length - old);
        }
        if (file != null) {
            try {
                replaceStart(file, old, line);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    private static void replaceStart(RandomAccessFile file, int old, byte[] line) throws IOException {
        byte[] block = new byte[BLOCK];
        long size = file.length();
        // If the disk is full, this fails before any event has moved. Readers skip empty lines.
        file.seek(size);
        file.writeBytes("\n".repeat(line.length - old));
        for (long end = size; end > old; end -= BLOCK) {
            int length = (int) Math.min(BLOCK, end - old);
            file.seek(end - length);
            file.readFully(block, 0, length);
            file.seek(end - length + line.length - old);
            file.write(block, 0, length);
        }
        file.seek(0);
        file.write(line);
        file.seek(file.length());
    }

    private static byte[] padded(byte[] line, int length) {
        byte[] padded = Arrays.copyOf(line, Math.max(line.length, length));
        Arrays.fill(padded, line.length - 1, padded.length, (byte) ' ');
        padded[padded.length - 1] = '\n';
        return padded;
    }

    private static byte[] line(TraceHeader header) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        new TraceWriter(bytes, header).close();
        return bytes.toByteArray();
    }

    @Override
    public void flush() throws IOException {
        out.flush();
        if (out instanceof PrintStream printed && printed.checkError()) {
            throw new IOException("The PrintStream of the trace reports an error");
        }
    }

    @Override
    public void close() throws IOException {
        try (out) {
            if (deferred && kept != null) {
                kept.writeTo(out);
            }
        }
    }
}
