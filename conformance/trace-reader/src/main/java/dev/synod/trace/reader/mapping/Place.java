package dev.synod.trace.reader.mapping;

import dev.synod.trace.reader.syntax.Pointers;
import dev.synod.trace.reader.syntax.ValueType;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.MissingNode;

/** Where something stands in a record: at a pointer, or else it is the same fixed value in all records. */
@NullMarked
public record Place(@Nullable JsonPointer at, @Nullable JsonNode is, ValueType type, boolean optional) {
    /** Returns what a record has at this place; a missing node if it has nothing. */
    JsonNode in(JsonNode record) {
        return at != null ? Pointers.at(record, at) : is != null ? is : MissingNode.getInstance();
    }
}
