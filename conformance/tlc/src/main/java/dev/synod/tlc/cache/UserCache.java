package dev.synod.tlc.cache;

import dev.synod.files.OutputException;
import dev.synod.files.TemporaryFiles;
import dev.synod.tlc.UnusableInputException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The location of the user's cache. Without a home directory that can be written, it is in the temporary directory. */
@NullMarked
public final class UserCache {
    private static @Nullable Path shared;

    private UserCache() {
    }

    /** Returns Synod's folder in it, which need not exist. */
    public static Path folder() {
        Optional<Path> usual = usual().stream().filter(UserCache::isWritable).findFirst();
        try {
            return usual.isPresent() ? usual.get() : temporary().resolve("cache");
        } catch (OutputException e) {
            throw new UnusableInputException("Synod's working files", "that neither the home directory nor " + TemporaryFiles.root()
                    + " can be written: " + e.reason(), "one directory that can be written", "set TMPDIR or XDG_CACHE_HOME");
        }
    }

    /** Returns the places of the cache in a home directory. One that cannot be written may still have downloads. */
    public static List<Path> usual() {
        // Java's home is "?" for a user without an entry in /etc/passwd.
        return Stream.of(absolute(System.getenv("XDG_CACHE_HOME"), "synod"), absolute(System.getProperty("user.home"), ".cache/synod"),
                absolute(System.getenv("HOME"), ".cache/synod")).flatMap(Optional::stream).toList();
    }

    private static Optional<Path> absolute(@Nullable String base, String below) {
        return Optional.ofNullable(base).map(File::new).filter(File::isAbsolute).map(file -> file.toPath().resolve(below));
    }

    /** Returns whether a folder can be written, or created, on a disk that is not full. */
    public static boolean isWritable(Path folder) {
        Path existing = folder.toAbsolutePath();
        while (!Files.exists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        return Files.isDirectory(existing) && TemporaryFiles.hasRoom(existing);
    }

    /**
     * Returns a folder in the temporary directory that the user's processes share and nobody else can write, because code and verdicts
     * are read from it. If another user has taken its name, this process gets a folder of its own.
     */
    public static synchronized Path temporary() throws OutputException {
        if (shared == null || !Files.isDirectory(shared)) {
            Path own = TemporaryFiles.directory("synod-cache-");
            shared = own;
            try {
                Path named = own.resolveSibling("synod-" + Files.getOwner(own).getName().replaceAll("\\W", "-"));
                if (Files.notExists(named, LinkOption.NOFOLLOW_LINKS)) {
                    Files.createDirectories(named);
                }
                if (Files.isDirectory(named, LinkOption.NOFOLLOW_LINKS) && Files.getOwner(named).equals(Files.getOwner(own))) {
                    PosixFileAttributeView permissions = Files.getFileAttributeView(named, PosixFileAttributeView.class);
                    if (permissions != null) {
                        permissions.setPermissions(PosixFilePermissions.fromString("rwx------"));
                    }
                    shared = named;
                    Files.delete(own);
                }
            } catch (IOException e) {
                // The process keeps its own folder.
            }
        }
        return shared;
    }
}
