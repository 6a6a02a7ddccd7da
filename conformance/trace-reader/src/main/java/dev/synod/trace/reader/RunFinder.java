package dev.synod.trace.reader;

import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.RunRecords.Part;
import dev.synod.trace.reader.mapping.Condition;
import dev.synod.trace.reader.mapping.LoadedMapping;
import dev.synod.trace.reader.mapping.MappingUse;
import dev.synod.trace.reader.mapping.RunKeys;
import dev.synod.trace.reader.mapping.SkipWatch;
import dev.synod.trace.reader.syntax.LogRecords;
import dev.synod.trace.reader.syntax.Pointers;
import dev.synod.trace.reader.syntax.Records;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/** Finds the runs in some logs. Runs with the same number and id in different logs are one run. */
@NullMarked
final class RunFinder {
    private final LoadedMapping mapping;
    private final Map<String, Supplier<InputStream>> logs;
    private final BiConsumer<String, RunRecords> found;
    private final List<MappedName> names;
    private final Map<JsonPointer, Boolean> occurring = new ConcurrentHashMap<>();
    private final SkipWatch unowned;
    /** The last run is held back, because it reports the lines of the ids that have no run. */
    private @Nullable RunRecords held;
    private String heldName = "";
    /** Whether the logs can be opened more than once. */
    private final boolean reopens;
    /** The runs that began before the logs and are left out. */
    private long leftOut;
    private String firstLeftOut = "";
    private boolean allAreEarlier = true;

    RunFinder(LoadedMapping mapping, Map<String, Supplier<InputStream>> logs, boolean reopens, BiConsumer<String, RunRecords> found) {
        this.reopens = reopens;
        this.mapping = mapping;
        this.logs = logs;
        this.found = found;
        names = List.copyOf(new MappingNames(mapping.keys()).names());
        unowned = RunRecords.newWatch(mapping, "");
    }

    /** Returns the run of a stream that must have only one, and closes the stream. */
    static RunRecords only(LoadedMapping mapping, InputStream in, String file) {
        List<RunRecords> runs = new ArrayList<>();
        new RunFinder(mapping, Map.of(file, () -> in), false, (name, run) -> runs.add(run)).run();
        if (runs.size() > 1) {
            throw new TraceFormatException(file, 1, 0, runs.size() + " runs", "one run",
                    "Validate the file with synod replay, or write one file per run");
        }
        return runs.get(0);
    }

    /** Reports at least one run, or throws a {@link TraceFormatException}. */
    void run() {
        try {
            if (!mapping.keys().hasRuns() && reopens) {
                Map<String, Part> parts = new LinkedHashMap<>();
                logs.keySet().forEach(file -> parts.put(file, new Part(() -> records(file), List.of(), List.of())));
                hold("", parts);
            } else if (logs.size() == 1) {
                split((file, lines) -> report(lines.nameIn(lines.name), Map.of(file, lines), Map.of()));
            } else {
                merge();
            }
        } catch (TraceFormatException e) {
            release(unowned);
            throw e;
        }
        if (held == null && leftOut > 0) {
            // A run without events makes the verdict unknown.
            Map<String, RunLines> nothing = new LinkedHashMap<>();
            logs.keySet().forEach(file -> nothing.put(file, new RunLines()));
            hold("", Part.of(mapping, nothing, Map.of()));
        }
        release(unowned);
    }

    private Records records(String file) {
        return LogRecords.of(Objects.requireNonNull(logs.get(file)).get(), file, mapping.keys().syntax);
    }

    private void split(BiConsumer<String, RunLines> each) {
        for (String file : logs.keySet()) {
            try (Records all = records(file)) {
                new RunSplitter(mapping, file, logs.size() == 1, lines -> each.accept(file, lines)).split(all);
            }
        }
    }

    private void merge() {
        Map<String, Map<String, RunLines>> runs = new LinkedHashMap<>();
        Map<String, Integer> counts = new LinkedHashMap<>();
        Map<String, Map<String, Integer>> uses = new LinkedHashMap<>();
        Map<String, Integer> sections = new HashMap<>();
        Set<Integer> withRuns = new HashSet<>();
        Map<Integer, Map<String, RunLines>> ofOthers = new TreeMap<>();
        split((file, lines) -> {
            counts.merge(file, lines.section, Math::max);
            if (lines.ofOthers != null) {
                ofOthers.computeIfAbsent(lines.section, key -> new LinkedHashMap<>()).put(file, lines.ofOthers);
            }
            if (lines.equals(lines.ofOthers)) {
                return;
            }
            String name = lines.nameIn(lines.name.replaceFirst(",.*", ""));
            sections.put(name, lines.section);
            runs.computeIfAbsent(name, key -> new LinkedHashMap<>()).put(file, lines);
            if (!lines.idle) {
                withRuns.add(lines.section);
                uses.computeIfAbsent(lines.object + " in run " + lines.section, key -> new LinkedHashMap<>()).put(file, lines.use);
            }
        });
        if (Set.copyOf(counts.values()).size() > 1) {
            throw mapping.error("/runs", "logs with different numbers of runs, " + counts, "the same number in each",
                    "Give the logs of the same runs, or split them by a field (\"by\")");
        }
        uses.forEach((object, ofLogs) -> {
            if (Set.copyOf(ofLogs.values()).size() > 1) {
                throw mapping.error("/runs/by", "logs with different numbers of runs of " + object + ", " + ofLogs,
                        "the same number in each that has any", "Split them by a field that differs from run to run");
            }
        });
        runs.forEach((name, own) -> report(name, own, ofOthers.getOrDefault(sections.getOrDefault(name, 0), Map.of())));
        ofOthers.keySet().removeAll(withRuns);
        ofOthers.forEach((section, rest) -> report("run " + section, rest, Map.of()));
    }

    /** Takes the lines of a run in the logs that have its id, and what each log has of any other id. */
    private void report(String name, Map<String, RunLines> own, Map<String, RunLines> rest) {
        if (RunRecords.isNoRun(mapping, own, unowned)) {
            return;
        }
        boolean earlier = own.values().stream().allMatch(lines -> lines.mayBeEarlier)
                && !own.values().stream().allMatch(lines -> lines.idle);
        allAreEarlier &= earlier;
        if (earlier && Objects.requireNonNull(mapping.keys().runs).earlier() == RunKeys.Earlier.SKIP) {
            firstLeftOut = leftOut++ == 0 ? name : firstLeftOut;
            own.values().forEach(lines -> unowned.leftOut(lines.unpacked().size() + (lines.end == null ? 0 : 1)));
        } else {
            hold(name, Part.of(mapping, own, rest)).mayBeEarlier = earlier;
        }
    }

    private RunRecords hold(String name, Map<String, Part> parts) {
        release(null);
        heldName = name;
        held = new RunRecords(mapping, parts, pointer -> reopens && mapping.keys().runs != null && occurring.computeIfAbsent(pointer,
                key -> logs.keySet().stream().anyMatch(file -> occurs(pointer, file))));
        held.names = names;
        return held;
    }

    private void release(@Nullable SkipWatch skipped) {
        RunRecords run = held;
        held = null;
        if (run != null) {
            run.unowned = skipped;
            if (skipped != null && leftOut > 0) {
                run.leftOut = "not checked: " + leftOut + (leftOut == 1 ? " run" : " runs") + " that began before the log"
                        + (firstLeftOut.isEmpty() ? "" : ", first " + firstLeftOut);
            } else if (skipped != null && allAreEarlier && mapping.keys().runs != null
                    && mapping.keys().runs.earlier() == RunKeys.Earlier.CHECK) {
                run.leftOut = "no run begins in the log, so none was checked from the initial state. Check \"first\" or \"start\"";
            }
            found.accept(heldName, run);
        }
    }

    /** Reads a log again, up to the first step that has a pointer. */
    private boolean occurs(JsonPointer pointer, String file) {
        try (Records records = records(file)) {
            for (JsonNode line = records.next(); line != null; line = records.next()) {
                if (MappingUse.finds(mapping, line, pointer)) {
                    return true;
                }
            }
            return false;
        } catch (TraceFormatException | Pointers.Ambiguous | Condition.Undecided e) {
            // The run of that line reports the error.
            return false;
        }
    }
}
