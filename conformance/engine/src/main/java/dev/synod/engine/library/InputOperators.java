package dev.synod.engine.library;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.Atom;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.LazyFunction;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.spec.config.SourceText;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The operators of the bundled modules that TLA+ cannot define. Those that read a file or the environment have a value, with relative
 * paths from the working directory. Those that write, start programs or ask TLC fail.
 */
@NullMarked
final class InputOperators {
    private static final JsonFactory JSON = new JsonFactory();

    private InputOperators() {
    }

    static @Nullable Operator find(String module, String name) {
        return switch (name) {
            case "atoi" -> InputOperators::atoi;
            case "IOEnv" -> InputOperators::environment;
            case "JsonDeserialize" -> a -> json(a, text(a));
            case "ndJsonDeserialize" -> a -> TupleValue.of(text(a).lines().filter(line -> !line.isBlank())
                    .map(line -> json(a, line)).toList());
            // The body of every operator without a definition applies this one to a tuple that begins with its name.
            case "Unspecified" -> a -> {
                throw new EvalException(Atom.string(a.sequence(0).item(0)) + " of module " + module + " is supported only in model"
                        + " checking with TLC; replace it in the configuration, with <-");
            };
            default -> null;
        };
    }

    private static Value atoi(Operator.Arguments a) {
        try {
            return IntValue.of(new BigInteger(a.text(a.get(0))));
        } catch (NumberFormatException e) {
            throw ValueText.expected("the digits of an integer", a.get(0));
        }
    }

    private static Value environment(Operator.Arguments a) {
        Map<Value, Value> variables = new HashMap<>();
        System.getenv().forEach((name, value) -> variables.put(a.string(name), a.string(value)));
        // Lazy, so that an error about a missing variable does not print the values of the others.
        return new LazyFunction(ArraySet.of(variables.keySet()), (self, name) -> Objects.requireNonNull(variables.get(name)));
    }

    private static String text(Operator.Arguments a) {
        String file = a.text(a.get(0));
        try {
            return SourceText.read(Path.of(file));
        } catch (IOException | InvalidPathException e) {
            throw new EvalException("cannot read the file " + file + " from " + Path.of("").toAbsolutePath());
        }
    }

    private static Value json(Operator.Arguments a, String text) {
        try (JsonParser parser = JSON.createParser(text)) {
            Value value = value(a, parser, parser.nextToken());
            if (parser.nextToken() != null) {
                throw new IOException("more text after the JSON value");
            }
            return value;
        } catch (IOException e) {
            String reason = e instanceof JsonProcessingException syntax ? syntax.getOriginalMessage() : e.getMessage();
            throw new EvalException(a.text(a.get(0)) + ": " + reason);
        }
    }

    private static Value value(Operator.Arguments a, JsonParser parser, @Nullable JsonToken token) throws IOException {
        if (token == JsonToken.START_ARRAY) {
            List<Value> items = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                items.add(value(a, parser, parser.currentToken()));
            }
            return TupleValue.of(items);
        } else if (token == JsonToken.START_OBJECT) {
            Map<Value, Value> fields = new HashMap<>();
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                fields.put(a.string(parser.currentName()), value(a, parser, parser.nextToken()));
            }
            return FunctionValue.of(fields);
        } else if (token == JsonToken.VALUE_STRING) {
            return a.string(parser.getText());
        } else if (token == JsonToken.VALUE_NUMBER_INT) {
            return IntValue.of(parser.getBigIntegerValue());
        } else if (token != null && token.isBoolean()) {
            return BoolValue.of(parser.getBooleanValue());
        }
        throw new IOException(token == null ? "no JSON value" : parser.getText() + " has no value in TLA+");
    }
}
