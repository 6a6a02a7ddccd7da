package dev.synod.tlc.report;

import dev.synod.tlc.result.State;
import dev.synod.tlc.result.TlaValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Describes what a step changed, down to single elements of functions, records and sets. */
@NullMarked
final class StateChanges {
    /** A value with more changed parts than this is shown whole. */
    private static final int MOST_PARTS = 4;

    private StateChanges() {
    }

    /** Returns one line for each change, such as {@code pc[p1] = "cs"} or {@code msgs gains 3}. */
    static List<String> of(State before, State after) {
        List<String> lines = new ArrayList<>();
        after.variables().forEach((name, value) -> lines.addAll(changes(name, before.variables().get(name), value)));
        return lines;
    }

    private static List<String> changes(String path, @Nullable TlaValue before, TlaValue after) {
        if (after.equals(before)) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        Map<String, TlaValue> old = parts(before);
        Map<String, TlaValue> now = parts(after);
        if (before instanceof TlaValue.SetOf from && after instanceof TlaValue.SetOf to) {
            difference(lines, path + " gains ", to, from);
            difference(lines, path + " loses ", from, to);
            return lines;
        } else if (!now.isEmpty() && now.keySet().equals(old.keySet())) {
            now.forEach((selector, value) -> lines.addAll(changes(path + selector, old.get(selector), value)));
            if (lines.size() <= MOST_PARTS) {
                return lines;
            }
        }
        return List.of(path + " = " + after);
    }

    private static void difference(List<String> lines, String label, TlaValue.SetOf of, TlaValue.SetOf without) {
        Set<TlaValue> others = new HashSet<>(without.elements());
        String elements = of.elements().stream().filter(element -> !others.contains(element)).map(TlaValue::toString)
                .collect(Collectors.joining(", "));
        if (!elements.isEmpty()) {
            lines.add(label + elements);
        }
    }

    /** Returns the parts of a function, record or tuple, by the text that selects each. */
    private static Map<String, TlaValue> parts(@Nullable TlaValue value) {
        Map<String, TlaValue> parts = new LinkedHashMap<>();
        if (value instanceof TlaValue.Rec record) {
            record.fields().forEach((field, part) -> parts.put("." + field, part));
        } else if (value instanceof TlaValue.Function function) {
            function.entries().forEach((argument, part) -> parts.put("[" + argument + "]", part));
        } else if (value instanceof TlaValue.Tuple tuple) {
            tuple.elements().forEach(part -> parts.put("[" + (parts.size() + 1) + "]", part));
        }
        return parts;
    }
}
