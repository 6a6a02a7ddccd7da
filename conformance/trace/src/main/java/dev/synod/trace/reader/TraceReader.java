package dev.synod.trace.reader;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.core.io.JsonEOFException;
import dev.synod.trace.HeaderOptions;
import dev.synod.trace.TraceEnding;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.ValueJson;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads a trace event by event, holding no more than one line.
 *
 * <p>Whatever is not exactly the format is an error with its place: a key that the format does not know is not skipped,
 * since a misspelt {@code state} would hide what the code did. The one thing forgiven is a last line that ends without
 * its line feed and is no whole JSON text, as a crash leaves it: it is left out, and {@link #cutShort()} tells.
 *
 * <p>Not safe for use by several threads at once.
 */
@SuppressWarnings("deprecation") // The supertype is its former name.
public final class TraceReader implements TraceSource, dev.synod.trace.TraceReader {
    /** The longest line that is read, in bytes. */
    public static final int MAX_LINE = Lines.MAX_LINE;

    private static final JsonFactory JSON = JsonFactory.builder().streamReadConstraints(TraceLimits.JSON).build();
    private static final int MAX_SHOWN = 60;
    private static final String FOREIGN = "The log of another program is read by a mapping (--mapping), which says what its lines mean";

    /** The keys that may be null, as libraries write a field that is not set. */
    private static final Set<String> OPTIONAL_IN_HEADER =
            Set.of("null", "self", "shared", "hidden", "optional", "initial", "source", "absent", "start", "others", "skew");
    private static final Set<String> OPTIONAL_IN_EVENT =
            Set.of("clock", "action", "args", "state", "checks", "let", "others", "time", "unlogged", "ended", "failure");

    private final Lines lines;
    private final String name;
    private final TraceHeader header;
    private final CausalOrder order;
    private final Set<String> loggable;
    private final PlainEvents plain;
    private final boolean live;
    private JsonParser json;
    private long events;
    private boolean complete;
    private TraceEnding ending;
    private boolean cutShort;
    private boolean western;

    private TraceReader(InputStream in, String name, boolean part, boolean live) {
        this.name = name;
        this.lines = new Lines(Utf8Input.of(in, null), name, true);
        if (!lines.next()) {
            throw error(0, "an empty file", "a header line",
                    "A trace begins with a line {\"format\":\"" + TraceHeader.FORMAT + "\",\"spec\":...}");
        }
        this.header = parse(this::readHeader);
        this.order = part ? null : new CausalOrder(name);
        this.live = live;
        this.loggable = new HashSet<>(header.observed());
        loggable.addAll(header.shared());
        this.plain = new PlainEvents(loggable);
    }

    /**
     * Opens a trace and reads its header.
     *
     * @throws TraceFormatException if the header is missing or malformed
     * @throws UncheckedIOException if the file cannot be read
     */
    public static TraceReader of(Path file) {
        try {
            return of(TraceLimits.open(file), file.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Reads a trace from a stream; the header at once.
     *
     * @param name what errors call the trace
     */
    public static TraceReader of(InputStream in, String name) {
        return of(in, name, false, false);
    }

    /** Reads a trace that is still being written. It ends with its footer, and does not wait for anything after that. */
    public static TraceReader ofLive(InputStream in, String name) {
        return of(in, name, false, true);
    }

    /**
     * Reads the trace of one process among several. Its clocks are not checked here, since they know of events in other traces.
     * {@link CausalMerge} holds all of them to their clocks.
     */
    public static TraceReader ofPart(InputStream in, String name) {
        return of(in, name, true, false);
    }

    private static TraceReader of(InputStream in, String name, boolean part, boolean live) {
        try {
            return new TraceReader(in, name, part, live);
        } catch (RuntimeException e) {
            try {
                in.close();
            } catch (IOException suppressed) {
                e.addSuppressed(suppressed);
            }
            throw e;
        }
    }

    /** Creates a reader for the text of a single value. */
    private TraceReader(byte[] json, String name) {
        this.name = name;
        this.lines = new Lines(Utf8Input.of(new ByteArrayInputStream(json), null), name, false);
        this.header = null;
        this.order = null;
        this.live = false;
        this.loggable = Set.of();
        this.plain = null;
    }

    /** @see ValueJson#read */
    static Value value(byte[] json, String name) {
        TraceReader reader = new TraceReader(json, name);
        if (!reader.lines.next()) {
            throw reader.error(0, "an empty text", "a value", "Write the value as JSON");
        }
        Value value = reader.parse(() -> {
            if (reader.json.nextToken() == null) {
                throw reader.error(0, "an empty line", "a value", "Write the value as JSON");
            }
            return reader.value();
        });
        if (reader.lines.next()) {
            throw reader.error(0, "a second line", "the end of the value", "Write the value on one line");
        }
        return value;
    }

    /** Returns the trace's header, never null. */
    @Override
    public TraceHeader header() {
        return header;
    }

    /** Returns the name of this trace in error messages. */
    @Override
    public String name() {
        return name;
    }

    /** Returns the number of the line read last, from 1. */
    @Override
    public long line() {
        return lines.number;
    }

    /** Returns whether the footer has been read: the trace is whole. */
    @Override
    public boolean complete() {
        return complete;
    }

    /** Returns how the run ended, if the footer tells. */
    @Override
    public TraceEnding ending() {
        return ending;
    }

    /** Returns whether the last line was cut short, as by a crash, and left out. */
    @Override
    public boolean cutShort() {
        return cutShort;
    }

    /**
     * Returns the next event, or null at the end of the trace.
     *
     * @throws TraceFormatException if the line is not an event or the footer
     */
    @Override
    public TraceEvent next() {
        if (complete || cutShort || !lines.next()) {
            return null;
        }
        TraceEvent event = plain.read(lines.buffer, lines.start, lines.length, events + 1);
        try {
            event = event != null ? event : parse(this::readEventOrFooter);
        } catch (CutShort e) {
            cutShort = true;
            return null;
        }
        if (event == null) {
            complete = true;
            if ((!live || lines.hasMore()) && lines.next()) {
                throw error(0, "another line", "the end of the file after the footer",
                        "Events after the footer belong to no trace; write each trace to its own file");
            }
            return null;
        }
        events++;
        if (order != null) {
            order.check(event, lines.number);
        }
        return header.sampled() ? event.withState(header.sampled(event.state())) : event;
    }

    @Override
    public List<String> notes() {
        return western ? List.of(WesternText.NOTE) : List.of();
    }

    @Override
    public String gap() {
        return order == null ? null : order.gap();
    }

    @Override
    public void close() {
        lines.close();
    }

    // -- one line ----------------------------------------------------------------------------------------------------

    private interface Line<T> {
        T read() throws IOException;
    }

    private static final class CutShort extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private boolean isTruncated() {
        return !lines.ended && header != null && TruncatedLine.is(lines.buffer, lines.start, lines.length);
    }

    private <T> T parse(Line<T> line) {
        try {
            json = null;
            TraceFormatException encoding =
                    TraceLimits.encoding(name, lines.number, lines.buffer, lines.start, lines.length);
            if (encoding != null && isTruncated()) {
                throw new CutShort();
            }
            byte[] converted = encoding == null ? null : WesternText.toUtf8(lines.buffer, lines.start, lines.length);
            if (encoding != null && converted == null) {
                throw encoding;
            }
            western |= converted != null;
            json = converted != null ? JSON.createParser(converted) : JSON.createParser(lines.buffer, lines.start, lines.length);
            T result = line.read();
            if (json.nextToken() != null) {
                throw error(column(), "more text after the object", "the end of the line",
                        "Write one JSON object a line");
            }
            return result;
        } catch (StreamConstraintsException e) {
            throw error(column(e), TraceLimits.problem(e), "no more than that", "Look at the line, or record less in it");
        } catch (JsonProcessingException e) {
            if (isTruncated()) {
                throw new CutShort();
            }
            if (!lines.ended && e instanceof JsonEOFException) {
                throw error(column(e), "the end of the text before that of the header or the value", "the rest of it",
                        "The file is cut short; record the trace again");
            }
            throw error(column(e), TraceLimits.problem(e), "one JSON object a line",
                    "Look at the line, or record the trace again");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private TraceHeader readHeader() throws IOException {
        expectObject("a header", "A trace begins with a line {\"format\":\"" + TraceHeader.FORMAT + "\",\"spec\":...}");
        String format = null;
        String spec = null;
        String nullConstant = null;
        String self = null;
        Map<String, Value> constants = null;
        List<String> observed = null;
        List<String> shared = List.of();
        List<String> hidden = List.of();
        List<String> optional = List.of();
        Map<String, Value> initial = Map.of();
        Map<String, Value> source = Map.of();
        boolean sampled = false;
        boolean midRun = false;
        boolean othersOpen = false;
        long skew = 0;
        Set<String> seen = new HashSet<>();
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String key = key();
            if (!seen.add(key)) {
                throw twice(key);
            }
            if (json.nextToken() == JsonToken.VALUE_NULL && OPTIONAL_IN_HEADER.contains(key)) {
                continue;
            }
            switch (key) {
                case "format" -> {
                    format = string(key);
                    if (!format.equals(TraceHeader.FORMAT)) {
                        throw error(column(), "format " + quote(format), quote(TraceHeader.FORMAT),
                                "This version of Synod reads " + TraceHeader.FORMAT + " only");
                    }
                }
                case "spec" -> spec = string(key);
                case "constants" -> constants = fields(key);
                case "null" -> nullConstant = string(key);
                case "self" -> self = string(key);
                case "observed" -> observed = names(key);
                case "shared" -> shared = names(key);
                case "hidden" -> hidden = names(key);
                case "optional" -> optional = names(key);
                case "initial" -> initial = fields(key);
                case "source" -> source = fields(key);
                case "absent" -> {
                    sampled = string(key).equals("any");
                    if (!sampled) {
                        throw error(column(), "another value of \"absent\"", "\"any\"", "Leave the key out where an event gives "
                                + "every change");
                    }
                }
                case "start" -> midRun = word(key, "mid-run");
                case "others" -> othersOpen = word(key, "any");
                case "skew" -> skew = number(key);
                case "n", "node" -> throw error(column(), "an event", "the header first",
                        "The first line must be {\"format\":\"" + TraceHeader.FORMAT + "\",\"spec\":...}. " + FOREIGN);
                default -> throw error(column(), "the key " + quote(key),
                        "one of format, spec, constants, null, self, observed, shared, hidden, optional, initial, absent, start, others, skew, "
                                + "source",
                        format == null ? FOREIGN : "Correct the key; what only people read belongs under source");
            }
        }
        checkHeader(format, spec, observed, shared);
        return new TraceHeader(
                spec, constants == null ? Map.of() : constants, nullConstant, self, observed,
                shared, hidden, optional, initial, source, sampled, new HeaderOptions(midRun, othersOpen, skew));
    }

    /** Reads the only value that a key may have. */
    private boolean word(String key, String only) throws IOException {
        if (!string(key).equals(only)) {
            throw error(column(), "another value of " + quote(key), quote(only), "Correct it, or leave the key out");
        }
        return true;
    }

    /** Checks that a header has what it must have, each null if it is missing, and no variable in two places. */
    private void checkHeader(String format, String spec, List<String> observed, List<String> shared) {
        if (format == null) {
            throw missing("format", "the header", "\"format\":\"" + TraceHeader.FORMAT + "\"");
        }
        if (spec == null) {
            throw missing("spec", "the header", "\"spec\":\"folder/Module\"");
        }
        if (observed == null) {
            throw missing("observed", "the header", "\"observed\":[...], the variables that the events log");
        }
        Set<String> ofNodes = new HashSet<>(observed);
        for (String v : shared) {
            if (ofNodes.contains(v)) {
                throw error(0, quote(v) + " both in observed and in shared", "it in one of them",
                        "A variable is either a function of the node (observed) or logged whole (shared)");
            }
        }
    }

    /** Returns an event, or null for the footer. */
    private TraceEvent readEventOrFooter() throws IOException {
        expectObject("an event", "Each line is an object {\"n\":...,\"node\":...,...}");
        long n = -1;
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
            String key = key();
            if (json.nextToken() == JsonToken.VALUE_NULL && OPTIONAL_IN_EVENT.contains(key)) {
                continue;
            }
            switch (key) {
                case "n" -> {
                    unique(n < 0, key);
                    n = number(key);
                }
                case "node" -> {
                    unique(node == null, key);
                    node = string(key);
                }
                case "clock" -> {
                    unique(clock == null, key);
                    clock = clock();
                }
                case "action" -> {
                    unique(action == null, key);
                    action = string(key);
                }
                case "args" -> {
                    unique(args == null, key);
                    args = fields(key);
                    if (args.size() > TraceLimits.ARGUMENTS) {
                        throw error(0, args.size() + " arguments", "no more than " + TraceLimits.ARGUMENTS,
                                "That is too many for an action; record the trace again");
                    }
                }
                case "state" -> {
                    unique(state == null, key);
                    state = state();
                }
                case "end" -> {
                    unique(end == null, key);
                    if (json.currentToken() != JsonToken.VALUE_TRUE) {
                        throw found("\"end\":true");
                    }
                    end = true;
                }
                case "events" -> {
                    unique(count < 0, key);
                    count = number(key);
                }
                case "ended" -> {
                    unique(ended == null, key);
                    ended = ended();
                }
                case "failure" -> {
                    unique(failure == null, key);
                    failure = failure();
                }
                case "checks", "let", "others", "stutter", "optional", "ifEnabled", "time", "unlogged" ->
                        unique(details.put(key, value()) == null, key);
                case "format" -> throw error(column(), "a second header", "an event or the footer",
                        "One file holds one trace");
                default -> throw error(column(), "the key " + quote(key),
                        "one of n, node, clock, action, args, state, checks, let, others, stutter, optional, time, unlogged "
                                + "(or end, events, ended, failure in the footer)",
                        "Correct the key: nothing of an event is skipped");
            }
        }
        if (end != null || count >= 0 || ended != null || failure != null) {
            ending = ending(ended, failure);
            footer(end, count, n >= 0 || node != null || clock != null || action != null || args != null || state != null
                    || !details.isEmpty());
            return null;
        }
        checkNumbered(n, node);
        TraceEvent event = new TraceEvent(n, node, clock, action, args, state == null ? Map.of() : state);
        try {
            return details.isEmpty() ? event : DetailKeys.applied(event, details, loggable);
        } catch (Mismatch e) {
            throw error(0, e.found(), e.expected(), "Correct the line, or record the trace again");
        }
    }

    /** Returns how the run ended; null if the footer does not tell. */
    private TraceEnding ending(TraceEnding.How ended, TraceEnding.Failure failure) {
        if (failure != null && ended != TraceEnding.How.FAILED || failure == null && ended == TraceEnding.How.FAILED) {
            throw error(0, failure == null ? "a run that failed, without a failure" : "a failure of a run that did not fail",
                    "\"ended\":\"failed\" and \"failure\":{...} together", "Correct the footer");
        }
        return ended == null ? null : new TraceEnding(ended, failure);
    }

    /** Checks that an event has a node and the next number; below 0 it has none. */
    private void checkNumbered(long n, String node) {
        if (n < 0) {
            throw missing("n", "the event", "\"n\":" + (events + 1));
        }
        if (node == null) {
            throw missing("node", "the event", "\"node\":\"...\", the node that took the step");
        }
        if (n != events + 1) {
            throw error(0, "event number " + n, "number " + (events + 1),
                    n > events + 1 ? "Events are missing: record the trace again" : "Number the events from 1 on");
        }
    }

    private void footer(Boolean end, long count, boolean mixed) {
        if (end == null || count < 0 || mixed) {
            throw error(0, mixed ? "a footer that is also an event" : "half a footer",
                    "{\"end\":true,\"events\":" + events + "}", "Write the footer on a line of its own");
        }
        if (count != events) {
            throw error(0, "a footer that counts " + count + " events", events + " events",
                    "The trace has lost or gained events since it was recorded: record it again");
        }
    }

    private TraceEnding.How ended() throws IOException {
        String word = string("ended");
        for (TraceEnding.How how : TraceEnding.How.values()) {
            if (how.word().equals(word)) {
                return how;
            }
        }
        throw error(column(), "a run that ended " + quote(word), "one of "
                + Arrays.stream(TraceEnding.How.values()).map(TraceEnding.How::word).collect(Collectors.joining(", ")),
                "Correct the footer, or leave it out");
    }

    private TraceEnding.Failure failure() throws IOException {
        expect(JsonToken.START_OBJECT, "an object {\"node\":...,\"action\":...,\"reason\":...} as failure");
        Map<String, String> parts = new LinkedHashMap<>();
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String key = json.currentName();
            json.nextToken();
            if (parts.put(key, string(key)) != null) {
                throw twice(key);
            }
        }
        if (!parts.keySet().equals(Set.of("node", "action", "reason"))) {
            throw error(column(), "a failure with " + parts.keySet(), "node, action and reason", "Correct the footer");
        }
        return new TraceEnding.Failure(parts.get("node"), parts.get("action"), parts.get("reason"));
    }

    private Map<String, Value> state() throws IOException {
        Map<String, Value> state = fields("state");
        for (String variable : state.keySet()) {
            if (!loggable.contains(variable)) {
                throw error(0, "a value of " + quote(variable) + " in state",
                        "only variables that the header lists: " + String.join(", ", loggable.stream().sorted().toList()),
                        "List the variable in the header's observed (or shared), or correct its name");
            }
        }
        return state;
    }

    private Map<String, Long> clock() throws IOException {
        expect(JsonToken.START_OBJECT, "an object {\"node\":count,...} as clock");
        Map<String, Long> clock = new LinkedHashMap<>();
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String key = key();
            json.nextToken();
            if (clock.put(key, number("clock of " + key)) != null) {
                throw twice(key);
            }
        }
        return Collections.unmodifiableMap(clock);
    }

    // -- values ------------------------------------------------------------------------------------------------------

    private Map<String, Value> fields(String what) throws IOException {
        expect(JsonToken.START_OBJECT, "an object as " + what);
        Map<String, Value> fields = new LinkedHashMap<>();
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String key = key();
            json.nextToken();
            if (fields.put(key, value()) != null) {
                throw twice(key);
            }
        }
        return Collections.unmodifiableMap(fields);
    }

    private Value value() throws IOException {
        switch (json.currentToken()) {
            case VALUE_STRING:
                return new Value.Str(text(json.getText()));
            case VALUE_NUMBER_INT:
                if (json.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
                    return new Value.BigInt(json.getBigIntegerValue());
                }
                return new Value.Int(json.getLongValue());
            case VALUE_TRUE:
                return new Value.Bool(true);
            case VALUE_FALSE:
                return new Value.Bool(false);
            case VALUE_NULL:
                return Value.NULL;
            case START_ARRAY:
                return new Value.Tup(elements());
            case START_OBJECT:
                return object();
            default:
                Long integer = JsonTrees.integral(json.getText());
                if (integer == null) {
                    throw found("a value (TLA+ has no fractions)");
                }
                return new Value.Int(integer);
        }
    }

    private List<Value> elements() throws IOException {
        List<Value> elements = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            elements.add(value());
        }
        return elements;
    }

    private Value object() throws IOException {
        if (json.nextToken() == JsonToken.END_OBJECT) {
            return new Value.Rec(Map.of());
        }
        String first = key();
        if (first.startsWith("#")) {
            return special(first);
        }
        Map<String, Value> fields = new LinkedHashMap<>();
        do {
            String key = key();
            if (key.startsWith("#")) {
                throw error(column(), "the key " + quote(key) + " among a record's fields", "a field's name",
                        "Keys that begin with # are the encoding's own and come first");
            }
            json.nextToken();
            if (fields.put(key, value()) != null) {
                throw twice(key);
            }
        } while (json.nextToken() != JsonToken.END_OBJECT);
        return new Value.Rec(fields);
    }

    private Value special(String key) throws IOException {
        json.nextToken();
        Value result;
        switch (key) {
            case "#set" -> result = new Value.SetOf(array(key));
            case "#tup" -> result = new Value.Tup(array(key));
            case "#map" -> result = new Value.Fun(entries(key));
            case "#partial" -> result = new Value.Partial(json.currentToken() != JsonToken.START_OBJECT ? entries(key)
                    : fields(key).entrySet().stream().map(e -> new Value.Entry(Value.of(e.getKey()), e.getValue())).toList());
            case "#tla" -> result = literal(string(key));
            case "#plus" -> result = Value.plus(array(key));
            case "#bigint" -> result = new Value.BigInt(bigInteger());
            case "#model" -> result = new Value.Model(string(key));
            case "#except", "#gone" -> {
                return except(key);
            }
            default -> throw error(column(), "the key " + quote(key),
                    "#set, #map, #tup, #bigint, #model, #tla, #partial, #except, #gone or #plus",
                    "Encode the value as the Informal Trace Format says");
        }
        if (json.nextToken() != JsonToken.END_OBJECT) {
            throw error(column(), "another key beside " + key, "the end of the object",
                    "Encode the value as the Informal Trace Format says");
        }
        return result;
    }

    private Value literal(String text) {
        try {
            return ValueType.Any.ANY.read(TlaLiterals.value(text));
        } catch (Mismatch e) {
            throw error(column(), e.found(), e.expected(), "Correct the value");
        }
    }

    private Value except(String firstKey) throws IOException {
        List<Value.Entry> changed = null;
        List<Value> gone = null;
        String key = firstKey;
        while (true) {
            if (key.equals("#except") && changed == null) {
                changed = entries(key);
            } else if (key.equals("#gone") && gone == null) {
                gone = array(key);
            } else {
                throw error(column(), "the key " + quote(key), "#except and #gone, each once",
                        "Encode the change of a function as {\"#except\":[[key,value],...],\"#gone\":[key,...]}");
            }
            if (json.nextToken() == JsonToken.END_OBJECT) {
                return new Value.Except(changed == null ? List.of() : changed, gone == null ? List.of() : gone);
            }
            key = key();
            json.nextToken();
        }
    }

    private List<Value> array(String key) throws IOException {
        expect(JsonToken.START_ARRAY, "an array behind " + key);
        return elements();
    }

    private List<Value.Entry> entries(String key) throws IOException {
        expect(JsonToken.START_ARRAY, "an array of pairs after " + key);
        List<Value.Entry> entries = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            expect(JsonToken.START_ARRAY, "a pair [key, value]");
            List<Value> pair = elements();
            if (pair.size() != 2) {
                throw error(column(), pair.size() + " values", "a pair [key, value]",
                        "A function's entries are arrays of two");
            }
            entries.add(new Value.Entry(pair.get(0), pair.get(1)));
        }
        return entries;
    }

    private BigInteger bigInteger() throws IOException {
        String digits = string("#bigint");
        if (digits.length() > TraceLimits.DIGITS) {
            throw error(column(), "a number of " + digits.length() + " digits", "no more than " + TraceLimits.DIGITS,
                    "Look at the line, or record smaller numbers");
        }
        try {
            return new BigInteger(digits);
        } catch (NumberFormatException e) {
            throw error(column(), quote(digits), "an integer's digits after #bigint", "Correct the number");
        }
    }

    private String string(String what) throws IOException {
        expect(JsonToken.VALUE_STRING, "a string as " + what);
        return text(json.getText());
    }

    /** Returns the name of the field that the parser is at. */
    private String key() throws IOException {
        return text(json.currentName());
    }

    private String text(String text) {
        if (TraceLimits.hasHalfPair(text)) {
            throw error(column(), "half a surrogate pair in " + quote(text), "whole characters",
                    "Write strings that UTF-8 can hold");
        }
        return text;
    }

    private long number(String what) throws IOException {
        Long integer = json.currentToken() == JsonToken.VALUE_NUMBER_FLOAT ? JsonTrees.integral(json.getText()) : null;
        if (integer != null && integer >= 0) {
            return integer;
        }
        expect(JsonToken.VALUE_NUMBER_INT, "a whole number as " + what);
        if (json.getNumberType() == JsonParser.NumberType.BIG_INTEGER || json.getLongValue() < 0) {
            throw found("a whole number from 0 to " + Long.MAX_VALUE + " as " + what);
        }
        return json.getLongValue();
    }

    private List<String> names(String what) throws IOException {
        expect(JsonToken.START_ARRAY, "an array of names as " + what);
        Set<String> names = new LinkedHashSet<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            String name = string("a name in " + what);
            if (!names.add(name)) {
                throw error(column(), quote(name) + " twice in " + what, "each name once", "Remove one of them");
            }
            if (names.size() > TraceLimits.NAMES) {
                throw error(column(), "more than " + TraceLimits.NAMES + " names in " + what, "no more than that",
                        "That is too many for a specification; record the trace again");
            }
        }
        return List.copyOf(names);
    }

    // -- errors ------------------------------------------------------------------------------------------------------

    private void expectObject(String what, String remedy) throws IOException {
        JsonToken token = json.nextToken();
        if (token != JsonToken.START_OBJECT) {
            throw error(token == null ? 0 : column(), token == null ? "an empty line" : shown(), what, remedy);
        }
    }

    private void expect(JsonToken token, String what) throws IOException {
        if (json.currentToken() != token) {
            throw found(what);
        }
    }

    private TraceFormatException found(String expected) throws IOException {
        return error(column(), shown(), expected, "Correct the line, or record the trace again");
    }

    private String shown() throws IOException {
        return switch (json.currentToken()) {
            case START_OBJECT -> "an object";
            case START_ARRAY -> "an array";
            case VALUE_STRING -> "the string " + quote(json.getText());
            default -> json.getText();
        };
    }

    private void unique(boolean first, String key) {
        if (!first) {
            throw twice(key);
        }
    }

    private TraceFormatException twice(String key) {
        return error(column(), "the key " + quote(key) + " a second time", "each key once", "Remove one of them");
    }

    private TraceFormatException missing(String key, String where, String example) {
        return error(0, where + " without " + quote(key), example, "Add it, or record the trace again");
    }

    private TraceFormatException error(int column, String found, String expected, String remedy) {
        return new TraceFormatException(name, Math.max(1, lines.number), column, found, expected, remedy);
    }

    private int column() {
        return json == null ? 0 : Math.max(0, json.currentTokenLocation().getColumnNr());
    }

    private static int column(JsonProcessingException e) {
        return e.getLocation() == null ? 0 : Math.max(0, e.getLocation().getColumnNr());
    }

    private static String quote(String text) {
        return '"' + (text.length() > MAX_SHOWN ? text.substring(0, MAX_SHOWN) + "..." : text) + '"';
    }
}
