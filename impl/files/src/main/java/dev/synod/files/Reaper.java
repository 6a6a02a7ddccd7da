package dev.synod.files;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A process that reads the ids of its parent's children. Its input ends when the parent does, however that happens. It then kills the
 * children that are left, and deletes the parent's temporary directories.
 */
@NullMarked
final class Reaper {
    private static final int LOOKS = 500;
    private static final long LOOK_MILLIS = 10;

    private Reaper() {
    }

    /** Takes the temporary directory and the parent's mark. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        // Ctrl-C reaches this process too, and must not end it before its parent.
        CountDownLatch done = new CountDownLatch(1);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            try {
                done.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
        try {
            kill(children());
            TemporaryFiles.deleteMarked(Path.of(arguments[0]), arguments[1]);
        } finally {
            done.countDown();
        }
    }

    private static List<ProcessHandle> children() throws IOException {
        // A handle knows when its process started, so it never kills a later one with the same id.
        List<ProcessHandle> children = new ArrayList<>();
        try (BufferedReader ids = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII))) {
            for (String id = ids.readLine(); id != null; id = ids.readLine()) {
                children.removeIf(child -> !child.isAlive());
                ProcessHandle.of(Long.parseLong(id)).ifPresent(children::add);
            }
        }
        return children;
    }

    private static void kill(List<ProcessHandle> children) throws InterruptedException {
        List<ProcessHandle> left = children.stream().filter(ProcessHandle::isAlive)
                .flatMap(child -> Stream.concat(Stream.of(child), child.descendants())).toList();
        left.forEach(ProcessHandle::destroyForcibly);
        for (int look = 0; look < LOOKS && left.stream().anyMatch(Reaper::runs); look++) {
            Thread.sleep(LOOK_MILLIS);
        }
    }

    /** A container may have no process that collects orphans. They stay as zombies, which have no command. */
    private static boolean runs(ProcessHandle process) {
        return process.isAlive() && process.info().command().isPresent();
    }
}
