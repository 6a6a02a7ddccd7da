package tlc2.tool.extension;

import dev.synod.files.JsonStreams;
import dev.synod.files.OutputFile;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.core.JsonGenerator;
import synod.shaded.jackson.core.JsonParser;
import synod.shaded.jackson.core.JsonToken;
import synod.shaded.jackson.core.ObjectReadContext;
import synod.shaded.jackson.core.ObjectWriteContext;
import synod.shaded.jackson.core.json.JsonFactory;
import tlc2.value.impl.BoolValue;
import tlc2.value.impl.Enumerable;
import tlc2.value.impl.FcnRcdValue;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.IntervalValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.RecordValue;
import tlc2.value.impl.StringValue;
import tlc2.value.impl.TupleValue;
import tlc2.value.impl.Value;

/** The operators of module Json. */
@NullMarked
final class JsonOperators {
    private static final String JSON = "Json";
    private static final JsonFactory FACTORY = JsonStreams.builder().build();

    private JsonOperators() {
    }

    static List<Operator> operators() {
        return List.of(
                Operator.constant(JSON, "ToJson", 1, call -> new StringValue(text(call, call.value(0)))),
                Operator.constant(JSON, "ToJsonArray", 1, call -> new StringValue(text(call, call.value(0)))),
                Operator.constant(JSON, "ToJsonObject", 1, call -> new StringValue(text(call, indexedFromZero(call.value(0))))),
                Operator.constant(JSON, "JsonDeserialize", 1, call -> {
                    Value value = parse(call.string(0), Effects.text(call.string(0)), 1);
                    LogLines.registerElements(call.string(0), value);
                    return value;
                }),
                Operator.constant(JSON, "ndJsonDeserialize", 1, call -> lines(call.string(0))),
                Operator.constant(JSON, "JsonSerialize", 2, call -> {
                    call.require(call.value(1).toTuple() != null || call.value(1).toRcd() != null, 1, "sequence or record");
                    return write(call, List.of(call.value(1)), "");
                }),
                Operator.constant(JSON, "ndJsonSerialize", 2, call -> write(call, call.sequence(1), "\n")));
    }

    private static Value indexedFromZero(Value value) {
        if (!(value instanceof TupleValue tuple)) {
            return value;
        }
        return tuple.elems.length == 0 ? RecordValue.EmptyRcd : new FcnRcdValue(new IntervalValue(0, tuple.elems.length - 1), tuple.elems);
    }

    private static synchronized Value write(Call call, List<Value> values, String end) throws IOException {
        Path file = Effects.writable(call, call.string(0));
        StringBuilder text = new StringBuilder();
        for (Value value : values) {
            text.append(text(call, value)).append(end);
        }
        OutputFile.writeString(file, text);
        return BoolValue.ValTrue;
    }

    static String text(Call call, Value value) throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator json = FACTORY.createGenerator(ObjectWriteContext.empty(), text)) {
            generate(call, value, json);
        }
        return text.toString();
    }

    private static void generate(Call call, Value value, JsonGenerator json) throws IOException {
        if (value instanceof BoolValue truth) {
            json.writeBoolean(truth.val);
        } else if (value instanceof IntValue number) {
            json.writeNumber(number.val);
        } else if (JsonNumber.in(value) != null) {
            json.writeNumber(JsonNumber.in(value));
        } else if (value instanceof StringValue || value instanceof ModelValue) {
            json.writeString(key(value));
        } else if (value instanceof Enumerable || !(value instanceof RecordValue) && value.toTuple() != null) {
            json.writeStartArray();
            for (Value element : value instanceof Enumerable ? call.set(value) : call.sequence(value)) {
                generate(call, element, json);
            }
            json.writeEndArray();
        } else {
            json.writeStartObject();
            for (Value argument : call.keys(value)) {
                json.writeName(key(argument));
                generate(call, call.at(value, argument), json);
            }
            json.writeEndObject();
        }
    }

    private static String key(Value value) {
        return value instanceof StringValue text ? text.val.toString() : value.toString();
    }

    private static Value lines(String file) throws IOException {
        List<Value> values = new ArrayList<>();
        int number = 0;
        for (String line : Effects.text(file).lines().toList()) {
            number++;
            if (!line.isBlank()) {
                Value value = parse(file, line, number);
                LogLines.register(value, file + ":" + number);
                values.add(value);
            }
        }
        return Call.tuple(values);
    }

    private static Value parse(String file, String text, int firstLine) throws IOException {
        try (JsonParser json = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            try {
                Value value = value(json, json.nextToken());
                if (json.nextToken() != null) {
                    throw new IOException("more text after the JSON value");
                }
                return value;
            } catch (IOException | JacksonException e) {
                throw new IOException(file + ":" + (firstLine + json.currentLocation().getLineNr() - 1) + ": "
                        + (e instanceof JacksonException syntax ? syntax.getOriginalMessage() : e.getMessage()), e);
            }
        }
    }

    private static Value value(JsonParser json, @Nullable JsonToken token) throws IOException {
        if (token == null) {
            throw new IOException("no JSON value");
        }
        return switch (token) {
            case START_ARRAY -> {
                List<Value> elements = new ArrayList<>();
                for (JsonToken next = json.nextToken(); next != JsonToken.END_ARRAY; next = json.nextToken()) {
                    elements.add(value(json, next));
                }
                yield Call.tuple(elements);
            }
            case START_OBJECT -> {
                Map<String, Value> fields = new LinkedHashMap<>();
                for (String name = json.nextName(); name != null; name = json.nextName()) {
                    fields.put(name, value(json, json.nextToken()));
                }
                yield Call.record(fields);
            }
            case VALUE_STRING -> new StringValue(json.getString());
            case VALUE_TRUE, VALUE_FALSE -> Call.bool(json.getBooleanValue());
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> JsonNumber.of(json.getDecimalValue());
            default -> throw new IOException(json.getString() + " has no value in TLA+; leave the field out, or write a string");
        };
    }
}
