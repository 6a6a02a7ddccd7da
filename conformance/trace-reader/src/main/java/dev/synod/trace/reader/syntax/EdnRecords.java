package dev.synod.trace.reader.syntax;

import dev.synod.trace.TraceFormatException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;

/** Reads maps in the extensible data notation (EDN), one after another or in one vector or list. A keyword becomes its name. */
@NullMarked
public final class EdnRecords implements Records {
    private final EdnParser parser;
    private final String name;
    private final String text;
    private int counted;
    private long line = 1;
    private char closer;
    private boolean started;
    private boolean closed;

    public EdnRecords(String text, String name) {
        this.text = text;
        this.name = name;
        parser = new EdnParser(text);
    }

    @Override
    public @Nullable JsonNode next() {
        try {
            return read();
        } catch (Mismatch e) {
            throw new TraceFormatException(name, line, 0, e.found(), "an EDN map for each event", "Correct the file, or write it again");
        }
    }

    private @Nullable JsonNode read() throws Mismatch {
        if (!started && parser.skip('[')) {
            closer = ']';
        } else if (!started && parser.skip('(')) {
            closer = ')';
        }
        started = true;
        closed = closed || closer != 0 && parser.skip(closer);
        int next = parser.peek();
        for (; counted < parser.position(); counted++) {
            line += text.charAt(counted) == '\n' ? 1 : 0;
        }
        if (next < 0 && (closer == 0 || closed)) {
            return null;
        } else if (next < 0 || closed) {
            throw new Mismatch(closed ? "more text after the closing bracket" : "the end of the file before the closing bracket", "");
        }
        JsonNode record = parser.value();
        if (!record.isObject()) {
            throw new Mismatch(record.toString(), "");
        }
        return record;
    }

    @Override
    public long line() {
        return line;
    }

    @Override
    public boolean isWhole() {
        return closed;
    }
}
