package dev.synod.trace.reader;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.mapping.EventMapper;
import dev.synod.trace.reader.mapping.LoadedMapping;
import dev.synod.trace.reader.mapping.LoggedValues;
import dev.synod.trace.reader.mapping.MappingUse;
import dev.synod.trace.reader.mapping.SetupLines;
import dev.synod.trace.reader.syntax.LogRecords;
import dev.synod.trace.reader.syntax.Records;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The records of one run in each of its logs, and the header that they give. */
@NullMarked
final class RunRecords {
    /** The records in one log, lines of other objects whose clocks they may know, and further lines that end the run. */
    record Part(Supplier<Records> records, List<JsonNode> otherClocks, List<RunLines.Line> otherEnds) {
        static Part of(RunLines lines) {
            return new Part(lines::records, lines.lastOfNodes.values().stream().map(RunLines.Line::json).toList(), lines.otherEnds);
        }
    }

    private final LoadedMapping mapping;
    private final Map<String, Part> parts;
    private final Predicate<JsonPointer> inOtherRuns;
    private @Nullable LoggedValues values;

    RunRecords(LoadedMapping mapping, Map<String, Part> parts, Predicate<JsonPointer> inOtherRuns) {
        this.inOtherRuns = inOtherRuns;
        this.mapping = mapping;
        this.parts = parts;
    }

    /** Returns the run of a stream that must have only one, and closes the stream. */
    static RunRecords only(LoadedMapping mapping, InputStream in, String file) {
        List<RunLines> runs = new ArrayList<>();
        try (Records records = LogRecords.of(in, file, mapping.keys().syntax)) {
            new RunSplitter(mapping, file, runs::add).split(records);
        }
        if (runs.size() > 1) {
            throw new TraceFormatException(file, 1, 0, runs.size() + " runs", "one run",
                    "Validate the file with synod replay, or write one file a run");
        }
        return new RunRecords(mapping, Map.of(file, Part.of(runs.get(0))), pointer -> false);
    }

    LoadedMapping mapping() {
        return mapping;
    }

    Part part(String file) {
        return Objects.requireNonNull(parts.get(file));
    }

    /** Returns the header of a log, given the values of constants besides those in the mapping and the lines. */
    TraceHeader header(String file, Map<String, Value> constants) {
        Map<String, Value> all = new LinkedHashMap<>(values().constants(file));
        all.putAll(mapping.constants(constants));
        return mapping.header(all, values().initial(file));
    }

    /** Returns warnings on the values that the lines give. */
    List<String> notes() {
        return values().notes();
    }

    /** Tells the record of a log what is known of its whole run. */
    void describe(String file, MappingUse use) {
        use.inRun(mapping.keys().hasLoggedValues() ? values().gaps(file) : List.of(), inOtherRuns);
    }

    /** Returns this run with other records in each log. */
    RunRecords with(Function<String, Records> records) {
        Map<String, Part> others = new LinkedHashMap<>();
        parts.forEach((file, part) -> others.put(file, new Part(() -> records.apply(file), part.otherClocks(), part.otherEnds())));
        return new RunRecords(mapping, others, inOtherRuns);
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
