package dev.synod.junit.simulation;

import org.jspecify.annotations.NullMarked;

/**
 * Adapts code that has threads of its own, which must be stopped when its node crashes.
 * See {@link SimulationTest#realTime}.
 *
 * @param <M> the messages
 */
@NullMarked
public interface ThreadedNode<M> extends SimulatedNode<M> {
    /**
     * Stops what {@link #start} has started. It is called once for each start: at a crash, or at the end of the run.
     *
     * <p>The node's messages are already being dropped. Its steps are recorded until this method returns, so that they
     * agree with what its threads still write to the disk. The next start comes after it has returned.
     */
    void crash();
}
