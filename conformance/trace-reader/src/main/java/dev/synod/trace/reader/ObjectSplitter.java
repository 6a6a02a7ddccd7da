package dev.synod.trace.reader;

import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.RunLines.Line;
import dev.synod.trace.reader.mapping.EventMapper;
import dev.synod.trace.reader.mapping.LoadedMapping;
import dev.synod.trace.reader.mapping.RunKeys;
import dev.synod.trace.reader.syntax.PackedRecords;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/** Splits one section of a file by the ids of its lines, as they are read. No line is left out. */
@NullMarked
final class ObjectSplitter {
    /** A run that has ended waits for this many others, because it takes the skipped lines that follow its end. */
    private static final int WAITING = 500;

    private final LoadedMapping mapping;
    private final RunKeys keys;
    private final String file;
    /** Whether the order of the lines is that of the steps. */
    private final boolean inOrder;
    private final EventMapper mapper;
    private final PackedRecords.Dictionary dictionary;
    /** The runs that are not reported yet, in the order of their first lines. */
    private final Set<Run> runs = new LinkedHashSet<>();
    private final Deque<Run> ended = new ArrayDeque<>();
    private final Map<List<String>, Run> current = new HashMap<>();
    /** How many runs each id has had, once all of them are reported. */
    private final Map<List<String>, Integer> uses = new HashMap<>();
    /** The last of those runs, if a skipped line that follows it may give a variable. */
    private final Map<List<String>, RunLines> reported = new HashMap<>();
    private final Map<List<String>, List<Line>> preamble = new HashMap<>();
    /** The lines without an id that matter to every run. */
    private final List<Line> shared = new ArrayList<>();
    /** The steps without an id. They belong to the runs that are open. */
    private final List<Line> steps = new ArrayList<>();
    /** The skipped lines without an id before the first step. */
    private final List<Line> early = new ArrayList<>();
    private final Map<String, Line> lastOfNodes = new HashMap<>();
    private @Nullable Run latest;
    /** The steps without an id, once all are read; null if there are none, or the lines are in order. */
    private @Nullable StepsWithoutId reordered;
    /** Whether the section itself may have begun before the log. */
    boolean mayBeEarlier;

    private static final class Run {
        private final List<String> id;
        private final RunLines lines = new RunLines();
        private boolean running;
        private boolean begun;
        /** The number of steps without an id before it began. */
        private int stepsBefore;
        private long endedAt = Long.MAX_VALUE;

        Run(List<String> id, int use) {
            this.id = id;
            lines.use = use;
            lines.idle = true;
            lines.mayBeEarlier = use == 1 && !id.isEmpty();
        }

        boolean hasEnded() {
            return endedAt < Long.MAX_VALUE;
        }
    }

    ObjectSplitter(LoadedMapping mapping, RunKeys keys, String file, PackedRecords.Dictionary dictionary, boolean inOrder) {
        this.inOrder = inOrder;
        this.mapping = mapping;
        this.keys = keys;
        this.file = file;
        this.dictionary = dictionary;
        mapper = new EventMapper(mapping, file);
    }

    /** Takes a line from before the first section, which counts only if this section has its id too. */
    void addIfPresent(Line line) {
        List<String> id = keys.id(line.json());
        if (id == null) {
            add(line);
        } else {
            preamble.computeIfAbsent(id, none -> new ArrayList<>()).add(line);
        }
    }

    void add(Line line) {
        LineErrors.reading(file, line.number(), () -> {
            List<String> id = keys.id(line.json());
            boolean counted = noteClock(line);
            if (id == null) {
                addWithoutId(line, counted);
                return;
            }
            Objects.requireNonNullElse(preamble.remove(id), List.<Line>of()).forEach(this::add);
            addTo(id, line);
        });
    }

    private void addTo(List<String> id, Line line) {
        JsonNode json = line.json();
        boolean begins = keys.begins(json);
        boolean step = mapping.isStep(json);
        boolean setup = mapping.mayBeSetup(json);
        boolean ends = mapping.ends(json);
        Run run = current.get(id);
        if (run != null && run.lines.idle && run.lines.use > 1 && (begins || step || setup)) {
            // Its lines follow a run that was reported, and are no part of the next.
            run = null;
        }
        if (run != null && begins && !run.hasEnded() && (keys.last() != null || mapping.keys().end != null)) {
            // An earlier object would have ended first, so these are steps out of order.
            run.lines.mayBeEarlier = false;
        }
        // The messages of a run's last step follow that step.
        boolean joinsLastStep = run != null && run.hasEnded() && run.lines.end == null && !begins && mapping.onlySends(json);
        if (run == null || !joinsLastStep && isOver(run, begins, step || setup)) {
            run = new Run(id, 1 + (run == null ? uses.getOrDefault(id, 0) : run.lines.use));
            current.put(id, run);
            run.lines.before = begins || step || setup ? null : reported.get(id);
            runs.add(run);
        }
        run.begun |= begins;
        run.running |= begins || step && !setup;
        run.stepsBefore = run.lines.idle ? steps.size() : run.stepsBefore;
        run.lines.idle &= !(begins || step || setup || ends && run.lines.use == 1);
        if (ends && !run.lines.idle) {
            Stream.ofNullable(run.lines.end).forEach(run.lines.otherEnds::add);
            run.lines.end = line;
        } else {
            run.lines.pack(line, dictionary);
        }
        if (run.lines.idle) {
            return;
        }
        run.lines.own.addAll(early);
        early.clear();
        latest = run;
        if (ends || keys.finishes(json)) {
            if (!run.hasEnded()) {
                ended.add(run);
            }
            run.endedAt = line.position();
        }
    }

    /** Returns whether a line begins the next run of an id. In a log without order, a run's first step need not be its first line. */
    private boolean isOver(Run run, boolean begins, boolean stepOrSetup) {
        return mapping.keys().unordered ? begins && run.begun : begins && run.running || run.hasEnded() && (begins || stepOrSetup);
    }

    /** A skipped line that says nothing about any run is read, counted and judged once, with the run before it. */
    private void addWithoutId(Line line, boolean clockIsNoted) {
        JsonNode json = line.json();
        boolean marks = json.isObject() && (mapping.mayBeSetup(json) || keys.begins(json) || mapping.ends(json));
        if (!marks && mapping.isStep(json)) {
            steps.add(line);
        } else if (marks || !clockIsNoted || json.isObject() && mapping.givesValues(json)) {
            shared.add(line);
        } else if (latest == null) {
            early.add(line);
        } else {
            latest.lines.pack(line, dictionary);
        }
    }

    /** Removes and returns a run that no later line can change; null if there is none. */
    @Nullable RunLines poll() {
        if (ended.size() <= WAITING || mapping.keys().unordered || ended.element().equals(latest)) {
            return null;
        }
        Run run = ended.remove();
        runs.remove(run);
        if (current.remove(run.id, run)) {
            uses.put(run.id, run.lines.use);
            if (mapping.comparesSkippedLines()) {
                reported.put(run.id, run.lines);
            }
        }
        return completed(run, run.endedAt, List.of());
    }

    /** Gives a run the shared lines before a position. */
    private RunLines completed(Run run, long until, List<String> notes) {
        RunLines lines = run.lines;
        lines.object = keys.name(run.id);
        lines.shared = until == Long.MAX_VALUE ? shared : shared.stream().takeWhile(line -> line.position() < until).toList();
        lines.lastOfNodes = Map.copyOf(lastOfNodes);
        lines.ended = run.hasEnded();
        lines.mayBeEarlier &= mayBeEarlier && !run.begun;
        StepsWithoutId all = reordered;
        if (all == null) {
            List<Line> during = steps.subList(run.stepsBefore, steps.size()).stream()
                    .takeWhile(step -> step.position() < Math.min(until, run.endedAt)).toList();
            lines.stepsWithoutId = own -> during;
        } else {
            lines.stepsWithoutId = own -> all.during(own).stream().filter(step -> step.position() < until).toList();
        }
        lines.notes = steps.isEmpty() || steps.get(0).position() > until ? notes : Stream.concat(notes.stream(), Stream.of(file + ":"
                + steps.get(0).number() + " is a step without " + fields() + "; every such line is taken as a step of each run that has "
                + "begun and not ended, and is not checked if there is none")).toList();
        return lines;
    }

    private String fields() {
        return keys.by().stream().map(JsonPointer::toString).collect(Collectors.joining(" or "));
    }

    /** Reports the other runs, at least one, when the section has ended. */
    void finish(RunLines section, Consumer<RunLines> found) {
        if (latest == null && !steps.isEmpty()) {
            throw mapping.error("/runs/by", "a field that no step of " + file + " has", "the field that names the run", "Correct it");
        }
        long lastEnd = runs.stream().filter(run -> !run.lines.idle).mapToLong(run -> run.endedAt).max().orElse(Long.MAX_VALUE);
        requireRuns(lastEnd);
        reordered = inOrder || steps.isEmpty() ? null : new StepsWithoutId(mapping, file, steps);
        Run ofOthers = new Run(List.of(), 1);
        ofOthers.lines.idle = false;
        // Without a step, no run has taken these.
        shared.addAll(early);
        close(ofOthers, section, lastEnd).ofOthers = ofOthers.lines;
        current.clear();
        ended.clear();
        for (Iterator<Run> left = runs.iterator(); left.hasNext(); left.remove()) {
            RunLines lines = close(left.next(), section, lastEnd);
            lines.ofOthers = ofOthers.lines;
            found.accept(lines);
        }
        if (latest == null) {
            found.accept(ofOthers.lines);
        }
    }

    private RunLines close(Run run, RunLines section, long lastEnd) {
        // The run that ends last takes the skipped lines after it.
        boolean toTheEnd = run.endedAt >= lastEnd;
        RunLines lines = completed(run, toTheEnd || mapping.keys().unordered ? Long.MAX_VALUE : run.endedAt, section.notes);
        lines.name = section.name;
        lines.section = section.section;
        if (lines.end == null) {
            lines.end = section.end;
        } else if (section.end != null) {
            lines.otherEnds.add(section.end);
        }
        lines.cutShort = section.cutShort && toTheEnd;
        lines.whole = section.whole;
        return lines;
    }

    /** A step without an id belongs to the runs that have not ended, so there must be one, unless the log is a window. */
    private void requireRuns(long lastEnd) {
        for (Line line : keys.earlier() == RunKeys.Earlier.NONE ? Stream.concat(shared.stream(), steps.stream()).toList() : shared) {
            JsonNode json = line.json();
            if (!mapping.keys().unordered && line.position() > lastEnd && json.isObject()
                    && (mapping.isStep(json) || mapping.mayBeSetup(json)) && !mapping.ends(json)) {
                throw new TraceFormatException(file, line.number(), 0, "a step without " + fields() + " after every run has ended",
                        "a step of some run", "Log the field, or let the mapping skip the line");
            }
        }
    }

    /** Other objects' lines may know of this one, even if it is skipped. Returns false if it may have a clock that cannot be read. */
    private boolean noteClock(Line line) {
        if (mapping.keys().clock != null) {
            String node = mapper.nodeOrNone(line.json(), mapping.loggedAction(line.json()));
            Line last = lastOfNodes.get(node);
            long count = count(line, node);
            if (count > (last == null ? 0 : count(last, node))) {
                lastOfNodes.put(node, line);
            }
            return count > 0;
        }
        return true;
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
