package dev.synod.engine.tree;

import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Decides by the whole cost of states whether one thread uses its trees at all. It times periods of the search, some with the plain
 * evaluator, and keeps the balance of what the trees have saved. They are used while that is positive. Plain periods raise it slowly, so
 * trees that do not pay cost about a tenth of the time, and still get their chance when the search changes. It decides nothing but speed.
 */
@NullMarked
public final class TreeAccount {
    private static final long MILLISECOND = 1_000_000;
    /** Trees always lose at first, while they learn and the JIT compiles the tracing. */
    private static final long CREDIT = 600 * MILLISECOND;
    /** Older savings are forgotten. */
    private static final long HIGHEST_BALANCE = 3_000 * MILLISECOND;
    private static final long SHORTEST_PERIOD = 200 * MILLISECOND;
    private static final long TRIAL = 30 * MILLISECOND;
    /** A trial starts with cold caches. Unless the trees are so many times as fast, it counts as the warm-up of a longer one. */
    private static final int CLEAR_GAIN = 3;
    private static final long WARM_TRIAL = 150 * MILLISECOND;
    private static final int PLAIN_TIME_PER_LOSS = 10;
    /** The processor clock is slow to read, so it is read at most once in so much elapsed time. */
    private static final long READING_GAP = 5 * MILLISECOND;

    private final LongSupplier elapsedClock;
    private final LongSupplier processorClock;
    private long lastElapsed;
    private long lastProcessor;
    private boolean usesTrees = true;
    private long balance = CREDIT;
    /** The present period. */
    private long length = CREDIT;
    private long nanos;
    private long work;
    /** The last period with trees, until the trial after it has been compared with it. */
    private long treeNanos;
    private long treeWork;

    /** Takes clocks in nanoseconds. It counts processor time, which other processes and the collector do not disturb. */
    public TreeAccount(LongSupplier elapsedClock, LongSupplier processorClock) {
        this.elapsedClock = elapsedClock;
        this.processorClock = processorClock;
    }

    /** Returns whether the trees are to be used now. */
    public boolean usesTrees() {
        return usesTrees;
    }

    /** Starts the clock, in the thread that will work. */
    public void resume() {
        lastElapsed = elapsedClock.getAsLong();
        lastProcessor = processorClock.getAsLong();
    }

    /** Counts finished work, such as generated states. */
    public void count(long units) {
        work += units;
        if (elapsedClock.getAsLong() - lastElapsed >= READING_GAP) {
            book();
        }
    }

    /** Adds the time since the last reading. A thread also calls it before it pauses. */
    public void book() {
        long before = lastProcessor;
        resume();
        nanos += lastProcessor - before;
        if (nanos >= length && work > 0) {
            endPeriod();
            nanos = 0;
            work = 0;
        }
    }

    private void endPeriod() {
        if (usesTrees) {
            treeNanos = nanos;
            treeWork = work;
            usesTrees = false;
            length = TRIAL;
            return;
        }
        long withoutTrees = (long) ((double) nanos / work * treeWork);
        if (treeWork > 0 && length == TRIAL && withoutTrees < CLEAR_GAIN * treeNanos) {
            length = WARM_TRIAL;
            return;
        }
        long saved = withoutTrees - treeNanos;
        treeNanos = 0;
        treeWork = 0;
        balance = Math.min(HIGHEST_BALANCE, balance + saved + nanos / PLAIN_TIME_PER_LOSS);
        usesTrees = balance >= 0;
        length = usesTrees ? Math.max(SHORTEST_PERIOD, balance) : -balance * PLAIN_TIME_PER_LOSS;
    }
}
