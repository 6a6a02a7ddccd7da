package dev.synod.trace.reader.syntax;

import dev.synod.files.JsonStreams;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.IdentityHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonParser;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.core.JsonToken;
import synod.shaded.jackson.core.ObjectReadContext;
import synod.shaded.jackson.core.exc.StreamReadException;
import synod.shaded.jackson.core.json.JsonFactory;
import synod.shaded.jackson.core.json.JsonReadFeature;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.DecimalNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.MissingNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Reads the JSON of a log as common libraries write it: with NaN, with integers written as 1.0, and with repeated keys. */
@NullMarked
public final class JsonTrees {
    public static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private static final JsonFactory JSON = InputLimits.json(JsonStreams.builder().enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS));
    /** Beyond this a floating-point number may have lost digits of the integer that it stands for. */
    private static final BigDecimal EXACT = BigDecimal.valueOf(1L << 53);

    private JsonTrees() {}

    /**
     * Reads one JSON value.
     *
     * @param repeated receives the place of each key that has two different values; the last one counts
     */
    public static JsonNode read(byte[] text, int start, int length, Consumer<JsonPointer> repeated) {
        return read(text, start, length, repeated, null);
    }

    /**
     * Reads one JSON value in the same way.
     *
     * @param lines receives each object with the line of the text on which it starts, from 1; null if they are not needed
     */
    public static JsonNode read(byte[] text, int start, int length, Consumer<JsonPointer> repeated,
            @Nullable IdentityHashMap<JsonNode, Integer> lines) {
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), text, start, length)) {
            if (parser.nextToken() == null) {
                return MissingNode.getInstance();
            }
            JsonNode value = value(parser, repeated, lines);
            if (parser.nextToken() != null) {
                throw new StreamReadException(parser, "Trailing token");
            }
            return value;
        }
    }

    private static JsonNode value(JsonParser parser, Consumer<JsonPointer> repeated, @Nullable IdentityHashMap<JsonNode, Integer> lines) {
        return switch (parser.currentToken()) {
            case START_OBJECT -> {
                ObjectNode object = NODES.objectNode();
                if (lines != null) {
                    lines.put(object, parser.currentTokenLocation().getLineNr());
                }
                for (String key = parser.nextName(); key != null; key = parser.nextName()) {
                    parser.nextToken();
                    JsonNode value = value(parser, repeated, lines);
                    JsonNode earlier = object.replace(whole(parser, key), value);
                    if (earlier != null && !earlier.equals(value)) {
                        repeated.accept(parser.streamReadContext().pathAsPointer());
                    }
                }
                yield object;
            }
            case START_ARRAY -> {
                ArrayNode array = NODES.arrayNode();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    array.add(value(parser, repeated, lines));
                }
                yield array;
            }
            case VALUE_STRING -> NODES.stringNode(whole(parser, parser.getString()));
            case VALUE_NUMBER_INT -> parser.getNumberType() == JsonParser.NumberType.INT ? NODES.numberNode(parser.getIntValue())
                    : integer(parser.getBigIntegerValue());
            case VALUE_NUMBER_FLOAT -> fraction(parser);
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
            default -> NODES.nullNode();
        };
    }

    private static JsonNode fraction(JsonParser parser) {
        if (parser.isNaN() || !Double.isFinite(Double.parseDouble(parser.getString()))) {
            return NODES.numberNode(Double.parseDouble(parser.getString()));
        }
        Long integer = integral(parser.getString());
        try {
            return integer != null ? integer(BigInteger.valueOf(integer)) : new DecimalNode(new BigDecimal(parser.getString()));
        } catch (NumberFormatException e) {
            throw new StreamReadException(parser, "an exponent out of range");
        }
    }

    /** Returns the integer that a floating-point literal stands for exactly, such as {@code 1.0} or {@code 1e3}; null if there is none. */
    static @Nullable Long integral(String literal) {
        try {
            BigDecimal number = new BigDecimal(literal);
            return number.abs().compareTo(EXACT) <= 0 && number.stripTrailingZeros().scale() <= 0 ? number.longValue() : null;
        } catch (NumberFormatException e) {
            return null;
        }
    }

    private static String whole(JsonParser parser, String text) {
        if (InputLimits.hasHalfPair(text)) {
            throw new StreamReadException(parser, "half a surrogate pair");
        }
        return text;
    }

    /** Returns an integer in the smallest kind of node that holds it, so that equal numbers are equal nodes. */
    public static JsonNode integer(BigInteger number) {
        return number.bitLength() < Integer.SIZE ? NODES.numberNode(number.intValue())
                : number.bitLength() < Long.SIZE ? NODES.numberNode(number.longValue()) : NODES.numberNode(number);
    }

    /** Returns a string's characters, or a number, a Boolean or null as JSON writes it; empty for all else. */
    public static String text(JsonNode node) {
        return node.isNull() ? "null" : node.asString("");
    }

    /** Returns whether a node is a number within the range of a double. */
    public static boolean isFinite(JsonNode node) {
        return node.isNumber() && Double.isFinite(node.numberValue().doubleValue());
    }

    /** Returns {@code {"#set": content}} or the like. */
    public static ObjectNode tagged(String tag, JsonNode content) {
        return NODES.objectNode().set(tag, content);
    }
}
