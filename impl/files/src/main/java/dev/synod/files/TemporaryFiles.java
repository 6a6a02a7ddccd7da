package dev.synod.files;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;

/** Creates temporary directories. Their names have a mark of this process, by which those that it leaves behind are found and deleted. */
@NullMarked
public final class TemporaryFiles {
    /** What to do if the temporary directory cannot be written. */
    public static final String REMEDY = "name another temporary directory with TMPDIR, or with -Djava.io.tmpdir for Java";

    static final String MARK = Long.toHexString(ThreadLocalRandom.current().nextLong() | Long.MIN_VALUE);
    /** Less room than this makes tools fail in ways that do not name the cause. */
    private static final int ROOM = 1 << 20;

    private TemporaryFiles() {
    }

    /** Returns the system's temporary directory. */
    public static Path root() {
        return Path.of(System.getProperty("java.io.tmpdir")).toAbsolutePath();
    }

    /**
     * Creates a directory that only the user can read.
     *
     * @throws OutputException with the remedy, if the temporary directory is missing, read-only or full
     */
    public static Path directory(String prefix) throws OutputException {
        Path made = null;
        try {
            made = Files.createTempDirectory(root(), prefix + MARK + "-");
            requireRoom(made);
            return made;
        } catch (IOException e) {
            if (made != null) {
                delete(made);
            }
            throw OutputException.advised(root(), e, REMEDY);
        }
    }

    /** Returns whether files can be written in a directory. */
    public static boolean hasRoom(Path directory) {
        if (!Files.isWritable(directory)) {
            return false;
        }
        try {
            requireRoom(directory);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static void requireRoom(Path directory) throws IOException {
        // Some file systems report no free space although they have it.
        if (directory.toFile().getUsableSpace() < ROOM) {
            Path probe = Files.createTempFile(directory, "room", null);
            try {
                Files.write(probe, new byte[ROOM]);
            } finally {
                Files.deleteIfExists(probe);
            }
        }
    }

    static void deleteMarked(Path root, String mark) {
        try (DirectoryStream<Path> left = Files.newDirectoryStream(root, entry -> entry.getFileName().toString().contains(mark))) {
            left.forEach(TemporaryFiles::delete);
        } catch (IOException e) {
            // Without the directory there is nothing to delete.
        }
    }

    /** Deletes a directory with its contents, as far as that is possible. It need not exist, and links are not followed. */
    public static void delete(Path directory) {
        try {
            Files.walkFileTree(directory, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                    Files.deleteIfExists(file);
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException problem) {
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult postVisitDirectory(Path visited, IOException problem) throws IOException {
                    Files.deleteIfExists(visited);
                    return FileVisitResult.CONTINUE;
                }
            });
        } catch (IOException e) {
            // No result depends on it.
        }
    }
}
