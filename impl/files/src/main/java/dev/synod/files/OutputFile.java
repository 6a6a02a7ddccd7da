package dev.synod.files;

import java.io.BufferedOutputStream;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A file that is being written. The content goes to a temporary file beside it, which {@link #commit()} moves into place, so after any
 * failure the old file is intact. Permissions, symbolic links and hard links are kept, missing directories are created, and every failure
 * is an {@link OutputException} that names the file. Pipes and devices are written directly.
 *
 * <p>The static methods cover the usual cases. Text is UTF-8.
 */
@NullMarked
public final class OutputFile implements AutoCloseable {

    private static final int BUFFER = 1 << 16;
    private static final Pattern SOURCE = Pattern.compile("(?i).*\\.(tla|cfg|java)|(manifest|siblings|mutants|lab)\\.json|pom\\.xml");
    private static final AtomicLong NUMBERS = new AtomicLong(System.nanoTime());

    private final Path name;
    private final Path destination;
    private final @Nullable Path temporary;
    private final NamedStream stream;
    private @Nullable Writer writer;

    /** Writes the bytes of a file. */
    @FunctionalInterface
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /** Writes the text of a file. */
    @FunctionalInterface
    public interface Text {
        void writeTo(Writer out) throws IOException;
    }

    private OutputFile(Path name, Path destination, @Nullable Path temporary, OutputStream out) {
        this.name = name;
        this.destination = destination;
        this.temporary = temporary;
        stream = new NamedStream(name, new BufferedOutputStream(out, BUFFER));
    }

    /** Begins a file. Closing it without {@link #commit()} discards what was written. */
    public static OutputFile open(Path file) throws OutputException {
        Path temporary = null;
        try {
            Path destination = Replacement.destination(file);
            if (Replacement.isStream(destination)) {
                return new OutputFile(file, destination, null, Files.newOutputStream(destination, StandardOpenOption.APPEND));
            }
            prepare(file, destination);
            String unique = ProcessHandle.current().pid() + "-" + Long.toHexString(NUMBERS.incrementAndGet());
            temporary = Files.createFile(destination.resolveSibling(".synod-" + unique + ".tmp"));
            UnfinishedFiles.add(temporary);
            Replacement.copyAttributes(destination, temporary);
            return new OutputFile(file, destination, temporary, Files.newOutputStream(temporary));
        } catch (IOException e) {
            UnfinishedFiles.discard(temporary);
            throw OutputException.of(file, e);
        }
    }

    private static void prepare(Path file, Path destination) throws IOException {
        if (Files.isDirectory(destination)) {
            throw new OutputException(file, "it is a directory; name a file");
        }
        if (Files.exists(destination) && !Files.isWritable(destination)) {
            throw new OutputException(file, "it is read-only");
        }
        Path folder = destination.getParent();
        if (folder != null && !Files.isDirectory(folder)) {
            // Another thread or process may create it at any moment, which createDirectories tolerates.
            try {
                Files.createDirectories(folder);
            } catch (FileAlreadyExistsException e) {
                throw new OutputException(file, e.getFile() + " is not a directory");
            }
        }
    }

    /** Returns the buffered stream for the content. It may be closed before {@link #commit()}. */
    public OutputStream stream() {
        return stream;
    }

    /** Returns the writer for content that is text. Use either this or {@link #stream()}. */
    public Writer writer() {
        if (writer == null) {
            writer = new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8));
        }
        return writer;
    }

    /** Puts what was written in the place of the file, and returns the file. */
    public Path commit() throws OutputException {
        try {
            if (writer != null) {
                writer.close();
            }
            stream.close();
            stream.rethrow();
            if (temporary != null) {
                if (Files.exists(destination)) {
                    // Otherwise a power failure could leave neither the old content nor the new.
                    try (FileChannel written = FileChannel.open(temporary, StandardOpenOption.WRITE)) {
                        written.force(false);
                    }
                }
                Replacement.replace(temporary, destination);
            }
            return name;
        } catch (IOException e) {
            throw OutputException.of(name, e);
        }
    }

    @Override
    public void close() {
        try {
            stream.close();
        } catch (OutputException discarded) {
            // After a commit the stream is closed already; without one its content is not wanted.
        }
        UnfinishedFiles.discard(temporary);
    }

    /** Writes a file, and returns it. */
    public static Path write(Path file, Content content) throws IOException {
        try (OutputFile out = open(file)) {
            content.writeTo(out.stream());
            return out.commit();
        }
    }

    /** Writes a file, and returns it. */
    public static Path write(Path file, byte[] bytes) throws IOException {
        return write(file, out -> out.write(bytes));
    }

    /** Writes a text file, and returns it. */
    public static Path writeText(Path file, Text text) throws IOException {
        try (OutputFile out = open(file)) {
            text.writeTo(out.writer());
            return out.commit();
        }
    }

    /** Writes a text file, and returns it. */
    public static Path writeString(Path file, CharSequence text) throws IOException {
        return write(file, text.toString().getBytes(StandardCharsets.UTF_8));
    }

    /** Copies the content of a file, and returns the copy. A file is never copied onto itself. */
    public static Path copy(Path from, Path to) throws IOException {
        requireNotInput(to, Set.of(from));
        try (InputStream in = Files.newInputStream(from)) {
            return copy(in, to);
        }
    }

    /** Writes the rest of a stream to a file, and returns the file. */
    public static Path copy(InputStream from, Path to) throws IOException {
        return write(to, from::transferTo);
    }

    /** Puts a finished file, such as one that another program wrote, in the place of another in the same file system. */
    public static Path move(Path from, Path to) throws OutputException {
        try {
            Path destination = Replacement.destination(to);
            prepare(to, destination);
            Replacement.copyAttributes(destination, from);
            Replacement.replace(from, destination);
            return to;
        } catch (IOException e) {
            throw OutputException.of(to, e);
        }
    }

    /** Starts a log: a file that others read while it grows, and whose first part is of use after a crash. It is written in place. */
    public static OutputStream log(Path file) throws OutputException {
        return inPlace(file, StandardOpenOption.TRUNCATE_EXISTING);
    }

    /** Starts a {@linkplain #log log} of text. */
    public static BufferedWriter textLog(Path file) throws OutputException {
        return new BufferedWriter(new OutputStreamWriter(log(file), StandardCharsets.UTF_8));
    }

    /** Adds text to the end of a {@linkplain #log log}, which is created if it is missing. */
    public static void append(Path file, String text) throws IOException {
        try (OutputStream out = inPlace(file, StandardOpenOption.APPEND)) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
        }
    }

    private static OutputStream inPlace(Path file, StandardOpenOption mode) throws OutputException {
        try {
            prepare(file, Replacement.destination(file));
            return new NamedStream(file, Files.newOutputStream(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, mode));
        } catch (IOException e) {
            throw OutputException.of(file, e);
        }
    }

    /** Returns the file, unless something of that name exists. */
    public static Path requireNew(Path file) throws OutputException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new OutputException(file, "it exists already; move it away or choose another name");
        }
        return file;
    }

    /**
     * Returns the file for a trace or a report, unless a specification, a configuration or a program is there. Commands find those by
     * themselves, so they are inputs although no argument names them.
     */
    public static Path requireNotSource(Path file) throws OutputException {
        try {
            if (Files.isRegularFile(file) && Files.size(file) > 0
                    && SOURCE.matcher(String.valueOf(file.toRealPath().getFileName())).matches()) {
                throw new OutputException(file, "it would replace a source file; choose another name");
            }
            return file;
        } catch (IOException e) {
            throw OutputException.of(file, e);
        }
    }

    /** Returns the file, unless it is one of the inputs, under whatever name. */
    public static Path requireNotInput(Path file, Collection<Path> inputs) throws OutputException {
        if (Files.isRegularFile(file)) {
            for (Path input : inputs) {
                try {
                    if (Files.exists(input) && Files.isSameFile(file, input)) {
                        String alias = input.equals(file) ? "" : " (" + input + ")";
                        throw new OutputException(file, "it is an input of this command" + alias + "; choose another name");
                    }
                } catch (IOException e) {
                    throw OutputException.of(file, e);
                }
            }
        }
        return file;
    }
}
