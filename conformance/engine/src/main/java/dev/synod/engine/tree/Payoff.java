package dev.synod.engine.tree;

import org.jspecify.annotations.NullMarked;

/**
 * Decides by time whether a tree goes on learning. After a period of learning, some of its states are given to the plain evaluator as a
 * trial. If that would have served the whole period faster, it gets all misses for a while. Periods and pauses get longer each time,
 * since a path may be needed again only much later.
 */
@NullMarked
final class Payoff {
    private static final int TRIAL = 16;
    private static final int LEAST_MISSES = 24;
    /** A pause takes at most so many times as long as the period before it. */
    private static final int LONGEST_PAUSE = 24;
    /** A tree goes on learning while its walks per miss grow by this factor. That can happen only a few times before it pays. */
    private static final double PROGRESS = 1.25;

    /** How often the tree was needed. */
    long walks;
    /** How many evaluations of a trial are left. */
    int trial;

    private long period;
    private long walksBefore;
    private long misses;
    private long learningNanos;
    private long trialNanos;
    private long slowestNanos;
    private long pausedMisses;
    private int pause;
    private double mostWalksPerMiss = 1;

    Payoff(long periodNanos) {
        period = periodNanos;
    }

    /** Returns whether to learn from a miss. */
    boolean learns() {
        if (pausedMisses > 0) {
            pausedMisses--;
            walksBefore = walks;
            return false;
        }
        return trial == 0;
    }

    /** Shortens the next pause, because the tree has a new form. */
    void reconsider() {
        pause /= 2;
    }

    void learnt(long nanos) {
        learningNanos += nanos;
        if (++misses >= LEAST_MISSES && learningNanos >= period) {
            trial = TRIAL;
        }
    }

    /** Takes the time of one evaluation of the trial. The slowest is left out, since it may include compilation or a collection. */
    void tried(long nanos) {
        trialNanos += nanos;
        slowestNanos = Math.max(slowestNanos, nanos);
        if (--trial > 0) {
            return;
        }
        double plainNanos = 1 + (double) (trialNanos - slowestNanos) / (TRIAL - 1);
        long served = walks - walksBefore - TRIAL;
        double walksPerMiss = (double) served / misses;
        boolean improves = walksPerMiss > PROGRESS * mostWalksPerMiss;
        mostWalksPerMiss = Math.max(mostWalksPerMiss, walksPerMiss);
        // Tracing gets faster as it is compiled, so a tree that seldom misses is given some credit.
        if (!improves && learningNanos > served * plainNanos * (served > 4 * misses ? 2 : 1)) {
            pause = Math.min(LONGEST_PAUSE, served < misses + misses / 8 ? 4 * pause + 2 : 2 * pause + 1);
            pausedMisses = (long) (pause * Math.min(learningNanos / plainNanos * misses / served, 4.0 * misses));
        } else {
            pause /= 2;
        }
        period += period / 2;
        walksBefore = walks;
        misses = 0;
        learningNanos = 0;
        trialNanos = 0;
        slowestNanos = 0;
    }
}
