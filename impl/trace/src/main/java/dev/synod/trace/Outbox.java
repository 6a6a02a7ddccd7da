package dev.synod.trace;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The messages that wrapped transports send for one step. A program mostly sends after it has logged the step, so the
 * outbox may still be open when the event is written.
 */
@NullMarked
final class Outbox {
    final String action;
    /** Those that are not written yet. */
    private final List<SentMessage> messages = new ArrayList<>();
    private final List<SentMessage> failed = new ArrayList<>();
    /** The threads whose last step this is, and once more for each call of a transport for it. */
    private final List<Thread> users = new ArrayList<>(2);
    private boolean logged;
    private boolean closed;
    private boolean interrupted;
    /** Hears of each change once the step's event is written. It runs under this object's lock, so it must take no other. */
    private Runnable listener = () -> { };

    /** What one line of the trace says about a step's messages, and whether further lines may follow. */
    record Part(Sends sends, boolean open) {
        static final Part NONE = new Part(Sends.NONE, false);
    }

    Outbox(String action) {
        this.action = action;
    }

    /** Adds a message, and returns false if it comes too late. */
    synchronized boolean add(SentMessage message) {
        if (closed) {
            return false;
        }
        messages.add(message);
        listener.run();
        return true;
    }

    /** Notes that the transport threw for messages that were added. */
    synchronized void fail(List<SentMessage> sent) {
        failed.addAll(sent);
        listener.run();
    }

    /** Notes that the node crashed before it had sent all messages. */
    synchronized void interrupt() {
        interrupted = true;
        listener.run();
    }

    synchronized void use() {
        users.add(Thread.currentThread());
    }

    synchronized void release() {
        users.remove(Thread.currentThread());
        closed |= logged && users.isEmpty();
        if (closed) {
            listener.run();
        }
    }

    /** Notes that the step has its place in the trace. The calling thread must use the outbox. */
    synchronized void logged() {
        logged = true;
    }

    synchronized boolean isLogged() {
        return logged;
    }

    /** Returns whether no message can follow. A thread that has ended sends none. */
    synchronized boolean isClosed() {
        closed = closed || logged && users.stream().noneMatch(Thread::isAlive);
        return closed;
    }

    /** Returns whether {@link #take} has anything to tell. */
    synchronized boolean hasNews() {
        return !messages.isEmpty() || !failed.isEmpty() || interrupted || isClosed();
    }

    /** Takes no more messages, and returns whether there are any. */
    synchronized boolean close() {
        closed = true;
        listener.run();
        return !messages.isEmpty();
    }

    /** Returns what the transports have sent since the last call, and reports later changes, except the end of a thread. */
    synchronized Part take(Runnable whenChanged) {
        listener = whenChanged;
        Part part = new Part(new Sends(messages, interrupted, failed), !isClosed());
        failed.clear();
        messages.clear();
        interrupted = false;
        return part;
    }
}
