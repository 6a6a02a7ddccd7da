package dev.synod.trace.reader.history;

import dev.synod.trace.Printable;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.syntax.JsonTrees;
import dev.synod.trace.reader.syntax.Records;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;

/**
 * The calls of a history, in the order of their starts.
 *
 * @param skipped how many lines of each kind are no calls
 * @param notes   what else the user should know about how it was read
 */
@NullMarked
public record Operations(String name, List<Call> calls, Map<String, Long> skipped, List<String> notes, boolean cutShort) {
    private static final Set<String> TYPES = Set.of("invoke", "ok", "fail", "info");
    private static final Set<String> KNOWN = Set.of("process", "type", "f", "key", "value", "time", "index");

    /** Reads and closes the records of a history, or throws a {@link TraceFormatException}. */
    public static Operations read(Records records, String name) {
        List<Entry> entries = new ArrayList<>();
        Map<String, Long> skipped = new LinkedHashMap<>();
        Set<String> ignored = new TreeSet<>();
        try (records) {
            for (JsonNode json = records.next(); json != null; json = records.next()) {
                Entry entry = new Entry(json, records.line());
                if (json.isString() || entry.process().equals("nemesis")) {
                    skipped.merge(json.isString() ? "other text" : "of the nemesis", 1L, Long::sum);
                } else if (json.path("process").isValueNode() && json.path("f").isString()
                    && TYPES.contains(JsonTrees.text(json.path("type")))) {
                    json.propertyNames().forEach(ignored::add);
                    entries.add(entry);
                } else {
                    throw new TraceFormatException(name, entry.line(), 0, Printable.line(json.toString(), 80),
                            "an operation with process, f, and the type invoke, ok, fail or info",
                            "Correct the line. A log of other events is read by a mapping (--mapping)");
                }
            }
            List<String> notes = new ArrayList<>(records.notes());
            ignored.removeAll(KNOWN);
            MisnamedFields.refuse(entries, ignored, name);
            List<Call> calls = RealTime.ordered(paired(entries, name), name, notes::add);
            if (!ignored.isEmpty()) {
                notes.add("ignored the fields " + Printable.line(String.join(", ", ignored), 200)
                        + "; arguments and results belong in value");
            }
            return new Operations(name, calls, skipped, notes, records.cutShort());
        }
    }

    private static List<Call> paired(List<Entry> entries, String name) {
        List<Call> calls = new ArrayList<>();
        Map<String, Integer> open = new HashMap<>();
        for (int position = 0; position < entries.size(); position++) {
            Entry entry = entries.get(position);
            if (entry.is("invoke")) {
                if (open.put(entry.process(), calls.size()) != null) {
                    throw new TraceFormatException(name, entry.line(), 0, "a call of process " + entry.process()
                            + ", whose last call has not returned", "one call at a time", "Log info for a call whose outcome is unknown");
                }
                calls.add(new Call(entry, null, position, Long.MAX_VALUE));
                continue;
            }
            Integer index = open.remove(entry.process());
            if (index == null || !completes(entry, calls.get(index).invocation())) {
                throw new TraceFormatException(name, entry.line(), 0, "a completion of " + entry.function() + " by process "
                        + entry.process(), "the same call before it", "The history has lost lines; record it again");
            }
            Call call = calls.get(index);
            calls.set(index, new Call(call.invocation(), entry, call.start(), entry.is("ok") ? position : Long.MAX_VALUE));
        }
        return calls;
    }

    private static boolean completes(Entry completion, Entry invocation) {
        return completion.function().equals(invocation.function())
                && (!completion.json().has("key") || completion.json().get("key").equals(invocation.json().get("key")));
    }
}
