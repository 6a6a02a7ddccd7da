package dev.synod.trace.reader.syntax;

import dev.synod.trace.TraceEnding;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.Value;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonParser;
import synod.shaded.jackson.core.JsonToken;

/** Parses a line of a trace after the header: an event, a send line or the footer. */
@NullMarked
public final class EventParser {
    /** The keys that may be null, as libraries write a field that is not set. */
    private static final Set<String> OPTIONAL =
            Set.of("clock", "action", "args", "state", "sent", "checks", "let", "others", "time", "unlogged", "ids", "ended", "failure",
                    "instance", "constants", "last");

    private static final Set<String> OF_SEND_LINE = Set.of("sent", "failed", "interrupted", "ids", "open");

    /**
     * An event with the ids that it adds to constants; or, without one, the footer, which may say how the run ended.
     *
     * @param isSendLine whether the line continues an earlier event, of which it has only the number and further messages
     * @param open       whether send lines may follow for the event
     * @param isRelative whether the changes in its state are those of the values that the file gave last
     */
    public record Parsed(@Nullable TraceEvent event, @Nullable TraceEnding ending, Map<String, List<Value>> ids, boolean isSendLine,
            boolean open, boolean isRelative) {}

    private final JsonLine line;
    private final JsonParser json;
    private final ValueParser values;
    private final Set<String> loggable;
    private final long events;

    /** Takes the variables that the header lists, and the number of events before the line. */
    public EventParser(JsonLine line, Set<String> loggable, long events) {
        this.line = line;
        this.loggable = loggable;
        this.events = events;
        json = line.json;
        values = new ValueParser(line);
    }

    public Parsed read() {
        line.expectObject("an event", "Each line is an object {\"n\":...,\"node\":...,...}");
        long n = -1;
        long of = -1;
        String node = null;
        Map<String, Long> clock = null;
        String action = null;
        Map<String, Value> args = null;
        Map<String, Value> state = null;
        Boolean end = null;
        long count = -1;
        TraceEnding.How ended = null;
        TraceEnding.Failure failure = null;
        Map<String, Value> details = new LinkedHashMap<>();
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String key = line.key();
            if (json.nextToken() == JsonToken.VALUE_NULL && OPTIONAL.contains(key)) {
                continue;
            }
            switch (key) {
                case "n" -> {
                    line.unique(n < 0, key);
                    n = line.number(key);
                }
                case "of" -> {
                    line.unique(of < 0, key);
                    of = line.number(key);
                }
                case "node" -> {
                    line.unique(node == null, key);
                    node = line.string(key);
                }
                case "clock" -> {
                    line.unique(clock == null, key);
                    clock = clock();
                }
                case "action" -> {
                    line.unique(action == null, key);
                    action = line.string(key);
                }
                case "args" -> {
                    line.unique(args == null, key);
                    args = values.fields(key);
                    if (args.size() > InputLimits.ARGUMENTS) {
                        throw line.error(0, args.size() + " arguments", "no more than " + InputLimits.ARGUMENTS,
                                "That is too many for an action; record the trace again");
                    }
                }
                case "state" -> {
                    line.unique(state == null, key);
                    state = state();
                }
                case "end" -> {
                    line.unique(end == null, key);
                    if (json.currentToken() != JsonToken.VALUE_TRUE) {
                        throw line.found("\"end\":true");
                    }
                    end = true;
                }
                case "events" -> {
                    line.unique(count < 0, key);
                    count = line.number(key);
                }
                case "ended" -> {
                    line.unique(ended == null, key);
                    ended = ended();
                }
                case "failure" -> {
                    line.unique(failure == null, key);
                    failure = failure();
                }
                case "sent", "interrupted", "checks", "let", "others", "stutter", "optional", "ifEnabled", "time", "unlogged", "ids",
                        "open", "failed", "instance", "constants", "last", "relative" ->
                        line.unique(details.put(key, values.value()) == null, key);
                case "format" -> throw line.error(line.column(), "a second header", "an event or the footer",
                        "One file holds one trace");
                default -> throw line.error(line.column(), "the key " + JsonLine.quote(key),
                        "one of n, node, clock, action, args, state, sent, interrupted, checks, let, others, stutter, optional, time, "
                                + "unlogged, ids, open, failed, instance, constants, last, relative "
                                + "(or of in a send line; end, events, ended, failure in the footer)",
                        "Correct the key: nothing of an event is skipped");
            }
        }
        if (end != null || count >= 0 || ended != null || failure != null) {
            TraceEnding ending = ending(ended, failure);
            footer(end, count, n >= 0 || of >= 0 || node != null || clock != null || action != null || args != null || state != null
                    || !details.isEmpty());
            return new Parsed(null, ending, Map.of(), false, false, false);
        }
        if (of < 0) {
            checkNumbered(n, node);
        } else if (n >= 0 || node != null || clock != null || action != null || args != null || state != null
                || !OF_SEND_LINE.containsAll(details.keySet())) {
            throw line.error(0, "a send line that is also an event", "only sent, failed, interrupted, ids and open beside of",
                    "Correct the line, or record the trace again");
        }
        TraceEvent event = of < 0 ? new TraceEvent(n, node, clock, action, args, state == null ? Map.of() : state)
                : new TraceEvent(of, TraceEvent.NOBODY, null, null, null, Map.of());
        return withDetails(event, details, of >= 0);
    }

    private Parsed withDetails(TraceEvent event, Map<String, Value> details, boolean isSendLine) {
        try {
            return new Parsed(details.isEmpty() ? event : DetailKeys.applied(event, details, loggable), null, DetailKeys.ids(details),
                    isSendLine, DetailKeys.flag(details, "open", Value.of(true)), DetailKeys.flag(details, "relative", Value.of(true)));
        } catch (Mismatch e) {
            throw line.error(0, e.found(), e.expected(), "Correct the line, or record the trace again");
        }
    }

    /** Returns how the run ended; null if the footer does not tell. */
    private @Nullable TraceEnding ending(TraceEnding.@Nullable How ended, TraceEnding.@Nullable Failure failure) {
        if (failure != null && ended != TraceEnding.How.FAILED || failure == null && ended == TraceEnding.How.FAILED) {
            throw line.error(0, failure == null ? "a run that failed, without a failure" : "a failure of a run that did not fail",
                    "\"ended\":\"failed\" and \"failure\":{...} together", "Correct the footer");
        }
        return ended == null ? null : new TraceEnding(ended, failure);
    }

    /** Checks that an event has a node and the next number; below 0 it has none. */
    private void checkNumbered(long n, @Nullable String node) {
        if (n < 0) {
            throw line.missing("n", "the event", "\"n\":" + (events + 1));
        }
        if (node == null) {
            throw line.missing("node", "the event", "\"node\":\"...\", the node that took the step");
        }
        if (n != events + 1) {
            throw line.error(0, "event number " + n, "number " + (events + 1),
                    n > events + 1 ? "Events are missing: record the trace again" : "Number the events from 1");
        }
    }

    private void footer(@Nullable Boolean end, long count, boolean mixed) {
        if (end == null || count < 0 || mixed) {
            throw line.error(0, mixed ? "a footer that is also an event" : "half a footer",
                    "{\"end\":true,\"events\":" + events + "}", "Write the footer on a line of its own");
        }
        if (count != events) {
            throw line.error(0, "a footer that counts " + count + " events", events + " events",
                    "The trace has lost or gained events since it was recorded: record it again");
        }
    }

    private TraceEnding.How ended() {
        String word = line.string("ended");
        for (TraceEnding.How how : TraceEnding.How.values()) {
            if (how.word().equals(word)) {
                return how;
            }
        }
        throw line.error(line.column(), "a run that ended " + JsonLine.quote(word), "one of "
                + Arrays.stream(TraceEnding.How.values()).map(TraceEnding.How::word).collect(Collectors.joining(", ")),
                "Correct the footer, or leave it out");
    }

    private TraceEnding.Failure failure() {
        line.expect(JsonToken.START_OBJECT, "an object {\"node\":...,\"action\":...,\"reason\":...} as failure");
        Map<String, String> parts = new LinkedHashMap<>();
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String key = json.currentName();
            json.nextToken();
            if (parts.put(key, line.string(key)) != null) {
                throw line.twice(key);
            }
        }
        if (!parts.keySet().equals(Set.of("node", "action", "reason"))) {
            throw line.error(line.column(), "a failure with " + parts.keySet(), "node, action and reason", "Correct the footer");
        }
        return new TraceEnding.Failure(parts.get("node"), parts.get("action"), parts.get("reason"));
    }

    private Map<String, Value> state() {
        Map<String, Value> state = values.fields("state");
        for (String variable : state.keySet()) {
            if (!loggable.contains(variable)) {
                throw line.error(0, "a value of " + JsonLine.quote(variable) + " in state",
                        "only variables that the header lists: " + String.join(", ", loggable.stream().sorted().toList()),
                        "List the variable in the header's observed (or shared), or correct its name");
            }
        }
        return state;
    }

    private Map<String, Long> clock() {
        line.expect(JsonToken.START_OBJECT, "an object {\"node\":count,...} as clock");
        Map<String, Long> clock = new LinkedHashMap<>();
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String key = line.key();
            json.nextToken();
            if (clock.put(key, line.number("clock of " + key)) != null) {
                throw line.twice(key);
            }
        }
        return Collections.unmodifiableMap(clock);
    }
}
