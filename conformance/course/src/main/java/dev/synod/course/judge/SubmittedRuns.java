package dev.synod.course.judge;

import dev.synod.course.submission.SpecificationProcess;
import dev.synod.course.submission.StateGraph;
import dev.synod.replay.source.SpecFolders;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Runs that are held to a specification which a submission has written. */
final class SubmittedRuns {

    /** The settings that name the specification, and runs. */
    static final Set<String> SETTINGS = Set.of("file", "model", "runs");

    /** The most states of a model. */
    static final int MOST_STATES = 20_000;

    /** Where a broken implementation goes wrong, it does so early. */
    private static final int MOST_BROKEN = 400;

    private static final String NODE = "run";

    private SubmittedRuns() {
    }

    /** A run: its name, and how its trace is written for a specification. */
    record Run(String name, int steps, Writing writing) {
    }

    /** Writes a trace. */
    interface Writing {
        /** Writes it into that file, for the module at that path below the folder of specifications. */
        void write(Path file, String spec);
    }

    /** Returns the runs that the lab has as files, in the starter or among what is hidden. */
    static List<Run> written(Case one) {
        List<Run> runs = new ArrayList<>();
        for (String name : one.settings().texts("runs", List.of())) {
            Path own = one.lab().folder().resolve(name);
            try {
                WrittenRun run = WrittenRun.read(Files.readString(Files.exists(own) ? own : one.lab().starter().resolve(name)), name);
                runs.add(new Run(name, run.steps().size(), run::write));
            } catch (IOException | TraceFormatException e) {
                throw one.settings().wrongValue("runs", name + " (" + e.getMessage() + ")", "a run with one step per line");
            }
        }
        return runs;
    }

    /**
     * Refuses a criterion without runs, which every specification would meet.
     *
     * @throws dev.synod.spec.text.UnusableInputException if there are none
     */
    static void check(Case one, List<Run> runs, String settings) {
        if (runs.isEmpty()) {
            throw one.settings().wrong("no run, so nothing is graded", settings, "add some");
        }
    }

    /** Returns the run that takes those steps from an initial state, with all that is true after each. */
    static Run of(String name, StateGraph graph, List<StateGraph.Step> steps) {
        return new Run(name, steps.size(), (file, spec) -> {
            Map<String, Value> before = graph.states().get(steps.isEmpty() ? 0 : steps.get(0).from());
            try (TraceWriter trace = TraceWriter.to(file, TraceHeader.of(spec)
                    .withShared(List.copyOf(before.keySet())).withInitial(before))) {
                for (StateGraph.Step step : steps) {
                    Map<String, Value> changed = new LinkedHashMap<>(graph.states().get(step.to()));
                    changed.entrySet().removeAll(graph.states().get(step.from()).entrySet());
                    trace.write(new TraceEvent(trace.events() + 1, NODE, null, step.action(), step.arguments(), changed));
                }
                trace.finish();
            }
        });
    }

    /** Holds runs to the specification that was handed in. */
    static List<SpecificationProcess.Replayed> replay(Case one, List<Run> runs) throws SpecificationProcess.NoAnswerException {
        one.handedIn();
        try (TextFolder folder = TextFolder.specifications(one, one.ownFiles())) {
            return replay(one, folder, submitted(one), runs);
        }
    }

    private static String submitted(Case one) {
        return one.settings().text("file", "").replaceFirst("^specs/", "").replaceFirst("\\.tla$", "");
    }

    /** Returns a note on the conjuncts of the submitted specification that no run can test, if it has any. */
    static List<String> ungraded(Case one) throws SpecificationProcess.NoAnswerException {
        try (TextFolder folder = TextFolder.specifications(one, one.ownFiles())) {
            return one.replayers().submitted().ungraded(folder.resolve(one.settings().text("file", "")),
                    folder.resolve(one.settings().text("model", "")));
        }
    }

    /** Returns the trace of a run, to be opened with the submitted specification. */
    static byte[] trace(Case one, Run run, Optional<String> failure) {
        return trace(one, one.ownFiles(), submitted(one), run, failure);
    }

    /**
     * Returns the trace of a run, to be opened with a specification among the lab's and some submitted files.
     *
     * @param failure what is wrong, if validating the trace does not show it
     */
    static byte[] trace(Case one, Map<String, String> handedIn, String spec, Run run, Optional<String> failure) {
        Map<String, String> files = TextFolder.texts(one, handedIn);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (TextFolder folder = TextFolder.of(files)) {
            Path file = folder.resolve("run.ndjson");
            run.writing().write(file, spec);
            Map<String, Value> source = failure.isEmpty() ? Map.of() : Map.of("failure", Value.of(failure.get()));
            try (TraceReader in = TraceReader.of(file);
                TraceWriter out = new TraceWriter(bytes, in.header().withSource(source))) {
                for (TraceEvent event = in.next(); event != null; event = in.next()) {
                    out.write(event);
                }
                out.finish();
            }
            Path module = new SpecFolders(List.of(folder.resolve("specs"))).module(spec);
            return new RunModel(files, folder.resolve("").relativize(module).toString(), one.settings().text("model", ""))
                    .addedTo(bytes.toByteArray());
        }
    }

    /** Holds runs to a specification in that folder. */
    static List<SpecificationProcess.Replayed> replay(Case one, TextFolder folder, String spec, List<Run> runs)
            throws SpecificationProcess.NoAnswerException {
        List<Path> traces = new ArrayList<>();
        for (Run run : runs) {
            Path trace = folder.resolve("run-" + (traces.size() + 1) + ".ndjson");
            run.writing().write(trace, spec);
            traces.add(trace);
        }
        List<SpecificationProcess.Replayed> replayed = new ArrayList<>();
        for (SpecificationProcess.Replayed result : one.replayers().submitted().replay(folder.resolve("specs"),
                folder.resolve(one.settings().text("model", "")), traces)) {
            List<String> story = new ArrayList<>(
                    result.story().stream().filter(line -> !line.startsWith("  rerun")).map(folder::withoutItsName).toList());
            // The trace's name and line mean nothing to whoever wrote the specification.
            String first = story.remove(0).replaceFirst("^run-\\d+\\.ndjson:(\\d+: )?\\s*", "");
            if (!Set.of("ok", "diverged", "violated").contains(result.verdict())) {
                throw new SpecificationProcess.NoAnswerException(first);
            }
            replayed.add(new SpecificationProcess.Replayed(result.verdict(), result.event(), story));
        }
        return replayed;
    }

    /** Returns the states of the reference's model, in which texts stand in the places of others; found once for all submissions. */
    static StateGraph reference(Case one, Map<String, String> replace) {
        return one.replayers().graph(List.of(one.settings().text("file", ""), one.settings().text("model", ""), replace), () -> {
            Map<String, String> texts = new LinkedHashMap<>(one.lab().reference());
            String file = one.settings().text("file", "");
            replace.forEach((from, to) -> {
                if (!texts.get(file).contains(from)) {
                    throw one.settings().wrongValue("broken", "a text to replace that is not in the reference: " + from, "one that is");
                }
                texts.put(file, texts.get(file).replace(from, to));
            });
            try {
                StateGraph found = graph(one, texts, replace.isEmpty() ? MOST_STATES : MOST_BROKEN);
                if (!found.complete() && replace.isEmpty()) {
                    throw one.settings().wrong("a reference with more than " + MOST_STATES + " states", "a smaller model", "name one");
                }
                return found;
            } catch (SpecificationProcess.NoAnswerException e) {
                throw one.settings().wrong("a reference that cannot be explored: " + e.getMessage(), "one that can", "correct it");
            }
        });
    }

    private static StateGraph graph(Case one, Map<String, String> texts, int most) throws SpecificationProcess.NoAnswerException {
        try (TextFolder folder = TextFolder.specifications(one, texts)) {
            return one.replayers().submitted().graph(folder.resolve(one.settings().text("file", "")),
                    folder.resolve(one.settings().text("model", "")), most);
        }
    }

    /** Returns the limit or the error for which nothing is known of a specification; it gets no points. */
    static Finding unusable(SpecificationProcess.NoAnswerException e) {
        String why = TextFolder.withRelativePaths(e.getMessage());
        return Finding.unevaluated(why.contains("\n") || why.endsWith(".") ? why : why + ".");
    }
}
