package dev.synod.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import org.jspecify.annotations.NullMarked;

/** Puts a finished temporary file in the place of another, keeping that one's links, permissions and owner. */
@NullMarked
final class Replacement {

    private static final int MAX_LINKS = 40;

    private Replacement() {
    }

    /** Returns the file that a path leads to through symbolic links. It need not exist. */
    static Path destination(Path path) throws IOException {
        Path file = path.toAbsolutePath();
        for (int links = 0; Files.isSymbolicLink(file) && !isDescriptor(file); links++) {
            if (links == MAX_LINKS) {
                throw new OutputException(path, "too many levels of symbolic links");
            }
            file = file.resolveSibling(Files.readSymbolicLink(file));
        }
        return file;
    }

    /** Returns whether the file is a pipe, a device or an open descriptor, which can be written but not replaced. */
    static boolean isStream(Path file) {
        try {
            return isDescriptor(file) || Files.readAttributes(file, BasicFileAttributes.class).isOther();
        } catch (IOException missing) {
            return false;
        }
    }

    private static boolean isDescriptor(Path file) {
        return file.toString().matches("/(dev|proc/[^/]+)/fd/\\d+");
    }

    /** Gives the temporary file the permissions of the old one, and its owner and group where the user may. */
    static void copyAttributes(Path old, Path temporary) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(temporary, PosixFileAttributeView.class);
        if (view == null || !Files.exists(old)) {
            return;
        }
        PosixFileAttributes wanted = Files.readAttributes(old, PosixFileAttributes.class);
        PosixFileAttributes present = view.readAttributes();
        if (!wanted.permissions().equals(present.permissions())) {
            view.setPermissions(wanted.permissions());
        }
        try {
            if (!wanted.group().equals(present.group())) {
                view.setGroup(wanted.group());
            }
            if (!wanted.owner().equals(present.owner())) {
                view.setOwner(wanted.owner());
            }
        } catch (FileSystemException notPermitted) {
            // Only a privileged user can give a file away. As with an editor, the file then belongs to who wrote it.
        }
    }

    static void replace(Path temporary, Path file) throws IOException {
        if (hasOtherNames(file)) {
            overwrite(temporary, file);
            Files.delete(temporary);
        } else {
            Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        }
    }

    static boolean hasOtherNames(Path file) throws IOException {
        return Files.exists(file) && file.getFileSystem().supportedFileAttributeViews().contains("unix")
                && Files.getAttribute(file, "unix:nlink") instanceof Integer names && names > 1;
    }

    /** A move would detach a file from its hard links. It grows first, so that a full disk is noticed before any old byte changes. */
    private static void overwrite(Path temporary, Path file) throws IOException {
        try (FileChannel from = FileChannel.open(temporary); FileChannel to = FileChannel.open(file, StandardOpenOption.WRITE)) {
            long oldSize = to.size();
            try {
                transfer(from, to, oldSize, from.size());
                to.force(false);
            } catch (IOException e) {
                to.truncate(oldSize);
                throw e;
            }
            transfer(from, to, 0, Math.min(oldSize, from.size()));
            to.truncate(from.size());
            to.force(false);
        }
    }

    private static void transfer(FileChannel from, FileChannel to, long start, long end) throws IOException {
        to.position(start);
        long at = start;
        while (at < end) {
            at += from.transferTo(at, end - at, to);
        }
    }
}
