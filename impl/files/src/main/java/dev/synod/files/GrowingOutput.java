package dev.synod.files;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A file that others read while it is written, and whose first part is of use if the program is killed. An older file of that name is
 * moved aside, to {@code NAME.previous}, when the first byte is written. {@link #commit()} deletes it, closing without a commit puts it
 * back, and if the program is killed both files remain.
 */
@NullMarked
public final class GrowingOutput extends OutputStream {
    private static final int BUFFER = 1 << 16;

    private final Path name;
    private @Nullable OutputStream out;
    private @Nullable Path destination;
    private @Nullable Path previous;

    /** Prepares to write a file, which is not touched yet. */
    public GrowingOutput(Path name) {
        this.name = name;
    }

    private OutputStream started() throws IOException {
        if (out == null) {
            try {
                Path file = Replacement.destination(name);
                if (!Replacement.isStream(file) && Files.isRegularFile(file) && Files.isWritable(file)) {
                    Path aside = file.resolveSibling(file.getFileName() + ".previous");
                    for (int i = 2; Files.exists(aside, LinkOption.NOFOLLOW_LINKS); i++) {
                        aside = file.resolveSibling(file.getFileName() + ".previous" + i);
                    }
                    destination = file;
                    previous = Files.move(file, aside);
                    Replacement.copyAttributes(aside, Files.createFile(file));
                }
                out = new BufferedOutputStream(Replacement.isStream(file) ? OutputFile.open(name).stream() : OutputFile.log(name), BUFFER);
            } catch (IOException e) {
                throw OutputException.of(name, e);
            }
        }
        return out;
    }

    @Override
    public void write(int b) throws IOException {
        started().write(b);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        started().write(bytes, offset, length);
    }

    @Override
    public void flush() throws IOException {
        started().flush();
    }

    /** Ends the file, and gives up the older one. */
    public void commit() throws IOException {
        started().close();
        if (previous != null && destination != null) {
            if (Replacement.hasOtherNames(previous)) {
                // The older file's hard links get the new content.
                Replacement.replace(destination, previous);
                Files.move(previous, destination);
            } else {
                Files.delete(previous);
            }
            previous = null;
        }
    }

    @Override
    public void close() throws IOException {
        try {
            if (out != null) {
                out.close();
            }
        } finally {
            if (previous != null && destination != null) {
                Files.move(previous, destination, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
                previous = null;
            }
        }
    }
}
