package dev.synod.trace.reader.mapping;

import dev.synod.trace.Printable;
import dev.synod.trace.Value;
import dev.synod.trace.reader.syntax.Mismatch;
import dev.synod.trace.reader.syntax.Pointers;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/** Collects the constants and initial values that a mapping takes from the lines of one run. */
@NullMarked
public final class LoggedValues {
    private final LoadedMapping mapping;
    /** The values found for each, by their keys; the key is empty if it is no function. */
    private final IdentityHashMap<LoggedValue, Map<Optional<Value>, Set<Value>>> found = new IdentityHashMap<>();
    private final Set<Place> used = Collections.newSetFromMap(new IdentityHashMap<>());
    private final NearMisses fields = new NearMisses();
    /** For a value of which only the first counts, the first line that gives another. */
    private final IdentityHashMap<LoggedValue, Origin> changes = new IdentityHashMap<>();

    /** Where a line is, whether it is a setup line, and whether any node of its log has taken a step. */
    public record Origin(String log, long line, boolean setup, boolean late) {}

    public LoggedValues(LoadedMapping mapping) {
        this.mapping = mapping;
        mapping.keys().loggedValues().forEach(value -> found.put(value, new LinkedHashMap<>()));
    }

    /** Notes the next line of a log. */
    public void add(JsonNode line, Origin origin) throws Mismatch {
        for (Map.Entry<LoggedValue, Map<Optional<Value>, Set<Value>>> each : found.entrySet()) {
            LoggedValue value = each.getKey();
            Place by = value.by();
            if ((origin.setup() || !value.kind().equals(LoggedValue.SETUP)) && value.when().holds(line)
                    && (by == null || !by.in(line).isMissingNode())) {
                Optional<Value> key = by == null ? Optional.empty() : Optional.of(by.type().read(by.in(line)));
                Set<Value> before = each.getValue().get(key);
                for (Place place : value.places()) {
                    if (has(line, place.at())) {
                        mapping.keys().syntax.requireWholeWords(line);
                        used.add(place);
                    } else if (place.at() != null && !used.contains(place)) {
                        fields.look(place.at(), line);
                    }
                    add(value.kind(), place, line, key, each.getValue());
                }
                if (before != null && !value.kind().equals(LoggedValue.ALL)) {
                    compare(value, before, line, origin);
                }
            }
        }
    }

    private static boolean has(JsonNode line, @Nullable JsonPointer field) {
        return field != null && !Pointers.expanded(line, field).isEmpty();
    }

    /** Compares what a line gives with the value of the lines before it. */
    private void compare(LoggedValue value, Set<Value> before, JsonNode line, Origin origin) throws Mismatch {
        if (changes.containsKey(value) || agrees(value, before, line)) {
            return;
        }
        if (value.kind().equals(LoggedValue.FIRST)) {
            changes.put(value, origin);
        } else if (origin.late() && value.by() == null) {
            throw new Mismatch("a setup line that changes " + value.here() + " after the first step",
                    "the same value, one for each node (\"by\"), or \"#first\"");
        }
    }

    private static boolean agrees(LoggedValue value, Set<Value> before, JsonNode line) {
        Map<Optional<Value>, Set<Value>> given = new LinkedHashMap<>();
        try {
            for (Place place : value.places()) {
                add(value.kind(), place, line, Optional.empty(), given);
            }
        } catch (Mismatch e) {
            return false;
        }
        return given.values().stream().allMatch(other -> same(before, other));
    }

    private static boolean same(Set<Value> one, Set<Value> other) {
        return SkipWatch.normal(one.iterator().next()).equals(SkipWatch.normal(other.iterator().next()));
    }

    /** Adds the values of one log of the run. The logs must agree, because the order in which they are named means nothing. */
    public void addAll(LoggedValues other, String log) {
        used.addAll(other.used);
        fields.add(other.fields);
        other.changes.forEach(changes::putIfAbsent);
        mapping.keys().loggedValues().forEach(value -> other.found.getOrDefault(value, Map.of()).forEach((key, given) -> {
            Set<Value> known = Objects.requireNonNull(found.get(value)).putIfAbsent(key, given);
            if (known != null && value.kind().equals(LoggedValue.ALL)) {
                known.addAll(given);
            } else if (known != null && !same(known, given)) {
                throw mapping.error(value.here(), "another value in " + log + " than in the logs before it", "the same value in each",
                        "Say which lines count (\"when\"), or take one value for each node (\"by\")");
            }
        }));
    }

    /** Returns the values that were taken from the log, and the fields that gave none. */
    public List<MappingGap> gaps(String log) {
        List<MappingGap> gaps = new ArrayList<>();
        addTaken("the constant ", mapping.keys().loggedConstants, log, gaps);
        addTaken("the initial value of ", mapping.keys().loggedInitial, log, gaps);
        unmatched().forEach(note -> gaps.add(MappingGap.at("", mapping.keys(), MappingGap.Kind.UNMATCHED_SELECTOR, note)));
        mapping.keys().loggedValues().flatMap(value -> value.places().stream()).filter(place -> !used.contains(place))
                .flatMap(place -> Stream.ofNullable(place.at())).forEach(at -> fields.meant(at).ifPresent(key -> gaps.add(
                        MappingGap.slip(mapping.keys(), at.last().getMatchingProperty(),
                                "no line has " + at + ", which the mapping reads, but some have the key " + key))));
        return gaps;
    }

    private void addTaken(String what, Map<String, LoggedValue> wanted, String log, List<MappingGap> gaps) {
        Map<String, Value> values = values(wanted, log, false);
        wanted.forEach((name, value) -> {
            if (!found.getOrDefault(value, Map.of()).isEmpty()) {
                gaps.add(MappingGap.at(value.here(), mapping.keys(), MappingGap.Kind.VALUE_FROM_LOG,
                        what + name + " is taken from the log: " + Printable.line(String.valueOf(values.get(name)), 200)));
            }
        });
    }

    private List<String> unmatched() {
        List<String> notes = new ArrayList<>();
        for (Map<String, LoggedValue> values : List.of(mapping.keys().loggedConstants, mapping.keys().loggedInitial)) {
            values.forEach((name, value) -> value.places().stream().filter(place -> place.at() != null && !used.contains(place))
                    .forEach(place -> notes.add("no line gives " + name + " at " + place.at()
                            + (found.getOrDefault(value, Map.of()).isEmpty() ? ", so it has the value of \"else\"" : ""))));
        }
        return notes;
    }

    /** Returns warnings on fields that no line has, and on constants that change. */
    public List<String> notes() {
        List<String> notes = unmatched();
        mapping.keys().loggedConstants.forEach((name, value) -> {
            Origin change = changes.get(value);
            if (change != null) {
                notes.add(change.log() + ":" + change.line() + " gives " + name + " another value; only the first is used");
            }
        });
        return notes;
    }

    private static void add(String kind, Place place, JsonNode line, Optional<Value> key, Map<Optional<Value>, Set<Value>> values)
            throws Mismatch {
        try {
            if (kind.equals(LoggedValue.ALL) && place.at() != null) {
                for (JsonPointer at : Pointers.expanded(line, place.at())) {
                    values.computeIfAbsent(key, none -> new LinkedHashSet<>()).add(place.type().read(line.at(at)));
                }
            } else if (kind.equals(LoggedValue.ALL)) {
                values.computeIfAbsent(key, none -> new LinkedHashSet<>()).add(place.type().read(place.in(line)));
            } else if ((kind.equals(LoggedValue.SETUP) || !values.containsKey(key)) && !place.in(line).isMissingNode()) {
                values.put(key, Set.of(place.type().read(place.in(line))));
            }
        } catch (Mismatch e) {
            throw new Mismatch(e.found() + " at " + place.at(), e.expected());
        }
    }

    /** Returns the constants. */
    public Map<String, Value> constants(String log) {
        return values(mapping.keys().loggedConstants, log, false);
    }

    /** Returns the initial values. Unless they are the whole first state, a function gives only the entries that the log has. */
    public Map<String, Value> initial(String log) {
        return values(mapping.keys().loggedInitial, log, !mapping.keys().options.midRun() || mapping.keys().restFromInit);
    }

    private Map<String, Value> values(Map<String, LoggedValue> wanted, String log, boolean someEntries) {
        Map<String, Value> values = new LinkedHashMap<>();
        wanted.forEach((name, value) -> {
            List<Value.Entry> entries = new ArrayList<>();
            found.getOrDefault(value, Map.of()).forEach((key, all) -> entries.add(new Value.Entry(key.orElse(Value.NULL),
                    value.kind().equals(LoggedValue.ALL) ? new Value.SetOf(List.copyOf(all)) : all.iterator().next())));
            if (entries.isEmpty() && value.otherwise() == null) {
                throw mapping.error(value.here(), "a value of " + name + " that no line of " + log + " gives", "at least one such line",
                        "Correct the field, or give a default (\"else\")");
            } else if (entries.isEmpty() || value.by() == null) {
                values.put(name, entries.isEmpty() ? value.otherwise() : entries.get(0).value());
            } else {
                values.put(name, someEntries ? new Value.Except(entries, List.of()) : new Value.Fun(entries));
            }
        });
        return values;
    }
}
