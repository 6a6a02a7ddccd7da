package dev.synod.trace.reader.syntax;

import dev.synod.trace.TraceFormatException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.BooleanNode;
import synod.shaded.jackson.databind.node.ObjectNode;
import synod.shaded.jackson.databind.node.StringNode;

/** Reads a sequence of records in TLC's binary format, as {@code IOSerialize} writes it. A record's line is its index. */
@NullMarked
final class SerializedRecords implements Records {
    private static final int BOOLEAN = 0;
    private static final int INTEGER = 1;
    private static final int STRING = 3;
    private static final int RECORD = 4;
    private static final int SET = 5;
    private static final int TUPLE = 7;
    private static final int FUNCTION = 9;
    private static final int REFERENCE = 26;
    /** References can make a small file stand for a huge value. */
    private static final long MOST_PARTS = 1_000_000;

    private final DataInputStream in;
    private final String name;
    /** The values that references name, in the order in which they begin. */
    private final List<@Nullable Shared> shared = new ArrayList<>();
    private int size = -1;
    private long index;
    private long parts;

    private record Shared(JsonNode value, long parts) {}

    SerializedRecords(InputStream in, String name) {
        this.in = new DataInputStream(new BufferedInputStream(new Decompressed(in)));
        this.name = name;
    }

    @Override
    public @Nullable JsonNode next() {
        try {
            if (size < 0) {
                if (in.readByte() != TUPLE) {
                    throw error("no sequence");
                }
                shared.add(null);
                size = natural();
            }
            if (index >= size) {
                return null;
            }
            index++;
            parts = 0;
            JsonNode record = value(0);
            if (!record.isObject()) {
                throw error("an element that is not a record");
            }
            return record.deepCopy();
        } catch (EOFException e) {
            throw error("the end of the file");
        } catch (IOException e) {
            throw DamagedInput.reported(e, name, line());
        }
    }

    private JsonNode value(int depth) throws IOException {
        if (depth > InputLimits.NESTING || ++parts > MOST_PARTS) {
            throw error("a record with more than " + InputLimits.NESTING + " levels or " + MOST_PARTS + " parts");
        }
        int kind = in.readByte();
        if (kind == BOOLEAN) {
            return BooleanNode.valueOf(in.readBoolean());
        } else if (kind == INTEGER) {
            return JsonTrees.NODES.numberNode(in.readInt());
        } else if (kind == REFERENCE) {
            int handle = natural();
            Shared earlier = handle < shared.size() ? shared.get(handle) : null;
            if (earlier == null || parts + earlier.parts() > MOST_PARTS) {
                throw error("a reference to no value, or to one that is too large");
            }
            parts += earlier.parts();
            return earlier.value();
        }
        int handle = shared.size();
        long before = parts;
        shared.add(null);
        JsonNode value = switch (kind) {
            case STRING -> string();
            case RECORD -> record(depth);
            case SET -> JsonTrees.tagged("#set", elements(Math.abs(in.readInt()), depth));
            case TUPLE -> elements(natural(), depth);
            case FUNCTION -> function(depth);
            default -> throw error("a value of kind " + kind + ", such as a model value or an interval");
        };
        shared.set(handle, new Shared(value, parts - before));
        return value;
    }

    private JsonNode string() throws IOException {
        // Two numbers from the writer's table of strings.
        in.readLong();
        int length = in.readInt();
        if (length < 0 || length > Lines.MAX_LINE) {
            throw error("a string of length " + length);
        }
        byte[] text = in.readNBytes(length);
        if (text.length < length) {
            throw new EOFException();
        }
        return new StringNode(new String(text, StandardCharsets.ISO_8859_1));
    }

    private JsonNode record(int depth) throws IOException {
        ObjectNode record = JsonTrees.NODES.objectNode();
        for (int left = Math.abs(in.readInt()); left > 0; left--) {
            record.set(JsonTrees.text(value(depth + 1)), value(depth + 1));
        }
        return record;
    }

    private ArrayNode elements(int count, int depth) throws IOException {
        ArrayNode elements = JsonTrees.NODES.arrayNode();
        while (elements.size() < count) {
            elements.add(value(depth + 1));
        }
        return elements;
    }

    private JsonNode function(int depth) throws IOException {
        int count = natural();
        boolean onInterval = in.readByte() == 0;
        int low = onInterval ? (int) (in.readLong() >> Integer.SIZE) : 0;
        ArrayNode pairs = JsonTrees.NODES.arrayNode();
        for (int i = 0; i < count; i++) {
            pairs.addArray().add(onInterval ? JsonTrees.NODES.numberNode(low + i) : value(depth + 1)).add(value(depth + 1));
        }
        return JsonTrees.tagged("#map", pairs);
    }

    private int natural() throws IOException {
        int high = in.readShort();
        return high >= 0 ? high : -(high << Short.SIZE | in.readUnsignedShort()) & Integer.MAX_VALUE;
    }

    private TraceFormatException error(String found) {
        return new TraceFormatException(name, line(), 0, found, "a sequence of records in TLC's binary format",
                "Write the file again with IOSerialize");
    }

    @Override
    public long line() {
        return Math.max(1, index);
    }

    @Override
    public boolean isWhole() {
        return index == size;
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
