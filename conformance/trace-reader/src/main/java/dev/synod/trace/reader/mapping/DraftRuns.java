package dev.synod.trace.reader.mapping;

import dev.synod.trace.reader.syntax.JsonTrees;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/** Finds the fields that may tell the objects of a log apart, such as orders or requests, for a draft. */
@NullMarked
public final class DraftRuns {
    private static final int MOST = 3;

    private DraftRuns() {}

    /**
     * Returns the fields and pairs of fields that divide some lines into groups which nearly all begin with the same action. The finest
     * division comes first.
     */
    public static List<List<JsonPointer>> ids(List<JsonNode> lines, JsonPointer action, List<JsonPointer> fields) {
        Map<List<JsonPointer>, Integer> groups = new LinkedHashMap<>();
        fields.forEach(field -> groups.put(List.of(field), groups(lines, action, List.of(field))));
        List<JsonPointer> single = fields.stream().filter(field -> groups.getOrDefault(List.of(field), 0) > 1).limit(2L * MOST).toList();
        int finest = groups.values().stream().max(Integer::compare).orElse(0);
        for (int i = 0; i < single.size(); i++) {
            for (JsonPointer second : single.subList(i + 1, single.size())) {
                List<JsonPointer> pair = List.of(single.get(i), second);
                int count = groups(lines, action, pair);
                groups.put(pair, count > finest ? count : 0);
            }
        }
        return groups.entrySet().stream().filter(e -> e.getValue() > 1).sorted(Comparator.comparingInt(e -> -e.getValue())).limit(MOST)
                .map(Map.Entry::getKey).toList();
    }

    /** Returns the number of groups; 0 if they do not look like runs. */
    private static int groups(List<JsonNode> lines, JsonPointer action, List<JsonPointer> id) {
        Map<List<JsonNode>, String> first = new HashMap<>();
        lines.forEach(line -> first.putIfAbsent(id.stream().map(line::at).toList(), JsonTrees.text(line.at(action))));
        long alike = first.values().stream().collect(Collectors.groupingBy(name -> name, Collectors.counting())).values().stream()
                .max(Long::compare).orElse(0L);
        return first.size() < lines.size() && 10 * alike >= 9L * first.size() ? first.size() : 0;
    }
}
