package dev.synod.trace;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes a trace, one JSON object a line, as it comes.
 *
 * <p>A trace is complete only when {@link #finish()} has written its footer: without it a reader reports the trace as
 * incomplete, because the beginning of a run is a legal behaviour too and must not be taken for a whole one.
 *
 * <p>Not safe for use by several threads at once.
 */
public final class TraceWriter implements Closeable {
    private static final int BUFFER = 1 << 16;

    private final OutputStream out;
    private final JsonText json = new JsonText();
    private long events;
    private final boolean sampled;
    private final boolean hasNetworks;
    private boolean finished;

    /**
     * Writes the header to the stream at once; {@link #close()} closes the stream.
     *
     * @throws UncheckedIOException if the stream cannot be written
     */
    public TraceWriter(OutputStream out, TraceHeader header) {
        this.out = out instanceof BufferedOutputStream ? out : new BufferedOutputStream(out, BUFFER);
        sampled = header.sampled();
        hasNetworks = !header.networks().isEmpty();
        write(header);
    }

    /**
     * Creates the file, and its folder if need be; an existing file is replaced.
     *
     * @throws UncheckedIOException if the file cannot be written
     */
    public static TraceWriter to(Path file, TraceHeader header) {
        try {
            Path folder = file.toAbsolutePath().getParent();
            if (folder != null) {
                Files.createDirectories(folder);
            }
            return new TraceWriter(new BufferedOutputStream(Files.newOutputStream(file), BUFFER), header);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether the header names a network, so that events must list their messages. */
    public boolean hasNetworks() {
        return hasNetworks;
    }

    /**
     * Appends an event, under the number that it bears.
     *
     * @throws IllegalArgumentException if its number is not the next one, or if the header {@link #hasNetworks} and the event does not
     *                                  {@linkplain TraceEvent#logsMessages log its messages}
     * @throws UncheckedIOException     if the stream cannot be written
     */
    public void write(TraceEvent event) {
        if (hasNetworks && !event.logsMessages()) {
            throw new IllegalArgumentException("event " + event.n() + " does not say which messages it sends, but the header names a "
                    + "network. Call withSent(...) on it, with an empty list for a step that sends nothing");
        }
        if (finished) {
            throw new IllegalStateException("the trace is finished: its footer has been written");
        }
        if (event.n() != events + 1) {
            throw new IllegalArgumentException("event number " + event.n() + " after " + events);
        }
        startEvent(event.n(), event.node());
        if (event.clock() != null) {
            json.field("clock");
            json.startObject();
            for (Map.Entry<String, Long> e : event.clock().entrySet()) {
                json.field(e.getKey());
                json.number(e.getValue());
            }
            json.endObject();
        }
        if (event.action() != null) {
            json.field("action");
            json.string(event.action());
        }
        if (event.args() != null) {
            json.field("args");
            ValueJson.writeFields(json, event.args());
        }
        json.field("state");
        boolean unlogged = event.state().containsValue(Value.UNLOGGED);
        ValueJson.writeFields(json, unlogged ? given(event.state()) : event.state());
        if (unlogged && !sampled) {
            names("unlogged", event.state().keySet().stream().filter(v -> event.state().get(v) == Value.UNLOGGED).toList());
        }
        if (event.logsMessages()) {
            event.sends().writeTo(json);
        }
        if (event.details() != EventDetails.NONE) {
            event.details().writeTo(json);
        }
        endEvent();
    }

    private static Map<String, Value> given(Map<String, Value> state) {
        Map<String, Value> given = new LinkedHashMap<>(state);
        given.values().removeIf(value -> value == Value.UNLOGGED);
        return given;
    }

    /**
     * Appends an event whose parts are JSON already, as {@link ValueJson} writes them.
     *
     * @throws IllegalArgumentException if its number is not the next one
     * @throws UncheckedIOException     if the stream cannot be written
     */
    public void writeJson(long n, String node, String clock, String action, String args, String state) {
        writeJson(n, node, clock, action, args, state, false, Sends.NONE, EventDetails.NONE, Map.of(), false);
    }

    /** Appends such an event with the messages that it sends. */
    public void writeJson(long n, String node, String clock, String action, String args, String state, List<SentMessage> sent) {
        writeJson(n, node, clock, action, args, state, false, new Sends(sent, false), EventDetails.NONE, Map.of(), false);
    }

    void writeJson(long n, String node, String clock, String action, String args, String state, boolean isRelative, Sends sends,
            EventDetails details, Map<String, Value> ids, boolean open) {
        if (n != events + 1) {
            throw new IllegalArgumentException("event number " + n + " after " + events);
        }
        startEvent(n, node);
        if (clock != null) {
            json.field("clock");
            json.json(clock);
        }
        if (!details.stutter()) {
            json.field("action");
            json.string(action);
            json.field("args");
            json.json(args);
        }
        json.field("state");
        json.json(state);
        if (isRelative) {
            json.field("relative");
            json.bool(true);
        }
        sends.writeTo(json);
        details.writeTo(json);
        idsAndOpen(ids, open);
        endEvent();
    }

    /** Appends a send line, which continues the open event with that number. */
    void writeSends(long event, Outbox.Part part, Map<String, Value> ids) {
        json.clear();
        json.startObject();
        json.field("of");
        json.number(event);
        part.sends().writeTo(json);
        idsAndOpen(ids, part.open());
        json.endObject();
        endLine();
    }

    private void idsAndOpen(Map<String, Value> ids, boolean open) {
        if (!ids.isEmpty()) {
            values("ids", ids);
        }
        if (open) {
            json.field("open");
            json.bool(true);
        }
    }

    private void startEvent(long n, String node) {
        json.clear();
        json.startObject();
        json.field("n");
        json.number(n);
        json.field("node");
        json.string(node);
    }

    private void endEvent() {
        json.endObject();
        endLine();
        events++;
    }

    private void endLine() {
        json.endLine();
        try {
            json.moveTo(out);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the number of events written so far. */
    public long events() {
        return events;
    }

    /** Writes the footer: the trace is whole. */
    public void finish() {
        finish(null);
    }

    /**
     * Writes the footer: the trace is whole, and the run has ended so.
     *
     * @param ending null where nothing is to be said of it
     */
    public void finish(TraceEnding ending) {
        if (finished) {
            return;
        }
        json.clear();
        json.startObject();
        json.field("end");
        json.bool(true);
        json.field("events");
        json.number(events);
        if (ending != null) {
            text("ended", ending.how().word());
            if (ending.failure() != null) {
                json.field("failure");
                json.startObject();
                text("node", ending.failure().node());
                text("action", ending.failure().action());
                text("reason", ending.failure().reason());
                json.endObject();
            }
        }
        json.endObject();
        endLine();
        flush();
        finished = true;
    }

    /** Passes on what is buffered. */
    public void flush() {
        try {
            out.flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Closes the stream; without {@link #finish()} before, the trace stays incomplete. */
    @Override
    public void close() {
        try {
            out.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void write(TraceHeader header) {
        List<TraceNetwork> networks = header.networks();
        json.startObject();
        text("format", TraceHeader.FORMAT);
        text("spec", header.spec());
        values("constants", header.constants());
        if (header.nullConstant() != null) {
            text("null", header.nullConstant());
        }
        if (header.self() != null) {
            text("self", header.self());
        }
        names("observed", header.observed());
        if (!header.shared().isEmpty()) {
            names("shared", header.shared());
        }
        TraceNetwork.write(json, networks);
        if (!header.hidden().isEmpty()) {
            names("hidden", header.hidden());
        }
        if (!header.optional().isEmpty()) {
            names("optional", header.optional());
        }
        if (!header.initial().isEmpty()) {
            values("initial", header.initial());
        }
        if (header.sampled()) {
            text("absent", "any");
        }
        header.options().writeTo(json);
        values("source", header.source());
        json.endObject();
        endLine();
    }

    private void text(String field, String value) {
        json.field(field);
        json.string(value);
    }

    private void values(String field, Map<String, Value> values) {
        json.field(field);
        ValueJson.writeFields(json, values);
    }

    private void names(String field, List<String> names) {
        json.field(field);
        json.startArray();
        names.forEach(json::string);
        json.endArray();
    }
}
