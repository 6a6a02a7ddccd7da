package dev.synod.trace.reader.syntax;

import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.BooleanNode;
import synod.shaded.jackson.databind.node.ObjectNode;
import synod.shaded.jackson.databind.node.StringNode;

/** Parses a line of {@code key=value key="quoted value"} pairs. */
@NullMarked
final class Logfmt {
    private static final Pattern FIRST_KEY = Pattern.compile("(?<!\\S)[\\w.@/-]++=");

    private Logfmt() {}

    /** Returns where the first pair of a line starts; -1 if it has none. */
    static int start(String line) {
        Matcher key = FIRST_KEY.matcher(line);
        return key.find() ? key.start() : -1;
    }

    /**
     * Returns the pairs. A key without a value is true.
     *
     * @param repeated receives the place of each key that has two different values; the last one counts
     */
    static ObjectNode pairs(String line, Consumer<JsonPointer> repeated) throws Mismatch {
        ObjectNode pairs = JsonTrees.NODES.objectNode();
        int at = 0;
        while (at < line.length()) {
            if (Character.isWhitespace(line.charAt(at))) {
                at++;
                continue;
            }
            int end = wordEnd(line, at, true);
            String key = line.substring(at, end);
            JsonNode value = BooleanNode.TRUE;
            if (line.startsWith("=\"", end)) {
                at = end + 1;
                end = quoteEnd(line, at);
                value = unquoted(line.substring(at, end));
            } else if (line.startsWith("=", end)) {
                at = end + 1;
                end = wordEnd(line, at, false);
                value = new BareWord(line.substring(at, end));
            }
            JsonNode earlier = pairs.replace(key, value);
            if (earlier != null && !earlier.equals(value)) {
                repeated.accept(JsonPointer.empty().appendProperty(key));
            }
            at = end;
        }
        return pairs;
    }

    private static int wordEnd(String line, int from, boolean key) {
        int end = from;
        while (end < line.length() && !Character.isWhitespace(line.charAt(end)) && !(key && line.charAt(end) == '=')) {
            end++;
        }
        return end;
    }

    private static int quoteEnd(String line, int quote) throws Mismatch {
        for (int i = quote + 1; i < line.length(); i += line.charAt(i) == '\\' ? 2 : 1) {
            if (line.charAt(i) == '"') {
                return i + 1;
            }
        }
        throw new Mismatch("a quote that is not closed", "key=value or key=\"value\"");
    }

    /** Most writers escape as JSON does; of any other only the escaped quotes and backslashes are decoded. */
    private static JsonNode unquoted(String quoted) {
        byte[] bytes = quoted.getBytes(StandardCharsets.UTF_8);
        try {
            return JsonTrees.read(bytes, 0, bytes.length, place -> { });
        } catch (JacksonException e) {
            return new StringNode(quoted.substring(1, quoted.length() - 1).replaceAll("\\\\([\"\\\\])", "$1"));
        }
    }
}
