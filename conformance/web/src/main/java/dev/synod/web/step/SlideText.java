package dev.synod.web.step;

import dev.synod.engine.value.Atom;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.Order;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.runtime.values.RecordShape;
import dev.synod.trace.Printable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * Writes values as briefly as a slide needs them: without quotation marks, and messages with or without the names of their fields.
 *
 * @param nothing the value that stands for null, if there is one
 */
@NullMarked
record SlideText(@Nullable Value nothing) {
    private static final int MOST_PARTS = 24;
    private static final int LONGEST = 240;
    private static final Pattern FIELD = Pattern.compile("\\{([\\w.,]+)(?:\\|(\\w+))?}");

    static String name(Value node) {
        return node instanceof Atom atom ? atom.text() : ValueText.brief(node);
    }

    /** Returns the values of a function by the names of its arguments; none for any other value. */
    static Map<String, Value> entries(@Nullable Value value) {
        Map<String, Value> entries = new LinkedHashMap<>();
        if (value instanceof FunctionValue function && function.domain().isEnumerable()) {
            Order.sorted(function.keys()).forEach(key -> entries.put(name(key), function.apply(key)));
        }
        return entries;
    }

    String of(Value value) {
        if (value.equals(nothing)) {
            return "\u2013";
        } else if (value instanceof TupleValue tuple) {
            return joined(Arrays.stream(tuple.values()).map(this::of), "[", "]");
        } else if (value instanceof SetValue set && set.bound() <= MOST_PARTS) {
            return joined(Order.sorted(set).stream().map(this::of), "{", "}");
        } else if (value instanceof FunctionValue function && function.domain().isEnumerable()) {
            return joined(entries(value).entrySet().stream().map(entry -> entry.getKey() + ": " + of(entry.getValue())), "(", ")");
        }
        return name(value);
    }

    /** Returns whether a value can be a slot of a log: a record, or null for an empty one. */
    boolean isEntry(Value value) {
        return value.equals(nothing) || !(value instanceof TupleValue) && !entries(value).isEmpty();
    }

    @Nullable ObjectNode entry(Value now, @Nullable Value before) {
        ObjectNode entry = JsonNodeFactory.instance.objectNode().put("changed", !now.equals(before));
        entries(now).forEach((name, field) -> entry.withObject("/fields").put(name, of(field)));
        return now.equals(nothing) ? null : entry;
    }

    /** Returns a message as its type and the values of its fields, in the order of their declaration. */
    String message(Record message, Value value, boolean named) {
        Map<String, Value> fields = entries(value);
        List<String> parts = RecordShape.of(message.getClass()).names().stream().filter(fields::containsKey)
                .map(name -> (named ? name + ": " : "") + of(Objects.requireNonNull(fields.get(name)))).toList();
        return message.getClass().getSimpleName() + (parts.isEmpty() ? "" : joined(parts.stream(), "(", ")"));
    }

    /**
     * Returns a template with the value of a field for each {@code {path.to.field}}. Several paths with commas between them give a
     * tuple, which is a dash if a part is null, or else the word after a bar. A placeholder that names no field stays as it is.
     */
    String filled(String template, Value record, boolean named) {
        return FIELD.matcher(template).replaceAll(match -> {
            List<Value> parts = new ArrayList<>();
            List<String> texts = new ArrayList<>();
            // A placeholder that is part of a word, such as the message's name, gets no name of its own.
            boolean isField = match.start() > 0 && !Character.isLetterOrDigit(template.charAt(match.start() - 1));
            for (String path : match.group(1).split(",", -1)) {
                List<Value> found = at(record, path);
                if (found.isEmpty()) {
                    return Matcher.quoteReplacement(match.group());
                }
                parts.addAll(found);
                String name = named && isField ? path.substring(path.lastIndexOf('.') + 1) + ": " : "";
                found.forEach(part -> texts.add(name + of(part)));
            }
            if (match.group(1).contains(",") && nothing != null && parts.contains(nothing)) {
                String whole = named && isField ? match.group(1).split("[.,]", -1)[0] + ": " : "";
                return whole + Objects.requireNonNullElse(match.group(2), of(nothing));
            }
            return Matcher.quoteReplacement(texts.size() == 1 ? texts.get(0) : joined(texts.stream(), "(", ")"));
        });
    }

    /** Returns the values at a path. One that leads through a set continues in each element. Null and the empty set give null. */
    private List<Value> at(Value record, String path) {
        Stream<Value> values = Stream.of(record);
        for (String field : path.split("\\.", -1)) {
            values = values.flatMap(this::elements)
                    .flatMap(value -> Stream.ofNullable(value.equals(nothing) ? value : entries(value).get(field)));
        }
        return values.toList();
    }

    private Stream<Value> elements(Value value) {
        if (value instanceof SetValue set) {
            return set.isEmpty() ? Stream.ofNullable(nothing) : Order.sorted(set).stream();
        }
        return Stream.of(value);
    }

    private static String joined(Stream<String> parts, String open, String close) {
        return Printable.line(parts.limit(LONGEST).collect(Collectors.joining(", ", open, close)), LONGEST);
    }
}
