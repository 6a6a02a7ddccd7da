package dev.synod.engine.library;

import dev.synod.engine.value.Atoms;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.files.JsonStreams;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.core.JsonParser;
import synod.shaded.jackson.core.JsonToken;
import synod.shaded.jackson.core.ObjectReadContext;
import synod.shaded.jackson.core.exc.StreamReadException;
import synod.shaded.jackson.core.json.JsonFactory;

/** The value of a JSON or NDJSON file, and the lines of its objects and arrays. */
@NullMarked
final class JsonFile {
    private static final JsonFactory JSON = JsonStreams.builder().build();
    /** A number with a greater exponent is not expanded to an integer. */
    private static final int MOST_ZEROS = 100;

    final String name;
    final Value value;

    private final Atoms atoms;
    private final IdentityHashMap<Value, Integer> lines = new IdentityHashMap<>();
    /** The events of a log repeat their strings, and share them. */
    private final Map<String, Value> strings = new HashMap<>();
    private int linesBefore;

    /** Parses one value, or a value on each line that is not blank. Throws an {@link EvalException} with the line of an error. */
    JsonFile(String name, String text, boolean valuePerLine, Atoms atoms) {
        this.name = name;
        this.atoms = atoms;
        this.value = valuePerLine ? parseLines(text) : parse(text);
    }

    /** Returns the line on which that very object or array begins. */
    Optional<Integer> lineOf(Value part) {
        return Optional.ofNullable(lines.get(part));
    }

    private Value parseLines(String text) {
        List<Value> values = new ArrayList<>();
        for (String line : text.lines().toList()) {
            if (!line.isBlank()) {
                values.add(parse(line));
            }
            linesBefore++;
        }
        return TupleValue.of(values);
    }

    private Value parse(String text) {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), text)) {
            Value parsed = next(parser, parser.nextToken());
            if (parser.nextToken() != null) {
                throw new StreamReadException(parser, "more text after the JSON value");
            }
            return parsed;
        } catch (JacksonException e) {
            int line = linesBefore + (e.getLocation() == null ? 1 : e.getLocation().getLineNr());
            throw new EvalException(name + ":" + line + ": " + e.getOriginalMessage());
        }
    }

    private Value next(JsonParser parser, @Nullable JsonToken token) {
        if (token == null) {
            throw new StreamReadException(parser, "no JSON value");
        }
        return switch (token) {
            case START_ARRAY, START_OBJECT -> container(parser);
            case VALUE_STRING -> string(parser.getString());
            case VALUE_NUMBER_INT -> IntValue.of(parser.getBigIntegerValue());
            case VALUE_NUMBER_FLOAT -> decimal(parser.getDecimalValue().stripTrailingZeros());
            case VALUE_TRUE, VALUE_FALSE -> BoolValue.of(parser.getBooleanValue());
            default -> throw new StreamReadException(parser, parser.getString() + " has no value in TLA+");
        };
    }

    private Value container(JsonParser parser) {
        int line = linesBefore + parser.currentTokenLocation().getLineNr();
        FunctionValue container = parser.currentToken() == JsonToken.START_ARRAY ? array(parser) : object(parser);
        // All empty ones may be the same object.
        if (container.values().length > 0) {
            lines.put(container, line);
        }
        return container;
    }

    private FunctionValue array(JsonParser parser) {
        List<Value> items = new ArrayList<>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            items.add(next(parser, parser.currentToken()));
        }
        return TupleValue.of(items);
    }

    private FunctionValue object(JsonParser parser) {
        Map<Value, Value> fields = new HashMap<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            fields.put(string(parser.currentName()), next(parser, parser.nextToken()));
        }
        return FunctionValue.of(fields);
    }

    private Value string(String text) {
        return strings.computeIfAbsent(text, atoms::string);
    }

    /** Logs have fractions in fields that nothing reads. As a model value, one equals only itself, and arithmetic on it is an error. */
    private Value decimal(BigDecimal number) {
        boolean isInteger = number.scale() <= 0 && number.scale() > -MOST_ZEROS;
        return isInteger ? IntValue.of(number.toBigIntegerExact()) : atoms.model(number.toString());
    }
}
