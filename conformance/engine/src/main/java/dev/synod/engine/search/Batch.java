package dev.synod.engine.search;

import dev.synod.engine.State;
import org.jspecify.annotations.NullMarked;

/** Some states with their fingerprints, which one worker fills or expands. */
@NullMarked
final class Batch {
    final State[] states;
    final long[] fingerprints;
    int size;

    Batch(int capacity) {
        states = new State[capacity];
        fingerprints = new long[capacity];
    }

    /** Adds a state, and returns whether the batch is full. */
    boolean add(State state, long fingerprint) {
        states[size] = state;
        fingerprints[size++] = fingerprint;
        return size == states.length;
    }
}
