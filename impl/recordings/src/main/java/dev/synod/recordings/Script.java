package dev.synod.recordings;

import dev.synod.files.Json;
import java.util.ArrayList;
import java.util.List;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * A run that is written by hand, for {@link Recordings#written}. Its events have no states, so that nothing but the guards of the
 * specification can tell whether they are allowed. Texts are JSON with single quotes.
 *
 * <p>Each method returns another script, so that several can begin with the same one.
 *
 * @param <S> the algorithm's own scripts, with what is done in them often
 */
public abstract class Script<S extends Script<S>> {
    private static final ObjectMapper JSON = Json.MAPPER;

    private final List<String> replicas;
    private final List<String> events;

    /**
     * Creates a run with these events.
     *
     * @param replicas two at least, to one of which a traitor speaks
     */
    protected Script(List<String> replicas, List<String> events) {
        this.replicas = List.copyOf(replicas);
        this.events = List.copyOf(events);
    }

    /** Returns a run with these events. */
    protected abstract S of(List<String> all);

    /** Appends a step of a node; the arguments begin with a comma if there are any besides {@code p}. */
    private S step(String node, String action, String arguments) {
        List<String> all = new ArrayList<>(events);
        all.add("{'node': '%s', 'action': '%s', 'args': {'p': '%s'%s}}".formatted(node, action, node, arguments));
        return of(all);
    }

    /** Appends a step of a node that has no argument but {@code p}. */
    public final S does(String node, String action) {
        return step(node, action, "");
    }

    /** Appends a step of a node for the message {@code m}. */
    public final S does(String node, String action, String message) {
        return does(node, action, "m", message);
    }

    /** Appends a step of a node that has one more argument. */
    public final S does(String node, String action, String argument, String value) {
        return step(node, action, ", '" + argument + "': " + value);
    }

    /** Appends a step of a node for the message {@code m} from another, {@code q}. */
    public final S receives(String node, String from, String action, String message) {
        return step(node, action, ", 'q': '" + from + "', 'm': " + message);
    }

    /** Appends a step of each of the nodes for the message {@code m}, in this order. */
    public final S each(List<String> nodes, String action, String message) {
        S script = of(events);
        for (String node : nodes) {
            script = script.does(node, action, message);
        }
        return script;
    }

    /** Appends treason: the node says these messages to another. Where the network keeps all messages, all can hear them. */
    public final S betrays(String node, String... messages) {
        String to = replicas.get(replicas.get(0).equals(node) ? 1 : 0);
        return step(node, "Betray", ", 'said': {'#map': [['" + to + "', " + set(messages) + "]]}");
    }

    /** Returns a set of values. */
    public static String set(String... elements) {
        return "{'#set': [" + String.join(", ", elements) + "]}";
    }

    /** Returns the events as lines of a trace. */
    final List<ObjectNode> lines() throws JacksonException {
        List<ObjectNode> lines = new ArrayList<>();
        for (String event : events) {
            lines.add(JSON.createObjectNode().put("n", lines.size() + 1).setAll((ObjectNode) JSON.readTree(event.replace('\'', '"'))));
        }
        return lines;
    }
}
