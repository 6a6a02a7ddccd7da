package dev.synod.trace.reader.mapping;

import dev.synod.trace.reader.syntax.JsonTrees;
import dev.synod.trace.reader.syntax.LogSample;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/** Collects the fields that a draft does not check, in all lines or in those of some actions. */
@NullMarked
public final class UncheckedFields {
    private final @Nullable JsonPointer action;
    private final Set<JsonPointer> checkedSomewhere = new HashSet<>();
    /** For each field, the kinds of lines in which it is not checked. */
    private final Map<JsonPointer, Set<String>> unchecked = new LinkedHashMap<>();

    /** Takes the field that names the action; null if there is none. */
    public UncheckedFields(@Nullable JsonPointer action) {
        this.action = action;
    }

    /** Notes a line with the fields that are checked in it. */
    public void add(JsonNode line, Set<JsonPointer> checked) {
        checkedSomewhere.addAll(checked);
        String kind = action == null || line.at(action).isMissingNode() ? "lines without an action"
                : DraftText.quoted(JsonTrees.text(line.at(action)));
        add(JsonPointer.empty(), line, checked, kind);
    }

    private void add(JsonPointer at, JsonNode value, Set<JsonPointer> checked, String kind) {
        if (checked.contains(at)) {
            return;
        }
        if (at.matches() || LogSample.isGroup(value)) {
            value.properties().forEach(field -> add(at.appendProperty(field.getKey()), field.getValue(), checked, kind));
        } else if (value.isArray() && checked.stream().anyMatch(field -> at.equals(field.head()))) {
            for (int i = 0; i < value.size(); i++) {
                add(at.appendProperty(Integer.toString(i)), value.get(i), checked, kind);
            }
        } else if (!value.isObject() || !value.isEmpty()) {
            unchecked.computeIfAbsent(at, none -> new LinkedHashSet<>()).add(kind);
        }
    }

    /** Returns the fields, each with the lines concerned if it is checked in others. */
    public List<String> list() {
        return unchecked.entrySet().stream().map(field -> field.getKey()
                + (isCheckedSomewhere(field.getKey()) ? " (in " + String.join(", ", field.getValue()) + ")" : "")).toList();
    }

    private boolean isCheckedSomewhere(JsonPointer field) {
        return checkedSomewhere.stream().anyMatch(other -> (field + "/").startsWith(other + "/") || (other + "/").startsWith(field + "/"));
    }
}
