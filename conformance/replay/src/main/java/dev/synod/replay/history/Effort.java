package dev.synod.replay.history;

import org.jspecify.annotations.NullMarked;

/** The limits of one {@link FrontierSearch}, and how it treats alternatives that differ only in the pending calls which they have used. */
@NullMarked
final class Effort {
    /** Keeps all alternatives, so that both verdicts count. */
    static final int ALL = Integer.MAX_VALUE;
    /** Replaces them by one that has used only what all have. That allows more than the history does, so only a refutation counts. */
    static final int MERGED = 0;

    /** The most configurations at one event. */
    final int width;
    /** How many alternatives are kept. */
    final int alternatives;
    /** Whether one was dropped, so that only a linearization counts. */
    boolean dropped;
    private long steps;

    Effort(int width, long steps, int alternatives) {
        this.width = width;
        this.steps = steps;
        this.alternatives = alternatives;
    }

    boolean merges() {
        return alternatives == MERGED;
    }

    /** Counts some steps, and returns whether the search may go on. */
    boolean spend(int count) {
        steps -= count;
        return !isExhausted();
    }

    /** Ends the search if it holds too much. */
    void hold(int size) {
        steps = size > width ? -1 : steps;
    }

    boolean isExhausted() {
        return steps < 0 || Thread.currentThread().isInterrupted();
    }
}
