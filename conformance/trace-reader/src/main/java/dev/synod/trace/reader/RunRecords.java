package dev.synod.trace.reader;

import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.mapping.Condition;
import dev.synod.trace.reader.mapping.EventMapper;
import dev.synod.trace.reader.mapping.LoadedMapping;
import dev.synod.trace.reader.mapping.LoggedValues;
import dev.synod.trace.reader.mapping.MappingUse;
import dev.synod.trace.reader.mapping.RunKeys;
import dev.synod.trace.reader.mapping.SetupLines;
import dev.synod.trace.reader.mapping.SkipWatch;
import dev.synod.trace.reader.syntax.Pointers;
import dev.synod.trace.reader.syntax.Records;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;

/** The records of one run in each of its logs, and the header that they give. */
@NullMarked
final class RunRecords {
    /** The records in one log, lines of other objects whose clocks they may know, and further lines that end the run. */
    record Part(Supplier<Records> records, List<JsonNode> otherClocks, List<RunLines.Line> otherEnds) {
        /** Takes the lines of a run in the logs that have its id, and what each log has of any other id. */
        static Map<String, Part> of(LoadedMapping mapping, Map<String, RunLines> own, Map<String, RunLines> rest) {
            Map<String, RunLines> logs = new LinkedHashMap<>(own);
            rest.forEach(logs::putIfAbsent);
            Map<String, Part> parts = new LinkedHashMap<>();
            logs.forEach((file, lines) -> {
                List<RunLines.Line> steps = lines.stepsWithoutId.apply(own);
                parts.put(file, new Part(() -> lines.records(steps), lines.lastOfNodes.values().stream().map(RunLines.Line::json).toList(),
                        lines.otherEnds));
            });
            return parts;
        }
    }

    /** The skipped lines that belong to no run; null unless this one reports them. */
    @Nullable SkipWatch unowned;
    /** The names in the mapping, if they are known from other runs. */
    @Nullable List<MappedName> names;
    /** Whether no line shows that it began within the logs. */
    boolean mayBeEarlier;
    /** A warning on the runs that were left out; null unless this one reports them. */
    @Nullable String leftOut;

    private final LoadedMapping mapping;
    private final Map<String, Part> parts;
    private final Predicate<JsonPointer> inOtherRuns;
    private @Nullable LoggedValues values;

    RunRecords(LoadedMapping mapping, Map<String, Part> parts, Predicate<JsonPointer> inOtherRuns) {
        this.inOtherRuns = inOtherRuns;
        this.mapping = mapping;
        this.parts = parts;
    }

    static SkipWatch newWatch(LoadedMapping mapping, String file) {
        return new SkipWatch(mapping, new EventMapper(mapping, file), mapping.keys().initial);
    }

    /** Returns whether an id has only skipped lines in some logs, of which none may be a step, and counts them if so. */
    static boolean isNoRun(LoadedMapping mapping, Map<String, RunLines> logs, SkipWatch counted) {
        if (!logs.values().stream().allMatch(lines -> lines.idle)) {
            return false;
        }
        SkipWatch watch = newWatch(mapping, "");
        logs.values().stream().map(lines -> lines.before).filter(Objects::nonNull).forEach(before -> recall(mapping, before, watch));
        logs.forEach((file, lines) -> lines.unpacked().forEach(line -> LineErrors.reading(file, line.number(), () ->
                watch.skipped(mapping.skipped(line.json(), mapping.rule(line.json())), line.json(), line.number()))));
        if (watch.hasStep()) {
            return false;
        }
        counted.include(watch);
        return true;
    }

    /** Tells a watch the values that the steps of a run have left. */
    private static void recall(LoadedMapping mapping, RunLines run, SkipWatch watch) {
        EventMapper mapper = new EventMapper(mapping, "");
        try {
            for (RunLines.Line line : run.unpacked()) {
                if (mapping.isStep(line.json()) && !mapping.mayBeSetup(line.json())) {
                    List<TraceEvent> steps = mapper.events(1, line.json(), line.number(), mapping.rule(line.json()));
                    watch.met(steps.get(steps.size() - 1), line.json());
                }
            }
        } catch (TraceFormatException | Pointers.Ambiguous | Condition.Undecided e) {
            // That run has reported the error.
        }
    }

    /** Adds the skipped lines that belong to no run to those of the first log, if this run is to report them. */
    void countUnowned(String file, SkipWatch skips) {
        if (unowned != null && file.equals(parts.keySet().iterator().next())) {
            skips.include(unowned);
        }
    }

    LoadedMapping mapping() {
        return mapping;
    }

    Part part(String file) {
        return Objects.requireNonNull(parts.get(file));
    }

    /** Returns the header of a log, given the values of constants besides those in the mapping and the lines. */
    TraceHeader header(String file, Map<String, Value> constants) {
        RunKeys runs = mapping.keys().runs;
        if (mayBeEarlier && runs != null && runs.earlier() == RunKeys.Earlier.CHECK) {
            mapping.keys().collectedConstant().ifPresent(name -> {
                throw mapping.error("/constants/" + name, "\"#all\" in a run that began before the log, which may lack some of the values",
                        "a fixed value", "Give the value, or say \"earlier\":\"skip\"");
            });
            return mapping.headerOfEarlierRun(constants(file, constants));
        } else if (!mapping.keys().hasLoggedValues()) {
            return mapping.fixedHeader(constants);
        }
        return mapping.header(constants(file, constants), values().initial(file));
    }

    private Map<String, Value> constants(String file, Map<String, Value> constants) {
        Map<String, Value> all = new LinkedHashMap<>(values().constants(file));
        all.putAll(mapping.constants(constants));
        return all;
    }

    /** Returns warnings on the values that the lines give, and on the runs that were left out. */
    List<String> notes() {
        List<String> ofValues = mapping.keys().hasLoggedValues() ? values().notes() : List.of();
        return leftOut == null ? ofValues : Stream.concat(ofValues.stream(), Stream.of(leftOut)).toList();
    }

    /** Tells the record of a log what is known of its whole run. */
    void describe(String file, MappingUse use) {
        use.inRun(mapping.keys().hasLoggedValues() ? values().gaps(file) : List.of(), inOtherRuns);
    }

    /** Returns this run with other records in each log. */
    RunRecords with(Function<String, Records> records) {
        Map<String, Part> others = new LinkedHashMap<>();
        parts.forEach((file, part) -> others.put(file, new Part(() -> records.apply(file), part.otherClocks(), part.otherEnds())));
        RunRecords edited = new RunRecords(mapping, others, inOtherRuns);
        edited.mayBeEarlier = mayBeEarlier;
        return edited;
    }

    private LoggedValues values() {
        if (values == null) {
            LoggedValues logged = new LoggedValues(mapping);
            if (mapping.keys().hasLoggedValues()) {
                parts.forEach((file, part) -> {
                    LoggedValues ofLog = new LoggedValues(mapping);
                    collect(file, part, ofLog);
                    logged.addAll(ofLog, file);
                });
            }
            values = logged;
        }
        return values;
    }

    private void collect(String file, Part part, LoggedValues logged) {
        SetupLines setup = new SetupLines(mapping, new EventMapper(mapping, file));
        try (Records records = part.records().get()) {
            for (JsonNode next = records.next(); next != null; next = records.next()) {
                JsonNode json = next;
                if (json.isObject()) {
                    LineErrors.reading(file, records.line(), () -> {
                        boolean isSetup = setup.accept(json, records.line());
                        logged.add(json, new LoggedValues.Origin(file, records.line(), isSetup, setup.hasSteps()));
                    });
                }
            }
        }
    }
}
