package dev.synod.trace.reader.syntax;

import dev.synod.trace.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JsonParser;
import synod.shaded.jackson.core.JsonToken;

/** Parses values in the encoding of the Informal Trace Format, with the additions of Synod's traces. */
@NullMarked
public final class ValueParser {
    private final JsonLine line;
    private final JsonParser json;

    public ValueParser(JsonLine line) {
        this.line = line;
        json = line.json;
    }

    /** Reads an object of values, given what errors call it. */
    Map<String, Value> fields(String what) {
        line.expect(JsonToken.START_OBJECT, "an object as " + what);
        Map<String, Value> fields = new LinkedHashMap<>();
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String key = line.key();
            json.nextToken();
            if (fields.put(key, value()) != null) {
                throw line.twice(key);
            }
        }
        return Collections.unmodifiableMap(fields);
    }

    /** Reads the value at which the parser is. */
    public Value value() {
        return switch (json.currentToken()) {
            case VALUE_STRING -> new Value.Str(line.text(json.getString()));
            case VALUE_NUMBER_INT -> json.getNumberType() == JsonParser.NumberType.BIG_INTEGER ? new Value.BigInt(json.getBigIntegerValue())
                    : new Value.Int(json.getLongValue());
            case VALUE_TRUE -> new Value.Bool(true);
            case VALUE_FALSE -> new Value.Bool(false);
            case VALUE_NULL -> Value.NULL;
            case START_ARRAY -> new Value.Tup(elements());
            case START_OBJECT -> object();
            default -> integral();
        };
    }

    private Value integral() {
        Long integer = JsonTrees.integral(json.getString());
        if (integer == null) {
            throw line.found("a value (TLA+ has no fractions)");
        }
        return new Value.Int(integer);
    }

    private List<Value> elements() {
        List<Value> elements = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            elements.add(value());
        }
        return elements;
    }

    private Value object() {
        if (json.nextToken() == JsonToken.END_OBJECT) {
            return new Value.Rec(Map.of());
        }
        String first = line.key();
        if (first.startsWith("#")) {
            return special(first);
        }
        Map<String, Value> fields = new LinkedHashMap<>();
        do {
            String key = line.key();
            if (key.startsWith("#")) {
                throw line.error(line.column(), "the key " + JsonLine.quote(key) + " among a record's fields", "a field's name",
                        "Keys that begin with # are reserved by the encoding and come first");
            }
            json.nextToken();
            if (fields.put(key, value()) != null) {
                throw line.twice(key);
            }
        } while (json.nextToken() != JsonToken.END_OBJECT);
        return new Value.Rec(fields);
    }

    private Value special(String key) {
        json.nextToken();
        Value result;
        switch (key) {
            case "#set" -> result = new Value.SetOf(array(key));
            case "#tup" -> result = new Value.Tup(array(key));
            case "#map" -> result = new Value.Fun(entries(key));
            case "#partial" -> result = new Value.Partial(json.currentToken() != JsonToken.START_OBJECT ? entries(key)
                    : fields(key).entrySet().stream().map(e -> new Value.Entry(Value.of(e.getKey()), e.getValue())).toList());
            case "#tla" -> result = literal(line.string(key));
            case "#plus" -> result = Value.plus(array(key));
            case "#bigint" -> result = new Value.BigInt(bigInteger());
            case "#model" -> result = new Value.Model(line.string(key));
            case "#except", "#gone" -> {
                return except(key);
            }
            default -> throw line.error(line.column(), "the key " + JsonLine.quote(key),
                    "#set, #map, #tup, #bigint, #model, #tla, #partial, #except, #gone or #plus",
                    "Encode the value as the Informal Trace Format says");
        }
        if (json.nextToken() != JsonToken.END_OBJECT) {
            throw line.error(line.column(), "another key beside " + key, "the end of the object",
                    "Encode the value as the Informal Trace Format says");
        }
        return result;
    }

    private Value literal(String text) {
        try {
            return ValueType.Any.ANY.read(TlaLiterals.value(text));
        } catch (Mismatch e) {
            throw line.error(line.column(), e.found(), e.expected(), "Correct the value");
        }
    }

    private Value except(String firstKey) {
        List<Value.Entry> changed = null;
        List<Value> gone = null;
        String key = firstKey;
        while (true) {
            if (key.equals("#except") && changed == null) {
                changed = entries(key);
            } else if (key.equals("#gone") && gone == null) {
                gone = array(key);
            } else {
                throw line.error(line.column(), "the key " + JsonLine.quote(key), "#except and #gone, each once",
                        "Encode the change of a function as {\"#except\":[[key,value],...],\"#gone\":[key,...]}");
            }
            if (json.nextToken() == JsonToken.END_OBJECT) {
                return new Value.Except(changed == null ? List.of() : changed, gone == null ? List.of() : gone);
            }
            key = line.key();
            json.nextToken();
        }
    }

    private List<Value> array(String key) {
        line.expect(JsonToken.START_ARRAY, "an array after " + key);
        return elements();
    }

    private List<Value.Entry> entries(String key) {
        line.expect(JsonToken.START_ARRAY, "an array of pairs after " + key);
        List<Value.Entry> entries = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            line.expect(JsonToken.START_ARRAY, "a pair [key, value]");
            List<Value> pair = elements();
            if (pair.size() != 2) {
                throw line.error(line.column(), pair.size() + " values", "a pair [key, value]",
                        "A function's entries are arrays of two");
            }
            entries.add(new Value.Entry(pair.get(0), pair.get(1)));
        }
        return entries;
    }

    private BigInteger bigInteger() {
        String digits = line.string("#bigint");
        if (digits.length() > InputLimits.DIGITS) {
            throw line.error(line.column(), "a number of " + digits.length() + " digits", "no more than " + InputLimits.DIGITS,
                    "Check the line, or record smaller numbers");
        }
        try {
            return new BigInteger(digits);
        } catch (NumberFormatException e) {
            throw line.error(line.column(), JsonLine.quote(digits), "an integer's digits after #bigint", "Correct the number");
        }
    }
}
