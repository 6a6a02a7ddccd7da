package dev.synod.trace.reader.mapping;

import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.syntax.JsonTrees;
import dev.synod.trace.reader.syntax.Lines;
import dev.synod.trace.reader.syntax.LogRecords;
import dev.synod.trace.reader.syntax.LogSyntax;
import dev.synod.trace.reader.syntax.Records;
import dev.synod.trace.reader.syntax.RewindableInput;
import dev.synod.trace.reader.syntax.Utf8Input;
import dev.synod.trace.reader.syntax.WholeRecords;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Copies some lines of a log, and gives them other vector clocks. */
@NullMarked
public final class LineCopier {
    private LineCopier() {}

    public static void copy(InputStream log, MappingKeys keys, Map<Long, TraceEvent> events, OutputStream part) throws IOException {
        InputStream borrowed = new FilterInputStream(log) {
            @Override
            public void close() {
                // The caller closes the log.
            }
        };
        try (RewindableInput text = new RewindableInput(borrowed)) {
            boolean isTrace = keys.syntax.isJson() && WholeRecords.isHeader(LogRecords.of(text, "the log", keys.syntax).next());
            text.rewind();
            if (isTrace) {
                copyEvents(text, keys, events, part);
            } else {
                copyLines(text, keys, events, part);
            }
        }
    }

    /** An event of a trace may have send lines, so it is written anew. */
    private static void copyEvents(InputStream log, MappingKeys keys, Map<Long, TraceEvent> events, OutputStream part) throws IOException {
        try (Records records = LogRecords.of(log, "the log", LogSyntax.JSON)) {
            for (JsonNode record = records.next(); record != null; record = records.next()) {
                TraceEvent event = events.get(records.line());
                if (event != null) {
                    byte[] line = MappingText.JSON.writeValueAsBytes(record);
                    part.write(event.clock() == null ? line : withClock(line, keys, event.clock()));
                    part.write('\n');
                }
            }
        }
    }

    private static void copyLines(InputStream log, MappingKeys keys, Map<Long, TraceEvent> events, OutputStream part) throws IOException {
        Lines lines = new Lines(Utf8Input.of(log, null), "the log", keys.syntax.isJson() && !keys.syntax.prefixed());
        long last = 0;
        while (lines.next()) {
            TraceEvent event = events.get(lines.number);
            if (event != null && lines.number == last) {
                throw new TraceFormatException("the log", last, 0, "several events in a line", "one a line",
                        "Convert the log to a trace first (synod convert --to trace)");
            } else if (event != null) {
                last = lines.number;
                byte[] line = Arrays.copyOfRange(lines.buffer, lines.start, lines.start + lines.length);
                part.write(event.clock() == null ? line : withClock(line, keys, event.clock()));
                part.write('\n');
            }
        }
    }

    private static byte[] withClock(byte[] line, MappingKeys keys, Map<String, Long> counts) throws IOException {
        JsonPointer at = Objects.requireNonNull(Objects.requireNonNull(keys.clock).at());
        JsonNode json = JsonTrees.read(line, 0, line.length, repeated -> { });
        JsonNode value;
        if (json.at(at).isArray() && keys.clockNodes != null) {
            ArrayNode array = JsonTrees.NODES.arrayNode();
            keys.clockNodes.forEach(node -> array.add(counts.getOrDefault(node, 0L)));
            value = array;
        } else {
            ObjectNode object = JsonTrees.NODES.objectNode();
            counts.forEach(object::put);
            value = object;
        }
        if (json.at(at.head()) instanceof ArrayNode array) {
            array.set(at.last().getMatchingIndex(), value);
        } else {
            ((ObjectNode) json.at(at.head())).set(at.last().getMatchingProperty(), value);
        }
        return MappingText.JSON.writeValueAsBytes(json);
    }
}
