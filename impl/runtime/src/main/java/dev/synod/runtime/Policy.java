package dev.synod.runtime;

/**
 * Chooses among the actions that a machine has enabled: when to send again, whom to ask, when to give up.
 *
 * <p>One policy drives one node. It may hold what it likes, all of it gone in a crash: the node restarts with a new
 * policy. A bad policy can stop progress, but not break safety, because it only takes what the machine enables. The runtime
 * takes the receiving actions as messages arrive; all others are the policy's to take.
 *
 * @param <S> the state record of a process
 */
public interface Policy<S extends Record> {

    /** Called when the node has started, or started again after a crash. */
    void start(Turn<S> turn);

    /**
     * Called when the node has received that message: its receiving action has been taken. Where processes share a memory,
     * another one has written it, and the message is what it holds.
     */
    void received(Turn<S> turn, Record message);

    /** Called when the time set with {@link Turn#wakeAfter} has come. */
    void timeout(Turn<S> turn);
}
