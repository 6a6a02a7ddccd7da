package dev.synod.engine.tree;

import org.jspecify.annotations.NullMarked;

/** Receives the successors of a state. */
@NullMarked
public interface Successors {
    /** Returns the buffer for the next one. */
    PackedState buffer();

    /** Takes the state in that buffer, with the index of the action that has led to it. */
    void accept(int action);
}
