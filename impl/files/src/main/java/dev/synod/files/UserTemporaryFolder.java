package dev.synod.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The user's own folder in the temporary directory. */
@NullMarked
public final class UserTemporaryFolder {
    private static @Nullable Path shared;

    private UserTemporaryFolder() {
    }

    /**
     * Returns a folder in the temporary directory that the user's processes share and nobody else can write, because code and verdicts
     * are read from it. If another user has taken its name, this process gets a folder of its own.
     */
    public static synchronized Path get() throws OutputException {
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
