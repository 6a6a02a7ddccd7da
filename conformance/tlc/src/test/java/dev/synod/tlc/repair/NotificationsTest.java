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
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

class NotificationsTest {
    private static URLClassLoader repairedTlc() throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (Path entry : TlaTools.bundled().repairedClassPath()) {
            classPath.add(entry.toUri().toURL());
        }
        return new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
    }

    /** The reporter is scheduled late, and then waits as TLC's does. The simulation ends at once. */
    @Test
    @Timeout(60)
    void aReporterThatStartsLateStillReports() throws Exception {
        AtomicBoolean running = new AtomicBoolean(true);
        AtomicInteger reports = new AtomicInteger();
        Object monitor = new Object();
        FutureTask<Object> reporting = new FutureTask<>(() -> {
            for (int i = 0; i < 2_000 && running.get(); i++) {
                Thread.yield();
            }
            while (running.get()) {
                synchronized (monitor) {
                    monitor.wait(600_000);
                }
                reports.incrementAndGet();
            }
            return reports;
        });
        try (URLClassLoader tlc = repairedTlc()) {
            tlc.loadClass("tlc2.tool.extension.Notifications").getMethod("start", Thread.class).invoke(null, new Thread(reporting));
        }

        running.set(false);
        synchronized (monitor) {
            monitor.notifyAll();
        }

        reporting.get();
        assertThat(reports).hasValue(1);
    }

    /** Without the repair this never ends. */
    @Test
    @Timeout(60)
    void aMissedNotificationDoesNotHangTheSearch(@TempDir Path folder) throws Exception {
        try (URLClassLoader tlc = repairedTlc()) {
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
