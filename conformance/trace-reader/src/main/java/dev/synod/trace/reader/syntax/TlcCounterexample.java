package dev.synod.trace.reader.syntax;

import dev.synod.trace.Printable;
import dev.synod.trace.TraceFormatException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Converts the counterexamples that TLC prints, and those of {@code -dumpTrace json}, to the Informal Trace Format. */
@NullMarked
public final class TlcCounterexample {
    /** The key of a state's {@code #meta} that holds its line. */
    public static final String LINE = "synod-line";
    /** The key of the file's {@code #meta} that says that its JSON does not show the types of values. */
    public static final String UNTYPED = "synod-untyped";
    /** The key of the file's {@code #meta} that says that TLC wrote the states. */
    public static final String FROM_TLC = "synod-tlc";

    private static final Pattern STATE = Pattern.compile(
            "(?:State )?(\\d{1,9}): <.*|STATE_(\\d{1,9}) ==\\s*+|Error: .* by the initial state:.*|.* is violated by the initial state:");
    private static final Pattern LOOP = Pattern.compile("(?:State )?(?:(\\d{1,9}): )?Back to state:? ?(\\d{1,9})?\\b.*");
    private static final Pattern STUTTERING = Pattern.compile("(?:State )?\\d{1,9}: Stuttering\\s*+");
    private static final Pattern BODY = Pattern.compile("/\\\\ .*|\\s.*\\S.*|\\w++ = .*");

    private TlcCounterexample() {}

    /** Returns whether a text has a state as TLC prints it. */
    public static boolean isIn(String text) {
        return text.lines().anyMatch(line -> STATE.matcher(line).matches());
    }

    /** Returns whether JSON is what {@code -dumpTrace json} writes. */
    public static boolean isDump(JsonNode root) {
        return root.has("counterexample") || root.path("state").isArray() && root.has("action");
    }

    /** Reads TLC's output, with or without {@code -tool}, or a behaviour that it wrote in simulation mode. */
    public static JsonNode ofText(String text, String name) {
        List<String> lines = text.lines().toList();
        ObjectNode root = JsonTrees.NODES.objectNode();
        root.putObject("#meta").put(FROM_TLC, true);
        ArrayNode states = root.putArray("states");
        for (int i = 0; i < lines.size(); i++) {
            Matcher loop = LOOP.matcher(lines.get(i));
            Matcher header = STATE.matcher(lines.get(i));
            if (loop.matches() && (loop.group(1) != null || loop.group(2) != null)) {
                root.put("loop", Integer.parseInt(loop.group(2) != null ? loop.group(2) : loop.group(1)) - 1);
            } else if (STUTTERING.matcher(lines.get(i)).matches()) {
                root.put("loop", states.size() - 1);
            } else if (header.matches()) {
                int number = Integer.parseInt(header.group(1) != null ? header.group(1) : header.group(2) != null ? header.group(2) : "1");
                if (number != states.size() + 1) {
                    throw new TraceFormatException(name, i + 1, 0, number == 1 ? "a second behaviour" : "state " + number,
                            "state " + (states.size() + 1), "Keep one whole behaviour in the file");
                }
                states.add(state(lines, i, name));
            }
        }
        return withVariables(root, name);
    }

    private static JsonNode state(List<String> lines, int header, String name) {
        int end = header + 1;
        while (end < lines.size() && BODY.matcher(lines.get(end)).matches()) {
            end++;
        }
        try {
            ObjectNode state = TlaLiterals.equations(String.join("\n", lines.subList(header + 1, end)));
            state.putObject("#meta").put(LINE, header + 1);
            return state;
        } catch (Mismatch e) {
            throw new TraceFormatException(name, header + 1, 0, e.found(), e.expected(), "The state must give each variable's value");
        }
    }

    /** Reads a dump, whose states are pairs of a number and a record, in any order. */
    public static JsonNode ofDump(JsonNode dump, String name) {
        JsonNode graph = dump.has("counterexample") ? dump.get("counterexample") : dump;
        JsonNode[] ordered = new JsonNode[graph.path("state").size()];
        for (JsonNode pair : graph.path("state")) {
            int number = pair.path(0).asInt(0);
            if (number < 1 || number > ordered.length || ordered[number - 1] != null || !pair.path(1).isObject()) {
                throw new TraceFormatException(name, 1, 0, Printable.line(pair.toString(), 60), "[number, state], numbered from 1",
                        "Write the file again with -dumpTrace json");
            }
            ordered[number - 1] = pair.get(1);
        }
        ObjectNode root = JsonTrees.NODES.objectNode();
        root.putObject("#meta").put(FROM_TLC, true).put(UNTYPED, true);
        root.putArray("states").addAll(Arrays.asList(ordered));
        for (JsonNode edge : graph.path("action")) {
            if (edge.at("/0/0").asInt(0) == ordered.length && edge.at("/2/0").asInt(0) <= ordered.length) {
                root.put("loop", edge.at("/2/0").asInt(0) - 1);
            }
        }
        return withVariables(root, name);
    }

    private static JsonNode withVariables(ObjectNode root, String name) {
        if (root.path("states").isEmpty()) {
            throw new TraceFormatException(name, 1, 0, "no state", "a behaviour", "Name a file with a counterexample");
        }
        ArrayNode variables = root.putArray("vars");
        root.path("states").path(0).properties().stream().map(Map.Entry::getKey).filter(key -> !key.equals("#meta"))
                .forEach(variables::add);
        return root;
    }
}
