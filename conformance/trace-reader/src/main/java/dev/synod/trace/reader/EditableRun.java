package dev.synod.trace.reader;

import dev.synod.trace.Value;
import dev.synod.trace.reader.mapping.EventMapper;
import dev.synod.trace.reader.mapping.LoadedMapping;
import dev.synod.trace.reader.mapping.RunKeys;
import dev.synod.trace.reader.mapping.SetupLines;
import dev.synod.trace.reader.syntax.JsonTrees;
import dev.synod.trace.reader.syntax.LogRecords;
import dev.synod.trace.reader.syntax.LogSyntax;
import dev.synod.trace.reader.syntax.Records;
import dev.synod.trace.reader.syntax.WholeRecords;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JsonPointer;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** The records of one run in memory, which can be read again with one line changed or dropped. The files stay as they are. */
@NullMarked
public final class EditableRun {
    /**
     * A line that is a step.
     *
     * @param index its position among the records of its file
     * @param kind  its action, as reports call it
     */
    public record Step(String file, int index, long line, String kind, JsonNode record) {}

    /** A line with another record, or without one if it is dropped. */
    public record Edit(Step step, @Nullable JsonNode record) {}

    private final @Nullable LogRun mapped;
    private final Map<String, RunLines> logs = new LinkedHashMap<>();
    private final List<Step> steps = new ArrayList<>();

    private EditableRun(@Nullable LogRun mapped) {
        this.mapped = mapped;
    }

    /** Reads a run of logs that have a mapping. */
    public static EditableRun of(LogRun run, Collection<String> files) {
        EditableRun editable = new EditableRun(run);
        LoadedMapping mapping = run.records().mapping();
        for (String file : files) {
            SetupLines setup = new SetupLines(mapping, new EventMapper(mapping, file));
            for (RunLines.Line line : editable.read(file, run.records().part(file).records().get())) {
                JsonNode json = line.json();
                LineErrors.reading(file, line.number(), () -> {
                    if (json.isObject() && !mapping.ends(json) && !setup.accept(json, line.number())
                            && mapping.skipped(json, mapping.rule(json)) == null) {
                        editable.add(file, line, mapping.kindOf(json, mapping.rule(json)));
                    }
                });
            }
        }
        return editable;
    }

    /** Reads traces in Synod's own format. */
    public static EditableRun ofTraces(Map<String, Supplier<InputStream>> traces) {
        EditableRun editable = new EditableRun(null);
        traces.forEach((file, text) -> editable.read(file, LogRecords.of(text.get(), file, LogSyntax.JSON)).stream()
                .filter(line -> line.json().has("n"))
                .forEach(line -> editable.add(file, line, line.json().path("action").asString("any action"))));
        return editable;
    }

    private List<RunLines.Line> read(String file, Records records) {
        RunLines lines = new RunLines();
        try (records) {
            for (JsonNode json = records.next(); json != null; json = records.next()) {
                lines.own.add(new RunLines.Line(json, records.line(), lines.own.size(), null));
            }
            lines.whole = records.isWhole();
        }
        logs.put(file, lines);
        return lines.own;
    }

    private void add(String file, RunLines.Line line, String kind) {
        steps.add(new Step(file, (int) line.position(), line.number(), kind, line.json()));
    }

    /** Returns the lines that are steps. */
    public List<Step> steps() {
        return steps;
    }

    /** Returns the fields that cannot be edited, because they number the events or name the run. */
    public List<JsonPointer> fixed() {
        if (mapped == null) {
            return List.of(JsonPointer.compile("/n"), JsonPointer.compile("/ids"));
        }
        RunKeys runs = mapped.records().mapping().keys().runs;
        return runs == null ? List.of() : runs.by();
    }

    /** Opens one log of the edited run; the last parameters are those of {@link MappedReader#open}. */
    public TraceSource open(String file, Edit edit, Map<String, Value> constants, boolean part) {
        if (mapped != null) {
            return mapped.with(log -> edited(log, edit).records(List.of())).open(file, constants, part);
        }
        StringBuilder text = new StringBuilder();
        long events = 0;
        for (RunLines.Line line : edited(file, edit).own) {
            ObjectNode json = JsonTrees.NODES.objectNode().setAll((ObjectNode) line.json());
            if (Objects.requireNonNull(logs.get(file)).own.get((int) line.position()).json() instanceof WholeRecords.Unfinished) {
                json.put("interrupted", true);
            }
            if (json.has("n")) {
                json.put("n", ++events);
            } else if (json.has("events")) {
                json.put("events", events);
            }
            text.append(json).append('\n');
        }
        return LogFiles.open(new ByteArrayInputStream(text.toString().getBytes(StandardCharsets.UTF_8)), file, constants, part);
    }

    private RunLines edited(String file, Edit edit) {
        RunLines original = Objects.requireNonNull(logs.get(file));
        Step step = edit.step();
        if (!file.equals(step.file())) {
            return original;
        }
        RunLines copy = new RunLines();
        copy.whole = original.whole;
        copy.own.addAll(original.own);
        if (edit.record() == null) {
            copy.own.remove(step.index());
        } else {
            copy.own.set(step.index(), new RunLines.Line(edit.record(), step.line(), step.index(), null));
        }
        return copy;
    }
}
