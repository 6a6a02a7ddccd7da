package dev.synod.junit.simulation;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** One life of a node in real time, from a start to a crash. Any thread may use it. */
@NullMarked
final class Life {
    /** A step takes microseconds from its beginning to {@code log()}, but one that is discarded never gets there. */
    private static final long LONGEST_STEP = 2_000;

    private enum Stage {
        /** It sends, logs and runs its tasks. */
        UP,
        /** It has crashed, and the adapter is stopping it. Only its steps still count. */
        STOPPING,
        /** Nothing that it does counts. */
        OVER
    }

    private final Object node;
    private volatile Stage stage = Stage.UP;
    private int openSteps;

    /** Takes a token that only the lives of one node in one run share. */
    Life(Object node) {
        this.node = node;
    }

    boolean isOf(Object token) {
        return node.equals(token);
    }

    boolean isUp() {
        return stage == Stage.UP;
    }

    boolean isOver() {
        return stage == Stage.OVER;
    }

    synchronized void crash() {
        if (isUp()) {
            stage = Stage.STOPPING;
        }
    }

    /** Returns whether a step that begins now is recorded. If so, {@link #endStep} must follow. */
    synchronized boolean beginStep() {
        if (isOver()) {
            return false;
        }
        openSteps++;
        return true;
    }

    synchronized void endStep() {
        openSteps = Math.max(0, openSteps - 1);
        notifyAll();
    }

    /** Silences the life, and waits for the steps that have begun, so that they precede those of the next life. */
    synchronized void end() {
        stage = Stage.OVER;
        notifyAll();
        await(() -> openSteps == 0, LONGEST_STEP);
    }

    /** Waits until the life is over, for at most so many milliseconds. */
    synchronized void awaitEnd(long limit) {
        await(this::isOver, limit);
    }

    private synchronized void await(BooleanSupplier condition, long limit) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(limit);
        try {
            while (!condition.getAsBoolean() && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
