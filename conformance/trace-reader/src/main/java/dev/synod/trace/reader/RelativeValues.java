package dev.synod.trace.reader;

import dev.synod.trace.Printable;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.Value;
import dev.synod.trace.ValueChanges;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;

/**
 * Makes the changes of {@code relative} events whole again. They are changes of the value that the same file gave last, which is not the
 * specification's state if the events of other logs come between.
 */
@NullMarked
final class RelativeValues {
    private final String trace;
    private final List<String> observed;
    /** The last value of each variable, by its name and, if it is observed, the node. */
    private final Map<List<String>, Value> last = new HashMap<>();

    RelativeValues(String trace, List<String> observed) {
        this.trace = trace;
        this.observed = observed;
    }

    /**
     * A mapping may skip, sort or merge lines, and would then apply a tracer's changes to another value than the tracer's.
     *
     * @throws TraceFormatException if a record is a relative event
     */
    static void refuseInMappedLog(JsonNode record, String log, long line) {
        JsonNode state = record.path("state");
        if (record.path("relative").booleanValue(false) && (state.findValue("#plus") != null || state.findValue("#except") != null)) {
            throw new TraceFormatException(log, line, 0, "a tracer's event with only the changes of a large set or map",
                    "whole values in a log that is read through a mapping", "Replay the trace without the mapping");
        }
    }

    /** Returns the next event of the file, with whole values if it is relative. */
    TraceEvent next(TraceEvent event, boolean isRelative, long line) {
        TraceEvent whole = isRelative ? event.withState(whole(event, line)) : event;
        whole.state().forEach((variable, value) -> last.put(place(variable, event), value));
        return whole;
    }

    private List<String> place(String variable, TraceEvent event) {
        return observed.contains(variable) ? List.of(variable, event.node()) : List.of(variable);
    }

    private Map<String, Value> whole(TraceEvent event, long line) {
        Map<String, Value> state = new LinkedHashMap<>(event.state());
        state.replaceAll((variable, value) -> !ValueChanges.isChange(value) ? value
                : Optional.ofNullable(last.get(place(variable, event))).flatMap(before -> ValueChanges.applied(before, value))
                        .orElseThrow(() -> new TraceFormatException(trace, line, 0, "a relative change of " + Printable.line(variable, 80),
                                "an earlier line that gives it as a whole set or map", "Lines are missing: record the trace again")));
        return state;
    }
}
