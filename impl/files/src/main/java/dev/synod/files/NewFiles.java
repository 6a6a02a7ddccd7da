package dev.synod.files;

import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/** Files and directories that are about to be created together. They are deleted again unless they are kept, also after Ctrl-C. */
@NullMarked
public final class NewFiles implements AutoCloseable {
    private final List<Path> created = new ArrayList<>();
    /** Deleted only if they are empty, the deepest first. */
    private final Set<Path> parents = new TreeSet<>(Comparator.reverseOrder());
    private final Thread hook = new Thread(this::discard, "discard an unfinished project");

    /** Notes which of some paths, and of the directories above them, do not exist yet. */
    public NewFiles(Collection<Path> paths) {
        for (Path path : paths) {
            for (Path at = path.toAbsolutePath(); at != null && Files.notExists(at, LinkOption.NOFOLLOW_LINKS); at = at.getParent()) {
                (at.equals(path.toAbsolutePath()) ? created : parents).add(at);
            }
        }
        Runtime.getRuntime().addShutdownHook(hook);
    }

    /** Keeps what has been created. */
    public synchronized void keep() {
        created.clear();
        parents.clear();
    }

    private synchronized void discard() {
        created.forEach(TemporaryFiles::delete);
        parents.forEach(parent -> parent.toFile().delete());
    }

    @Override
    public void close() {
        discard();
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The hook is running.
        }
    }
}
