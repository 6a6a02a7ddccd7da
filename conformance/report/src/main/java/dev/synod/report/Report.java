package dev.synod.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.synod.explore.Algorithm;
import dev.synod.explore.ProofResults;
import dev.synod.explore.RecordedTraces;
import dev.synod.explore.audit.LastResults;
import dev.synod.explore.bench.MessageBench;
import dev.synod.explore.explorer.Exploration.Outcome;
import dev.synod.explore.explorer.Explorer;
import dev.synod.explore.explorer.PinnedCount;
import dev.synod.replay.Replayer;
import dev.synod.replay.SpecStepper;
import dev.synod.replay.StepNames;
import dev.synod.replay.TraceFormats;
import dev.synod.replay.result.Coverage;
import dev.synod.replay.result.ReplayJson;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.ReplayStory;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.tlc.UnusableInputException;
import dev.synod.tlc.Words;
import dev.synod.tlc.check.CheckListener;
import dev.synod.tlc.check.CheckSettings;
import dev.synod.tlc.check.Checker;
import dev.synod.tlc.check.JsonReport;
import dev.synod.tlc.check.LastRun;
import dev.synod.tlc.check.WorkFiles;
import dev.synod.tlc.manifest.Manifest;
import dev.synod.tlc.manifest.ManifestReader;
import dev.synod.tlc.manifest.Model;
import dev.synod.tlc.manifest.ModelFinder;
import dev.synod.tlc.result.TlaValue;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.reader.TraceSource;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Writes one HTML page with all that is known: every algorithm, its models and their counterexamples, its traces as
 * space-time diagrams, the coverage of its specification. The page needs no server and no network.
 *
 * <p>Nothing slow is run for it. Traces are replayed, and some short runs counted. Of models, schedules, mutants and explorations the page shows what
 * the last check, audit or exploration left in the folder for recorded results, says when that was and whether the
 * specification has changed since, and for what was never run it says just that.
 */
public final class Report {
    /** The greatest number of events of a trace that are shown, unless chosen otherwise. */
    public static final long MOST_EVENTS = 200_000;

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final String TRACE_EXTENSION = ".ndjson";
    /** Runs with so many nodes, and so many runs of each, are simulated where {@code synod bench messages} has left nothing. */
    private static final List<Integer> FEW_NODES = List.of(2, 4, 8, 16);
    private static final int FEW_RUNS = 12;

    private final Path specs;
    private final Path traces;
    private final Path work;
    private final List<String> names;
    private final List<Path> given;
    private final TraceFormats formats;
    /** What of the modules is the specification of the traces that were given. */
    private final SpecConfiguration configuration;
    private final List<Path> library;
    private final Set<String> java;
    private final String replayOptions;
    private final long first;
    private final long most;

    private final Modules modules;
    private final MachineSources sources;
    private final ObjectNode data = NODES.objectNode();
    private final Map<String, String> parts = new LinkedHashMap<>();
    private final Set<String> ids = new LinkedHashSet<>();
    private final List<ReplayResult> accepted = new ArrayList<>();
    private final Map<Places, Replayers> replayers = new HashMap<>();
    private final List<Integer> statuses = new ArrayList<>();
    private final StepNames stepNames;

    private Report(Builder builder) {
        specs = builder.specs;
        traces = builder.traces;
        work = builder.work != null ? builder.work : WorkFiles.defaultFolder(specs);
        names = List.copyOf(builder.names);
        given = List.copyOf(builder.given);
        formats = builder.formats;
        configuration = builder.configuration;
        library = List.copyOf(builder.library);
        java = Set.copyOf(builder.java);
        replayOptions = builder.replayOptions;
        first = builder.first;
        most = builder.most;
        modules = new Modules(specs);
        sources = new MachineSources(specs);
        stepNames = new StepNames(library);
    }

    /** What is to be shown. */
    public static final class Builder {
        private final Path specs;
        private Path traces;
        private Path work;
        private List<String> names = List.of();
        private List<Path> given = List.of();
        private TraceFormats formats = TraceFormats.OWN;
        private SpecConfiguration configuration = SpecConfiguration.NONE;
        private List<Path> library = List.of();
        private Set<String> java = Set.of();
        private String replayOptions = "";
        private long first = 1;
        private long most = MOST_EVENTS;

        private Builder(Path specs) {
            this.specs = specs;
        }

        /** Returns the folder of recorded traces, each with the verdict that it must get; it need not exist. */
        public Builder recorded(Path folder) {
            traces = folder;
            return this;
        }

        /** Sets traces, or folders of traces. The page shows only these, and the algorithms that are named. */
        public Builder traces(List<Path> files) {
            given = files;
            return this;
        }

        /** Sets how the traces given are read. */
        public Builder formats(TraceFormats how, SpecConfiguration what) {
            formats = how;
            configuration = what;
            return this;
        }

        /** Sets the options of {@code synod replay} that say what {@link #formats} does, with a space before each. */
        public Builder replayOptions(String options) {
            replayOptions = options;
            return this;
        }

        /** Folders and jars with modules that specifications extend or instantiate, and with classes for their operators. */
        public Builder library(List<Path> entries) {
            library = entries;
            return this;
        }

        /** Modules whose operators may be Java code that does more than compute values. */
        public Builder java(Set<String> modules) {
            java = modules;
            return this;
        }

        /** Restricts the page to these algorithms; an empty list means all. */
        public Builder algorithms(List<String> only) {
            names = only;
            return this;
        }

        /** Returns the folder with the results of checks, audits and explorations; that of the specifications if it is null. */
        public Builder work(Path folder) {
            work = folder;
            return this;
        }

        /**
         * Sets which events of each trace are shown. The verdict is on all of them.
         *
         * @param number the number of the first one, from 1
         * @param count  how many, at most
         */
        public Builder events(long number, long count) {
            first = number;
            most = count;
            return this;
        }

        /**
         * Gathers what there is to show.
         *
         * @param progress receives a line now and then that says how far it has come
         */
        public Report gather(Consumer<String> progress) throws IOException {
            Report report = new Report(this);
            try {
                report.gather(progress);
            } finally {
                report.close();
            }
            return report;
        }
    }

    /**
     * Returns a report on what belongs to a folder of specifications.
     *
     * @param specs the folder; it need not exist
     */
    public static Builder of(Path specs) {
        return new Builder(specs);
    }

    /** Returns the exit status that tells of what the page shows: 1 if something is wrong, 2 unusable, 3 undecided, else 0. */
    public int status() {
        return List.of(1, 2, 3).stream().filter(statuses::contains).findFirst().orElse(0);
    }

    /** Returns how many traces the page shows. */
    public int traceCount() {
        return data.withArray("traces").size();
    }

    /**
     * Writes the page.
     *
     * @param folder where; made if it is not there
     * @return the page's file
     */
    public Path write(Path folder) throws IOException {
        Files.createDirectories(folder);
        Path page = folder.resolve("index.html");
        PageWriter.write(page, data, parts);
        return page;
    }

    // -- gathering ---------------------------------------------------------------------------------------------------

    private void gather(Consumer<String> progress) throws IOException {
        data.put("made", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        data.put("version", String.valueOf(Report.class.getPackage().getImplementationVersion()));
        ArrayNode algorithms = data.putArray("algorithms");
        data.putArray("traces");
        for (Path trace : givenTraces(progress)) {
            progress.accept("replaying " + Words.path(trace));
            trace(trace, formats, null, null, false);
        }
        boolean tracesOnly = !given.isEmpty() && names.isEmpty();
        if (!tracesOnly && Files.isDirectory(specs)) {
            List<Algorithm> all = Algorithm.all(specs, traces == null ? specs.resolveSibling("traces") : traces);
            Checker checker = new Checker(CheckSettings.defaults(work), CheckListener.NONE);
            if (all.isEmpty() && names.isEmpty()) {
                algorithms.add(withoutManifest(checker));
            }
            for (Algorithm algorithm : chosen(all)) {
                progress.accept("gathering " + algorithm.name());
                algorithms.add(algorithm(algorithm, checker));
            }
            for (Path trace : unlisted(all)) {
                progress.accept("replaying " + Words.path(trace));
                trace(trace, formats, null, hasExpectations(trace.getParent())
                        ? RecordedTraces.expectations(trace.getParent()).get(trace.getFileName().toString()) : null, false);
            }
        } else if (!tracesOnly) {
            throw new UnusableInputException(specs.toString(), "no such folder", "the folder with the specifications",
                    "change to the project's folder, or name it (--specs DIR)");
        }
        ArrayNode coverage = data.putArray("coverage");
        for (Coverage c : ReplayResult.coverages(accepted)) {
            // Places without a file are in modules that are no part of the specification's text, such as the values of constants.
            ObjectNode node = ReplayJson.of(new Coverage(c.module(),
                    c.places().stream().filter(p -> p.location().file() != null).toList()));
            node.put("module", modules.key(Path.of(c.module())));
            coverage.add(modules.relative(node));
        }
        data.set("modules", modules.json());
    }

    private List<Algorithm> chosen(List<Algorithm> all) {
        for (String name : names) {
            if (all.stream().noneMatch(a -> a.name().equals(name))) {
                throw new UnusableInputException("synod report", "an unknown algorithm, " + name,
                        "one of " + String.join(", ", all.stream().map(Algorithm::name).toList()), "correct the name");
            }
        }
        return all.stream().filter(a -> names.isEmpty() || names.contains(a.name())).toList();
    }

    /** Returns the traces that belong to no algorithm's recorded ones; used where no trace was asked for. */
    private List<Path> unlisted(List<Algorithm> all) throws IOException {
        Path place = traces == null ? specs.toAbsolutePath().normalize().resolveSibling("traces") : traces;
        if (!given.isEmpty() || !names.isEmpty() || !Files.isDirectory(place)) {
            return List.of();
        }
        List<Path> shown = all.stream().map(algorithm -> RecordedTraces.folder(place, specs, algorithm.folder()))
                .filter(Report::hasExpectations).toList();
        return tracesIn(place).stream().filter(trace -> !shown.contains(trace.getParent())).toList();
    }

    private static boolean hasExpectations(Path folder) {
        return Files.isRegularFile(folder.resolve(RecordedTraces.EXPECTATIONS));
    }

    private List<Path> givenTraces(Consumer<String> warnings) throws IOException {
        List<Path> files = new ArrayList<>();
        for (Path path : given) {
            if (!Files.isDirectory(path)) {
                if (!Files.isRegularFile(path)) {
                    throw new UnusableInputException(path.toString(), "no such file", "a trace, or a folder of traces",
                            "correct the name");
                }
                files.add(path);
                continue;
            }
            files.addAll(formats.tracesIn(path, warnings));
        }
        return files;
    }

    private static List<Path> tracesIn(Path folder) throws IOException {
        try (var all = Files.walk(folder)) {
            return all.filter(file -> file.toString().endsWith(TRACE_EXTENSION)).sorted().toList();
        }
    }

    /** Returns the models of a plain folder of modules and configurations, of which nothing else is known. */
    private ObjectNode withoutManifest(Checker checker) throws IOException {
        List<Model> found = ModelFinder.models(specs);
        ObjectNode node = NODES.objectNode();
        node.put("name", specs.toAbsolutePath().normalize().getFileName().toString());
        node.put("machine", false);
        proofs(node, specs);
        node.putArray("mutants");
        node.putArray("explorations");
        ArrayNode models = node.putArray("models");
        for (Model model : found) {
            models.add(model(model, checker));
        }
        return node;
    }

    private ObjectNode algorithm(Algorithm algorithm, Checker checker) throws IOException {
        ObjectNode node = NODES.objectNode();
        node.put("name", algorithm.name());
        node.put("family", algorithm.family());
        node.put("machine", algorithm.machine());
        proofs(node, algorithm.folder());
        background(node, algorithm);
        algorithm.mutants().forEach(node.putArray("mutants")::add);
        AlgorithmProvider<?, ?> provider = Algorithms.all().stream()
                .filter(a -> a.name().equals(algorithm.name())).findFirst().orElse(null);
        if (provider != null) {
            Optional<Path> module = new SpecFolders(List.of(specs)).find(provider.spec());
            if (module.isPresent()) {
                node.put("module", modules.add(module.get(), library));
            }
            parts.put("methods." + algorithm.name(), Compressed.of(sources.of(provider)));
        } else {
            Optional<Path> module = namesake(algorithm.folder());
            if (module.isPresent()) {
                node.put("module", modules.add(module.get(), library));
            }
        }
        ArrayNode models = node.putArray("models");
        for (Model model : ModelFinder.models(algorithm.folder())) {
            models.add(model(model, checker));
        }
        addResults(node, algorithm, provider);
        if (provider != null) {
            PinnedCount.of(provider, specs).ifPresent(n -> node.put("pinned", n));
        }
        Path recorded = traces == null ? null : RecordedTraces.folder(traces, specs, algorithm.folder());
        if (recorded != null && hasExpectations(recorded)) {
            for (Map.Entry<String, RecordedTraces.Expectation> e : RecordedTraces.expectations(recorded).entrySet()) {
                trace(recorded.resolve(e.getKey()), TraceFormats.OWN, algorithm.name(), e.getValue(), false);
            }
        }
        if (!node.has("module")) {
            // The machine is not at hand; its traces say what they are held to.
            for (JsonNode trace : data.withArray("traces")) {
                if (trace.path("algorithm").asText().equals(algorithm.name()) && trace.hasNonNull("module")) {
                    node.set("module", trace.get("module"));
                    break;
                }
            }
        }
        return node;
    }

    /** Adds the recorded verdict of each proof module in a folder. */
    private void proofs(ObjectNode node, Path folder) throws IOException {
        Set<Path> files = new TreeSet<>();
        try (var all = Files.walk(folder)) {
            all.filter(file -> file.toString().endsWith("_proof.tla")).forEach(file -> files.add(file.toAbsolutePath().normalize()));
        }
        for (Path manifest : ModelFinder.manifests(folder)) {
            ManifestReader.read(manifest).modules().stream().filter(Manifest.Module::proof)
                    .forEach(module -> files.add(module.file().toAbsolutePath().normalize()));
        }
        ArrayNode proofs = node.putArray("proofs");
        boolean proved = !files.isEmpty();
        for (Path file : files) {
            ProofResults.Result result = new ProofResults(work).of(file);
            proof(proofs, file, result);
            proved &= result == ProofResults.Result.PROVED;
            statuses.add(result == ProofResults.Result.REFUTED ? 1 : result == ProofResults.Result.UNKNOWN ? 3 : 0);
        }
        node.put("proof", proved);
    }

    private void proof(ArrayNode proofs, Path file, ProofResults.Result result) {
        proofs.addObject().put("module", file.getFileName().toString()).put("result", result.name()).put("text", modules.key(file));
    }

    /** Adds the proofs in the family's library whose headers name the algorithm's lesson. They say nothing about its correctness. */
    private void background(ObjectNode node, Algorithm algorithm) throws IOException {
        ArrayNode proofs = node.putArray("background");
        Path shared = algorithm.folder().resolveSibling("lib");
        if (!Files.isDirectory(shared)) {
            return;
        }
        try (var all = Files.list(shared)) {
            for (Path file : all.filter(file -> file.toString().endsWith("_proof.tla")).sorted().toList()) {
                if (Files.readString(file).contains("Lesson: " + algorithm.name() + " ")) {
                    proof(proofs, file, new ProofResults(work).of(file.toAbsolutePath().normalize()));
                }
            }
        }
    }

    /** Adds what was kept of the last audit, mutation, measurement and explorations of an algorithm. */
    private void addResults(ObjectNode node, Algorithm algorithm, AlgorithmProvider<?, ?> provider) throws IOException {
        LastResults results = new LastResults(work, specs);
        results.audit(algorithm.name()).ifPresent(audit -> kept(node.putObject("audit"), audit));
        results.mutation(algorithm.name()).ifPresent(mutation -> {
            kept(node.putObject("mutation"), mutation);
            if (mutation.current()) {
                boolean good = mutation.facts().path("good").asBoolean();
                statuses.add(!good ? 1 : mutation.facts().path("undecided").asBoolean() ? 3 : 0);
            }
        });
        results.messages(algorithm.name()).or(() -> measured(provider, algorithm.family())).ifPresent(messages -> {
            kept(node.putObject("messages"), messages);
            if (messages.current()) {
                statuses.add(messages.facts().path("beyond").isEmpty() ? 0 : 1);
            }
        });
        results.valences(algorithm.name()).ifPresent(valences -> kept(node.putObject("valences"), valences));
        ArrayNode explorations = node.putArray("explorations");
        for (LastResults.Kept kept : results.explorations(algorithm.name())) {
            ObjectNode exploration = explorations.addObject();
            kept(exploration, kept);
            if (kept.trace() != null) {
                exploration.put("trace", trace(kept.trace(), TraceFormats.OWN, algorithm.name(), null, true));
            }
            if (kept.current() && !kept.facts().hasNonNull("mutant")) {
                statuses.add(Outcome.valueOf(kept.facts().path("outcome").asText().toUpperCase(Locale.ROOT)).exitCode());
            }
        }
    }

    /** Returns the module that is called as its folder: the specification, where no machine says which it is. */
    private static Optional<Path> namesake(Path folder) throws IOException {
        String name = folder.getFileName().toString().replace("-", "") + ".tla";
        try (var files = Files.list(folder)) {
            return files.filter(file -> file.getFileName().toString().equalsIgnoreCase(name)).findFirst();
        }
    }

    /** Measures some short runs, so that nobody reads what an algorithm should cost without what it does. */
    private static Optional<LastResults.Kept> measured(AlgorithmProvider<?, ?> algorithm, String family) {
        return algorithm == null || algorithm.bounds().isEmpty() ? Optional.empty() : Optional.of(new LastResults.Kept(
                new MessageBench(FEW_NODES, FEW_RUNS, 1).measure(algorithm, family, line -> { }).json(),
                Instant.now().truncatedTo(ChronoUnit.SECONDS), true, null));
    }

    private static void kept(ObjectNode node, LastResults.Kept kept) {
        node.put("when", kept.when().toString());
        node.put("current", kept.current());
        node.set("facts", kept.facts());
    }

    private ObjectNode model(Model model, Checker checker) throws IOException {
        ObjectNode node = NODES.objectNode();
        node.put("id", model.name());
        node.put("name", model.shortName());
        node.put("deep", model.deep());
        node.put("module", modules.add(model.module(), library));
        node.put("config", model.config().text());
        node.put("configName", model.config().place());
        model.sibling().ifPresent(sibling -> {
            node.put("siblingOf", sibling.of());
            node.put("story", sibling.story());
        });
        node.set("expected", JsonReport.of(model.expectation()));
        LastRun run = checker.lastRun(model).orElse(null);
        if (run != null) {
            ObjectNode last = node.putObject("run");
            last.put("when", run.when().toString());
            last.put("current", run.current());
            ObjectNode report = withoutPaths(run.report());
            last.set("report", report);
            counterexample(model, report);
            if (run.current() && !run.report().path("verdict").asText().equals("AS_EXPECTED")) {
                statuses.add(run.report().path("verdict").asText().equals("UNDECIDED") ? 3 : 1);
            }
        }
        return node;
    }

    /** Says which actions the steps of a counterexample are, and shows it as a trace too where it is one of the specification. */
    private void counterexample(Model model, ObjectNode report) {
        List<Map<String, TlaValue>> states = new ArrayList<>();
        for (JsonNode state : report.path("behaviour")) {
            Map<String, TlaValue> variables = new LinkedHashMap<>();
            state.path("variables").properties().forEach(v -> variables.put(v.getKey(), TlaValue.parse(v.getValue().asText())));
            states.add(variables);
        }
        if (states.size() < 2) {
            return;
        }
        List<Optional<SpecStepper.Taken>> steps = stepNames.of(model, states);
        for (int i = 0; i < states.size(); i++) {
            ObjectNode state = (ObjectNode) report.path("behaviour").get(i);
            steps.get(i).ifPresent(step -> state.put("action", step.action()).put("text", step.toString()));
        }
        stepNames.trace(model, states, steps).ifPresent(source -> {
            TraceRecord.Recorded recorded;
            try (Replayer replayer = stepNames.replayer(model)) {
                recorded = TraceRecord.of(source, replayer, 1, MOST_EVENTS);
            } catch (SpecException e) {
                return;
            }
            if (recorded.result().verdict() instanceof Verdict.Ok) {
                ObjectNode trace = report.putObject("trace");
                trace.setAll(recorded.summary());
                trace.put("id", unique("model." + model.name().replaceAll("[^A-Za-z0-9._-]", "-")));
                trace.putObject("result");
                keep(trace.get("id").asText(), recorded);
            }
        });
    }

    private static ObjectNode withoutPaths(JsonNode report) {
        ObjectNode copy = report.deepCopy();
        copy.remove(List.of("module", "config"));
        if (copy.hasNonNull("log")) {
            copy.put("log", Words.path(Path.of(copy.get("log").asText())));
        }
        return copy;
    }

    // -- traces ------------------------------------------------------------------------------------------------------

    /**
     * Replays a trace and adds it to the page.
     *
     * @param algorithm the algorithm to which it belongs; null for a trace that was given
     * @param expected  what must come of it, or null
     * @param explored  whether an exploration left it, which tells of it
     * @return its name on the page
     */
    private String trace(Path file, TraceFormats how, String algorithm, RecordedTraces.Expectation expected,
            boolean explored) {
        TraceRecord.Recorded recorded;
        Replayers replayers = replayers(file, how == formats ? configuration : SpecConfiguration.NONE);
        try (TraceSource source = how.open(file)) {
            recorded = TraceRecord.of(source, replayers.plain(), first, most);
        } catch (TraceFormatException e) {
            recorded = TraceRecord.unusable(file.toString(), e.getMessage());
        } catch (UncheckedIOException e) {
            throw new UnusableInputException(file.toString(), "a file that cannot be read ("
                    + e.getCause().getClass().getSimpleName() + ")", "a trace", "check that you may read it");
        }
        String id = add(file, recorded, algorithm, expected, explored);
        if (recorded.result().verdict() instanceof Verdict.Ok) {
            // Not in the same pass: what counts the places follows every state for itself, and may have to give up earlier.
            accepted.add(replayers.counting().replay(file, how));
        }
        return id;
    }

    /** For traces that look for their specifications in the same folders; what they load they load once. */
    private record Replayers(Replayer plain, Replayer counting) {}

    /** Where specifications are looked for, and what of their modules they are. */
    private record Places(List<Path> folders, SpecConfiguration what) {}

    private Replayers replayers(Path trace, SpecConfiguration what) {
        SpecFolders folders = folders(trace);
        return replayers.computeIfAbsent(new Places(folders.folders(), what), f -> {
            Replayer plain = Replayer.of(folders).withLibrary(library).withJava(java).withConfiguration(what);
            return new Replayers(plain, plain.withCoverage());
        });
    }

    private void close() {
        replayers.values().forEach(r -> {
            r.plain().close();
            r.counting().close();
        });
        replayers.clear();
        stepNames.close();
    }

    private SpecFolders folders(Path trace) {
        List<Path> all = new ArrayList<>();
        if (Files.isDirectory(specs)) {
            all.add(specs);
        }
        all.addAll(SpecFolders.near(trace).folders());
        return new SpecFolders(all);
    }

    private String add(Path file, TraceRecord.Recorded recorded, String algorithm, RecordedTraces.Expectation expected,
            boolean explored) {
        ReplayResult result = recorded.result();
        ObjectNode node = recorded.summary();
        String name = file.getFileName().toString();
        String id = unique((algorithm == null ? "" : algorithm + ".") + name.replaceFirst("(\\.itf)?\\.[a-z]+$", "")
                .replaceAll("[^A-Za-z0-9._-]", "-"));
        node.put("id", id);
        node.put("name", name);
        node.put("path", Words.path(file));
        node.put("given", algorithm == null);
        node.put("explored", explored);
        node.put("algorithm", algorithm != null ? algorithm
                : result.header() == null ? null : result.header().spec().replaceFirst("/.*", ""));
        TraceHeader header = result.header();
        if (header != null) {
            node.put("spec", header.spec());
            header(node.putObject("header"), header);
            try {
                node.put("module", modules.add(folders(file).moduleFor(header), library));
            } catch (SpecException e) {
                // The verdict says so.
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            crashes(node.putArray("crashes"), header);
        }
        String again = again(file, algorithm == null, result);
        node.set("result", modules.relative(ReplayJson.of(result)));
        node.withObject("/result").remove("coverage");
        node.put("again", again);
        ReplayStory.of(result, again).forEach(node.putArray("story")::add);
        if (expected != null) {
            String difference = RecordedTraces.difference(expected, result);
            ObjectNode expectation = node.putObject("expected");
            expectation.put("verdict", expected.verdict());
            expectation.put("about", expected.about());
            expectation.put("difference", difference);
            statuses.add(difference == null ? 0 : 1);
        } else if (!explored) {
            statuses.add(result.exitCode());
        }
        if (recorded.index() != null) {
            keep(id, recorded);
        }
        JsonNode timeline = timeline(file);
        if (timeline != null) {
            node.set("timeline", timeline);
        }
        data.withArray("traces").add(node);
        return id;
    }

    /** Returns the command that validates a trace as the report did. */
    private String again(Path file, boolean isGiven, ReplayResult result) {
        StringBuilder command = new StringBuilder("synod replay " + Words.shell(Words.path(file)) + (isGiven ? replayOptions : ""));
        library.forEach(entry -> command.append(" --library ").append(Words.shell(entry)));
        new TreeSet<>(java).forEach(module -> command.append(" --allow-java ").append(module));
        return command + (result.exitCode() == 0 && !result.complete() ? " --incomplete" : "");
    }

    /** Returns what clients saw over time, where somebody has noted it beside their history; null if nobody has. */
    private static JsonNode timeline(Path history) {
        Path file = history.resolveSibling("timeline.json");
        if (!history.getFileName().toString().startsWith("history.") || !Files.isRegularFile(file)) {
            return null;
        }
        try {
            return new ObjectMapper().readTree(file.toFile());
        } catch (IOException e) {
            // The page does without.
            return null;
        }
    }

    private void keep(String id, TraceRecord.Recorded recorded) {
        parts.put("trace." + id + ".index", recorded.index());
        for (int i = 0; i < recorded.events().size(); i++) {
            parts.put("trace." + id + ".events." + i, recorded.events().get(i));
            parts.put("trace." + id + ".changes." + i, recorded.changes().get(i));
        }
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

    private String unique(String wanted) {
        String id = wanted;
        for (int i = 2; !ids.add(id); i++) {
            id = wanted + "-" + i;
        }
        return id;
    }
}
