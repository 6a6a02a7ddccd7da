package dev.synod.trace;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * One step of one node.
 *
 * @param n      the event's number, from 1, without gaps
 * @param node   the node that took the step
 * @param clock  its vector clock after the step (events known of each node), or null where it was not logged
 * @param action the specification's action, or null where it was not logged
 * @param args   the action's arguments by name, or null where they were not logged; some may be missing
 * @param state  the variables of this node that changed, with their new values; empty where nothing did
 * @param details what else the event says; {@link EventDetails#NONE} for nothing
 * @param sends  what the step sends, or null where that was not logged. Under a header with networks it must be logged
 */
public record TraceEvent(
        long n, String node, Map<String, Long> clock, String action, Map<String, Value> args, Map<String, Value> state,
        EventDetails details, Sends sends) {

    /** The name of the node for steps that belong to no node, or of which that is not known. */
    public static final String NOBODY = "(no node)";

    /** Keeps the maps as they are given: the writer's hot path makes no copies, and readers get unmodifiable ones. */
    public TraceEvent {
        Objects.requireNonNull(node, "node");
        Objects.requireNonNull(state, "state");
        Objects.requireNonNull(details, "details");
    }

    /** Creates an event whose messages are not logged. */
    public TraceEvent(long n, String node, Map<String, Long> clock, String action, Map<String, Value> args, Map<String, Value> state,
            EventDetails details) {
        this(n, node, clock, action, args, state, details, null);
    }

    /** Creates such an event without details. */
    public TraceEvent(long n, String node, Map<String, Long> clock, String action, Map<String, Value> args, Map<String, Value> state) {
        this(n, node, clock, action, args, state, EventDetails.NONE);
    }

    /** Returns this event with other details. */
    public TraceEvent withDetails(EventDetails other) {
        return new TraceEvent(n, node, clock, action, args, state, other, sends);
    }

    /** Returns this event with another vector clock; null for none. */
    public TraceEvent withClock(Map<String, Long> other) {
        return new TraceEvent(n, node, other, action, args, state, details, sends);
    }

    /** Returns whether the step is known to be one node's. */
    public boolean hasNode() {
        return !node.equals(NOBODY);
    }

    /** Returns this event with another number. */
    public TraceEvent withN(long number) {
        return new TraceEvent(number, node, clock, action, args, state, details, sends);
    }

    /** Returns this event with another state, of which a copy is kept. */
    public TraceEvent withState(Map<String, Value> other) {
        return new TraceEvent(n, node, clock, action, args, Collections.unmodifiableMap(new LinkedHashMap<>(other)), details, sends);
    }

    /** Returns whether the event says what its step sends, if only that it sends nothing. */
    public boolean logsMessages() {
        return sends != null;
    }

    /** Returns the logged messages that the step sends, in order. */
    public List<SentMessage> sent() {
        return sends == null ? List.of() : sends.messages();
    }

    /** Returns those of the {@link #sent} messages for which the transport threw, so that they may or may not have left. */
    public List<SentMessage> failed() {
        return sends == null ? List.of() : sends.failed();
    }

    /** Returns whether the node crashed while it was sending, so that some of the action's messages may be missing. */
    public boolean interrupted() {
        return sends != null && sends.interrupted();
    }

    /** Returns this event as a step that sends exactly these messages. */
    public TraceEvent withSent(List<SentMessage> messages) {
        boolean sendsNothing = sends == null && messages.isEmpty();
        return withSends(sendsNothing ? Sends.NONE : new Sends(messages, interrupted(), failed()));
    }

    /** Returns this event with other {@link #failed} messages. */
    public TraceEvent withFailed(List<SentMessage> messages) {
        return withSends(new Sends(sent(), interrupted(), messages));
    }

    /** Returns this event as one that was {@link #interrupted}. */
    public TraceEvent asInterrupted() {
        return withSends(new Sends(sent(), true, failed()));
    }

    /** Returns this event for a trace whose header is without messages. */
    public TraceEvent withoutMessages() {
        return withSends(null);
    }

    private TraceEvent withSends(Sends other) {
        return new TraceEvent(n, node, clock, action, args, state, details, other);
    }

    /** Returns the event as a person would say it, {@code ReceiveVoted(p = "p1", m = [...])}. */
    public String describe() {
        String what = details.stutter() ? "(stuttering step)" : action == null ? "(action not logged)" : action;
        String where = details.instance() == null ? "" : " in instance " + details.instance().key();
        if (args == null) {
            return what + where;
        }
        return args.entrySet().stream()
                .map(e -> e.getKey() + " = " + e.getValue())
                .collect(Collectors.joining(", ", what + "(", ")" + where));
    }
}
