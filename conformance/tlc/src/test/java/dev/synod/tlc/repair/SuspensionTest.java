package dev.synod.tlc.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.tlc.TlaTools;
import java.lang.reflect.Field;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class SuspensionTest {
    /** Without the repair this never ends. */
    @Test
    @Timeout(60)
    void aMissedNotificationDoesNotHangTheSearch(@TempDir Path folder) throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (Path entry : TlaTools.bundled().repairedClassPath()) {
            classPath.add(entry.toUri().toURL());
        }
        try (URLClassLoader tlc = new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
            Class<?> type = tlc.loadClass("tlc2.tool.queue.StateQueue");
            Object queue = tlc.loadClass("tlc2.tool.queue.MemStateQueue").getConstructor(String.class).newInstance(folder.toString());
            Field waiting = type.getDeclaredField("numWaiting");
            waiting.setAccessible(true);
            FutureTask<Object> suspended = new FutureTask<>(() -> type.getMethod("suspendAll").invoke(queue));
            Thread thread = new Thread(suspended);
            thread.setDaemon(true);
            thread.start();
            while (thread.getState() != Thread.State.WAITING && thread.getState() != Thread.State.TIMED_WAITING) {
                assertThat(suspended).as("it waits for the worker").isNotDone();
                Thread.sleep(1);
            }

            // The only worker has stopped, and its notification came too early.
            synchronized (queue) {
                waiting.setInt(queue, 1);
            }

            assertThat(suspended.get()).isEqualTo(true);
        }
    }
}
