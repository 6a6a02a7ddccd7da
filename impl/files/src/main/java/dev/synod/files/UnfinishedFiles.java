package dev.synod.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The temporary files of output that is being written. They are deleted when the program ends. */
@NullMarked
public final class UnfinishedFiles {
    private static final Set<Path> FILES = ConcurrentHashMap.newKeySet();
    private static final Set<Semaphore> HOLDS = ConcurrentHashMap.newKeySet();

    static {
        try {
            Runtime.getRuntime().addShutdownHook(new Thread(UnfinishedFiles::discardAll, "discard unfinished files"));
        } catch (IllegalStateException shuttingDown) {
            // The first file is written by another shutdown hook, which runs to its end.
        }
    }

    private UnfinishedFiles() {
    }

    /** Delays the deletion, and so the end of the program, until the returned action has run. It may run more than once. */
    public static Runnable hold() {
        Semaphore released = new Semaphore(0);
        HOLDS.add(released);
        return () -> {
            HOLDS.remove(released);
            released.release();
        };
    }

    /** Returns the present size of all files. */
    public static long bytes() {
        return FILES.stream().mapToLong(file -> file.toFile().length()).sum();
    }

    static void add(Path temporary) {
        FILES.add(temporary);
    }

    static void discard(@Nullable Path temporary) {
        if (temporary != null) {
            FILES.remove(temporary);
            try {
                Files.deleteIfExists(temporary);
            } catch (IOException e) {
                // A leftover temporary file harms nothing, and must not hide the failure that is being reported.
            }
        }
    }

    private static void discardAll() {
        HOLDS.forEach(Semaphore::acquireUninterruptibly);
        FILES.forEach(UnfinishedFiles::discard);
    }
}
