package dev.synod.trace.reader.syntax;

import java.math.BigInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Parses a value in TLA+ syntax, as TLC prints it, into the JSON that the Informal Trace Format has for it. */
@NullMarked
public final class TlaLiterals {
    private static final int LARGEST_INTERVAL = 1_000_000;
    private static final int SHOWN = 30;
    private static final JsonNodeFactory NODES = JsonTrees.NODES;

    private final String text;
    private int at;
    private int depth;
    private long intervalElements;

    private TlaLiterals(String text) {
        this.text = text;
    }

    /** Parses one value. Any identifier other than TRUE and FALSE is a model value. */
    static JsonNode value(String text) throws Mismatch {
        TlaLiterals parser = new TlaLiterals(text);
        JsonNode value = parser.function();
        parser.end();
        return value;
    }

    /** Parses equations such as {@code /\ x = 1 /\ y = 2} or {@code x = 1, y = 2}. */
    public static ObjectNode equations(String text) throws Mismatch {
        TlaLiterals parser = new TlaLiterals(text);
        ObjectNode values = NODES.objectNode();
        parser.skip("/\\");
        do {
            parser.field(values, "=");
        } while (parser.skip("/\\") || parser.skip(","));
        parser.end();
        return values;
    }

    private void field(ObjectNode fields, String sign) throws Mismatch {
        String name = peek() == '"' ? string() : word();
        if (name.isEmpty() || fields.has(name)) {
            throw unexpected("a name, each once");
        }
        take(sign);
        fields.set(name, function());
    }

    private JsonNode function() throws Mismatch {
        if (++depth > InputLimits.NESTING) {
            throw new Mismatch("brackets nested more than " + InputLimits.NESTING + " deep", "no more than that");
        }
        JsonNode value = simple();
        if (skip(":>")) {
            ArrayNode pairs = NODES.arrayNode();
            pairs.addArray().add(value).add(simple());
            while (skip("@@")) {
                ArrayNode pair = pairs.addArray().add(simple());
                take(":>");
                pair.add(simple());
            }
            value = JsonTrees.tagged("#map", pairs);
        }
        depth--;
        return value;
    }

    private JsonNode simple() throws Mismatch {
        if (skip("<<")) {
            return elements(">>");
        } else if (skip("{")) {
            return JsonTrees.tagged("#set", elements("}"));
        } else if (skip("(")) {
            JsonNode inner = function();
            take(")");
            return inner;
        } else if (skip("[")) {
            ObjectNode fields = NODES.objectNode();
            while (!skip("]")) {
                if (!fields.isEmpty()) {
                    take(",");
                }
                field(fields, "|->");
            }
            return fields;
        } else if (peek() == '"') {
            return NODES.stringNode(string());
        }
        JsonNode atom = atom();
        return atom.isIntegralNumber() && skip("..") ? interval(atom, atom()) : atom;
    }

    private JsonNode atom() throws Mismatch {
        boolean negative = skip("-");
        String word = word();
        if (!word.isEmpty() && word.chars().allMatch(c -> c >= '0' && c <= '9')) {
            if (word.length() > InputLimits.DIGITS) {
                throw new Mismatch("a number of " + word.length() + " digits", "no more than " + InputLimits.DIGITS);
            }
            return JsonTrees.integer(new BigInteger(negative ? "-" + word : word));
        } else if (word.isEmpty() || negative) {
            throw unexpected("a value");
        }
        return word.equals("TRUE") || word.equals("FALSE") ? NODES.booleanNode(word.equals("TRUE"))
                : JsonTrees.tagged("#model", NODES.stringNode(word));
    }

    private JsonNode interval(JsonNode low, JsonNode high) throws Mismatch {
        intervalElements += low.isInt() && high.isInt() ? Math.max(0, high.longValue() - low.longValue() + 1) : Integer.MAX_VALUE;
        if (intervalElements > LARGEST_INTERVAL) {
            throw new Mismatch("the interval " + low + ".." + high, "intervals of no more than " + LARGEST_INTERVAL + " integers in all");
        }
        ArrayNode elements = NODES.arrayNode();
        IntStream.rangeClosed(low.intValue(), high.intValue()).forEach(elements::add);
        return JsonTrees.tagged("#set", elements);
    }

    private ArrayNode elements(String close) throws Mismatch {
        ArrayNode elements = NODES.arrayNode();
        while (!skip(close)) {
            if (!elements.isEmpty()) {
                take(",");
            }
            elements.add(function());
        }
        return elements;
    }

    private String string() throws Mismatch {
        StringBuilder string = new StringBuilder();
        for (at++; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c == '"') {
                at++;
                return string.toString();
            } else if (c == '\\' && at + 1 < text.length()) {
                c = text.charAt(++at);
                int escape = "ntrf".indexOf(c);
                c = escape < 0 ? c : "\n\t\r\f".charAt(escape);
            }
            string.append(c);
        }
        throw unexpected("the closing quote");
    }

    private String word() {
        peek();
        int from = at;
        while (at < text.length() && (Character.isLetterOrDigit(text.charAt(at)) || text.charAt(at) == '_')) {
            at++;
        }
        return text.substring(from, at);
    }

    /** Skips white space, and returns the next character; -1 at the end. */
    private int peek() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
        return at < text.length() ? text.charAt(at) : -1;
    }

    private boolean skip(String token) {
        boolean found = peek() >= 0 && text.startsWith(token, at);
        at += found ? token.length() : 0;
        return found;
    }

    private void take(String token) throws Mismatch {
        if (!skip(token)) {
            throw unexpected(token);
        }
    }

    private void end() throws Mismatch {
        if (peek() >= 0) {
            throw unexpected("the end of the value");
        }
    }

    private Mismatch unexpected(String expected) {
        return new Mismatch(peek() < 0 ? "the end of the text" : '"' + text.substring(at, Math.min(text.length(), at + SHOWN)) + '"',
                expected + " in TLA+ syntax");
    }
}
