package dev.synod.trace.reader;

import dev.synod.files.JsonStreams;
import dev.synod.trace.Printable;
import dev.synod.trace.SentMessage;
import dev.synod.trace.TraceEnding;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.ValueJson;
import dev.synod.trace.reader.merging.CausalOrder;
import dev.synod.trace.reader.syntax.EventParser;
import dev.synod.trace.reader.syntax.HeaderParser;
import dev.synod.trace.reader.syntax.HeldEvents;
import dev.synod.trace.reader.syntax.InputLimits;
import dev.synod.trace.reader.syntax.JsonLine;
import dev.synod.trace.reader.syntax.Lines;
import dev.synod.trace.reader.syntax.PlainEvents;
import dev.synod.trace.reader.syntax.RewindableInput;
import dev.synod.trace.reader.syntax.TruncatedLine;
import dev.synod.trace.reader.syntax.Utf8Input;
import dev.synod.trace.reader.syntax.ValueParser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.core.JsonParser;
import synod.shaded.jackson.core.ObjectReadContext;
import synod.shaded.jackson.core.exc.StreamConstraintsException;
import synod.shaded.jackson.core.exc.UnexpectedEndOfInputException;
import synod.shaded.jackson.core.json.JsonFactory;

/**
 * Reads a trace event by event, each with the messages of its send lines. If its events give rows or ids that the header lacks, it is read
 * to its end once when it is opened.
 *
 * <p>Whatever is not exactly the format is an error with its place: a key that the format does not know is not skipped,
 * since a misspelt {@code state} would hide what the code did. The one thing forgiven is a last line that ends without
 * its line feed and is no whole JSON text, as a crash leaves it: it is left out, and {@link #cutShort()} tells.
 *
 * <p>Not safe for use by several threads at once.
 */
public final class TraceReader implements TraceSource {
    /** The longest line that is read, in bytes. */
    public static final int MAX_LINE = Lines.MAX_LINE;

    private static final JsonFactory JSON = InputLimits.json(JsonStreams.builder());

    private final Lines lines;
    private final String name;
    private TraceHeader header;
    private final CausalOrder order;
    /** Null unless the trace is one part of a run. */
    private final RelativeValues relative;
    private final Set<String> loggable;
    private final PlainEvents plain;
    private final boolean live;
    private final HeldEvents held;
    /** The number of events that were read, including the held ones. */
    private long events;
    /** The line of the last event, if later lines have been read; otherwise 0. */
    private long heldLine;
    private boolean atEnd;
    private boolean complete;
    private TraceEnding ending;
    private boolean cutShort;
    /** The ids that the last event adds to constants. */
    private Map<String, List<Value>> newIds = Map.of();

    private TraceReader(InputStream in, String name, boolean part, boolean live) {
        this.name = name;
        this.lines = new Lines(Utf8Input.of(in, null), name, true);
        this.held = new HeldEvents(name);
        if (!lines.next()) {
            throw error(0, "an empty file", "a header line",
                    "A trace begins with a line {\"format\":\"" + TraceHeader.FORMAT + "\",\"spec\":...}");
        }
        this.header = parse(line -> new HeaderParser(line).read());
        this.order = part ? null : new CausalOrder(name);
        this.relative = part ? new RelativeValues(name, header.observed()) : null;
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
            return of(InputLimits.open(file), file.toString());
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
        RewindableInput text = new RewindableInput(Utf8Input.of(in, null));
        try {
            return withWholeHeader(text, name, part, live);
        } catch (RuntimeException e) {
            try {
                text.close();
            } catch (IOException suppressed) {
                e.addSuppressed(suppressed);
            }
            throw e;
        }
    }

    private static TraceReader withWholeHeader(RewindableInput text, String name, boolean part, boolean live) {
        TraceReader first = new TraceReader(Utf8Input.converted(text), name, part, live);
        HeaderFromEvents header = new HeaderFromEvents(first.header(), name);
        if (!header.isNeeded(live)) {
            text.forget();
            return first;
        }
        for (TraceEvent event = first.next(); event != null; event = first.next()) {
            header.add(event, first.newIds, first.line());
        }
        try {
            text.rewind();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        TraceReader second = new TraceReader(Utf8Input.converted(text), name, part, live);
        second.header = header.completed();
        return second;
    }

    private void checkIds(Map<String, List<Value>> ids) {
        for (String constant : ids.keySet()) {
            if (!HeaderFromEvents.takesIds(header(), constant)) {
                throw error(0, "ids of " + Printable.line(constant, 80), "those of a constant that the header lists under openConstants",
                        "Correct the name");
            }
        }
    }

    /** Creates a reader for the text of a single value. */
    private TraceReader(byte[] json, String name) {
        this.name = name;
        this.lines = new Lines(Utf8Input.of(new ByteArrayInputStream(json), null), name, false);
        this.held = new HeldEvents(name);
        this.header = null;
        this.order = null;
        this.relative = null;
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
        Value value = reader.parse(line -> {
            if (line.json.nextToken() == null) {
                throw reader.error(0, "an empty line", "a value", "Write the value as JSON");
            }
            return new ValueParser(line).value();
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

    /** Returns the number of the last event's line, from 1; at the end, that of the last line. */
    @Override
    public long line() {
        return heldLine > 0 ? heldLine : lines.number;
    }

    /** Returns whether the footer has been read: the trace is whole. */
    @Override
    public boolean complete() {
        return complete && held.isEmpty() && heldLine == 0;
    }

    /** Returns how the run ended, if the footer tells. */
    @Override
    public TraceEnding ending() {
        return ending;
    }

    /** Returns whether the last line was cut short, as by a crash, and left out. */
    @Override
    public boolean cutShort() {
        return cutShort && held.isEmpty() && heldLine == 0;
    }

    /**
     * Returns the next event, or null at the end of the trace.
     *
     * @throws TraceFormatException if the line is not an event or the footer
     */
    @Override
    public TraceEvent next() {
        newIds = Map.of();
        heldLine = 0;
        while (!atEnd && !held.hasWhole()) {
            EventParser.Parsed parsed = nextLine();
            if (parsed == null) {
                atEnd = true;
            } else if (parsed.isSendLine()) {
                held.addSendLine(parsed.event().n(), HeldEvents.Line.of(lines), parsed.open());
            } else if (parsed.open() || !held.isEmpty()) {
                held.addEvent(++events, HeldEvents.Line.of(lines), parsed.open());
            } else {
                events++;
                newIds = parsed.ids();
                return checked(whole(parsed));
            }
        }
        return held.isEmpty() ? null : checked(joined(held.take()));
    }

    /** Returns the next event or send line; null at the end. */
    private EventParser.Parsed nextLine() {
        if (!lines.next()) {
            return null;
        }
        EventParser.Parsed parsed;
        try {
            parsed = parseEvent(currentText(), events + 1);
        } catch (CutShort e) {
            cutShort = true;
            return null;
        }
        checkIds(parsed.ids());
        if (parsed.event() != null) {
            return parsed;
        }
        ending = parsed.ending();
        complete = true;
        atEnd = true;
        if ((!live || lines.hasMore()) && lines.next()) {
            throw error(0, "another line", "the end of the file after the footer",
                    "Events after the footer belong to no trace; write each trace to its own file");
        }
        return null;
    }

    private EventParser.Parsed parseEvent(Text text, long n) {
        TraceEvent event = plain.read(text.buffer(), text.start(), text.length(), n);
        return event != null ? new EventParser.Parsed(event, null, Map.of(), false, false, false)
                : parse(text, line -> new EventParser(line, loggable, n - 1).read());
    }

    /** Makes one event of its line and its send lines. */
    private TraceEvent joined(HeldEvents.Event whole) {
        TraceEvent event = null;
        List<SentMessage> sent = new ArrayList<>();
        List<SentMessage> failed = new ArrayList<>();
        Map<String, List<Value>> ids = new LinkedHashMap<>();
        // Without a footer, the program may have died before the step's last message, or before that was written.
        boolean interrupted = whole.isOpen() && !complete;
        for (HeldEvents.Line line : whole.lines()) {
            EventParser.Parsed part = parseEvent(new Text(line.bytes(), 0, line.bytes().length, line.number(), true), whole.n());
            if (event == null) {
                heldLine = line.number();
                event = whole(part);
            }
            sent.addAll(part.event().sent());
            failed.addAll(part.event().failed());
            interrupted |= part.event().interrupted();
            part.ids().forEach((constant, more) -> ids.computeIfAbsent(constant, unused -> new ArrayList<>()).addAll(more));
        }
        newIds = ids;
        event = event.withSent(sent).withFailed(failed);
        return interrupted ? event.asInterrupted() : event;
    }

    /** In a trace that is validated alone and in order, a change leads to the same value, and costs less. */
    private TraceEvent whole(EventParser.Parsed parsed) {
        return relative == null ? parsed.event() : relative.next(parsed.event(), parsed.isRelative(), line());
    }

    private TraceEvent checked(TraceEvent event) {
        if (order != null) {
            order.check(event, line());
        }
        // Under a header with networks, a line without messages says that none was sent.
        TraceEvent whole = event.logsMessages() || header.networks().isEmpty() ? event : event.withSent(List.of());
        return header.sampled() ? whole.withState(header.sampled(whole.state())) : whole;
    }

    @Override
    public String gap() {
        return order == null ? null : order.gap();
    }

    @Override
    public void close() {
        try (held) {
            lines.close();
        }
    }

    // -- one line ----------------------------------------------------------------------------------------------------

    private interface Line<T> {
        T read(JsonLine line) throws IOException;
    }

    private static final class CutShort extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** A line in a buffer, as in {@link Lines}. */
    private record Text(byte[] buffer, int start, int length, long number, boolean ended) {}

    private Text currentText() {
        return new Text(lines.buffer, lines.start, lines.length, lines.number, lines.ended);
    }

    private boolean isTruncated(Text text) {
        return !text.ended && header != null && TruncatedLine.is(text.buffer, text.start, text.length);
    }

    private <T> T parse(Line<T> parser) {
        return parse(currentText(), parser);
    }

    private <T> T parse(Text text, Line<T> parser) {
        try {
            TraceFormatException encoding = InputLimits.encoding(name, text.number, text.buffer, text.start, text.length);
            if (encoding != null && isTruncated(text)) {
                throw new CutShort();
            }
            if (encoding != null) {
                throw encoding;
            }
            JsonParser json = JSON.createParser(ObjectReadContext.empty(), text.buffer, text.start, text.length);
            JsonLine line = new JsonLine(json, name, text.number);
            T result = parser.read(line);
            if (json.nextToken() != null) {
                throw error(line.column(), "more text after the object", "the end of the line",
                        "Write one JSON object per line");
            }
            return result;
        } catch (JacksonException e) {
            if (e instanceof StreamConstraintsException) {
                throw error(column(e), InputLimits.problem(e), "no more than that", "Check the line, or record less in it");
            }
            if (isTruncated(text)) {
                throw new CutShort();
            }
            if (!text.ended && e instanceof UnexpectedEndOfInputException) {
                throw error(column(e), "the end of the text before that of the header or the value", "the rest of it",
                        "The file is cut short; record the trace again");
            }
            throw error(column(e), InputLimits.problem(e), "one JSON object per line",
                    "Check the line, or record the trace again");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private TraceFormatException error(int column, String found, String expected, String remedy) {
        return new TraceFormatException(name, Math.max(1, lines.number), column, found, expected, remedy);
    }

    private static int column(JacksonException e) {
        return e.getLocation() == null ? 0 : Math.max(0, e.getLocation().getColumnNr());
    }
}
