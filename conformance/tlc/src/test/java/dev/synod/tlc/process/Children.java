package dev.synod.tlc.process;

import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** The processes that this one has started since; others, of tests before, may still be about to go. */
final class Children {
    private static final int MOST_LOOKS = 30_000;

    private final Set<ProcessHandle> before = ProcessHandle.current().children().collect(Collectors.toSet());

    private boolean isAny() {
        return ProcessHandle.current().children().anyMatch(child -> !before.contains(child) && child.isAlive()
                && !child.info().commandLine().orElse("").contains("dev.synod.files.Reaper"));
    }

    /** Waits until there is one. */
    void awaitOne() throws InterruptedException {
        await(this::isAny, "a process");
    }

    /** Waits until none is left: one that was killed may take a moment to go. */
    void awaitNone() throws InterruptedException {
        await(() -> !isAny(), "the end of a process");
    }

    private static void await(BooleanSupplier condition, String what) throws InterruptedException {
        for (int i = 0; !condition.getAsBoolean(); i++) {
            if (i > MOST_LOOKS) {
                throw new AssertionError("waited in vain for " + what);
            }
            Thread.sleep(10);
        }
    }
}
