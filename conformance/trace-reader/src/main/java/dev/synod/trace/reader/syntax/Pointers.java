package dev.synod.trace.reader.syntax;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.MissingNode;

/**
 * JSON pointers that can also select the elements of an array by their content. In the place of an index, {@code [a=1,b.c=x]} is the
 * element with these fields, {@code first[...]} and {@code last[...]} choose among several, and {@code *} or {@code *[...]} takes all.
 */
@NullMarked
public final class Pointers {
    private static final Pattern SELECTOR = Pattern.compile("\\*|(\\*|first|last|)\\[(.+)]");
    private static final Map<String, Optional<Selector>> PARSED = new ConcurrentHashMap<>();

    /** Thrown where a pointer asks for one element and different ones match. */
    public static final class Ambiguous extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Ambiguous(String selector) {
            super("several elements that match " + selector);
        }
    }

    /** A field that an element must have, with its text unless that is null. */
    private record Test(JsonPointer field, @Nullable String text) {
        static Test of(String test) {
            String[] sides = test.split("=", 2);
            return new Test(JsonPointer.compile("/" + sides[0].strip().replace('.', '/')), sides.length == 1 ? null : sides[1].strip());
        }

        boolean holds(JsonNode element) {
            JsonNode found = element.at(field);
            return text == null ? !found.isMissingNode() : found.isValueNode() && JsonTrees.text(found).equals(text);
        }
    }

    private record Selector(String which, List<Test> tests) {}

    private Pointers() {}

    private static Optional<Selector> selector(String segment) {
        return PARSED.computeIfAbsent(segment, key -> {
            Matcher parts = SELECTOR.matcher(key);
            if (!parts.matches()) {
                return Optional.empty();
            }
            return Optional.of(key.equals("*") ? new Selector("*", List.of())
                    : new Selector(parts.group(1), Stream.of(parts.group(2).split(",")).map(Test::of).toList()));
        });
    }

    /** Returns the indices that a segment of a pointer selects in an array; none if it is no selector. */
    public static List<Integer> selected(JsonNode array, String segment) {
        Selector selector = selector(segment).orElse(null);
        if (selector == null) {
            return List.of();
        }
        List<Integer> all = IntStream.range(0, array.size())
                .filter(i -> selector.tests().stream().allMatch(test -> test.holds(array.get(i)))).boxed().toList();
        if (all.size() > 1 && selector.which().equals("first")) {
            return all.subList(0, 1);
        }
        return all.size() > 1 && selector.which().equals("last") ? all.subList(all.size() - 1, all.size()) : all;
    }

    /** Returns the fields of an element that a selector looks at. */
    public static List<JsonPointer> tested(String segment) {
        return selector(segment).stream().flatMap(selector -> selector.tests().stream()).map(Test::field).toList();
    }

    /** Returns what a record has at a pointer; a missing node if it has nothing. What {@code *} selects is an array. */
    public static JsonNode at(JsonNode record, JsonPointer pointer) {
        JsonNode node = record;
        for (JsonPointer rest = pointer; !rest.matches(); rest = rest.tail()) {
            if (node.isArray() && !rest.mayMatchElement()) {
                return select(node, rest);
            }
            node = node.isArray() ? node.path(rest.getMatchingIndex()) : node.path(rest.getMatchingProperty());
        }
        return node;
    }

    private static JsonNode select(JsonNode array, JsonPointer pointer) {
        String segment = pointer.getMatchingProperty();
        List<JsonNode> found = selected(array, segment).stream().map(i -> at(array.get(i), pointer.tail())).toList();
        if (segment.startsWith("*") && selector(segment).isPresent()) {
            return JsonTrees.NODES.arrayNode().addAll(found.stream().filter(node -> !node.isMissingNode()).toList());
        } else if (found.stream().distinct().count() > 1) {
            throw new Ambiguous(segment);
        }
        return found.isEmpty() ? MissingNode.getInstance() : found.get(0);
    }

    /** Returns whether a pointer may select all elements of an array. Its value is then an array, even if nothing matches. */
    public static boolean hasWildcard(JsonPointer pointer) {
        return pointer.toString().contains("/*");
    }

    /** Reports each value at which a pointer ends too early, with the field that it lacks. That may be one which a selector tests. */
    public static void deadEnds(JsonNode node, JsonPointer pointer, BiConsumer<JsonNode, String> lacks) {
        if (pointer.matches()) {
            return;
        }
        String segment = pointer.getMatchingProperty();
        if (node.isArray() && selector(segment).isPresent()) {
            tested(segment).stream().filter(field -> node.valueStream().allMatch(element -> element.at(field).isMissingNode()))
                    .forEach(field -> node.forEach(element -> deadEnds(element, field, lacks)));
            selected(node, segment).forEach(i -> deadEnds(node.get(i), pointer.tail(), lacks));
            return;
        }
        JsonNode next = node.isArray() ? node.path(pointer.getMatchingIndex()) : node.path(segment);
        if (next.isMissingNode()) {
            lacks.accept(node, segment);
        } else {
            deadEnds(next, pointer.tail(), lacks);
        }
    }

    /** Returns the plain pointers of everything that a pointer selects in a record. */
    public static List<JsonPointer> expanded(JsonNode record, JsonPointer pointer) {
        List<JsonPointer> found = new ArrayList<>();
        expand(record, JsonPointer.empty(), pointer, found);
        return found;
    }

    private static void expand(JsonNode node, JsonPointer here, JsonPointer rest, List<JsonPointer> found) {
        if (node.isMissingNode()) {
            return;
        } else if (rest.matches()) {
            found.add(here);
        } else if (!node.isArray()) {
            expand(node.path(rest.getMatchingProperty()), here.appendProperty(rest.getMatchingProperty()), rest.tail(), found);
        } else {
            for (int i : rest.mayMatchElement() ? List.of(rest.getMatchingIndex()) : selected(node, rest.getMatchingProperty())) {
                expand(node.path(i), here.appendProperty(Integer.toString(i)), rest.tail(), found);
            }
        }
    }
}
