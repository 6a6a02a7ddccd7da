package dev.synod.trace.reader.syntax;

import dev.synod.trace.EventDetails;
import dev.synod.trace.SentMessage;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Interprets the optional keys of an event in a trace: those of {@link EventDetails}, and the list of unlogged variables. */
@NullMarked
final class DetailKeys {
    private DetailKeys() {}

    /**
     * Returns an event with what these keys say.
     *
     * @param loggable the variables that the header lists
     */
    static TraceEvent applied(TraceEvent event, Map<String, Value> keys, Set<String> loggable) throws Mismatch {
        boolean stutter = flag(keys, "stutter", Value.of(true));
        if (stutter && (event.action() != null || event.args() != null)) {
            throw new Mismatch("a stuttering step with an action or arguments", "either \"stutter\" or \"action\"");
        }
        Value let = keys.getOrDefault("let", Value.rec(Map.of()));
        if (!(let instanceof Value.Rec bindings)) {
            throw new Mismatch("\"let\": " + let, "an object that maps names to values");
        }
        Map<String, Value> state = new LinkedHashMap<>(event.state());
        for (Value name : elements(keys, "unlogged")) {
            if (!(name instanceof Value.Str text) || !loggable.contains(text.value()) || state.put(text.value(), Value.UNLOGGED) != null) {
                throw new Mismatch(name + " in \"unlogged\"", "a variable that the header lists and the event does not give");
            }
        }
        List<EventDetails.Check> checks = new ArrayList<>();
        for (Value check : elements(keys, "checks")) {
            checks.add(check(check));
        }
        EventDetails details = new EventDetails(checks, bindings.fields(), flag(keys, "others", Value.of("any")),
                stutter, time(keys.get("time")), flag(keys, "optional", Value.of(true)), flag(keys, "ifEnabled", Value.of(true)),
                instance(keys));
        TraceEvent detailed = event.withState(state).withDetails(details);
        if (flag(keys, "interrupted", Value.of(true))) {
            detailed = detailed.asInterrupted();
        }
        try {
            Value failed = keys.get("failed");
            if (failed != null) {
                detailed = detailed.withFailed(SentMessage.fromValue(failed));
            }
            Value sent = keys.get("sent");
            return sent == null ? detailed : detailed.withSent(SentMessage.fromValue(sent));
        } catch (IllegalArgumentException e) {
            throw new Mismatch(String.valueOf(e.getMessage()), "an array of {\"m\":message} or {\"to\":[node, ...],\"m\":message}");
        }
    }

    private static EventDetails.@Nullable Instance instance(Map<String, Value> keys) throws Mismatch {
        Value key = keys.get("instance");
        Value constants = keys.get("constants");
        boolean last = flag(keys, "last", Value.of(true));
        if (key == null && (last || constants != null)) {
            throw new Mismatch("\"constants\" or \"last\" without \"instance\"", "the key of the instance that they are about");
        } else if (constants != null && !(constants instanceof Value.Rec)) {
            throw new Mismatch("\"constants\": " + constants, "an object that maps constants to values");
        }
        Map<String, Value> values = constants instanceof Value.Rec record ? record.fields() : Map.of();
        return key == null ? null : new EventDetails.Instance(key, values, last);
    }

    /** Returns the ids that an event adds to each constant. */
    static Map<String, List<Value>> ids(Map<String, Value> keys) throws Mismatch {
        Value found = keys.get("ids");
        if (found == null) {
            return Map.of();
        }
        if (!(found instanceof Value.Rec constants)) {
            throw new Mismatch("\"ids\": " + found, "an object that maps constants to arrays");
        }
        Map<String, List<Value>> ids = new LinkedHashMap<>();
        for (String constant : constants.fields().keySet()) {
            ids.put(constant, elements(constants.fields(), constant));
        }
        return Collections.unmodifiableMap(ids);
    }

    static boolean flag(Map<String, Value> keys, String key, Value set) throws Mismatch {
        Value found = keys.get(key);
        if (found != null && !found.equals(set)) {
            throw new Mismatch('"' + key + "\": " + found, set + ", or no such key");
        }
        return found != null;
    }

    private static List<Value> elements(Map<String, Value> keys, String key) throws Mismatch {
        Value found = keys.getOrDefault(key, Value.tup(List.of()));
        if (found instanceof Value.Tup array) {
            return array.elements();
        }
        throw new Mismatch('"' + key + "\": " + found, "an array");
    }

    private static EventDetails.Check check(Value check) throws Mismatch {
        if (check instanceof Value.Rec record && Set.of("expr", "value", "before").containsAll(record.fields().keySet())
                && record.fields().get("expr") instanceof Value.Str expression
                && record.fields().getOrDefault("before", Value.of(false)) instanceof Value.Bool before) {
            return new EventDetails.Check(expression.value(), record.fields().getOrDefault("value", Value.of(true)), before.value());
        }
        throw new Mismatch(check + " in \"checks\"", "{\"expr\":\"TLA+ expression\",\"value\":...,\"before\":true or false}");
    }

    private static EventDetails.@Nullable Time time(@Nullable Value time) throws Mismatch {
        if (time == null) {
            return null;
        } else if (time instanceof Value.Int instant) {
            return new EventDetails.Time(instant.value(), instant.value());
        } else if (time instanceof Value.Tup pair && pair.elements().size() == 2 && pair.elements().get(0) instanceof Value.Int start
                && pair.elements().get(1) instanceof Value.Int end && start.value() <= end.value()) {
            return new EventDetails.Time(start.value(), end.value());
        }
        throw new Mismatch("\"time\": " + time, "an integer, or [start, end] with start <= end");
    }
}
