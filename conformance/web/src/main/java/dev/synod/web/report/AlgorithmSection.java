package dev.synod.web.report;

import dev.synod.audit.LastResults;
import dev.synod.audit.measure.MessageBench;
import dev.synod.check.CheckListener;
import dev.synod.check.CheckSettings;
import dev.synod.check.Checker;
import dev.synod.check.counterexample.StepNames;
import dev.synod.explore.Algorithm;
import dev.synod.explore.RecordedTraces;
import dev.synod.explore.explorer.Exploration.Outcome;
import dev.synod.explore.explorer.PinnedCount;
import dev.synod.replay.TraceFormats;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.spec.cache.ProofResults;
import dev.synod.spec.index.TheoremIndex;
import dev.synod.spec.manifest.Manifest;
import dev.synod.spec.manifest.ManifestReader;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.ModelFinder;
import dev.synod.spec.manifest.ModuleScan;
import dev.synod.spec.manifest.SourceTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Shows an algorithm: its proofs, models and recorded traces, and the last results of audits, mutations and explorations. */
@NullMarked
final class AlgorithmSection {
    /** Runs with so many nodes, and so many runs of each, are simulated where {@code synod bench messages} has left nothing. */
    private static final List<Integer> FEW_NODES = List.of(2, 4, 8, 16);
    private static final int FEW_RUNS = 12;

    private final Page page;
    private final Path specs;
    private final @Nullable Path traces;
    private final Path work;
    private final List<Path> library;
    private final MachineSources sources;
    private final ModelSection modelSection;
    private final TraceSection traceSection;

    AlgorithmSection(Page page, Path specs, @Nullable Path traces, Path work, List<Path> library, StepNames stepNames,
            TraceSection traceSection) {
        this.page = page;
        this.specs = specs;
        this.traces = traces;
        this.work = work;
        this.library = library;
        this.traceSection = traceSection;
        sources = new MachineSources(specs);
        modelSection = new ModelSection(page, new Checker(CheckSettings.defaults(work), CheckListener.NONE), library, stepNames);
    }

    /** Returns the models of a plain folder of modules and configurations, of which nothing else is known. */
    ObjectNode withoutManifest() throws IOException {
        List<Model> found = ModelFinder.models(specs);
        ObjectNode node = JsonNodeFactory.instance.objectNode();
        node.put("name", specs.toAbsolutePath().normalize().getFileName().toString());
        node.put("machine", false);
        proofs(node, specs);
        node.putArray("mutants");
        node.putArray("explorations");
        ArrayNode models = node.putArray("models");
        for (Model model : found) {
            models.add(modelSection.of(model));
        }
        new ClaimSection(page, work, library).addTo(node, specs, null);
        return node;
    }

    ObjectNode of(Algorithm algorithm) throws IOException {
        ObjectNode node = JsonNodeFactory.instance.objectNode();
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
                node.put("module", page.modules().add(module.get(), library));
            }
            page.parts().put("methods." + algorithm.name(), Compressed.of(sources.of(provider)));
        } else {
            Optional<Path> module = namesake(algorithm.folder());
            if (module.isPresent()) {
                node.put("module", page.modules().add(module.get(), library));
            }
        }
        ArrayNode models = node.putArray("models");
        for (Model model : ModelFinder.models(algorithm.folder())) {
            models.add(modelSection.of(model));
        }
        addResults(node, algorithm, provider);
        if (provider != null) {
            PinnedCount.of(provider, specs).ifPresent(n -> node.put("pinned", n));
        }
        Path recorded = traces == null ? null : RecordedTraces.folder(traces, specs, algorithm.folder());
        new ClaimSection(page, work, library).addTo(node, algorithm.folder(), recorded);
        if (recorded != null && TraceSection.hasExpectations(recorded)) {
            for (Map.Entry<String, RecordedTraces.Expectation> e : RecordedTraces.expectations(recorded).entrySet()) {
                traceSection.trace(recorded.resolve(e.getKey()), TraceFormats.OWN, algorithm.name(), e.getValue(), false);
            }
        }
        if (!node.has("module")) {
            // The machine is not at hand; its traces say what they are held to.
            for (JsonNode trace : page.data().withArray("traces")) {
                if (trace.path("algorithm").asString("").equals(algorithm.name()) && trace.hasNonNull("module")) {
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
        ModelFinder.modulesBelow(folder, path -> false).stream()
                .filter(module -> new ProofResults(work).of(module) != ProofResults.Result.NOT_RUN
                        || new TheoremIndex(module, SourceTree.textOrNothing(module)).hasWrittenProof()).forEach(files::add);
        for (Path manifest : ModelFinder.manifests(folder)) {
            ManifestReader.read(manifest).modules().stream().filter(Manifest.Module::proof)
                    .forEach(module -> files.add(module.file().toAbsolutePath().normalize()));
        }
        ArrayNode proofs = node.putArray("proofs");
        boolean proved = true;
        boolean onlyBackground = true;
        for (Path file : importedFirst(files)) {
            ProofResults.Result result = new ProofResults(work).of(file);
            proof(proofs, file, result);
            onlyBackground &= Files.isRegularFile(file) && Files.readString(file, StandardCharsets.ISO_8859_1).contains("(* Lesson: ");
            proved &= result == ProofResults.Result.PROVED;
            page.status(switch (result) {
                case REFUTED -> 1;
                case UNKNOWN -> 3;
                default -> 0;
            });
        }
        node.put("proof", proved && !onlyBackground);
    }

    /** A module imports all that its imports do, and more. So in the order of that number, a proof comes before those that cite it. */
    private static List<Path> importedFirst(Set<Path> files) throws IOException {
        Map<Path, Long> imported = new HashMap<>();
        for (Path file : files) {
            List<Path> modules = Files.isRegularFile(file) ? ModuleScan.files(file, List.of()) : List.of();
            imported.put(file, modules.stream().filter(files::contains).count());
        }
        return files.stream().sorted(Comparator.comparing(imported::get)).toList();
    }

    private void proof(ArrayNode proofs, Path file, ProofResults.Result result) {
        ObjectNode proof = proofs.addObject().put("module", file.getFileName().toString()).put("result", result.name())
                .put("text", page.modules().key(file));
        if (result != ProofResults.Result.STALE && result != ProofResults.Result.NOT_RUN) {
            new ProofResults(work).outline(file).ifPresent(outline -> proof.set("outline", outline));
        }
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
    private void addResults(ObjectNode node, Algorithm algorithm, @Nullable AlgorithmProvider<?, ?> provider) throws IOException {
        LastResults results = new LastResults(work, specs);
        results.audit(algorithm.name()).ifPresent(audit -> kept(node.putObject("audit"), audit));
        results.mutation(algorithm.name()).ifPresent(mutation -> {
            kept(node.putObject("mutation"), mutation);
            if (mutation.current()) {
                page.status(mutation.facts().path("good").asBoolean(false) ? 0 : 1);
                page.status(mutation.facts().path("undecided").asBoolean(false) ? 3 : 0);
            }
        });
        results.messages(algorithm.name()).or(() -> measured(provider, algorithm.family())).ifPresent(messages -> {
            kept(node.putObject("messages"), messages);
            if (messages.current()) {
                page.status(messages.facts().path("beyond").isEmpty() ? 0 : 1);
            }
        });
        results.valences(algorithm.name()).ifPresent(valences -> kept(node.putObject("valences"), valences));
        ArrayNode explorations = node.putArray("explorations");
        for (LastResults.Kept kept : results.explorations(algorithm.name())) {
            ObjectNode exploration = explorations.addObject();
            kept(exploration, kept);
            if (kept.trace() != null) {
                exploration.put("trace", traceSection.trace(kept.trace(), TraceFormats.OWN, algorithm.name(), null, true));
            }
            if (kept.current() && !kept.facts().hasNonNull("mutant")) {
                page.status(Outcome.valueOf(kept.facts().path("outcome").asString("").toUpperCase(Locale.ROOT)).exitCode());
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
    private static Optional<LastResults.Kept> measured(@Nullable AlgorithmProvider<?, ?> algorithm, String family) {
        return algorithm == null || algorithm.bounds().isEmpty() ? Optional.empty() : Optional.of(new LastResults.Kept(
                new MessageBench(FEW_NODES, FEW_RUNS, 1).measure(algorithm, family, line -> { }).json(),
                Instant.now().truncatedTo(ChronoUnit.SECONDS), true, null));
    }

    private static void kept(ObjectNode node, LastResults.Kept kept) {
        node.put("when", kept.when().toString());
        node.put("current", kept.current());
        node.set("facts", kept.facts());
    }
}
