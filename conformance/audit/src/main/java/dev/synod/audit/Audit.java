package dev.synod.audit;

import dev.synod.audit.claims.Claims;
import dev.synod.check.CheckListener;
import dev.synod.check.CheckSettings;
import dev.synod.check.CheckedModels;
import dev.synod.engine.model.ModuleSource;
import dev.synod.explore.Mutants;
import dev.synod.explore.RecordedTraces;
import dev.synod.explore.explorer.ExplorerModel;
import dev.synod.explore.explorer.LoadedSpecs;
import dev.synod.replay.Replayer;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.Mutant;
import dev.synod.spec.manifest.EmbeddedConfiguration;
import dev.synod.spec.manifest.EnclosingManifests;
import dev.synod.spec.manifest.ManifestReader;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.ModelFinder;
import dev.synod.spec.manifest.SourceTree;
import dev.synod.spec.manifest.Workers;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import dev.synod.tlc.process.SharedMachines;
import java.io.Closeable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * Examines an algorithm from end to end, the cheapest check first, and stops at the first cause of a failure. TLC checks its models, its
 * machine is run through many schedules and every trace is replayed, its steps are compared with the specification's, and its mutants must
 * be rejected. If asked, its proofs are checked, and the explorer visits every state of its small model.
 */
@NullMarked
public class Audit {
    private final Path specs;
    private final Path traces;
    private final CheckSettings settings;
    private final Path failures;
    /** Written while TLC or the explorer may use all cores and much memory; read while TLC checks a single model with one worker. */
    private final ReadWriteLock machine = new ReentrantReadWriteLock();
    private final Map<String, AuditTotals> totals = new ConcurrentHashMap<>();
    private final Map<String, Findings> unfinished = new ConcurrentHashMap<>();
    private final Map<String, String> remarks = new ConcurrentHashMap<>();
    /** The commands that test the time-outs of the audited algorithms. A basic audit leaves out all of progress. */
    private final Set<String> timeoutTests = new ConcurrentSkipListSet<>();
    private boolean explored;
    private boolean brief;
    private boolean oneModel;
    private Extent extent = Extent.WITHOUT_PROOFS;
    private Duration longestAction = Duration.ofSeconds(20);
    private @Nullable List<Mutant> mutants;
    /** Resources that several examinations share one after the other; null if each has its own. */
    private @Nullable Shared shared;

    /** Which checks run. The number of schedules changes only how much they sample. */
    public enum Extent {
        /** Models, simulated schedules, mutants and recorded traces. */
        BASIC,
        /** The default: also other invariants, the comparison of steps, adversarial schedules, progress and neighbouring models. */
        WITHOUT_PROOFS,
        /** Also the proofs. They are unknown unless {@code synod-prove} and Z3 are on the class path. */
        FULL
    }

    /**
     * @param specs    the folder of specifications
     * @param traces   the folder of recorded traces; it need not exist
     * @param settings how to run TLC
     * @param failures where the traces of failing schedules are written
     */
    public Audit(Path specs, Path traces, CheckSettings settings, Path failures) {
        this.specs = specs;
        this.traces = traces;
        this.settings = settings;
        this.failures = failures;
    }

    /**
     * The result of an audit.
     *
     * @param algorithm the algorithm's name
     * @param rows      what was examined, in order
     * @param stories   explanations of what went wrong; empty if no check failed
     */
    public record Report(String algorithm, List<Row> rows, List<String> stories) {
        /** Returns the outcome of the whole audit: wrong if any part is, else undecided if any part is, else good. */
        public Standing standing() {
            return Stream.of(Standing.WRONG, Standing.UNDECIDED)
                    .filter(s -> count(s) > 0)
                    .findFirst()
                    .orElse(Standing.GOOD);
        }

        /** Returns the rows and the stories as JSON. */
        ObjectNode json() {
            ObjectNode facts = JsonNodeFactory.instance.objectNode();
            ArrayNode all = facts.putArray("rows");
            for (Row row : rows) {
                ObjectNode node = all.addObject();
                node.put("what", row.what());
                node.put("verdict", row.verdict());
                node.put("standing", row.standing().name().toLowerCase(Locale.ROOT).replace('_', ' '));
                node.put("states", row.states());
                node.put("events", row.events());
                node.put("rate", row.rate());
                node.put("actions", row.actions());
            }
            stories.forEach(facts.putArray("stories")::add);
            return facts;
        }

        private long count(Standing standing) {
            return rows.stream().filter(r -> r.standing() == standing).count();
        }
    }

    /** Sets whether the explorer visits every state of the small model as well; it takes longer than all the rest. */
    public Audit explored(boolean asked) {
        this.explored = asked;
        return this;
    }

    /**
     * Sets whether two things are left to a longer audit: that TLC counts the states of the explorer's model, and that a second
     * evaluator judges the recorded traces.
     */
    public Audit brief(boolean asked) {
        this.brief = asked;
        return this;
    }

    /** Sets whether TLC checks only the main model of each specification that names one. */
    public Audit oneModel(boolean asked) {
        this.oneModel = asked;
        return this;
    }

    /** Sets which checks run. */
    public Audit extent(Extent asked) {
        this.extent = asked;
        return this;
    }

    /** Shares virtual machines among all further examinations, until the result is closed. */
    Shared share() {
        shared = new Shared(new SharedMachines(settings.tools()));
        return shared;
    }

    /** Virtual machines for the few models that each algorithm leaves to its audit. */
    static final class Shared implements Closeable {
        private final SharedMachines machines;

        private Shared(SharedMachines machines) {
            this.machines = machines;
        }

        @Override
        public void close() {
            machines.close();
        }
    }

    /** Sets the processor time after which an action of the machine counts as endless. */
    Audit longestAction(Duration limit) {
        this.longestAction = limit;
        return this;
    }

    /** Sets the mutants to examine, instead of those on the class path. */
    Audit mutants(List<Mutant> planted) {
        this.mutants = planted;
        return this;
    }

    /**
     * Examines one algorithm.
     *
     * @param schedules how many simulated schedules to run
     * @param seed      the first schedule's seed
     * @param steps     the most steps of each
     * @param listener  hears of the models
     * @param progress  receives a line now and then that says how far the rest has come
     */
    public Report run(AlgorithmProvider<?, ?> algorithm, int schedules, long seed, long steps, CheckListener listener,
            Consumer<String> progress) throws InterruptedException {
        Findings findings = begin(algorithm.name());
        if (extent != Extent.BASIC) {
            algorithm.timeoutTest().ifPresent(timeoutTests::add);
        }
        return EndlessCode.watch(() -> {
            // The explorer's model is written for TLC first, and explored last.
            try (LoadedSpecs loaded = new LoadedSpecs()) {
                return run(algorithm, new CodeStages.Sample(schedules, seed, steps, explored), listener, progress, loaded, findings);
            }
        }, longestAction, frames -> {
            findings.abandon("an action has not returned after " + Words.duration(longestAction), frames);
            return report(algorithm.name(), findings);
        });
    }

    private Report run(AlgorithmProvider<?, ?> algorithm, CodeStages.Sample sample, CheckListener listener,
            Consumer<String> progress, LoadedSpecs loaded, Findings findings) throws InterruptedException {
        Path folder = folders().find(algorithm.spec()).map(Path::getParent)
                .orElseThrow(() -> new UnusableInputException(specs.toString(), "no specification " + algorithm.spec(),
                        "the directory of specifications", "name it (--specs DIR)"));
        ModelStages models = new ModelStages(folder, settings, some -> check(some, listener, findings), findings);
        Path module = folders().module(algorithm.spec());
        List<Path> proofs = CitedProofs.of(folder, Optional.of(module), settings.library(), false);
        findings.check("main model", models::main);
        Duration before = Costs.threadTime();
        try (Replayer replayer = Replayer.of(folders())) {
            CodeStages code = new CodeStages(algorithm, specs, module, settings.library(), replayer, failures, findings);
            boolean basic = extent == Extent.BASIC && !explored;
            code.recorded(RecordedTraces.folder(traces, specs, folder), brief);
            if (!basic) {
                code.explainStalls(sample);
            }
            code.schedules(sample, !basic, models.selection().main(), progress);
            if (basic) {
                code.omitTheRest();
            } else {
                code.quickChecks(sample, models.selection(), CitedProofs.of(folder, Optional.of(module), settings.library(), true));
            }
            findings.stopAtSymptoms();
            Duration running = Costs.threadTime().minus(before);
            glance(proofs, findings);
            // These two are slow only after an edit of the specification, and then they are likelier to fail than the rest.
            models.others(oneModel, () -> brief ? List.of()
                    : ExplorerModel.of(algorithm, specs, settings.library(), settings.work(), loaded).stream().toList());
            neighbours(module, models, basic, findings);
            Duration resumed = Costs.threadTime();
            code.guidedSearch(sample);
            code.mutants(mutants == null ? Mutants.of(algorithm.name()) : mutants, progress);
            costs().record(algorithm.name(), models.processorTime(), running.plus(Costs.threadTime().minus(resumed)));
        }
        findings.check("names and properties", () -> ModelChecks.passedOver(Mistakes.passedOver(algorithm, specs), findings));
        ModelChecks.liveness(folder, algorithm.name(), findings);
        findings.check("explorer",
                () -> new ExplorerChecks(specs, settings.library(), failures, machine.writeLock(), findings)
                        .run(algorithm, explored, results(), progress, loaded));
        prove(algorithm.name(), folder, proofs, progress, findings);
        Report report = report(algorithm.name(), findings);
        results().recordAudit(report.algorithm(), report.json());
        return report;
    }

    private void neighbours(Path module, ModelStages models, boolean basic, Findings findings) throws InterruptedException {
        if (basic || oneModel) {
            findings.omit(Omission.NEIGHBOURS);
        } else {
            findings.check(NeighbourSearch.WHAT, () -> new NeighbourSearch(models.selection(), settings, findings).run(module, failures));
        }
    }

    /** Most mistakes in safety have a small counterexample to induction, which is found sooner than the other models are checked. */
    private void glance(List<Path> proofs, Findings findings) throws InterruptedException {
        if (extent == Extent.FULL && !proofs.isEmpty() && Files.isRegularFile(proofs.get(0)) && CitedProofs.hasProver()
                && CitedProofs.hasSolver()) {
            String what = "proof " + ModuleSource.name(proofs.get(0));
            findings.check(what, () -> new ProofCheck(proofs.get(0), settings.library(), settings.work()).glance(what, findings));
        }
    }

    private void prove(String name, Path folder, List<Path> proofs, Consumer<String> progress, Findings findings)
            throws InterruptedException {
        if (proofs.isEmpty()) {
            findings.add(Row.none("safety proof"));
        } else if (extent != Extent.FULL) {
            findings.omit(Omission.PROOFS, "they were not asked for");
        } else if (!proofs.stream().allMatch(Files::isRegularFile)) {
            findings.add(new Row("proofs", "FAILED: one is missing", Standing.WRONG));
            proofs.stream().filter(proof -> !Files.isRegularFile(proof)).forEach(proof -> findings.explain(
                    Claims.FILE_NAME + " cites " + Words.path(proof) + ", which does not exist. Correct the name"));
        } else if (!CitedProofs.hasProver() || !CitedProofs.hasSolver()) {
            findings.add(new Row("proofs", "UNKNOWN: the prover or Z3 is not on the class path", Standing.UNDECIDED));
        } else {
            for (Path proof : proofs) {
                String what = "proof " + ModuleSource.name(proof);
                findings.check(what, () -> {
                    progress.accept(name + ": " + what);
                    machine.writeLock().lockInterruptibly();
                    try {
                        new ProofCheck(proof, settings.library(), settings.work()).run(what, folder, findings);
                    } finally {
                        machine.writeLock().unlock();
                    }
                });
                findings.stopAtSymptoms();
            }
        }
    }

    /** Returns the specifications that have no machine on the class path, by their folders' names, such as those of histories. */
    public List<String> withoutMachine() {
        Set<Path> owned = foldersOfAlgorithms();
        return ModelFinder.manifests(specs).stream()
                .map(manifest -> manifest.toAbsolutePath().normalize().getParent())
                .filter(folder -> !owned.contains(folder))
                .map(folder -> folder.getFileName().toString())
                .toList();
    }

    private Set<Path> foldersOfAlgorithms() {
        return Algorithms.all().stream()
                .flatMap(algorithm -> folders().find(algorithm.spec()).stream())
                .map(Path::getParent)
                .collect(Collectors.toSet());
    }

    /**
     * Returns the configurations that no audit checks, because they are in no folder of an algorithm or a manifest. A Toolbox model,
     * and a module with a configuration in its file, count as configurations.
     */
    public List<Path> unauditedConfigurations() {
        Set<Path> owned = foldersOfAlgorithms();
        Predicate<Path> audited = path -> owned.contains(path) || Files.exists(path.resolve(ManifestReader.FILE_NAME));
        Path root = specs.toAbsolutePath().normalize();
        if (owned.contains(root)) {
            return List.of();
        }
        SourceTree tree = SourceTree.below(root, audited);
        Stream<Path> embedded = tree.modules().stream().filter(module -> !EmbeddedConfiguration.names(module).isEmpty());
        return Stream.of(ModelFinder.configurationsBelow(root, audited).stream(), tree.launches().stream(), embedded)
                .flatMap(files -> files).filter(config -> EnclosingManifests.modelsOf(config).isEmpty()).toList();
    }

    /**
     * Examines a specification that has no machine: its models, its recorded traces and, if asked, its proofs.
     *
     * @param name one of {@link #withoutMachine}
     */
    public Report run(String name, CheckListener listener) throws InterruptedException {
        Findings findings = begin(name);
        Path folder = folders().folder(name)
                .orElseThrow(() -> new UnusableInputException(specs.toString(), "no directory " + name + " with modules",
                        "the directory of specifications", "name it (--specs DIR)"));
        ModelStages models = new ModelStages(folder, settings, some -> check(some, listener, findings), findings);
        findings.check("main model", models::main);
        findings.add(Row.none("machine"));
        Duration before = Costs.threadTime();
        try (Replayer replayer = Replayer.of(folders())) {
            findings.check("recorded traces", () -> new ReplayChecks(replayer, failures, findings)
                    .recordedIn(RecordedTraces.folder(traces, specs, folder), name, brief));
        }
        Duration running = Costs.threadTime().minus(before);
        List<Path> proofs = CitedProofs.of(folder, Optional.empty(), settings.library(), false);
        glance(proofs, findings);
        models.others(oneModel, List::of);
        Optional<Path> module = models.specification();
        if (module.isPresent()) {
            neighbours(module.get(), models, extent == Extent.BASIC, findings);
        }
        findings.check("names and properties",
                () -> ModelChecks.passedOver(Mistakes.passedOver(ManifestReader.read(folder.resolve(ManifestReader.FILE_NAME))), findings));
        ModelChecks.liveness(folder, name, findings);
        prove(name, folder, proofs, line -> { }, findings);
        costs().record(name, models.processorTime(), running);
        return report(name, findings);
    }

    /** Returns the verdict of a report that this audit has made in one line, with what was checked if it passed. */
    public String verdictLine(Report report) {
        return switch (report.standing()) {
            case WRONG -> "FAILED" + remarks.getOrDefault(report.algorithm(), "");
            case UNDECIDED -> "unknown" + remarks.getOrDefault(report.algorithm(), "");
            default -> totals.getOrDefault(report.algorithm(), AuditTotals.NONE).passed();
        };
    }

    /** Returns in one line how many models, recorded traces and events this audit has checked. */
    public String figures() {
        return totals.values().stream().reduce(AuditTotals.NONE, AuditTotals::plus).figures();
    }

    /** Returns in one line which checks this audit has left out, and the commands that run them; empty if it has left out none. */
    public Optional<String> omissions() {
        Set<Omission> all = totals.values().stream().reduce(AuditTotals.NONE, AuditTotals::plus).omissions();
        String name = totals.size() == 1 ? totals.keySet().iterator().next() : "NAME";
        List<String> groups = new ArrayList<>();
        if (!all.isEmpty()) {
            groups.add(Omission.text(all, name));
        }
        timeoutTests.forEach(command -> groups.add("the test of the time-outs (" + command + ")"));
        return groups.isEmpty() ? Optional.empty() : Optional.of("Not run: " + String.join("; ", groups));
    }

    private Findings begin(String name) {
        Findings findings = new Findings();
        unfinished.put(name, findings);
        return findings;
    }

    /** Returns a line for each examination that has begun and not ended. Any thread may ask. */
    List<String> running() {
        return unfinished.entrySet().stream().map(each -> each.getKey() + ": still checking " + each.getValue().running())
                .sorted().toList();
    }

    private Report report(String name, Findings findings) {
        unfinished.remove(name);
        totals.put(name, findings.totals());
        remarks.put(name, findings.onlyOutdated().map(": "::concat).orElse(""));
        return new Report(name, List.copyOf(findings.all()), findings.explanations());
    }

    private SpecFolders folders() {
        return new SpecFolders(List.of(specs)).withLibrary(settings.library());
    }

    private CheckedModels check(List<Model> models, CheckListener listener, Findings findings) throws InterruptedException {
        boolean needsOneCore = models.size() == 1 && models.get(0).workers().equals(Optional.of(Workers.of(1)));
        Lock lock = needsOneCore ? machine.readLock() : machine.writeLock();
        lock.lock();
        try {
            GrowthWatch watch = new GrowthWatch(settings, listener);
            CheckedModels checked = watch.judged((shared == null ? watch.checker() : watch.checker().in(shared.machines)).run(models));
            watch.report(findings);
            return checked;
        } finally {
            lock.unlock();
        }
    }

    private Costs costs() {
        return new Costs(settings.work());
    }

    private LastResults results() {
        return new LastResults(settings.work(), specs);
    }

    /** Returns the result as a table that fits a narrow terminal, and a summary. */
    public static List<String> table(Report report) {
        return AuditTable.of(report.algorithm(), report.rows());
    }
}
