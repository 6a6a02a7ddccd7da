package dev.synod.trace.reader;

import dev.synod.trace.Printable;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.RunLines.Line;
import dev.synod.trace.reader.mapping.LoadedMapping;
import dev.synod.trace.reader.mapping.RunKeys;
import dev.synod.trace.reader.syntax.Delimiter;
import dev.synod.trace.reader.syntax.JsonTrees;
import dev.synod.trace.reader.syntax.LogRecords;
import dev.synod.trace.reader.syntax.PackedRecords;
import dev.synod.trace.reader.syntax.Records;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.MissingNode;

/** Splits the records of a file into runs: first into sections at lines, and then each section by a field. No line is left out. */
@NullMarked
final class RunSplitter {
    private final LoadedMapping mapping;
    private final RunKeys keys;
    private final String file;
    private final boolean eager;
    private final PackedRecords.Dictionary dictionary = new PackedRecords.Dictionary();
    /** Splits the oldest section that is not reported yet; null until that has been given a line. */
    private @Nullable ObjectSplitter objects;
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

    /** An eager splitter, for a log that is not merged with others, reports the objects that have ended before their section does. */
    RunSplitter(LoadedMapping mapping, String file, boolean eager, Consumer<RunLines> found) {
        this.mapping = mapping;
        this.keys = Objects.requireNonNullElse(mapping.keys().runs, RunKeys.NONE);
        this.file = file;
        this.eager = eager;
        this.found = found;
        section.mayBeEarlier = keys.hasBeginning() || !keys.by().isEmpty();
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
                if (mapping.keys().runs == null || !keys.by().isEmpty() || !LogRecords.isStreamed(mapping.keys().syntax)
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
            section.mayBeEarlier = false;
        }
        if (json instanceof Delimiter) {
            section.name = JsonTrees.text(json);
        } else if (json.isObject() && mapping.ends(json) && keys.id(json) == null && endsSections()) {
            section.end = line;
            close();
        } else if (previous != null && previous.end == null && !begun && !hasSteps && keys.by().isEmpty() && mapping.onlySends(json)) {
            // The messages of a run's last step follow that step.
            previous.own.add(line);
        } else {
            section.own.add(line);
            boolean setup = isSetup(json);
            boolean beginsObject = keys.begins(json) && keys.id(json) != null;
            hasSteps = hasSteps || mapping.isStep(json) && (begun || !setup) || beginsObject;
            hasSetup |= setup;
            if (hasSteps && !keys.by().isEmpty()) {
                splitByObject();
            } else if (hasSteps && keys.finishes(json) && endsSections()) {
                close();
            }
        }
    }

    /** A line that names its object begins a run of that object only. */
    private boolean beginsSection(JsonNode json) {
        return json.isObject() && keys.begins(json) && keys.id(json) == null;
    }

    private boolean isSetup(JsonNode json) {
        return json.isObject() && mapping.mayBeSetup(json);
    }

    /** In a log without order, the line that ends a run need not be its last. */
    private boolean endsSections() {
        return mapping.keys().runs != null && (!mapping.keys().unordered
                || keys.equals(RunKeys.NONE) && mapping.keys().syntax.delimiter() == null);
    }

    private void close() {
        if (previous != null) {
            report(previous, true);
        }
        section.section = ++sections;
        section.name = sectionName(sections);
        section.shared = preamble;
        previous = section;
        section = new RunLines();
        begun = false;
        hasSteps = false;
        hasSetup = false;
        malformed = false;
    }

    private String sectionName(int number) {
        return "run " + number + (section.name.isBlank() ? "" : ", " + Printable.line(section.name, 60));
    }

    /** Passes on the lines of a section that has a step, and so is certain to be one. */
    private void splitByObject() {
        if (previous != null) {
            report(previous, true);
            previous = null;
        }
        ObjectSplitter splitter = objectsWith(section, sections + 1);
        for (RunLines run = eager ? splitter.poll() : null; run != null; run = splitter.poll()) {
            run.name = sections == 0 ? "" : sectionName(sections + 1);
            found.accept(run);
        }
    }

    /** Moves the lines of a section to its splitter. */
    private ObjectSplitter objectsWith(RunLines lines, int number) {
        ObjectSplitter splitter = objects;
        if (splitter == null) {
            splitter = new ObjectSplitter(mapping, keys, file, dictionary, eager && !mapping.keys().unordered);
            splitter.mayBeEarlier = lines.mayBeEarlier;
            // The first section takes all of the preamble, so that none of it is lost.
            preamble.forEach(number == 1 ? splitter::add : splitter::addIfPresent);
            objects = splitter;
        }
        lines.own.forEach(splitter::add);
        lines.own.clear();
        return splitter;
    }

    private void report(RunLines lines, boolean oneOfSeveral) {
        lines.name = oneOfSeveral ? lines.name : "";
        if (keys.by().isEmpty()) {
            found.accept(lines);
        } else {
            objectsWith(lines, lines.section).finish(lines, found);
            objects = null;
        }
    }
}
