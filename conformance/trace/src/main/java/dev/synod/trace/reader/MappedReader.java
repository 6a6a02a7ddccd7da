package dev.synod.trace.reader;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.JsonNode;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;

/**
 * Reads a log that another program wrote, as a mapping says: one JSON object a line. It holds no more than one line in memory.
 */
public final class MappedReader implements TraceSource {
    private final InputStream in;
    private final String name;
    private final Mapping mapping;
    private final EventMapper mapper;
    private final TraceHeader header;
    private final CausalOrder order;
    private final boolean live;
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
    private final SkipWatch skips;
    private final PointerWatch pointers;
    private long line;
    private long events;
    private boolean lineFeed;
    private boolean complete;
    private boolean cutShort;
    private boolean exhausted;

    private MappedReader(InputStream in, String name, Mapping mapping, Map<String, Value> constants, boolean part,
            boolean live) {
        this.in = new BufferedInputStream(new Utf8Input(in), 1 << 16);
        this.name = name;
        this.mapping = mapping;
        this.mapper = new EventMapper(mapping, name);
        this.header = mapping.header(constants, Map.of());
        this.skips = new SkipWatch(mapping, mapper);
        this.pointers = new PointerWatch(mapping);
        this.live = live;
        this.order = part ? null : new CausalOrder(name);
    }

    /**
     * Opens a log.
     *
     * @param mapping   says how it is read
     * @param in        the log; closed with the trace
     * @param trace     what errors call it
     * @param constants values of the specification's constants besides those in the mapping
     * @param part      whether it is the log of one process among several, whose clocks know of events elsewhere
     * @param live      whether it is being written, so that nothing behind its end is waited for
     * @throws TraceFormatException if a constant has two values, or the log's beginning is malformed
     */
    public static TraceSource open(Mapping mapping, InputStream in, String trace, Map<String, Value> constants, boolean part,
            boolean live) {
        if (mapping.hasStates() && live) {
            throw mapping.error("/log", "states, which are not written line by line", "a log of events",
                    "Replay the file when it is written");
        }
        Map<String, Value> all = mapping.constants(constants);
        if (mapping.hasStates()) {
            return new ItfReader(in, trace, mapping, all);
        }
        TraceSource events = new MappedReader(in, trace, mapping, all, part, live);
        if (!mapping.logsEarlierValues()) {
            return events;
        } else if (part) {
            events.close();
            throw mapping.error("/before", "values before an action in one of several logs", "values after it, since other "
                    + "processes may have changed them", "Log the values after the action");
        }
        return new EarlierValues(events, mapping);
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
    public TraceEvent next() {
        while (!complete && !cutShort && readLine()) {
            JsonNode json = parsed();
            if (json == null) {
                cutShort = true;
                return null;
            }
            if (mapping.ends(json)) {
                complete = true;
                skips.ended(json, line);
                if (!live && readLine()) {
                    throw new TraceFormatException(name, line, 0, "another line", "the end of the file after the line that "
                            + "ends the log", "Correct the mapping's \"end\", or write one file a run");
                }
                return null;
            }
            Mapping.Skipped skipped = mapping.skipped(json);
            if (skipped != null) {
                skips.skipped(skipped, json, line);
            } else {
                TraceEvent event = mapper.event(++events, json, line);
                skips.met(event, json);
                pointers.met(event.action(), json);
                if (order != null) {
                    order.check(event, line);
                }
                return event;
            }
        }
        exhausted = true;
        return null;
    }

    /** Returns the object that the line is; null if it is the last one and cut short. */
    private JsonNode parsed() {
        JsonNode json;
        byte[] text = buffer.toByteArray();
        TraceFormatException encoding = TraceLimits.encoding(name, line, text, 0, text.length);
        if (encoding != null && !lineFeed && TruncatedLine.is(text, 0, text.length)) {
            return null;
        } else if (encoding != null) {
            throw encoding;
        }
        try {
            json = Mapping.JSON.readTree(text);
        } catch (StreamConstraintsException e) {
            throw new TraceFormatException(name, line, 0, TraceLimits.problem(e), "no more than that",
                    "Look at the line, or log less in it");
        } catch (JsonProcessingException e) {
            if (!lineFeed && TruncatedLine.is(text, 0, text.length)) {
                return null;
            }
            throw new TraceFormatException(name, line, e.getLocation() == null ? 0 : e.getLocation().getColumnNr(),
                    TraceLimits.problem(e), "one JSON object a line",
                    "Look at the line, or record the log again");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (TraceLimits.hasHalfPair(json)) {
            throw new TraceFormatException(name, line, 0, "half a surrogate pair", "whole characters",
                    "Write strings that UTF-8 can hold");
        }
        if (!json.isObject()) {
            throw new TraceFormatException(name, line, 0, json.isMissingNode() ? "an empty line" : json.toString(),
                    "one JSON object a line", "Look at the line, or record the log again");
        }
        return json;
    }

    private boolean readLine() {
        buffer.reset();
        lineFeed = false;
        try {
            for (int b = in.read(); b >= 0; b = in.read()) {
                if (b == '\n') {
                    lineFeed = true;
                    break;
                }
                buffer.write(b);
                if (buffer.size() > TraceReader.MAX_LINE) {
                    throw new TraceFormatException(name, line + 1, 0, "a line of more than " + TraceReader.MAX_LINE
                            + " bytes", "a shorter one", "Log what changed instead of whole values");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (!lineFeed && buffer.size() == 0) {
            return false;
        }
        line++;
        return true;
    }

    @Override
    public List<MappedName> names() {
        return mapping.names();
    }

    @Override
    public String headerError(String error) {
        return mapping.headerError(error);
    }

    @Override
    public long line() {
        return line;
    }

    @Override
    public boolean complete() {
        return complete;
    }

    @Override
    public String missingEnd() {
        return mapping.missingEnd();
    }

    @Override
    public SkippedLines skipped() {
        SkippedLines lines = skips.lines();
        // Another log of the same run may have what one process never logs.
        return lines.step() != null ? lines : new SkippedLines(lines.kinds(), lines.unmet(),
                pointers.suspect(order != null && (exhausted || complete || cutShort)), lines.ending());
    }

    /** The clocks of lines that are skipped count them, too. */
    @Override
    public String gap() {
        return order == null || skips.lines().lines() > 0 ? null : order.gap();
    }

    @Override
    public boolean cutShort() {
        return cutShort;
    }

    @Override
    public void close() {
        try {
            in.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
