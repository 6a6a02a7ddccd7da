package dev.synod.trace.reader.history;

import dev.synod.trace.reader.syntax.JsonTrees;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.NullNode;

/** An invocation or a completion, with its line. */
@NullMarked
public record Entry(JsonNode json, long line) {
    /** Returns the name of its process. */
    public String process() {
        return JsonTrees.text(json.path("process"));
    }

    /** Returns the name of its function. */
    public String function() {
        return JsonTrees.text(json.path("f"));
    }

    /** Returns its value; JSON's null if it has none. */
    public JsonNode value() {
        return json.has("value") ? json.get("value") : NullNode.getInstance();
    }

    /** Returns whether its type is the given one: invoke, ok, fail or info. */
    public boolean is(String type) {
        return JsonTrees.text(json.path("type")).equals(type);
    }
}
