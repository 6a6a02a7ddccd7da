package dev.synod.cli.lsp;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Runs a task on request, and else once a second, since not every editor reports changes to files. It is no executor, because waiting
 * there allocates memory: its thread can die while a check fills the heap.
 */
@NullMarked
final class Publisher implements AutoCloseable {
    /** Requests within this time are served together. */
    private static final int BATCH_MILLIS = 10;
    private static final int POLL_MILLIS = 1_000;
    private static final int REST_FACTOR = 4;
    private static final int LONGEST_REST_MILLIS = 200;

    private boolean due;
    private volatile boolean closed;

    void start(Runnable task) {
        Checks.daemon("publisher", () -> {
            try {
                while (!closed) {
                    awaitRequest();
                    Thread.sleep(BATCH_MILLIS);
                    long start = System.nanoTime();
                    attempt(task);
                    // A long proof has many marks, and sending them must not take the prover's time.
                    Thread.sleep(Math.min(LONGEST_REST_MILLIS, REST_FACTOR * TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start)));
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }).start();
    }

    /** Waking early is harmless. */
    @SuppressWarnings("WaitNotInLoop")
    private synchronized void awaitRequest() throws InterruptedException {
        if (!due) {
            wait(POLL_MILLIS);
        }
    }

    private void attempt(Runnable task) {
        synchronized (this) {
            due = false;
        }
        try {
            task.run();
        } catch (RuntimeException | Error e) {
            // The next attempt sends what this one did not.
        }
    }

    synchronized void request() {
        due = true;
        notifyAll();
    }

    @Override
    public void close() {
        closed = true;
        request();
    }
}
