package dev.synod.trace.reader.syntax;

import dev.synod.trace.TraceFormatException;
import java.util.Iterator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.StringNode;

/** Reads a history as Jepsen logs it: the process, the type, the function and the value, separated by white space. */
@NullMarked
public final class JepsenLines implements Records {
    private static final Pattern OPERATION = Pattern.compile(
            "(?:^|jepsen\\.(?:util|print)\\s++-?\\s*+|jepsen\\.(?:util|print):\\s++)(\\d++|:nemesis)\\s++(:(?:invoke|ok|fail|info))\\s++"
                    + "(:\\S++)\\s++([^\\t]*+)");

    private final Iterator<String> lines;
    private final String name;
    private long line;

    public JepsenLines(String text, String name) {
        this.lines = text.lines().iterator();
        this.name = name;
    }

    /** Returns whether a text has such a line. */
    public static boolean isIn(String text) {
        return text.lines().anyMatch(line -> OPERATION.matcher(line).find());
    }

    @Override
    public @Nullable JsonNode next() {
        if (!lines.hasNext()) {
            return null;
        }
        line++;
        String text = lines.next();
        Matcher operation = OPERATION.matcher(text);
        if (!operation.find()) {
            return new StringNode(text);
        }
        // Only a call and a successful return have a value that matters.
        boolean valued = !operation.group(1).startsWith(":") && operation.group(2).matches(":invoke|:ok");
        try {
            return new EdnRecords("{:process " + operation.group(1) + " :type " + operation.group(2) + " :f " + operation.group(3)
                    + " :value " + (valued ? operation.group(4) : "nil") + "}", name).next();
        } catch (TraceFormatException e) {
            throw new TraceFormatException(name, line, 0, e.found(), "one EDN value after the function", "Use the run's history.edn");
        }
    }

    @Override
    public long line() {
        return line;
    }
}
