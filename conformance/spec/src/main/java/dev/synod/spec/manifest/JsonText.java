package dev.synod.spec.manifest;

import dev.synod.files.JsonStreams;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import synod.shaded.jackson.core.JsonParser;
import synod.shaded.jackson.core.JsonToken;
import synod.shaded.jackson.core.ObjectReadContext;
import synod.shaded.jackson.core.json.JsonFactory;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.StringNode;

/**
 * The text of a JSON file in which some values are set. Everything else stays as it is, to the last blank: order of keys,
 * layout, numbers as they are written.
 */
public final class JsonText {

    private static final JsonFactory JSON = JsonStreams.builder().build();
    private static final String INDENT = "  ";

    private final String text;
    private final Node root;
    private final TreeMap<Integer, Edit> edits = new TreeMap<>();

    private record Edit(int end, String text) {
    }

    /**
     * A value and where it stands.
     *
     * @param start  where its text begins
     * @param end    behind its text
     * @param fields the fields of an object, in order; empty for others
     * @param items  the items of an array; empty for others
     * @param scalar the text of a string, a number, true or false; null for others
     */
    public record Node(int start, int end, Map<String, Node> fields, List<Node> items, String scalar) {

        /**
         * Returns a field of an object.
         *
         * @param key its key
         * @return the field, if there is one
         */
        public Optional<Node> field(String key) {
            return Optional.ofNullable(fields.get(key));
        }
    }

    /**
     * Reads a text.
     *
     * @param text JSON
     */
    public JsonText(String text) {
        this.text = text;
        try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), text)) {
            parser.nextToken();
            root = node(parser);
        }
    }

    private Node node(JsonParser parser) {
        int start = (int) parser.currentTokenLocation().getCharOffset();
        Map<String, Node> fields = new LinkedHashMap<>();
        List<Node> items = new ArrayList<>();
        String scalar = null;
        if (parser.currentToken() == JsonToken.START_OBJECT) {
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                String key = parser.currentName();
                parser.nextToken();
                fields.put(key, node(parser));
            }
        } else if (parser.currentToken() == JsonToken.START_ARRAY) {
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                items.add(node(parser));
            }
        } else {
            scalar = parser.getString();
        }
        parser.finishToken();
        return new Node(start, (int) parser.currentLocation().getCharOffset(), fields, items, scalar);
    }

    /** Returns the file's only value. */
    public Node root() {
        return root;
    }

    /**
     * Sets a field of an object. A new one comes behind the last of those that are to stand before it, in the object's own
     * layout.
     *
     * @param object the object
     * @param key    the field's key
     * @param json   its value, as JSON
     * @param before the keys that are to stand before it
     * @return whether anything changed
     */
    public boolean set(Node object, String key, String json, List<String> before) {
        Node old = object.fields().get(key);
        if (old != null) {
            if (text.substring(old.start(), old.end()).equals(json)) {
                return false;
            }
            edits.put(old.start(), new Edit(old.end(), json));
            return true;
        }
        Node last = null;
        Node anchor = null;
        for (Map.Entry<String, Node> field : object.fields().entrySet()) {
            last = field.getValue();
            if (before.contains(field.getKey())) {
                anchor = last;
            }
        }
        anchor = anchor == null ? last : anchor;
        int at = anchor == null ? object.start() + 1 : anchor.end();
        String field = '"' + key + "\": " + json;
        Edit same = edits.get(at);
        // What was set first in an empty object has no comma before it.
        String inserted = anchor == null && same == null ? field : "," + gap(object) + field;
        edits.put(at, new Edit(at, (same == null ? "" : same.text()) + inserted));
        return true;
    }

    /** Adds an item at the end of an array, on lines of its own. An array takes one such edit. */
    public void append(Node array, JsonNode item) {
        append(array, array.items(), "", item);
    }

    /** Adds a field at the end of an object, on lines of its own. An object takes one such edit. */
    public void append(Node object, String key, JsonNode value) {
        append(object, List.copyOf(object.fields().values()), StringNode.valueOf(key) + ": ", value);
    }

    private void append(Node container, List<Node> children, String label, JsonNode value) {
        String line = text.substring(text.lastIndexOf('\n', container.start()) + 1, container.start());
        String outer = (text.contains("\r\n") ? "\r\n" : "\n") + line.substring(0, line.length() - line.stripLeading().length());
        String inner = !children.isEmpty() && gap(container).contains("\n") ? gap(container) : outer + INDENT;
        String added = inner + label + written(value, inner);
        if (children.isEmpty()) {
            edits.put(container.start() + 1, new Edit(container.end() - 1, added + outer));
        } else {
            int at = children.get(children.size() - 1).end();
            edits.put(at, new Edit(at, "," + added));
        }
    }

    /** Writes an object with a line for each field, and an array on one line. */
    private static String written(JsonNode value, String lineBreak) {
        List<String> parts = new ArrayList<>();
        if (value.isArray()) {
            value.forEach(item -> parts.add(written(item, lineBreak)));
            return "[" + String.join(", ", parts) + "]";
        }
        String inner = lineBreak + INDENT;
        value.propertyNames().forEach(key -> parts.add(inner + StringNode.valueOf(key) + ": " + written(value.get(key), inner)));
        return parts.isEmpty() ? value.toString() : "{" + String.join(",", parts) + lineBreak + "}";
    }

    /** Returns what stands between two fields of an object: a blank, or a line break and the indentation of its first field. */
    private String gap(Node object) {
        int first = object.start() + 1;
        int end = first;
        while (end < text.length() && Character.isWhitespace(text.charAt(end))) {
            end++;
        }
        String between = text.substring(first, end);
        return between.contains("\n") ? between : " ";
    }

    /** Returns the text with all that was set. */
    public String edited() {
        StringBuilder edited = new StringBuilder();
        int from = 0;
        for (Map.Entry<Integer, Edit> edit : edits.entrySet()) {
            edited.append(text, from, edit.getKey()).append(edit.getValue().text());
            from = edit.getValue().end();
        }
        return edited.append(text.substring(from)).toString();
    }
}
