package dev.synod.replay.linearize;

import com.fasterxml.jackson.databind.JsonNode;
import dev.synod.replay.history.History;
import dev.synod.tlc.Words;
import dev.synod.trace.EventDetails;
import dev.synod.trace.Printable;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.json.Nodes;
import dev.synod.trace.reader.LogFiles;
import dev.synod.trace.reader.TraceSource;
import dev.synod.trace.reader.syntax.Records;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The calls in a file: invocations and completions as Jepsen writes them, or a trace whose events have times.
 *
 * @param header   that of a trace; null for the other format
 * @param notes    what was left out
 * @param complete whether the file is known to be whole
 */
@NullMarked
record RecordedHistory(String name, @Nullable TraceHeader header, List<Entry> calls, List<String> notes, boolean complete) {
    /**
     * One call.
     *
     * @param named    the arguments by name; null if they are given as input and output
     * @param key      the first argument, which comes before the input; null if there is none
     * @param output   null if the call has not returned
     * @param optional whether it may have had no effect although it has ended
     */
    record Entry(long line, History.Interval interval, String function, @Nullable Map<String, Value> named, @Nullable Value key,
            Value input, @Nullable Value output, boolean optional) {}

    static RecordedHistory read(Path file) throws IOException {
        String name = Words.path(file);
        Optional<Records> operations = LogFiles.operations(Files.newInputStream(file), name);
        if (operations.isPresent()) {
            try (Records records = operations.get()) {
                return ofOperations(name, records);
            }
        }
        try (TraceSource trace = LogFiles.open(Files.newInputStream(file), name, Map.of(), false)) {
            return ofTrace(name, trace);
        }
    }

    /** Returns the functions of which some call returns a value other than that of its invocation. */
    Set<String> functionsWithResults() {
        return calls.stream().filter(call -> call.output() != null && !call.output().equals(Value.NULL)
                && !call.output().equals(call.input())).map(Entry::function).collect(Collectors.toSet());
    }

    private static RecordedHistory ofTrace(String name, TraceSource trace) {
        TraceHeader header = trace.header();
        if (!header.observed().isEmpty() || !header.shared().isEmpty() || header.options().midRun()) {
            throw new TraceFormatException(name, 1, 0, "a trace of states", "only calls, with their arguments and times",
                    "Use synod replay --merge");
        }
        List<Entry> calls = new ArrayList<>();
        boolean onlyTimes = Value.of(true).equals(header.source().get("intervals"));
        Map<String, Long> stamps = new HashMap<>();
        for (TraceEvent event = trace.next(); event != null; event = trace.next()) {
            EventDetails details = event.details();
            EventDetails.Time time = details.time();
            if (time == null || event.action() == null || !event.state().isEmpty() || !details.checks().isEmpty() || details.stutter()
                    || details.ifEnabled() || event.clock() != null && !Set.of(event.node()).containsAll(event.clock().keySet())) {
                throw new TraceFormatException(name, trace.line(), 0, "an event that is not a call",
                        "an action with its arguments and a time, and no state, checks or messages", "Use synod replay for other traces");
            } else if (!onlyTimes && time.start() == time.end() && stamps.merge(event.node(), time.end(), Math::max) > time.end()) {
                throw new TraceFormatException(name, trace.line(), 0, "a time of " + event.node() + " that goes back",
                        "the calls of each node in their order", "Sort the lines, or log times from a clock that is never set back");
            }
            calls.add(new Entry(trace.line(), new History.Interval(event.node(), time.start(), time.end()), event.action(),
                    Objects.requireNonNullElse(event.args(), Map.of()), null, Value.NULL, null, details.optional()));
        }
        calls.sort(Comparator.<Entry>comparingLong(call -> call.interval().start()).thenComparingLong(call -> call.interval().end()));
        return new RecordedHistory(name, header, calls, trace.notes(), trace.complete());
    }

    private static RecordedHistory ofOperations(String name, Records records) {
        List<@Nullable Entry> calls = new ArrayList<>();
        Map<String, Integer> open = new HashMap<>();
        Map<String, Long> skipped = new LinkedHashMap<>();
        Set<String> ignored = new TreeSet<>();
        Stamps stamps = new Stamps(name);
        long time = 0;
        for (JsonNode record = records.next(); record != null; record = records.next()) {
            String process = record.path("process").asText();
            String type = record.path("type").asText();
            long line = records.line();
            if (record.isTextual() || process.equals("nemesis")) {
                skipped.merge(record.isTextual() ? "lines of other text" : "operations of the nemesis", 1L, Long::sum);
                continue;
            } else if (!record.path("process").isValueNode() || !record.path("f").isTextual()
                    || !Set.of("invoke", "ok", "fail", "info").contains(type)) {
                throw new TraceFormatException(name, line, 0, Printable.line(record.toString(), 80),
                        "an operation with process, f, and the type invoke, ok, fail or info", "Correct the line");
            }
            record.fieldNames().forEachRemaining(ignored::add);
            stamps.check(process, type, record.path("time"), line);
            Value value = value(record.path("value"), name, line);
            String function = record.path("f").asText();
            Value key = record.has("key") ? value(record.path("key"), name, line) : null;
            Integer index = type.equals("invoke") ? open.put(process, calls.size()) : open.remove(process);
            Entry call = index == null ? null : calls.get(index);
            if (type.equals("invoke") && call == null) {
                calls.add(new Entry(line, new History.Interval(process, time++, History.PENDING), function, null, key, value, null, false));
            } else if (type.equals("invoke")) {
                throw new TraceFormatException(name, line, 0, "a call of process " + process + ", whose last call has not returned",
                        "one call at a time", "Log info for a call whose outcome is unknown");
            } else if (index == null || call == null || !call.function().equals(function) || key != null && !key.equals(call.key())) {
                throw new TraceFormatException(name, line, 0, "a completion of " + function + " by process " + process,
                        "the same call before it", "The history has lost lines; record it again");
            } else if (!type.equals("info")) {
                calls.set(index, type.equals("fail") ? null : new Entry(line,
                        new History.Interval(process, call.interval().start(), time++),
                        function, null, call.key(), call.input(), value, false));
            }
        }
        calls.stream().filter(Objects::isNull).forEach(call -> skipped.merge("calls that failed without effect", 1L, Long::sum));
        List<String> notes = new ArrayList<>(records.notes());
        skipped.forEach((what, count) -> notes.add("skipped " + what + ": " + count));
        ignored.removeAll(Set.of("process", "type", "f", "key", "value", "time", "index"));
        if (!ignored.isEmpty()) {
            notes.add("ignored the fields " + Printable.line(String.join(", ", ignored), 200) + "; arguments and results belong in value");
        }
        return new RecordedHistory(name, null, calls.stream().filter(Objects::nonNull).map(Objects::requireNonNull).toList(), notes,
                !records.cutShort());
    }

    /** Refuses a history whose times put two calls in the opposite order to its lines, as when logs of threads are concatenated. */
    private static final class Stamps {
        private final String name;
        private final Map<String, Double> starts = new HashMap<>();
        /** For the open call of each process, the latest start of a call that the lines put before it. */
        private final Map<String, Double> bounds = new HashMap<>();
        private double latest = Double.NEGATIVE_INFINITY;

        Stamps(String name) {
            this.name = name;
        }

        void check(String process, String type, JsonNode stamp, long line) {
            if (type.equals("invoke")) {
                starts.put(process, stamp.isNumber() ? stamp.doubleValue() : Double.NEGATIVE_INFINITY);
                bounds.put(process, latest);
            } else if (type.equals("ok")) {
                if (stamp.isNumber() && stamp.doubleValue() < bounds.getOrDefault(process, Double.NEGATIVE_INFINITY)) {
                    throw new TraceFormatException(name, line, 0, "a call whose time ends before an earlier call starts",
                            "lines in real-time order", "Sort the lines by their time, or remove the times if they are wrong");
                }
                latest = Math.max(latest, starts.getOrDefault(process, latest));
            }
        }
    }

    private static Value value(JsonNode json, String name, long line) {
        if (json.isNull() || json.isMissingNode()) {
            return Value.NULL;
        } else if (json.isIntegralNumber()) {
            return json.canConvertToLong() ? Value.of(json.longValue()) : new Value.BigInt(json.bigIntegerValue());
        } else if (json.isBoolean()) {
            return Value.of(json.booleanValue());
        } else if (json.isTextual()) {
            return Value.of(json.textValue());
        } else if (json.isArray()) {
            return Value.tup(StreamSupport.stream(json.spliterator(), false).map(item -> value(item, name, line)).toList());
        } else if (json.size() == 1 && json.path("#set").isArray()) {
            return Value.set(((Value.Tup) value(json.path("#set"), name, line)).elements());
        }
        Map<String, Value> fields = new LinkedHashMap<>();
        Nodes.properties(json).forEach(field -> fields.put(field.getKey(), value(field.getValue(), name, line)));
        if (!json.isObject() || fields.keySet().stream().anyMatch(field -> field.startsWith("#"))) {
            throw new TraceFormatException(name, line, 0, "the value " + Printable.line(json.toString(), 80),
                    "an integer, a boolean, a string, null, or a list, set or record of these", "Record it in another form");
        }
        return Value.rec(fields);
    }
}
