package dev.synod.trace.reader.syntax;

import dev.synod.trace.TraceFormatException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Unfolds batches: each element of the arrays at a pointer is a record, with the line on which it starts. */
@NullMarked
final class NestedRecords implements Records {
    /** The key under which a record has what the mapping reads of the object around it. */
    private static final String OUTER = "..";

    private final Records batches;
    private final String name;
    private final JsonPointer elements;
    private final List<JsonPointer> outerFields;
    private final Deque<Element> pending = new ArrayDeque<>();
    /** The objects around the current place, innermost last. */
    private final List<JsonNode> around = new ArrayList<>();
    private @Nullable String lacking;
    /** The element that was returned last; null if something else has been read since. */
    private @Nullable Element current;

    private record Element(JsonNode record, long line) {}

    NestedRecords(Records batches, String name, JsonPointer elements, LogSyntax syntax) {
        this.batches = batches;
        this.name = name;
        this.elements = elements;
        outerFields = syntax.read().stream().filter(pointer -> OUTER.equals(pointer.getMatchingProperty())).toList();
    }

    @Override
    public @Nullable JsonNode next() {
        current = null;
        while (pending.isEmpty()) {
            JsonNode batch = batches.next();
            if (batch == null || !batch.has(elements.getMatchingProperty())) {
                // The mapping must read or skip a line that is no batch.
                return batch;
            }
            around.clear();
            unfold(batch, elements, "");
        }
        current = pending.remove();
        return current.record();
    }

    private void unfold(JsonNode node, JsonPointer rest, String here) {
        boolean all = "*".equals(rest.getMatchingProperty());
        if (node.isMissingNode() || node.isNull()) {
            // Protocol buffers omit an empty array, but the key may also be misspelt.
            lacking = lacking != null ? lacking : name + ":" + line() + " has nothing at " + here + "; such places give no records";
        } else if (all ? !node.isArray() : !node.isObject()) {
            throw new TraceFormatException(name, line(), 0, "a JSON " + node.getNodeType().name().toLowerCase(Locale.ROOT) + " at " + here,
                    all ? "an array" : "an object", "Correct \"records\" in the mapping: it needs a * for each array");
        } else if (all) {
            for (int i = 0; i < node.size(); i++) {
                unfold(node.get(i), rest.tail(), here + "/" + i);
            }
        } else if (rest.matches()) {
            ObjectNode record = JsonTrees.NODES.objectNode().setAll((ObjectNode) node);
            outerFields.forEach(field -> copyOuter(field, record, around.size()));
            pending.add(new Element(record, batches.lineOf(node)));
        } else {
            around.add(node);
            unfold(node.path(rest.getMatchingProperty()), rest.tail(), here + "/" + rest.getMatchingProperty());
            around.remove(around.size() - 1);
        }
    }

    /** Copies the field of an enclosing object to which a pointer leads. */
    private void copyOuter(JsonPointer field, ObjectNode target, int level) {
        String key = field.getMatchingProperty();
        if (OUTER.equals(key) && level > 0) {
            copyOuter(field.tail(), target.get(OUTER) instanceof ObjectNode outer ? outer : target.putObject(OUTER), level - 1);
        } else if (!field.matches() && around.get(level).has(key)) {
            target.set(key, around.get(level).get(key).deepCopy());
        }
    }

    @Override
    public long line() {
        return current == null ? batches.line() : current.line();
    }

    @Override
    public boolean cutShort() {
        return batches.cutShort();
    }

    @Override
    public boolean isWhole() {
        return batches.isWhole();
    }

    @Override
    public List<String> notes() {
        List<String> notes = new ArrayList<>(batches.notes());
        if (lacking != null) {
            notes.add(lacking);
        }
        return notes;
    }

    @Override
    public void close() {
        batches.close();
    }
}
