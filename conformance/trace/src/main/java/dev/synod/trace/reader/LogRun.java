package dev.synod.trace.reader;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.Value;
import dev.synod.trace.reader.RunRecords.Part;
import dev.synod.trace.reader.mapping.Condition;
import dev.synod.trace.reader.mapping.LoadedMapping;
import dev.synod.trace.reader.mapping.MappingUse;
import dev.synod.trace.reader.syntax.LogRecords;
import dev.synod.trace.reader.syntax.Pointers;
import dev.synod.trace.reader.syntax.Records;
import java.io.InputStream;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One run in one log or in the logs of several nodes, with the constants and initial values that its lines give. */
@NullMarked
@API(status = API.Status.INTERNAL)
public final class LogRun {
    private final String name;
    private final RunRecords records;
    /** Whether the events are calls, as in a ShiViz log without a mapping. */
    private final boolean calls;

    private LogRun(String name, RunRecords records, boolean calls) {
        this.name = name;
        this.records = records;
        this.calls = calls;
    }

    /**
     * Reports the runs in some logs, at least one. Runs with the same number and key in different logs are one run.
     *
     * @param given the mapping; null for ShiViz logs without one
     * @param logs  opens each log, by its name
     * @throws TraceFormatException if a log is malformed
     */
    public static void each(@Nullable Mapping given, Map<String, Supplier<InputStream>> logs, Consumer<LogRun> found) {
        LoadedMapping mapping = (given == null ? ShiVizCalls.mapping() : given).loaded();
        Map<String, Map<String, Part>> runs = new LinkedHashMap<>();
        Map<String, Integer> counts = new LinkedHashMap<>();
        Map<String, Map<String, Integer>> uses = new LinkedHashMap<>();
        Map<String, Integer> sections = new HashMap<>();
        Map<Integer, Map<String, RunLines>> ofOthers = new TreeMap<>();
        Map<JsonPointer, Boolean> occurring = new ConcurrentHashMap<>();
        Predicate<JsonPointer> inSomeRun = pointer -> mapping.keys().runs != null && occurring.computeIfAbsent(pointer,
                key -> logs.entrySet().stream().anyMatch(log -> occurs(pointer, mapping, log.getKey(), log.getValue())));
        BiConsumer<String, Map<String, Part>> report =
                (name, parts) -> found.accept(new LogRun(name, new RunRecords(mapping, parts, inSomeRun), given == null));
        logs.forEach((file, bytes) -> {
            Supplier<Records> records = () -> LogRecords.of(bytes.get(), file, mapping.keys().syntax);
            if (!mapping.keys().hasRuns()) {
                runs.computeIfAbsent("", key -> new LinkedHashMap<>()).put(file, new Part(records, List.of(), List.of()));
                return;
            }
            try (Records all = records.get()) {
                new RunSplitter(mapping, file, lines -> {
                    if (logs.size() == 1) {
                        report.accept(lines.nameIn(lines.name), Map.of(file, Part.of(lines)));
                        return;
                    }
                    counts.merge(file, lines.section, Math::max);
                    String name = lines.nameIn(lines.name.replaceFirst(",.*", ""));
                    uses.computeIfAbsent(lines.object + " in run " + lines.section, key -> new LinkedHashMap<>()).put(file, lines.use);
                    if (lines.ofOthers != null) {
                        ofOthers.computeIfAbsent(lines.section, key -> new LinkedHashMap<>()).put(file, lines.ofOthers);
                    }
                    if (!lines.equals(lines.ofOthers)) {
                        sections.put(name, lines.section);
                        runs.computeIfAbsent(name, key -> new LinkedHashMap<>()).put(file, Part.of(lines));
                    }
                }).split(all);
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
        ofOthers.forEach((section, rest) -> {
            if (!sections.containsValue(section)) {
                sections.put("run " + section, section);
                runs.put("run " + section, new LinkedHashMap<>());
            }
        });
        runs.forEach((name, parts) -> {
            ofOthers.getOrDefault(sections.getOrDefault(name, 0), Map.of()).forEach((file, rest) -> parts.putIfAbsent(file, Part.of(rest)));
            report.accept(name, parts);
        });
    }

    /** Reads a log again, up to the first step that has a pointer. */
    private static boolean occurs(JsonPointer pointer, LoadedMapping mapping, String file, Supplier<InputStream> log) {
        try (Records records = LogRecords.of(log.get(), file, mapping.keys().syntax)) {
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

    RunRecords records() {
        return records;
    }

    /** Returns this run with other records in each log. */
    LogRun with(Function<String, Records> others) {
        return new LogRun(name, records.with(others), calls);
    }

    /** Returns what tells this run from the others of its logs; empty if there are none. */
    public String name() {
        return name;
    }

    /** Opens the part of the run that is in a log; the other parameters are those of {@link MappedReader#open}. */
    public TraceSource open(String file, Map<String, Value> constants, boolean part) {
        TraceSource events = MappedReader.of(records, file, constants, part || calls);
        if (!calls) {
            return events;
        }
        return part ? new ShiVizCalls(events) : Lanes.sorted(new ShiVizCalls(events));
    }
}
