package dev.synod.trace.reader;

import dev.synod.trace.SentMessage;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The events of a mapped log that were read and not yet passed on. If messages have lines of their own, an event waits
 * here for them until its node takes another step.
 */
@NullMarked
final class PendingEvents {
    private final String trace;
    private final boolean waitsForSends;
    private final Queue<Pending> queue = new ArrayDeque<>();
    private final Map<String, Pending> lastOfNode = new HashMap<>();
    private long line;
    private boolean beginsRecord;

    private static final class Pending {
        private final long line;
        private final boolean beginsRecord;
        private TraceEvent event;
        private boolean isLastOfNode;

        Pending(TraceEvent event, long line, boolean beginsRecord) {
            this.event = event;
            this.line = line;
            this.beginsRecord = beginsRecord;
        }
    }

    PendingEvents(String trace, boolean waitsForSends) {
        this.trace = trace;
        this.waitsForSends = waitsForSends;
    }

    /** Adds the steps for which one record stands. */
    void addAll(List<TraceEvent> steps, long at) {
        for (int i = 0; i < steps.size(); i++) {
            add(new Pending(steps.get(i), at, i == 0));
        }
    }

    private void add(Pending pending) {
        TraceEvent event = pending.event;
        queue.add(pending);
        // A line that only reports the state, between a step and its messages, does not take them.
        if (waitsForSends && !event.details().stutter()) {
            pending.isLastOfNode = true;
            Pending before = lastOfNode.put(event.node(), pending);
            if (before != null) {
                before.isLastOfNode = false;
            }
        }
    }

    /** Adds the messages of a line that only sends to the last step of its node. */
    void addSends(TraceEvent sends, long at) {
        Pending step = lastOfNode.get(sends.node());
        if (step == null) {
            throw new TraceFormatException(trace, at, 0, "a message of " + sends.node() + " before its first step",
                    "the line of the step that sends it first",
                    "Log a step before its messages, or make this line a step");
        } else if (!sends.details().checks().isEmpty()
                || sends.state().values().stream().anyMatch(value -> !Value.UNLOGGED.equals(value))) {
            throw new TraceFormatException(trace, at, 0, "variables or checks in a line that only sends",
                    "only messages",
                    "Restrict them to the lines of steps, with \"actions\" or \"when\"");
        }
        List<SentMessage> all = new ArrayList<>(step.event.sent());
        all.addAll(sends.sent());
        step.event = step.event.withSent(all);
    }

    /** Notes that the log lacks its end. The lost lines may have had messages of each node's last step. */
    void cutOff() {
        lastOfNode.values().forEach(step -> step.event = step.event.asInterrupted());
    }

    /** Returns whether the first event can get no further messages. */
    boolean hasFinished() {
        return !queue.isEmpty() && !queue.element().isLastOfNode;
    }

    @Nullable TraceEvent poll() {
        Pending first = queue.poll();
        line = first == null ? 0 : first.line;
        beginsRecord = first != null && first.beginsRecord;
        return first == null ? null : first.event;
    }

    /** Returns the line of the event that was polled last; 0 if there was none. */
    long line() {
        return line;
    }

    /** Returns whether the event that was polled last is the first step of its record. */
    boolean beginsRecord() {
        return beginsRecord;
    }
}
