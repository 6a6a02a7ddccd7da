package dev.synod.trace;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Joins the messages of a tracer's wrapped transports to steps: each belongs to the step that its thread began or
 * logged last.
 */
@NullMarked
final class Transports {
    private static final String SEND = "that sends a message";

    /** The tracer's one trace; null if it is on demand. */
    private final @Nullable TraceLog only;
    private final @Nullable OnDemand onDemand;
    private final MessageParts parts;
    @SuppressWarnings("ThreadLocalUsage") // Each tracer has its own steps.
    private final ThreadLocal<@Nullable LastStep> current = new ThreadLocal<>();
    private volatile boolean anyWrapped;

    /** A thread's last step. The reference is weak, because a pooled thread keeps it for as long as it lives. */
    private record LastStep(WeakReference<TraceLog> trace, Outbox outbox) {
    }

    Transports(@Nullable TraceLog only, @Nullable OnDemand onDemand, MessageParts parts) {
        this.parts = parts;
        this.only = only;
        this.onDemand = onDemand;
    }

    /** Notes that a transport was wrapped. From now on, steps have outboxes. */
    void wrapped() {
        anyWrapped = true;
    }

    /** Returns the outbox of a step that the calling thread begins; null if no transport can send for it. */
    @Nullable Outbox begin(TraceLog trace, String action) {
        if (!anyWrapped) {
            return null;
        }
        Outbox outbox = new Outbox(action);
        makeCurrent(trace, outbox);
        return outbox;
    }

    /** Lets the calling thread's next messages go to an outbox. */
    void makeCurrent(TraceLog trace, Outbox outbox) {
        LastStep before = current.get();
        outbox.use();
        current.set(new LastStep(new WeakReference<>(trace), outbox));
        if (before != null) {
            before.outbox().release();
        }
    }

    /**
     * Logs a message, and then sends it.
     *
     * @param to        the addressee, or a collection of them; null if it is not known
     * @param transport sends the message, and returns whether it has left; if it throws, the message may not have left either
     */
    void send(@Nullable Object to, @Nullable Object message, BooleanSupplier transport) {
        LastStep last = current.get();
        TraceLog trace = last == null ? null : last.trace().get();
        if (last == null || trace == null || only == null && !trace.isOpen()) {
            boolean isOn = only != null || Objects.requireNonNull(onDemand).isOn();
            if (isOn && !parts.isOutside(message)) {
                refuseWithoutStep(message);
            }
            var _ = transport.getAsBoolean();
            return;
        }
        Outbox outbox = last.outbox();
        List<SentMessage> sent = log(trace, outbox, to, message);
        // A transport may deliver at once, on this thread. The receiver's steps must not take the sender's next
        // messages.
        outbox.use();
        boolean hasLeft = false;
        try {
            hasLeft = transport.getAsBoolean();
        } finally {
            if (!hasLeft) {
                outbox.fail(sent);
                trace.announceSends();
            }
            makeCurrent(trace, outbox);
            outbox.release();
        }
    }

    /** Returns what was added to the outbox. */
    private List<SentMessage> log(TraceLog trace, Outbox outbox, @Nullable Object to, @Nullable Object message) {
        List<SentMessage> sent;
        try {
            sent = trace.messages(to, message);
        } catch (RuntimeException e) {
            refuse(trace, outbox.action + " was refused, its message: " + e.getMessage(), e);
            return List.of();
        }
        if (!sent.stream().allMatch(outbox::add)) {
            String why = outbox.action + " had been discarded, or the trace closed, when its thread sent "
                    + sent.get(0).message() + ". Log a step for the message, and send it before close()";
            refuse(trace, why, trace.watch.late(new IllegalStateException("The step " + why + ".")));
            return List.of();
        } else if (!sent.isEmpty()) {
            try {
                trace.writeSends(outbox);
            } catch (RuntimeException e) {
                refuse(trace, outbox.action + " was not written", e);
            }
        }
        return sent;
    }

    private void refuseWithoutStep(@Nullable Object message) {
        TraceLog trace = only != null ? only : Objects.requireNonNull(onDemand).begin(SEND);
        if (trace == null) {
            return;
        } else if (only == null) {
            trace.end(SEND);
        }
        String why = "is missing for the message " + message
                + ", whose thread has begun none. Call step() before sending; if another "
                + "thread does the sending, wrap the queue to that thread. " + MessageParts.REMEDY;
        refuse(trace, why, new IllegalStateException("A step " + why + "."));
    }

    /** A tracer on demand never throws, and stops its trace instead. */
    private void refuse(TraceLog trace, String why, RuntimeException error) {
        if (only == null) {
            trace.stop(why);
            return;
        }
        trace.refuse(why);
        throw error;
    }

    /** Marks the calling thread's last step as interrupted, if it can still get messages. */
    void interrupt() {
        LastStep last = current.get();
        if (last != null) {
            last.outbox().interrupt();
            TraceLog trace = last.trace().get();
            if (trace != null) {
                trace.announceSends();
            }
        }
    }
}
