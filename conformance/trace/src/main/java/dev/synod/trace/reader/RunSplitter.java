package dev.synod.trace.reader;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.synod.trace.Printable;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.RunLines.Line;
import dev.synod.trace.reader.mapping.EventMapper;
import dev.synod.trace.reader.mapping.LoadedMapping;
import dev.synod.trace.reader.mapping.RunKeys;
import dev.synod.trace.reader.syntax.Delimiter;
import dev.synod.trace.reader.syntax.LogRecords;
import dev.synod.trace.reader.syntax.Pointers;
import dev.synod.trace.reader.syntax.Records;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Splits the records of a file into runs: first into sections at lines, and then each section by a field. No line is left out. */
@NullMarked
final class RunSplitter {
    private final LoadedMapping mapping;
    private final RunKeys keys;
    private final String file;
    private final EventMapper mapper;
    private final Consumer<RunLines> found;
    /** The lines before the first section, if none of them is a step. They belong to every run. */
    private List<Line> preamble = List.of();
    private RunLines section = new RunLines();
    /** The last section is held back, because it takes the lines after its end that are no steps. */
    private @Nullable RunLines previous;
    private boolean begun;
    private boolean hasSteps;
    private boolean hasSetup;
    private boolean malformed;
    private int sections;

    RunSplitter(LoadedMapping mapping, String file, Consumer<RunLines> found) {
        this.mapping = mapping;
        this.keys = Objects.requireNonNullElse(mapping.keys().runs, new RunKeys(null, null, null));
        this.file = file;
        this.mapper = new EventMapper(mapping, file);
        this.found = found;
    }

    /** Reads all records, and reports at least one run. */
    void split(Records records) {
        long position = 0;
        try {
            for (JsonNode json = next(records, position); json != null; json = next(records, position)) {
                Line line = new Line(json, records.line(), position++, null);
                LineErrors.reading(file, line.number(), () -> add(line));
            }
        } catch (TraceFormatException e) {
            if (previous != null) {
                report(previous, true);
            }
            throw e;
        }
        if (begun || hasSteps || hasSetup || previous == null) {
            close();
        }
        RunLines last = Objects.requireNonNull(previous);
        last.own.addAll(section.own);
        last.cutShort = records.cutShort();
        last.whole = records.isWhole();
        last.notes = records.notes();
        report(last, sections > 1);
    }

    /** Returns the next record. A malformed line before it is kept as the error of its run, if the lines after it can still be split. */
    private @Nullable JsonNode next(Records records, long position) {
        while (true) {
            long before = records.line();
            try {
                return records.next();
            } catch (TraceFormatException e) {
                if (mapping.keys().runs == null || keys.by() != null || !LogRecords.isStreamed(mapping.keys().syntax)
                        || records.line() == before) {
                    throw e;
                }
                if (!malformed) {
                    section.own.add(new Line(MissingNode.getInstance(), records.line(), position, e));
                }
                malformed = true;
                // Before the first run, it may be a line that belongs to every run.
                hasSteps = hasSteps || begun || sections > 0;
            }
        }
    }

    private void add(Line line) {
        JsonNode json = line.json();
        if (json instanceof Delimiter || beginsSection(json)) {
            // A delimiter and a first line after it begin the same run.
            if (hasSteps || begun && (json instanceof Delimiter || section.own.stream().anyMatch(own -> beginsSection(own.json())))) {
                close();
            } else if (!begun && sections == 0) {
                preamble = List.copyOf(section.own);
                section.own.clear();
            }
            begun = true;
        }
        if (json instanceof Delimiter) {
            section.name = json.asText();
        } else if (json.isObject() && mapping.ends(json) && key(json) == null && endsSections()) {
            section.end = line;
            close();
        } else {
            section.own.add(line);
            // Each condition is evaluated here first, where a failure is reported with its line.
            boolean setup = isSetup(json);
            boolean beginsObject = key(json) != null && keys.begins(json);
            hasSteps |= isStep(json) && (begun || !setup) || beginsObject;
            hasSetup |= setup;
        }
    }

    /** A line that names its object begins a run of that object only. */
    private boolean beginsSection(JsonNode json) {
        return json.isObject() && keys.begins(json) && key(json) == null;
    }

    private boolean isSetup(JsonNode json) {
        return json.isObject() && mapping.mayBeSetup(json);
    }

    /** In a log without order, the line that ends a run need not be its last. */
    private boolean endsSections() {
        return mapping.keys().runs != null && (!mapping.keys().unordered
                || keys.equals(new RunKeys(null, null, null)) && mapping.keys().syntax.delimiter() == null);
    }

    private boolean isStep(JsonNode json) {
        return json.isObject() && mapping.skipped(json, mapping.rule(json)) == null;
    }

    private @Nullable String key(JsonNode json) {
        JsonNode key = keys.by() == null ? MissingNode.getInstance() : Pointers.at(json, keys.by());
        if (key.isMissingNode() || key.isNull()) {
            return null;
        }
        return key.isValueNode() ? key.asText() : key.toString();
    }

    private void close() {
        if (previous != null) {
            report(previous, true);
        }
        section.section = ++sections;
        section.name = "run " + sections + (section.name.isBlank() ? "" : ", " + Printable.line(section.name, 60));
        section.shared = preamble;
        previous = section;
        section = new RunLines();
        begun = false;
        hasSteps = false;
        hasSetup = false;
        malformed = false;
    }

    private void report(RunLines lines, boolean oneOfSeveral) {
        lines.name = oneOfSeveral ? lines.name : "";
        JsonPointer by = keys.by();
        if (by == null) {
            found.accept(lines);
            return;
        }
        List<Line> shared = new ArrayList<>();
        List<RunLines> objects = new ArrayList<>();
        Map<String, RunLines> current = new HashMap<>();
        Map<String, Integer> uses = new HashMap<>();
        Map<String, Line> lastOfNodes = new HashMap<>();
        Set<String> running = new HashSet<>();
        Set<String> present = lines.own.stream().map(line -> key(line.json())).collect(Collectors.toCollection(HashSet::new));
        // The first section takes all of the preamble, so that none of it is lost.
        Stream<Line> before = lines.shared.stream()
                .filter(line -> lines.section == 1 || key(line.json()) == null || present.contains(key(line.json())));
        for (Line line : Stream.concat(before, lines.own.stream()).toList()) {
            String key = key(line.json());
            if (key == null) {
                shared.add(line);
                continue;
            }
            LineErrors.reading(file, line.number(), () -> noteClock(line, lastOfNodes));
            RunLines object = current.get(key);
            if (object == null || keys.begins(line.json()) && (running.contains(key) || object.end != null)
                    || object.end != null && !mapping.keys().unordered && (isStep(line.json()) || isSetup(line.json()))) {
                running.remove(key);
                object = new RunLines();
                int use = uses.merge(key, 1, Integer::sum);
                object.name = lines.name;
                object.object = by.toString().replaceFirst(".*/", "") + "=" + key;
                object.use = use;
                current.put(key, object);
                objects.add(object);
            }
            if (keys.begins(line.json()) || isStep(line.json()) && !isSetup(line.json())) {
                running.add(key);
            }
            if (mapping.ends(line.json())) {
                Stream.ofNullable(object.end).forEach(object.otherEnds::add);
                object.end = line;
            } else {
                object.own.add(line);
            }
        }
        if (objects.isEmpty() && shared.stream().anyMatch(line -> isStep(line.json()) && !isSetup(line.json()))) {
            throw mapping.error("/runs/by", "a field that no line of " + file + " has", "the field that names the run", "Correct it");
        }
        long lastEnd = objects.stream().mapToLong(object -> object.end == null ? Long.MAX_VALUE : object.end.position()).max().orElse(0);
        if (!objects.isEmpty()) {
            requireRuns(shared, lastEnd);
        }
        RunLines ofOthers = new RunLines();
        ofOthers.name = lines.name;
        for (RunLines object : Stream.concat(objects.stream(), Stream.of(ofOthers)).toList()) {
            object.section = lines.section;
            object.ofOthers = ofOthers;
            Line end = object.end;
            // The run that ends last takes the skipped lines after it.
            object.shared = end == null || end.position() == lastEnd || mapping.keys().unordered ? shared
                    : shared.stream().filter(line -> line.position() < end.position()).toList();
            object.end = end == null ? lines.end : end;
            if (end != null && lines.end != null) {
                object.otherEnds.add(lines.end);
            }
            object.lastOfNodes = lastOfNodes;
            object.cutShort = lines.cutShort && (end == null || end.position() == lastEnd);
            object.whole = lines.whole;
            object.notes = lines.notes;
        }
        (objects.isEmpty() ? List.of(ofOthers) : objects).forEach(found);
    }

    /** A step without the field belongs to the runs that have not ended, so there must be one. */
    private void requireRuns(List<Line> shared, long lastEnd) {
        for (Line line : shared) {
            if (!mapping.keys().unordered && line.position() > lastEnd && (isStep(line.json()) || isSetup(line.json()))
                    && !mapping.ends(line.json())) {
                throw new TraceFormatException(file, line.number(), 0, "a step without " + keys.by() + " after every run has ended",
                        "a step of some run", "Log the field, or let the mapping skip the line");
            }
        }
    }

    /** Other objects' lines may know of this one, even if it is skipped or ends its object. */
    private void noteClock(Line line, Map<String, Line> lastOfNodes) {
        if (mapping.keys().clock != null) {
            String node = mapper.nodeOrNone(line.json(), mapping.loggedAction(line.json()));
            Line last = lastOfNodes.get(node);
            if (count(line, node) > (last == null ? 0 : count(last, node))) {
                lastOfNodes.put(node, line);
            }
        }
    }

    private long count(Line line, String node) {
        try {
            Map<String, Long> clock = mapper.clock(line.json(), line.number());
            return clock == null ? 0 : clock.getOrDefault(node, 0L);
        } catch (TraceFormatException e) {
            // Only a step needs a clock, and its own run reports the error.
            return 0;
        }
    }
}
