package dev.synod.junit.simulation;

import org.jspecify.annotations.NullMarked;

/**
 * Adapts one node of a system to the simulator. The adapter lives for a whole run, so its fields can play the node's disk.
 *
 * @param <M> the messages, which are passed by reference and must not be changed
 */
@NullMarked
public interface SimulatedNode<M> {
    /** Creates the node's volatile state. It is called at time zero, and after each crash, which discards all tasks and timers. */
    void start();

    /** Delivers a message. */
    void receive(String from, M message);

    /** Submits a client's request. The number identifies it within the run. */
    default void request(int number) {
    }
}
