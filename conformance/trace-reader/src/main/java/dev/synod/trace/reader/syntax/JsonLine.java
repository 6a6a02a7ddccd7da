package dev.synod.trace.reader.syntax;

import dev.synod.files.Excerpt;
import dev.synod.trace.TraceFormatException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JsonParser;
import synod.shaded.jackson.core.JsonToken;

/** One line of a trace in the JSON parser: reads its strings, numbers and names, and makes errors with their position. */
@NullMarked
public final class JsonLine {
    private static final int MAX_SHOWN = 60;

    public final JsonParser json;
    private final String name;
    private final long number;

    public JsonLine(JsonParser json, String name, long number) {
        this.json = json;
        this.name = name;
        this.number = number;
    }

    String string(String what) {
        expect(JsonToken.VALUE_STRING, "a string as " + what);
        return text(json.getString());
    }

    /** Returns the name of the field that the parser is at. */
    String key() {
        return text(json.currentName());
    }

    String text(String text) {
        if (InputLimits.hasHalfPair(text)) {
            throw error(column(), "half a surrogate pair in " + quote(text), "whole characters",
                    "Write strings that UTF-8 can hold");
        }
        return text;
    }

    long number(String what) {
        Long integer = json.currentToken() == JsonToken.VALUE_NUMBER_FLOAT ? JsonTrees.integral(json.getString()) : null;
        if (integer != null && integer >= 0) {
            return integer;
        }
        expect(JsonToken.VALUE_NUMBER_INT, "an integer as " + what);
        if (json.getNumberType() == JsonParser.NumberType.BIG_INTEGER || json.getLongValue() < 0) {
            throw found("an integer from 0 to " + Long.MAX_VALUE + " as " + what);
        }
        return json.getLongValue();
    }

    List<String> names(String what) {
        expect(JsonToken.START_ARRAY, "an array of names as " + what);
        Set<String> names = new LinkedHashSet<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            String name = string("a name in " + what);
            if (!names.add(name)) {
                throw error(column(), quote(name) + " twice in " + what, "each name once", "Remove one of them");
            }
            if (names.size() > InputLimits.NAMES) {
                throw error(column(), "more than " + InputLimits.NAMES + " names in " + what, "no more than that",
                        "That is too many for a specification; record the trace again");
            }
        }
        return List.copyOf(names);
    }

    void expectObject(String what, String remedy) {
        JsonToken token = json.nextToken();
        if (token != JsonToken.START_OBJECT) {
            throw error(token == null ? 0 : column(), token == null ? "an empty line" : shown(), what, remedy);
        }
    }

    void expect(JsonToken token, String what) {
        if (json.currentToken() != token) {
            throw found(what);
        }
    }

    TraceFormatException found(String expected) {
        return error(column(), shown(), expected, "Correct the line, or record the trace again");
    }

    private String shown() {
        return switch (json.currentToken()) {
            case START_OBJECT -> "an object";
            case START_ARRAY -> "an array";
            case VALUE_STRING -> "the string " + quote(json.getString());
            default -> json.getString();
        };
    }

    void unique(boolean first, String key) {
        if (!first) {
            throw twice(key);
        }
    }

    TraceFormatException twice(String key) {
        return error(column(), "the key " + quote(key) + " a second time", "each key once", "Remove one of them");
    }

    TraceFormatException missing(String key, String where, String example) {
        return error(0, where + " without " + quote(key), example, "Add it, or record the trace again");
    }

    TraceFormatException error(int column, String found, String expected, String remedy) {
        return new TraceFormatException(name, number, column, found, expected, remedy);
    }

    public int column() {
        return Math.max(0, json.currentTokenLocation().getColumnNr());
    }

    static String quote(String text) {
        return '"' + Excerpt.of(text, MAX_SHOWN) + '"';
    }
}
