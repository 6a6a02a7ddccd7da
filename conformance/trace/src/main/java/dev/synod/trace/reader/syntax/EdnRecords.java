package dev.synod.trace.reader.syntax;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.synod.trace.TraceFormatException;
import java.math.BigInteger;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import us.bpsm.edn.EdnException;
import us.bpsm.edn.Keyword;
import us.bpsm.edn.TaggedValue;
import us.bpsm.edn.parser.Parseable;
import us.bpsm.edn.parser.Parser;
import us.bpsm.edn.parser.Parsers;

/** Reads maps in the extensible data notation (EDN), one after another or in one vector or list. A keyword becomes its name. */
@NullMarked
public final class EdnRecords implements Records {
    private final Parser parser = Parsers.newParser(Parsers.defaultConfiguration());
    private final String name;
    private final String text;
    private final Parseable input = new Input();
    private int at;
    private int counted;
    private long line = 1;
    private int closer;
    private boolean closed;

    public EdnRecords(String text, String name) {
        this.text = text;
        this.name = name;
        int first = peek();
        if (first == '[' || first == '(') {
            closer = first == '[' ? ']' : ')';
            at++;
        }
    }

    /** Skips white space, commas and comments, and returns the next character; -1 at the end. */
    private int peek() {
        boolean comment = false;
        for (; at < text.length(); at++) {
            char c = text.charAt(at);
            comment = c == ';' || comment && c != '\n';
            if (!comment && c != ',' && !Character.isWhitespace(c)) {
                return c;
            }
        }
        return -1;
    }

    @Override
    public @Nullable JsonNode next() {
        if (closer != 0 && !closed && peek() == closer) {
            closed = true;
            at++;
        }
        int next = peek();
        for (; counted < Math.min(at, text.length()); counted++) {
            line += text.charAt(counted) == '\n' ? 1 : 0;
        }
        if (next < 0 && (closer == 0 || closed)) {
            return null;
        } else if (next < 0 || closed) {
            throw error(closed ? "more text after the closing bracket" : "the end of the file before the closing bracket");
        }
        try {
            JsonNode record = json(parser.nextValue(input), 0);
            if (!record.isObject()) {
                throw error(record.toString());
            }
            return record;
        } catch (EdnException | IllegalArgumentException | ClassCastException e) {
            throw error("no EDN (" + e.getMessage() + ")");
        } catch (StackOverflowError e) {
            throw tooDeep();
        }
    }

    private JsonNode json(@Nullable Object value, int depth) {
        if (depth > InputLimits.NESTING) {
            throw tooDeep();
        } else if (value instanceof TaggedValue tagged) {
            return json(tagged.getValue(), depth + 1);
        } else if (value instanceof Map<?, ?> map) {
            return map(map, depth);
        } else if (value instanceof Collection<?> elements) {
            ArrayNode array = JsonTrees.NODES.arrayNode();
            elements.forEach(element -> array.add(json(element, depth + 1)));
            return value instanceof Set ? JsonTrees.tagged("#set", array) : array;
        } else if (value instanceof Long || value instanceof BigInteger) {
            return JsonTrees.integer(new BigInteger(value.toString()));
        } else if (value instanceof Number number) {
            return JsonTrees.NODES.numberNode(number.doubleValue());
        } else if (value instanceof Boolean truth) {
            return BooleanNode.valueOf(truth);
        }
        return value == null ? NullNode.getInstance() : new TextNode(value.toString().substring(value instanceof Keyword ? 1 : 0));
    }

    private JsonNode map(Map<?, ?> map, int depth) {
        ObjectNode record = JsonTrees.NODES.objectNode();
        ArrayNode pairs = JsonTrees.NODES.arrayNode();
        map.forEach((key, value) -> {
            ArrayNode pair = pairs.addArray().add(json(key, depth + 1)).add(json(value, depth + 1));
            if (pair.get(0).isTextual()) {
                record.set(pair.get(0).textValue(), pair.get(1));
            }
        });
        return record.size() == pairs.size() ? record : JsonTrees.tagged("#map", pairs);
    }

    private TraceFormatException tooDeep() {
        return error("brackets nested more than " + InputLimits.NESTING + " deep");
    }

    private TraceFormatException error(String found) {
        return new TraceFormatException(name, line, 0, found, "an EDN map for each event", "Correct the file, or write it again");
    }

    @Override
    public long line() {
        return line;
    }

    @Override
    public boolean isWhole() {
        return closed;
    }

    /** Lets the parser read from the current position. */
    private final class Input implements Parseable {
        private int digits;

        @Override
        public int read() {
            int c = at < text.length() ? text.charAt(at) : END_OF_INPUT;
            at++;
            digits = Character.isDigit(c) ? digits + 1 : 0;
            if (digits > InputLimits.DIGITS) {
                throw error("a number of more than " + InputLimits.DIGITS + " digits");
            }
            return c;
        }

        @Override
        public void unread(int c) {
            at--;
        }

        @Override
        public void close() {
            // The text is in memory.
        }
    }
}
