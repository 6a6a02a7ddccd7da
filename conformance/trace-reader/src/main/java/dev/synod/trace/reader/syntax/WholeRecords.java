package dev.synod.trace.reader.syntax;

import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** The records of a JSON log. If that is a trace in Synod's own format, each event has the messages of its send lines. */
@NullMarked
public final class WholeRecords implements Records {
    /** Stands for the number of a record that no send line can name. */
    private static final long NOT_OPEN = -1;

    /**
     * An event that is still open where a trace without a footer ends, so that it may lack messages. It has no key that
     * says so, because a mapping refuses the keys that it does not mention.
     */
    @SuppressWarnings("serial")
    public static final class Unfinished extends ObjectNode {
        private Unfinished() {
            super(JsonTrees.NODES);
        }
    }

    private final Records records;
    private final String name;
    private final HeldEvents held;
    private boolean isTrace;
    private boolean hasFooter;
    private boolean atEnd;
    /** The line of the last record, if later lines have been read; otherwise 0. */
    private long heldLine;

    WholeRecords(Records records, String name) {
        this.records = records;
        this.name = name;
        held = new HeldEvents(name);
    }

    /** Returns whether a record is the header of a trace. */
    public static boolean isHeader(@Nullable JsonNode record) {
        return record != null && TraceHeader.FORMAT.equals(record.path("format").stringValue(null));
    }

    @Override
    public @Nullable JsonNode next() {
        heldLine = 0;
        while (!atEnd && !held.hasWhole()) {
            JsonNode record = records.next();
            isTrace |= isHeader(record);
            if (!isTrace) {
                return record;
            } else if (record == null) {
                atEnd = true;
                break;
            }
            hasFooter = record.path("end").booleanValue(false);
            boolean open = record.path("open").booleanValue(false);
            if (record.has("of")) {
                held.addSendLine(record.get("of").asLong(0), line(record), open);
            } else if (open || !held.isEmpty()) {
                held.addEvent(open ? record.path("n").asLong(0) : NOT_OPEN, line(record), open);
            } else {
                return record;
            }
        }
        return held.isEmpty() ? null : joined(held.take());
    }

    private HeldEvents.Line line(JsonNode record) {
        return new HeldEvents.Line(records.line(), record.toString().getBytes(StandardCharsets.UTF_8));
    }

    private JsonNode joined(HeldEvents.Event whole) {
        List<HeldEvents.Line> lines = whole.lines();
        heldLine = lines.get(0).number();
        JsonNode first = parsed(lines.get(0));
        if (!(first instanceof ObjectNode event)) {
            return first;
        }
        event.remove("open");
        for (HeldEvents.Line line : lines.subList(1, lines.size())) {
            JsonNode sends = parsed(line);
            append(event, "sent", sends.path("sent"), line);
            append(event, "failed", sends.path("failed"), line);
            sends.path("ids").properties().forEach(ids -> append(idsOf(event), ids.getKey(), ids.getValue(), line));
            if (sends.has("interrupted")) {
                event.set("interrupted", sends.get("interrupted"));
            }
        }
        if (!whole.isOpen() || hasFooter) {
            return event;
        }
        Unfinished unfinished = new Unfinished();
        unfinished.setAll(event);
        return unfinished;
    }

    private static ObjectNode idsOf(ObjectNode event) {
        return event.get("ids") instanceof ObjectNode ids ? ids : event.putObject("ids");
    }

    private void append(ObjectNode to, String key, JsonNode more, HeldEvents.Line line) {
        if (more.isMissingNode() || more.isNull()) {
            return;
        }
        JsonNode earlier = to.hasNonNull(key) ? to.get(key) : to.putArray(key);
        if (!(earlier instanceof ArrayNode all) || !(more instanceof ArrayNode elements)) {
            throw new TraceFormatException(name, line.number(), 0, "another value of " + JsonLine.quote(key),
                    "an array, here and in the event", "Correct the line, or record the trace again");
        }
        all.addAll(elements);
    }

    private static JsonNode parsed(HeldEvents.Line line) {
        return JsonTrees.read(line.bytes(), 0, line.bytes().length, repeated -> { });
    }

    @Override
    public long line() {
        return heldLine > 0 ? heldLine : records.line();
    }

    @Override
    public long lineOf(JsonNode object) {
        return heldLine > 0 ? heldLine : records.lineOf(object);
    }

    @Override
    public boolean cutShort() {
        return heldLine == 0 && records.cutShort();
    }

    @Override
    public boolean isWhole() {
        return records.isWhole();
    }

    @Override
    public List<String> notes() {
        return records.notes();
    }

    @Override
    public void close() {
        try (held) {
            records.close();
        }
    }
}
