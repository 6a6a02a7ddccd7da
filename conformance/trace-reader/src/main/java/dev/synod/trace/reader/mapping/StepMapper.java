package dev.synod.trace.reader.mapping;

import dev.synod.files.Excerpt;
import dev.synod.trace.EventDetails;
import dev.synod.trace.SentMessage;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.Value;
import dev.synod.trace.reader.mapping.Rule.Check;
import dev.synod.trace.reader.mapping.Rule.Step;
import dev.synod.trace.reader.syntax.Mismatch;
import dev.synod.trace.reader.syntax.ValueType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;

/** Reads the arguments and the logged expressions of a step from a record. */
@NullMarked
final class StepMapper {
    private static final int SHOWN = 120;

    private final MappingKeys keys;
    private final String trace;

    StepMapper(MappingKeys keys, String trace) {
        this.keys = keys;
        this.trace = trace;
    }

    /** Returns the arguments of a step; null if the record gives none. */
    @Nullable Map<String, Value> arguments(Map<String, Place> places, JsonNode json, long line) {
        Map<String, Value> args = new LinkedHashMap<>();
        places.forEach((name, place) -> {
            Value value = value(place, json, line, "argument ", name);
            int dot = name.indexOf('.');
            if (value != null && dot < 0) {
                args.put(name, value);
            } else if (value != null) {
                args.compute(name.substring(0, dot), (root, known) -> with(known, name.substring(dot + 1), value));
            }
        });
        return args.isEmpty() ? null : Collections.unmodifiableMap(args);
    }

    /** Returns a partial value with one more entry, at a path of fields and indices separated by dots. */
    static Value with(@Nullable Value known, String path, Value value) {
        int dot = path.indexOf('.');
        String first = dot < 0 ? path : path.substring(0, dot);
        Value key = first.matches("\\d{1,9}") ? Value.of(Long.parseLong(first)) : Value.of(first);
        List<Value.Entry> entries = new ArrayList<>(known instanceof Value.Partial partial ? partial.entries() : List.of());
        Value inner = entries.stream().filter(e -> e.key().equals(key)).map(Value.Entry::value).findFirst().orElse(null);
        entries.removeIf(e -> e.key().equals(key));
        entries.add(new Value.Entry(key, dot < 0 ? value : with(inner, path.substring(dot + 1), value)));
        return new Value.Partial(entries);
    }

    /**
     * Returns the details of a step. Of the mapping's own checks, those before the step apply to the first step of a record and the
     * others to the last.
     */
    EventDetails details(Step step, boolean first, boolean last, JsonNode json, long line) {
        EventDetails details = withoutInstance(step, first, last, json, line);
        InstanceKeys instances = keys.instances;
        JsonNode key = instances == null ? null : instances.keyIn(json);
        if (instances == null || key == null) {
            return details;
        }
        Map<String, Value> constants = new LinkedHashMap<>();
        instances.constants().forEach((name, place) -> Stream.ofNullable(value(place, json, line, "constant ", name))
                .forEach(value -> constants.put(name, value)));
        boolean ends = last && instances.last() != null && instances.last().holds(json);
        return details.withInstance(new EventDetails.Instance(read(instances.by(), key, line), constants, ends));
    }

    private EventDetails withoutInstance(Step step, boolean first, boolean last, JsonNode json, long line) {
        if (keys.expressions.checks().isEmpty() && keys.time == null && step.expressions().checks().isEmpty() && !step.stutter()
                && !step.optional() && !step.othersOpen()) {
            return EventDetails.NONE;
        }
        List<EventDetails.Check> checks = new ArrayList<>();
        Map<String, Value> bindings = new LinkedHashMap<>();
        for (Check check : step.expressions().checks()) {
            add(check, step, json, line, checks, bindings);
        }
        for (Check check : keys.expressions.checks()) {
            if (check.before() ? first : last) {
                add(check, step, json, line, checks, bindings);
            }
        }
        try {
            return new EventDetails(checks, bindings, step.othersOpen(), step.stutter(), keys.time == null ? null : keys.time.of(json),
                    step.optional(), step.ifEnabled());
        } catch (Mismatch e) {
            throw new TraceFormatException(trace, line, 0, e.found(), e.expected(), "Correct the mapping's \"time\"");
        }
    }

    /** Returns the messages that a step sends. */
    List<SentMessage> sent(Step step, JsonNode json, long line) {
        if (keys.networks.isEmpty()) {
            return List.of();
        }
        List<SentMessage> sent = new ArrayList<>();
        step.expressions().sent().forEach(send -> sent.addAll(messages(send, json, line)));
        keys.expressions.sent().forEach(send -> sent.addAll(messages(send, json, line)));
        InstanceKeys instances = keys.instances;
        JsonNode key = instances == null || !step.onlySends() ? null : instances.keyIn(json);
        if (instances != null && key != null) {
            sent.replaceAll(message -> instances.keyed(message, read(instances.by(), key, line)));
        }
        return Collections.unmodifiableList(sent);
    }

    /** Adds a check, unless the record lacks an optional field that it needs. */
    private void add(Check check, Step step, JsonNode json, long line, List<EventDetails.Check> checks, Map<String, Value> bindings) {
        Value expected = check.when().holds(json) ? value(check.value(), json, line, "value of ", check.expression()) : null;
        if (expected == null) {
            return;
        }
        Map<String, Value> used = new LinkedHashMap<>();
        for (String word : check.words()) {
            Place place = step.expressions().names().getOrDefault(word, keys.expressions.names().get(word));
            if (place != null) {
                Value value = value(place, json, line, "value of ", word);
                if (value == null) {
                    return;
                }
                used.put(word, value);
            }
        }
        bindings.putAll(used);
        checks.add(new EventDetails.Check(check.expression(), expected, check.before()));
    }

    @Nullable Value value(Place place, JsonNode json, long line, String kind, String name) {
        JsonNode found = place.in(json);
        if (place.optional() && found.isNull() && keys.nullConstant == null && !(place.type() instanceof ValueType.Adapted)) {
            return null;
        } else if (found.isMissingNode() && !place.optional()) {
            throw missing(place, line, kind + name);
        }
        return found.isMissingNode() ? null : read(place, found, line);
    }

    Value read(Place place, JsonNode json, long line) {
        try {
            return place.type().read(json);
        } catch (Mismatch e) {
            throw error(line, place, e.found(), e.expected() + " (type " + place.type() + ")");
        }
    }

    TraceFormatException missing(Place place, long line, String what) {
        return new TraceFormatException(trace, line, 0, "nothing at " + place.at(), "the " + what,
                "Correct the mapping; if not all lines give it, say \"optional\":true, or skip such lines");
    }

    TraceFormatException error(long line, Place place, String found, String expected) {
        return new TraceFormatException(trace, line, 0, Excerpt.of(found, SHOWN)
                + (place.at() == null ? "" : " at " + place.at()), expected, "Correct the mapping, or record the log again");
    }

    /** Returns the messages of a record. */
    private List<SentMessage> messages(LoggedSend send, JsonNode record, long line) {
        Place each = send.each();
        if (!send.when().holds(record)) {
            return List.of();
        } else if (each == null) {
            return message(send, record, line);
        }
        JsonNode array = each.in(record);
        if (each.optional() && (array.isMissingNode() || array.isNull())) {
            return List.of();
        } else if (array.isMissingNode()) {
            throw new TraceFormatException(trace, line, 0, "nothing at " + each.at(), "the array of sent messages",
                    "Correct the mapping; if lines without messages lack the array, say \"each\":{\"at\":\"" + each.at()
                            + "\",\"optional\":true}");
        } else if (!array.isArray()) {
            throw error(line, each, array.toString(), "an array of sent messages");
        }
        List<SentMessage> messages = new ArrayList<>();
        array.forEach(element -> messages.addAll(message(send, element, line)));
        return Collections.unmodifiableList(messages);
    }

    /**
     * Returns the message at the places; none if an optional one is absent, or if it goes to an empty array of nodes.
     */
    private List<SentMessage> message(LoggedSend send, JsonNode json, long line) {
        Place message = send.message();
        Place to = send.to();
        Value content = message != null ? value(message, json, line, "sent ", "message")
                : partialMessage(send, json, line);
        if (content == null) {
            return List.of();
        }
        List<Value> addressees = new ArrayList<>();
        if (to != null && to.in(json).isArray()) {
            for (JsonNode node : to.in(json)) {
                addressees.add(read(to, node, line));
            }
            if (addressees.isEmpty()) {
                return List.of();
            }
        } else if (to != null) {
            Stream.ofNullable(value(to, json, line, "addressee of the ", "message")).forEach(addressees::add);
        }
        return List.of(new SentMessage(addressees, content));
    }

    private @Nullable Value partialMessage(LoggedSend send, JsonNode json, long line) {
        Value known = null;
        for (Map.Entry<String, Place> field : send.fields().entrySet()) {
            Value value = value(field.getValue(), json, line, "message's field ", field.getKey());
            if (value != null) {
                known = with(known, field.getKey(), value);
            }
        }
        return known;
    }
}
