package dev.synod.trace.reader.syntax;

import dev.synod.trace.Printable;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * Parses the extensible data notation (EDN) into JSON. It also takes what Clojure prints beyond EDN: ratios, {@code ##Inf}, hexadecimal
 * numbers, regular expressions, variables, metadata and keywords such as {@code :1}. A keyword becomes its name, and a tag is dropped.
 */
@NullMarked
final class EdnParser {
    private static final JsonNodeFactory NODES = JsonTrees.NODES;
    private static final Pattern INTEGER = Pattern.compile("([+-]?\\d+)N?");
    private static final Pattern HEXADECIMAL = Pattern.compile("([+-]?)0[xX](\\p{XDigit}+)N?");
    private static final Pattern RATIO = Pattern.compile("([+-]?\\d+)/(\\d+)");
    private static final Pattern DECIMAL = Pattern.compile("([+-]?\\d+(?:\\.\\d*)?(?:[eE][+-]?\\d+)?)M?");
    private static final Map<String, String> CHARACTERS = Map.of("newline", "\n", "space", " ", "tab", "\t", "return", "\r",
            "formfeed", "\f", "backspace", "\b");

    private final String text;
    private int at;
    private int depth;

    EdnParser(String text) {
        this.text = text;
    }

    int position() {
        return at;
    }

    /** Skips white space, commas, comments and discarded values, and returns the next character; -1 at the end. */
    int peek() throws Mismatch {
        boolean comment = false;
        while (at < text.length()) {
            char c = text.charAt(at);
            comment = c == ';' || comment && c != '\n';
            if (comment || c == ',' || Character.isWhitespace(c)) {
                at++;
            } else if (text.startsWith("#_", at)) {
                at += 2;
                value();
            } else {
                return c;
            }
        }
        return -1;
    }

    /** Takes the next character if it is this one. */
    boolean skip(char c) throws Mismatch {
        boolean found = peek() == c;
        at += found ? 1 : 0;
        return found;
    }

    JsonNode value() throws Mismatch {
        if (++depth > InputLimits.NESTING) {
            throw new Mismatch("brackets nested more than " + InputLimits.NESTING + " deep", "no more than that");
        }
        int first = peek();
        if (first < 0 || ")]}".indexOf(first) >= 0) {
            throw unexpected(first < 0 ? "the text ends too early" : "an unmatched " + (char) first);
        }
        at++;
        JsonNode value = switch (first) {
            case '{' -> map("");
            case '[' -> elements(']');
            case '(' -> elements(')');
            case '"' -> string(true);
            case '\\' -> character();
            case '#' -> dispatched();
            case '^' -> afterMetadata();
            default -> atom((char) first + word());
        };
        depth--;
        return value;
    }

    private JsonNode afterMetadata() throws Mismatch {
        value();
        return value();
    }

    private JsonNode dispatched() throws Mismatch {
        if (text.startsWith("{", at)) {
            at++;
            return JsonTrees.tagged("#set", elements('}'));
        } else if (text.startsWith("\"", at)) {
            at++;
            return string(false);
        }
        String tag = word();
        if (tag.matches("#(-?Inf|NaN)")) {
            return NODES.numberNode(Double.parseDouble(tag.substring(1).replace("Inf", "Infinity")));
        } else if (tag.startsWith("'")) {
            return NODES.stringNode("#" + tag);
        } else if (tag.startsWith(":") && skip('{')) {
            return map(tag.substring(1) + "/");
        } else if (tag.isEmpty() || !Character.isLetter(tag.charAt(0))) {
            throw unexpected("#" + tag + " is not a tag");
        }
        return value();
    }

    private ArrayNode elements(char closer) throws Mismatch {
        ArrayNode elements = NODES.arrayNode();
        while (!skip(closer)) {
            elements.add(value());
        }
        return elements;
    }

    /** Reads a map, whose keywords without a namespace get the given prefix. */
    private JsonNode map(String namespace) throws Mismatch {
        ObjectNode record = NODES.objectNode();
        ArrayNode pairs = NODES.arrayNode();
        Set<List<Object>> keys = new HashSet<>();
        while (!skip('}')) {
            boolean keyword = peek() == ':';
            JsonNode key = value();
            if (keyword && !namespace.isEmpty()) {
                String name = JsonTrees.text(key);
                key = NODES.stringNode(name.startsWith("_/") ? name.substring(2) : name.contains("/") ? name : namespace + name);
            }
            if (!keys.add(List.of(keyword, key))) {
                throw unexpected("the key " + key + " is repeated");
            }
            JsonNode value = value();
            pairs.addArray().add(key).add(value);
            if (key.isString()) {
                record.set(key.stringValue(), value);
            }
        }
        return record.size() == pairs.size() ? record : JsonTrees.tagged("#map", pairs);
    }

    /** Reads the rest of a string; a regular expression keeps its backslashes. */
    private JsonNode string(boolean unescape) throws Mismatch {
        StringBuilder string = new StringBuilder();
        while (at < text.length()) {
            char c = text.charAt(at++);
            if (c == '"') {
                return NODES.stringNode(string.toString());
            } else if (c != '\\' || at == text.length()) {
                string.append(c);
            } else if (unescape) {
                string.append(escaped());
            } else {
                string.append(c).append(text.charAt(at++));
            }
        }
        throw unexpected("a string has no closing quote");
    }

    private char escaped() throws Mismatch {
        char c = text.charAt(at++);
        int known = "ntrfb\"\\'".indexOf(c);
        String digits = text.substring(at, Math.min(text.length(), at + 4));
        if (known >= 0) {
            return "\n\t\r\f\b\"\\'".charAt(known);
        } else if (c != 'u' || !digits.matches("\\p{XDigit}{4}")) {
            throw unexpected("\\" + c + " is not an escape");
        }
        at += 4;
        return (char) Integer.parseInt(digits, 16);
    }

    private JsonNode character() throws Mismatch {
        String name = at < text.length() ? text.charAt(at++) + word() : "";
        if (name.matches("u\\p{XDigit}{4}")) {
            return NODES.stringNode(Character.toString(Integer.parseInt(name.substring(1), 16)));
        } else if (name.length() != 1 && !CHARACTERS.containsKey(name)) {
            throw unexpected("\\" + name + " is not a character");
        }
        return NODES.stringNode(CHARACTERS.getOrDefault(name, name));
    }

    private String word() {
        int from = at;
        while (at < text.length() && !Character.isWhitespace(text.charAt(at)) && ",;()[]{}\"\\".indexOf(text.charAt(at)) < 0) {
            at++;
        }
        return text.substring(from, at);
    }

    private static JsonNode atom(String word) throws Mismatch {
        int afterSign = word.length() > 1 && "+-".indexOf(word.charAt(0)) >= 0 ? 1 : 0;
        if (Character.isDigit(word.charAt(afterSign))) {
            return number(word);
        }
        return switch (word) {
            case "nil" -> NODES.nullNode();
            case "true", "false" -> NODES.booleanNode(word.equals("true"));
            case ":" -> throw unexpected("a keyword has no name");
            default -> NODES.stringNode(word.substring(word.startsWith(":") ? 1 : 0));
        };
    }

    private static JsonNode number(String word) throws Mismatch {
        if (word.length() > InputLimits.DIGITS) {
            throw new Mismatch("a number of more than " + InputLimits.DIGITS + " digits", "no more than that");
        }
        Matcher number = INTEGER.matcher(word);
        if (number.matches()) {
            return JsonTrees.integer(new BigInteger(number.group(1)));
        } else if (number.usePattern(HEXADECIMAL).matches()) {
            return JsonTrees.integer(new BigInteger(number.group(1) + number.group(2), 16));
        } else if (number.usePattern(RATIO).matches()) {
            return NODES.numberNode(Double.parseDouble(number.group(1)) / Double.parseDouble(number.group(2)));
        } else if (number.usePattern(DECIMAL).matches()) {
            return NODES.numberNode(Double.parseDouble(number.group(1)));
        }
        throw unexpected(word + " is not a number");
    }

    private static Mismatch unexpected(String why) {
        return new Mismatch("no EDN (" + Printable.line(why, 80) + ")", "an EDN map for each event");
    }
}
