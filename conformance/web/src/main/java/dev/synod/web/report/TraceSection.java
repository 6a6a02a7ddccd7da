package dev.synod.web.report;

import dev.synod.explore.RecordedTraces;
import dev.synod.explore.explorer.Explorer;
import dev.synod.files.Json;
import dev.synod.replay.Replayer;
import dev.synod.replay.TraceFormats;
import dev.synod.replay.report.TraceJson;
import dev.synod.replay.report.TraceText;
import dev.synod.replay.result.Coverage;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.TraceRule;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.result.VerdictDetail.Rejection;
import dev.synod.replay.result.VerdictDetail.Suspect;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.Algorithms;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.LogFiles;
import dev.synod.trace.reader.TraceSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.core.JacksonException;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Replays traces and shows them, with what they cover of their specifications. */
@NullMarked
final class TraceSection implements AutoCloseable {
    /**
     * How traces are read, and which of their events are shown.
     *
     * @param configuration the specification of the traces that are read in these formats
     * @param replayOptions the options of {@code synod replay} that say the same
     * @param specFolders   where to look last for the specification that a trace names
     */
    record Options(TraceFormats formats, SpecConfiguration configuration, Set<String> java, String replayOptions, long first, long most,
            @Nullable Path module, List<Path> specFolders, TraceRule rule) {}

    /** For traces that look for their specifications in the same folders; what they load they load once. */
    private record Replayers(Replayer plain, Replayer counting) {}

    /** Where specifications are looked for, and what of their modules they are. */
    private record Places(List<Path> folders, SpecConfiguration what, @Nullable Path module) {}

    private final Page page;
    private final Path specs;
    private final List<Path> library;
    private final Options options;
    private final List<ReplayResult> accepted = new ArrayList<>();
    private final Map<Places, Replayers> replayers = new HashMap<>();

    TraceSection(Page page, Path specs, List<Path> library, Options options) {
        this.page = page;
        this.specs = specs;
        this.library = library;
        this.options = options;
    }

    /** Returns whether a folder has recorded traces with expected verdicts. */
    static boolean hasExpectations(Path folder) {
        return Files.isRegularFile(folder.resolve(RecordedTraces.EXPECTATIONS));
    }

    /**
     * Replays a trace and adds it to the page.
     *
     * @param algorithm the algorithm to which it belongs; null for a trace that was given
     * @param expected  what must come of it, or null
     * @param explored  whether an exploration left it, which tells of it
     * @return its name on the page
     */
    String trace(Path file, TraceFormats how, @Nullable String algorithm, RecordedTraces.@Nullable Expectation expected,
            boolean explored) {
        TraceRecord.Recorded recorded;
        Replayers replayers = replayers(file, how.equals(options.formats()) ? options.configuration() : SpecConfiguration.NONE,
                algorithm == null ? options.module() : null);
        try (TraceSource source = how.open(file)) {
            recorded = TraceRecord.of(source, replayers.plain(), options.first(), options.most());
            ReplayResult result = recorded.result();
            boolean contradicted = result.exitCode() != 1
                    && result.findings().stream().anyMatch(found -> found.kind() == FindingKind.LINE_ORDER);
            if (contradicted || result.exitCode() != 0 && LogFiles.hasIntervals(source.header())) {
                // The rows follow the lines, but the times allow or demand another order.
                result = replayers.plain().replay(file, how);
            }
            recorded = new TraceRecord.Recorded(result, recorded.summary(), recorded.index(), recorded.events(), recorded.changes());
        } catch (TraceFormatException e) {
            recorded = TraceRecord.unusable(file.toString(), e.getMessage());
        } catch (UncheckedIOException e) {
            throw new UnusableInputException(file.toString(), "a file that cannot be read ("
                    + Objects.requireNonNull(e.getCause()).getClass().getSimpleName() + ")", "a trace", "check that you may read it");
        }
        String id = add(file, recorded, replayers.plain(), algorithm, expected, explored);
        if (recorded.result().verdict() instanceof Verdict.Ok) {
            // Not in the same pass: what counts the places follows every state for itself, and may have to give up earlier.
            accepted.add(replayers.counting().replay(file, how));
        }
        return id;
    }

    private Replayers replayers(Path trace, SpecConfiguration what, @Nullable Path module) {
        SpecFolders folders = folders(trace);
        return replayers.computeIfAbsent(new Places(folders.folders(), what, module), f -> {
            Replayer plain = (module != null ? Replayer.ofModule(module) : Replayer.of(folders)).withLibrary(library)
                    .withJava(options.java()).withConfiguration(what).withRule(options.rule());
            return new Replayers(plain, plain.withCoverage());
        });
    }

    private SpecFolders folders(Path trace) {
        List<Path> all = new ArrayList<>();
        if (Files.isDirectory(specs)) {
            all.add(specs);
        }
        all.addAll(SpecFolders.near(trace).folders());
        options.specFolders().stream().filter(folder -> !all.contains(folder)).forEach(all::add);
        return new SpecFolders(all);
    }

    private String add(Path file, TraceRecord.Recorded recorded, Replayer replayer, @Nullable String algorithm,
            RecordedTraces.@Nullable Expectation expected, boolean explored) {
        ReplayResult result = recorded.result();
        ObjectNode node = recorded.summary();
        String name = file.getFileName().toString();
        String id = page.unique((algorithm == null ? "" : algorithm + ".") + name.replaceFirst("(\\.itf)?\\.[a-z]+$", "")
                .replaceAll("[^A-Za-z0-9._-]", "-"));
        node.put("id", id);
        node.put("name", name);
        node.put("path", Modules.shown(file));
        node.put("given", algorithm == null);
        node.put("explored", explored);
        // The numbers of its events are then not those of the rows.
        node.put("reordered", recorded.result().detail() instanceof Rejection || recorded.result().detail() instanceof Suspect);
        TraceHeader header = result.header();
        node.put("algorithm", algorithm == null && header != null ? header.spec().replaceFirst("/.*", "") : algorithm);
        if (header != null) {
            node.put("spec", header.spec());
            header(node.putObject("header"), header);
            if (header.source().get("failure") instanceof Value.Str failure) {
                node.put("reported", failure.value());
            }
            addSimulation(id, node, header);
            addFaultsOutsideModel(node, header);
            if (algorithm == null) {
                node.set("replacements", Replacements.of(options.configuration()));
            }
            try {
                node.put("module", page.modules().add(algorithm == null && options.module() != null ? options.module()
                        : folders(file).moduleFor(header), library));
            } catch (SpecException e) {
                // The verdict says so.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            crashes(node.putArray("crashes"), header);
            notes(header).forEach(node.putArray("notes")::add);
            RecordedCode.of(header).ifPresent(ensemble -> node.set("topology", RecordedCode.topology(ensemble, header)));
        }
        String again = again(file, algorithm == null, result);
        node.set("result", page.modules().relative(TraceJson.of(recorded.result(), false)));
        node.withObject("/result").remove("coverage");
        node.put("again", again);
        TraceText.of(recorded.result(), again, false).forEach(node.putArray("story")::add);
        if (expected != null) {
            String difference = RecordedTraces.difference(expected, result, replayer);
            ObjectNode expectation = node.putObject("expected");
            expectation.put("verdict", expected.verdict());
            expectation.put("about", expected.about());
            expectation.put("difference", difference);
            page.status(difference == null ? 0 : 1);
        } else if (!explored) {
            page.status(result.exitCode());
        }
        if (recorded.index() != null) {
            page.keep(id, recorded);
        }
        JsonNode timeline = timeline(file);
        if (timeline != null) {
            node.set("timeline", timeline);
        }
        page.data().withArray("traces").add(node);
        return id;
    }

    /** Adds the faults that the specification assumes away, and the violation that the run has recorded under them. */
    private static void addFaultsOutsideModel(ObjectNode trace, TraceHeader header) {
        if (header.source().get("outsideModel") instanceof Value.Str faults) {
            ObjectNode outside = trace.putObject("outsideModel").put("faults", faults.value());
            long event = TraceRecord.recordedViolation(header);
            if (event > 0 && header.source().get("faultsViolate") instanceof Value.Str invariant) {
                outside.put("invariant", invariant.value()).put("event", event);
            }
        }
    }

    /** Adds the record of a simulated run, or why it cannot be drawn. The verdict does not depend on it. */
    private void addSimulation(String id, ObjectNode trace, TraceHeader header) {
        Value record = header.source().get(SimulationRecord.KEY);
        if (record == null) {
            return;
        }
        try {
            long rows = trace.path("rows").asLong(0);
            JsonNode checked = SimulationRecord.read(record, rows == 0 ? 0 : options.first() - 1 + rows);
            page.parts().put("trace." + id + ".simulation", Compressed.of(checked));
            trace.put("simulated", true);
        } catch (SimulationRecord.MalformedException e) {
            trace.put("simulationError", e.getMessage());
        }
    }

    /** Returns the command that validates a trace as the report did. */
    private String again(Path file, boolean isGiven, ReplayResult result) {
        StringBuilder command = new StringBuilder("synod replay " + Words.shell(Words.path(file))
                + (isGiven ? options.replayOptions() : "") + options.rule().options());
        library.forEach(entry -> command.append(" --library ").append(Words.shell(entry)));
        new TreeSet<>(options.java()).forEach(module -> command.append(" --allow-java ").append(module));
        return command + (result.exitCode() == 0 && !result.complete() ? " --incomplete" : "");
    }

    /** Returns what clients saw over time, where somebody has noted it beside their history; null if nobody has. */
    private static @Nullable JsonNode timeline(Path history) {
        Path file = history.resolveSibling("timeline.json");
        if (!history.getFileName().toString().startsWith("history.") || !Files.isRegularFile(file)) {
            return null;
        }
        try {
            return Json.MAPPER.readTree(Files.readAllBytes(file));
        } catch (JacksonException | IOException e) {
            // The page does without.
            return null;
        }
    }

    /** Returns the sentences that a header has for the events of its trace, in their order. */
    static List<String> notes(TraceHeader header) {
        return header.source().get("notes") instanceof Value.Tup notes
                ? notes.elements().stream().map(note -> note instanceof Value.Str text ? text.value() : note.toString()).toList()
                : List.of();
    }

    private static void header(ObjectNode node, TraceHeader header) {
        ObjectNode constants = node.putObject("constants");
        header.constants().forEach((k, v) -> constants.put(k, v.toString()));
        node.put("null", header.nullConstant());
        header.observed().forEach(node.putArray("observed")::add);
        header.shared().forEach(node.putArray("shared")::add);
        header.hidden().forEach(node.putArray("hidden")::add);
        ObjectNode source = node.putObject("source");
        header.source().forEach((k, v) -> source.put(k, v.toString()));
        source.remove(SimulationRecord.KEY);
    }

    /** Finds the actions by which the environment makes a node forget, if the machine is available. */
    private static void crashes(ArrayNode node, TraceHeader header) {
        Algorithms.all().stream().filter(a -> a.spec().equals(header.spec())).findFirst().ifPresent(provider -> {
            try {
                node.add(Explorer.crash(provider, provider.smallModel()));
            } catch (UnusableInputException e) {
                // Its processes do not crash.
            }
        });
    }

    /** Adds what the accepted traces cover together. */
    void addCoverage() {
        ArrayNode coverage = page.data().putArray("coverage");
        for (Coverage c : ReplayResult.coverages(accepted)) {
            // Places without a file are in modules that are no part of the specification's text, such as the values of constants.
            ObjectNode node = TraceJson.coverage(new Coverage(c.module(),
                    c.places().stream().filter(p -> p.location().file() != null).toList()));
            node.put("module", page.modules().key(Path.of(c.module())));
            coverage.add(page.modules().relative(node));
        }
    }

    @Override
    public void close() {
        replayers.values().forEach(both -> {
            both.plain().close();
            both.counting().close();
        });
    }
}
