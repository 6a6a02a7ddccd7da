package dev.synod.course.grade;

import dev.synod.course.judge.Schedules;
import dev.synod.course.refinement.Example;
import dev.synod.files.OutputFile;
import dev.synod.files.TemporaryFiles;
import dev.synod.spec.source.Folders;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.TraceReader;
import dev.synod.web.report.Report;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** A student's page: a report on the failing runs, whose first page is the grade. {@code grade.js} draws that with the report's views. */
@NullMarked
record GradePage(Grade grade, Map<String, String> sources) {

    String html(Path specs) throws IOException {
        Path work = TemporaryFiles.directory("synod-page-");
        try (InputStream script = Objects.requireNonNull(GradePage.class.getResourceAsStream("grade.js"))) {
            ObjectNode data = JsonNodeFactory.instance.objectNode().put("title", grade.lab().title())
                    .put("submission", grade.submission()).put("total", grade.total()).put("limited", grade.limited().orElse(""));
            grade.refused().forEach(data.putArray("refused")::add);
            new TreeMap<>(sources).forEach(data.putObject("sources")::put);
            List<Path> runs = new ArrayList<>();
            ArrayNode marks = data.putArray("marks");
            for (Mark mark : grade.refused().isEmpty() ? grade.marks() : List.<Mark>of()) {
                ObjectNode shown = marks.addObject().put("title", mark.criterion().title()).put("points", mark.points())
                        .put("maximum", mark.criterion().points()).put("decided", mark.decided()).put("part", mark.part().orElse(""))
                        .put("file", mark.criterion().settings().text("file", grade.lab().handIn().stream().findFirst().orElse("")));
                (mark.full() && !mark.unconfirmed() ? mark.limits() : mark.story()).forEach(shown.putArray("story")::add);
                if (mark.run().isPresent()) {
                    String name = "run-" + marks.size() + ".ndjson";
                    Path run = OutputFile.write(work.resolve(name), mark.run().get());
                    // The report evaluates without limits, so of submitted TLA+ it gets only the states.
                    if (Schedules.isOfCode(mark.run().get())) {
                        runs.add(run);
                        shown.put("run", name);
                    } else {
                        addBehaviour(run, shown);
                    }
                }
            }
            Path page = Report.of(specs).traces(runs).front(new String(script.readAllBytes(), StandardCharsets.UTF_8), data)
                    .work(work.resolve("work")).gather(line -> { }).write(work.resolve("page"));
            return withoutFolder(withoutFolder(Files.readString(page), work), specs.toAbsolutePath().normalize().getParent());
        } finally {
            Folders.delete(work);
        }
    }

    /** Adds the states of a run as the report has those of a counterexample. A run that a student has written has none. */
    private static void addBehaviour(Path run, ObjectNode mark) {
        TraceHeader header;
        try (TraceReader trace = TraceReader.of(run)) {
            header = trace.header();
        }
        if (header.initial().isEmpty()) {
            return;
        }
        List<Value> actions = header.source().get(Example.ACTIONS) instanceof Value.Tup names ? names.elements() : List.of();
        ObjectNode counterexample = mark.putObject("counterexample");
        ArrayNode states = counterexample.putArray("behaviour");
        for (Map<String, Value> state : Example.read(run).states()) {
            int step = states.size() - 1;
            String action = step >= 0 && step < actions.size() ? text(actions.get(step)) : "a step";
            ObjectNode variables = states.addObject().put("action", action).putObject("variables");
            new TreeMap<>(state).forEach((name, value) -> variables.put(name, value.toString()));
        }
        if (header.source().getOrDefault("loop", header.source().get(Example.OBSERVED_LOOP)) instanceof Value.Int loop) {
            if (loop.value() == states.size() - 1) {
                counterexample.put("stuttering", true);
            } else {
                // The trace ends with the first state of its loop, so it goes on with the second. The page counts from 1.
                counterexample.put("loopStart", loop.value() + 2);
            }
        }
        mark.put("failure", text(header.source().get("failure")));
    }

    private static String text(@Nullable Value value) {
        return value instanceof Value.Str string ? string.value() : "";
    }

    /** The grader's directories mean nothing to a student. The page has its paths in JSON strings. */
    private static String withoutFolder(String page, @Nullable Path folder) {
        if (folder == null || folder.getNameCount() == 0) {
            return page;
        }
        return page.replace((folder + File.separator).replace("\\", "\\\\"), "");
    }
}
