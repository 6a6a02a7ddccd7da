package dev.synod.files;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Names the file in each failure, and remembers the first one, because wrappers such as {@code PrintWriter} swallow it. */
@NullMarked
final class NamedStream extends OutputStream {

    private final Path file;
    private final OutputStream out;
    private @Nullable OutputException failure;
    private boolean closed;

    NamedStream(Path file, OutputStream out) {
        this.file = file;
        this.out = out;
    }

    @Override
    public void write(int b) throws OutputException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws OutputException {
        try {
            out.write(bytes, offset, length);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public void flush() throws OutputException {
        try {
            out.flush();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    @Override
    public void close() throws OutputException {
        if (!closed) {
            closed = true;
            try {
                out.close();
            } catch (IOException e) {
                throw failed(e);
            }
        }
    }

    /** Throws the first failure again, if there was one. */
    void rethrow() throws OutputException {
        if (failure != null) {
            throw failure;
        }
    }

    private OutputException failed(IOException cause) {
        OutputException named = OutputException.of(file, cause);
        if (failure == null) {
            failure = named;
        }
        return named;
    }
}
