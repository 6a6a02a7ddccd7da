package dev.synod.trace.reader;

import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.history.Operations;
import dev.synod.trace.reader.syntax.JsonTrees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.MissingNode;

/**
 * Presents the {@link Operations} of a history as a trace of the bundled specification of a register or of a map with append.
 *
 * <p>As in Knossos, each call is completed first: it carries its result from the start, a call that failed is dropped, and one with
 * an unknown outcome may take effect at any later time or never. Values are compared by their text.
 */
@NullMarked
final class HistoryReader implements TraceSource {
    private static final String ONLY_KEY = "register";
    private static final Set<String> REGISTER = Set.of("read", "write", "cas");
    private static final Set<String> MAP = Set.of("get", "put", "append");

    private final String name;
    private final TraceHeader header;
    private final Operations operations;
    private final Map<String, Value> constants;
    private final List<Call> calls = new ArrayList<>();
    /** Each call at its invocation, and again at its completion. */
    private final List<Call> moments = new ArrayList<>();
    private final Map<String, Long> skipped = new LinkedHashMap<>();
    private final Map<String, Writes> registers = new HashMap<>();
    private final boolean cutShort;
    private final boolean independent;
    private final boolean withoutEffect;
    private int next;
    private long events;
    private long line = 1;
    private long tick;

    /** The writes of one register so far, in moments. */
    private static final class Writes {
        /** For each value, the latest end of a write that has started. */
        private final Map<Value, Long> lastEnd = new HashMap<>();
        /** The latest start of a write that has ended. */
        private long latestStart;

        Writes(@Nullable Value initial) {
            lastEnd.put(initial, 0L);
        }
    }

    private static final class Call {
        private final String process;
        private final String function;
        private final JsonNode invocation;
        private final long invoked;
        private JsonNode value;
        private JsonNode returned = MissingNode.getInstance();
        private String outcome = "info";
        private long completed;
        private boolean started;
        private long startTick;
        private long endTick;
        /** The numbers of its moments, from 1. */
        private long start;
        private long end = Long.MAX_VALUE;
        /** Every write that ended before this moment was overwritten when the call started. */
        private long overwrittenBefore;

        Call(JsonNode invocation, long line) {
            this.process = JsonTrees.text(invocation.path("process"));
            this.function = JsonTrees.text(invocation.path("f"));
            this.invocation = invocation;
            this.value = invocation.path("value");
            this.invoked = line;
        }

        boolean reads() {
            return function.equals("read") || function.equals("get");
        }
    }

    HistoryReader(Operations operations, Map<String, Value> constants) {
        this.operations = operations;
        this.constants = constants;
        name = operations.name();
        cutShort = operations.cutShort();
        skipped.putAll(operations.skipped());
        arrange();
        boolean map = !calls.isEmpty() && MAP.contains(calls.get(0).function);
        for (Call call : calls) {
            if (!(map ? MAP : REGISTER).contains(call.function)) {
                throw error(call.invoked, "the function " + call.function, "only read, write and cas, or only get, put and append",
                        "For another data type, write a sequential specification for synod linearize");
            }
        }
        // The values of jepsen.independent are pairs of a key and a value. A plain read is not invoked with a pair.
        independent = calls.stream().allMatch(call -> isPair(call.invocation.path("value")) && !call.invocation.has("key"))
                && calls.stream().anyMatch(call -> call.function.equals("cas") ? isPair(call.invocation.at("/value/1"))
                        : call.reads() && call.invocation.at("/value/1").isNull());
        calls.forEach(this::requireSameOperation);
        withoutEffect = calls.stream().allMatch(call -> call.outcome.equals("fail"));
        Map<String, Value> all = new LinkedHashMap<>();
        all.put("Key", Value.set(calls.isEmpty() ? List.of(Value.of(ONLY_KEY))
                : calls.stream().map(this::key).distinct().sorted().map(Value::of).toList()));
        Value initial = constants.getOrDefault("Initial", Value.of(map ? "" : "nil"));
        all.putAll(constants);
        all.put("Initial", initial instanceof Value.Str ? initial : Value.of(initial.toString()));
        if (map) {
            addResults(all);
        }
        header = TraceHeader.of(map ? "histories/AppendMap" : "histories/Register").withConstants(all)
                .withHidden(List.of("Linearize", "LinearizeAbandoned")).withSource(Map.of("partition", Value.of("k")));
    }

    /** Adds the constants with which the specification of the map ignores strings that no get returns. */
    private void addResults(Map<String, Value> constants) {
        Map<String, TreeSet<String>> results = new TreeMap<>();
        for (Call call : calls) {
            TreeSet<String> ofKey = results.computeIfAbsent(key(call), key -> new TreeSet<>());
            if (call.reads() && call.outcome.equals("ok")) {
                ofKey.add(call.value.asString(""));
            }
        }
        Map<Value, Value> longest = new LinkedHashMap<>();
        results.forEach((key, strings) -> longest.put(Value.of(key),
                Value.set(strings.stream().filter(string -> !begins(strings.higher(string), string)).map(Value::of).toList())));
        constants.put("Results", Value.fun(longest));
        constants.put("Unread", Value.of(Stream.iterate("(a string that no get returns)", unread -> unread + "'")
                .filter(unread -> results.values().stream().noneMatch(strings -> begins(strings.ceiling(unread), unread)))
                .findFirst().orElseThrow()));
    }

    private static boolean begins(@Nullable String string, String prefix) {
        return string != null && string.startsWith(prefix);
    }

    /** Returns a reader of the same history, from its start. */
    HistoryReader again() {
        return new HistoryReader(operations, constants);
    }

    long tick() {
        return tick;
    }

    private void arrange() {
        List<Map.Entry<Long, Call>> timed = new ArrayList<>();
        operations.calls().forEach(read -> {
            Call call = new Call(read.invocation().json(), read.invocation().line());
            call.startTick = read.startTick();
            call.endTick = read.endTick();
            calls.add(call);
            timed.add(Map.entry(read.start(), call));
            if (read.completion() != null) {
                call.outcome = JsonTrees.text(read.last().json().path("type"));
                call.completed = read.last().line();
                call.returned = read.last().value();
            }
            if (read.succeeded()) {
                call.value = call.reads() || !call.returned.isNull() ? call.returned : call.value;
                timed.add(Map.entry(read.end(), call));
            }
        });
        timed.sort(Map.Entry.comparingByKey());
        for (Map.Entry<Long, Call> moment : timed) {
            Call call = moment.getValue();
            moments.add(call);
            call.end = call.outcome.equals("ok") ? moments.size() : call.end;
        }
    }

    /** Refuses a completion that names another key than its invocation, or says that another value was written. */
    private void requireSameOperation(Call call) {
        JsonNode invoked = call.invocation.path("value");
        JsonNode returned = call.returned;
        boolean ok = call.outcome.equals("ok");
        boolean given = !returned.isMissingNode() && !returned.isNull();
        // The value of a call that did not succeed may be a description of the error.
        boolean keyed = isPair(returned) && (ok || returned.get(0).isNumber());
        if (independent && (keyed ? !returned.get(0).equals(invoked.get(0)) : ok && given)) {
            throw error(call.completed, "a completion with the value " + returned, "the key " + invoked.get(0)
                    + " of the invocation in line " + call.invoked + " and a value", "The history has lost lines; record it again");
        }
        JsonNode written = independent ? invoked.path(1) : invoked;
        if (ok && given && !call.reads() && !written.isNull() && !written.isMissingNode() && !returned.equals(invoked)) {
            throw error(call.completed, "a completion of " + call.function + " with the value " + returned,
                    invoked + ", as in the invocation in line " + call.invoked, "The history has lost lines; record it again");
        }
    }

    private static boolean isPair(JsonNode value) {
        return value.isArray() && value.size() == 2;
    }

    private String key(Call call) {
        JsonNode key = independent ? call.invocation.at("/value/0") : call.invocation.path("key");
        return key.isMissingNode() ? ONLY_KEY : key.isString() ? key.stringValue() : key.toString();
    }

    /** Notes when a value is written, and says of a call that returns whether the value it needs is certainly not there. */
    private void noteWrites(Call call, boolean returns, Map<String, Value> operation, Map<String, Value> args) {
        Writes writes = registers.computeIfAbsent(key(call), key -> new Writes(header.constants().get("Initial")));
        Value needed = operation.get(call.reads() ? "value" : "expected");
        if (returns) {
            args.put("stale", Value.of(needed != null && writes.lastEnd.getOrDefault(needed, -1L) < call.overwrittenBefore));
            writes.latestStart = call.reads() ? writes.latestStart : Math.max(writes.latestStart, call.start);
            return;
        }
        call.start = next;
        call.overwrittenBefore = writes.latestStart;
        if (!call.reads()) {
            writes.lastEnd.merge(operation.get("value"), call.end, Math::max);
        }
    }

    private Value.Rec operation(Call call) {
        JsonNode value = independent ? call.value.path(1) : call.value;
        boolean cas = call.function.equals("cas");
        if (cas && !isPair(value) || MAP.contains(call.function) && !value.isString() && !(call.reads() && value.isNull())) {
            throw error(call.reads() ? call.completed : call.invoked, "the value " + value + " of " + call.function,
                    cas ? "[expected new]" : "a string", "Correct the history");
        }
        Map<String, Value> fields = new LinkedHashMap<>();
        fields.put("f", Value.of(call.function));
        if (cas) {
            fields.put("expected", text(value.get(0)));
        }
        fields.put("value", MAP.contains(call.function) ? Value.of(value.asString("")) : text(cas ? value.get(1) : value));
        return new Value.Rec(fields);
    }

    /** A string that could be taken for another value keeps its quotes. */
    private static Value text(JsonNode value) {
        return Value.of(value.isNull() || value.isMissingNode() ? "nil"
                : value.isString() && value.stringValue().matches("(?!(nil|true|false)$)[A-Za-z].*")
                ? value.stringValue() : value.toString());
    }

    @Override
    public @Nullable TraceEvent next() {
        while (next < moments.size()) {
            Call call = moments.get(next++);
            boolean returns = call.started;
            call.started = true;
            boolean ok = call.outcome.equals("ok");
            if (ok || call.outcome.equals("info") && !call.reads()) {
                Map<String, Value> args = new LinkedHashMap<>();
                if (ok) {
                    args.put("p", Value.of(call.process));
                }
                args.put("k", Value.of(key(call)));
                Value.Rec operation = operation(call);
                args.put("op", operation);
                if (REGISTER.contains(call.function)) {
                    noteWrites(call, returns, operation.fields(), args);
                }
                line = returns ? call.completed : call.invoked;
                tick = returns ? call.endTick : call.startTick;
                return new TraceEvent(++events, call.process, null, returns ? "Return" : ok ? "Invoke" : "Abandon", args, Map.of());
            }
            if (withoutEffect) {
                // Such a history is linearizable, whereas a trace without events says nothing.
                line = call.invoked;
                return new TraceEvent(++events, call.process, null, "Fail", Map.of("k", Value.of(key(call))), Map.of());
            }
            skipped.merge("of calls without effect", call.completed > 0 ? 2L : 1L, Long::sum);
        }
        return null;
    }

    private TraceFormatException error(long at, String found, String expected, String remedy) {
        return new TraceFormatException(name, at, 0, found, expected, remedy);
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public TraceHeader header() {
        return header;
    }

    @Override
    public long line() {
        return line;
    }

    @Override
    public boolean complete() {
        return next == moments.size() && !cutShort;
    }

    @Override
    public SkippedLines skipped() {
        return new SkippedLines(skipped, Set.of(), null, null);
    }

    @Override
    public List<String> notes() {
        return operations.notes();
    }

    @Override
    public boolean cutShort() {
        return cutShort;
    }

    @Override
    public void close() {
        // The whole file has been read.
    }
}
