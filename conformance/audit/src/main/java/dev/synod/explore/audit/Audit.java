package dev.synod.explore.audit;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.synod.explore.Conformance;
import dev.synod.explore.Mutants;
import dev.synod.explore.RecordedTraces;
import dev.synod.explore.RecordedTraces.Outcome;
import dev.synod.explore.Schedule;
import dev.synod.explore.explorer.Exploration;
import dev.synod.explore.explorer.ExplorationStory;
import dev.synod.explore.explorer.Explorer;
import dev.synod.explore.explorer.ExplorerModel;
import dev.synod.explore.explorer.LoadedSpecs;
import dev.synod.explore.explorer.PinnedCount;
import dev.synod.explore.mutation.LivenessRecord;
import dev.synod.explore.steps.Conjuncts;
import dev.synod.explore.steps.StepCheck;
import dev.synod.files.OutputFile;
import dev.synod.replay.Replayer;
import dev.synod.replay.StepNames;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.ReplayStory;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.FailedMachineException;
import dev.synod.runtime.Mutant;
import dev.synod.runtime.system.SmallModel;
import dev.synod.runtime.values.InvalidMachineException;
import dev.synod.tlc.UnusableInputException;
import dev.synod.tlc.Words;
import dev.synod.tlc.check.CheckListener;
import dev.synod.tlc.check.CheckReport;
import dev.synod.tlc.check.CheckSettings;
import dev.synod.tlc.check.Checker;
import dev.synod.tlc.check.ModelReport;
import dev.synod.tlc.check.ModelVerdict;
import dev.synod.tlc.manifest.ManifestReader;
import dev.synod.tlc.manifest.Model;
import dev.synod.tlc.manifest.ModelFinder;
import dev.synod.tlc.process.SharedMachines;
import dev.synod.tlc.report.ModelStory;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Examines an algorithm from end to end: TLC checks its models, its machine is run through many schedules and every
 * trace is replayed, its mutants must be rejected, its recorded traces must get their verdicts, and, if asked, the
 * explorer visits every state of its small model.
 */
public class Audit {
    /** The number of schedules from which on every action must have been taken. */
    private static final int ENOUGH_FOR_EVERY_ACTION = 200;
    /**
     * The fewest different runs that so many schedules must have; with fewer, the same runs have been repeated again and again.
     */
    private static final int DIFFERENT = 20;
    /** How many of the schedules supply states in which steps are compared, without and with exploration. */
    private static final int FEW_COMPARED = 3;
    private static final int MANY_COMPARED = 40;
    /** With exploration, the most instances of actions in the guided search, and the most states of each search from a deep state. */
    static final int GUIDED_STEPS = 150_000;
    static final int DEEP_STATES = 60;
    /** How often the search goes on for conjuncts that are left, how far apart its seeds are, and the most steps of its runs. */
    private static final int FURTHER_ROUNDS = 5;
    private static final int FURTHER_SEEDS = 10_000;
    private static final int FURTHER_STEPS = 60;
    /** So wide is the table: a terminal of 80 columns has room for what Maven puts before each line. */
    private static final int WIDTH = 73;
    /** What has a longer name has its result on the next line. */
    private static final int LONGEST_NAME = 34;

    private final Path specs;
    private final Path traces;
    private final CheckSettings settings;
    private final Path failures;
    /** Held while TLC or the explorer runs, since each uses all cores and much memory. */
    private final Lock machine = new ReentrantLock();
    private boolean explored;
    private boolean brief;
    private boolean oneModel;
    private List<Mutant> mutants;
    /** Resources that several examinations share one after the other; null if each has its own. */
    private Shared shared;

    /** The outcome of an examination. */
    public enum Standing {
        /** The check passed. */
        GOOD,
        /** The check failed. */
        WRONG,
        /** A limit was reached. */
        UNDECIDED,
        /** It was not run, on purpose. */
        NOT_RUN,
        /** There is nothing of the kind to examine. */
        NONE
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
     * One line of the result.
     *
     * @param what    what was examined
     * @param verdict what came of it, in a word or two
     * @param standing what that means for the whole
     * @param states  distinct states found by TLC or the explorer, or null
     * @param events  events explained, or null
     * @param rate    events a second, or null
     * @param actions the specification's actions taken, {@code 14 of 14}, or null
     */
    public record Row(String what, String verdict, Standing standing, Long states, Long events, Double rate,
            String actions) {

        Row(String what, String verdict, Standing standing) {
            this(what, verdict, standing, null, null, null, null);
        }

        private static Row none(String what) {
            return new Row(what, "none", Standing.NONE);
        }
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

    /** Sets whether TLC checks one small model of each specification instead of all. */
    public Audit oneModel(boolean asked) {
        this.oneModel = asked;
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

    private interface Replaying {
        void run(Replayer replayer) throws InterruptedException;
    }

    private void replaying(Replaying use) throws InterruptedException {
        try (Replayer replayer = Replayer.of(folders())) {
            use.run(replayer);
        }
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
        // The explorer's model is written for TLC first, and explored last.
        try (LoadedSpecs loaded = new LoadedSpecs()) {
            return run(algorithm, schedules, seed, steps, listener, progress, loaded);
        }
    }

    private Report run(AlgorithmProvider<?, ?> algorithm, int schedules, long seed, long steps, CheckListener listener,
            Consumer<String> progress, LoadedSpecs loaded) throws InterruptedException {
        Path folder = folders().find(algorithm.spec()).map(Path::getParent)
                .orElseThrow(() -> new UnusableInputException(specs.toString(), "no specification " + algorithm.spec(),
                        "the folder of specifications", "name it (--specs DIR)"));
        List<Row> rows = new ArrayList<>();
        List<String> stories = new ArrayList<>();
        List<Model> models = found(folder, rows, stories);
        if (!brief) {
            examine("the explorer's model", rows, stories,
                    () -> ExplorerModel.of(algorithm, specs, settings.work(), loaded).ifPresent(models::add));
        }
        Duration modelling = models(models, listener, rows, stories);
        examine("names and properties", rows, stories,
                () -> passedOver(Mistakes.passedOver(algorithm, specs), rows, stories));
        liveness(folder, algorithm.name(), rows, stories);
        Duration before = Costs.threadTime();
        Map<Path, Long> valid = new LinkedHashMap<>();
        replaying(replayer -> {
            examine("simulated schedules", rows, stories, () -> schedules(algorithm,
                    Sizes.schedules(algorithm, schedules, seed, steps), replayer, rows, stories, progress));
            examine("mutants", rows, stories, () -> mutants(algorithm, replayer, rows, stories, progress));
            recordedBeside(folder, replayer, rows, stories).stream().filter(Audit::isFollowed)
                    .forEach(outcome -> valid.put(outcome.trace(), outcome.result().events()));
        });
        if (explored || schedules >= Sizes.FULL) {
            examine("enabled steps", rows, stories, () -> enabledSteps(algorithm, valid,
                    compared(algorithm, Math.max(schedules, Sizes.FULL), seed, steps, explored), seed, rows, stories));
            examine("progress", rows, stories, () -> progress(algorithm, seed, rows, stories));
        }
        costs().record(algorithm.name(), modelling, Costs.threadTime().minus(before));
        examine("explorer", rows, stories, () -> explorer(algorithm, rows, stories, progress, loaded));
        Report report = new Report(algorithm.name(), rows, stories);
        results().recordAudit(report.algorithm(), report.json());
        return report;
    }

    private interface Examination {
        void run() throws InterruptedException;
    }

    /** Examines one thing. A machine that fails in it is a finding like another, and does not keep the rest from being examined. */
    private static void examine(String what, List<Row> rows, List<String> stories, Examination examination)
            throws InterruptedException {
        try {
            examination.run();
        } catch (FailedMachineException | InvalidMachineException e) {
            rows.add(new Row(what, "FAILED: the machine failed", Standing.WRONG));
            stories.add(what + ": " + e.getMessage());
        }
    }

    /** Returns the specifications that have no machine on the class path, by their folders' names, such as those of histories. */
    public List<String> withoutMachine() {
        Set<Path> owned = Algorithms.all().stream()
                .flatMap(algorithm -> folders().find(algorithm.spec()).stream())
                .map(Path::getParent)
                .collect(Collectors.toSet());
        return ModelFinder.manifests(specs).stream()
                .map(manifest -> manifest.toAbsolutePath().normalize().getParent())
                .filter(folder -> !owned.contains(folder))
                .map(folder -> folder.getFileName().toString())
                .toList();
    }

    /**
     * Examines a specification that has no machine: its models and its recorded traces.
     *
     * @param name one of {@link #withoutMachine}
     */
    public Report run(String name, CheckListener listener) throws InterruptedException {
        List<Row> rows = new ArrayList<>();
        List<String> stories = new ArrayList<>();
        Path folder = folders().folder(name)
                .orElseThrow(() -> new UnusableInputException(specs.toString(), "no folder " + name + " with modules",
                        "the folder of specifications", "name it (--specs DIR)"));
        Duration modelling = models(found(folder, rows, stories), listener, rows, stories);
        passedOver(Mistakes.passedOver(ManifestReader.read(folder.resolve(ManifestReader.FILE_NAME))), rows, stories);
        liveness(folder, name, rows, stories);
        rows.add(Row.none("machine"));
        Duration before = Costs.threadTime();
        replaying(replayer -> recordedBeside(folder, replayer, rows, stories));
        costs().record(name, modelling, Costs.threadTime().minus(before));
        return new Report(name, rows, stories);
    }

    private SpecFolders folders() {
        return new SpecFolders(List.of(specs));
    }

    /** Returns the models of a folder. A configuration that nobody names keeps the rest from being examined no more than another mistake. */
    private List<Model> found(Path folder, List<Row> rows, List<String> stories) {
        try {
            List<Model> all = ModelFinder.models(folder);
            List<Model> chosen = oneModel ? ModelSample.of(all) : all;
            if (chosen.size() < all.size()) {
                rows.add(new Row(Words.of(all.size() - chosen.size(), "other model"), "not run: one model was asked for", Standing.NOT_RUN));
            }
            return new ArrayList<>(chosen);
        } catch (UnusableInputException e) {
            rows.add(new Row("models", "FAILED: they cannot be used", Standing.WRONG));
            stories.add(e.getMessage());
            return new ArrayList<>();
        }
    }

    private CheckReport check(List<Model> models, CheckListener listener) throws InterruptedException {
        machine.lock();
        try {
            Checker checker = new Checker(settings, listener);
            return (shared == null ? checker : checker.in(shared.machines)).check(models);
        } finally {
            machine.unlock();
        }
    }

    /** Checks the models, and returns the processor time that they took, now or when they were last run. */
    private Duration models(List<Model> models, CheckListener listener, List<Row> rows, List<String> stories)
            throws InterruptedException {
        CheckReport report = StepNames.named(check(models, listener), List.of());
        long leftOut = report.models().stream().filter(ModelReport::leftOut).count();
        if (leftOut > 0) {
            rows.add(new Row(leftOut + " models that are expected to fail", "not run: " + report.models().stream()
                    .filter(ModelReport::leftOut).findFirst().orElseThrow().reasons().get(0), Standing.NOT_RUN));
        }
        for (ModelReport model : report.models().stream().filter(m -> !m.leftOut()).toList()) {
            Standing standing = standing(model.verdict());
            String result = model.outcome()
                    .map(o -> o.properties().isEmpty() ? o.kind().label() : "violates " + String.join(", ", o.properties()))
                    .orElse(String.join("; ", model.reasons()));
            rows.add(new Row("model " + model.model().shortName(),
                    standing == Standing.NOT_RUN ? "not run" : model.verdict().label() + ": " + result + (model.upToDate() ? " (up to date)" : ""),
                    standing, model.outcome().map(o -> o.distinct()).orElse(null), null, null, null));
        }
        for (ModelReport failure : report.failures()) {
            stories.addAll(ModelStory.lines(failure,
                    "synod check " + failure.model().manifest().map(Words::shell).orElse("") + " --rerun"));
        }
        return Duration.ofMillis(report.models().stream().flatMap(model -> model.outcome().stream())
                .mapToLong(dev.synod.tlc.check.Outcome::processorMillis).sum());
    }

    private static void passedOver(List<String> found, List<Row> rows, List<String> stories) {
        rows.add(new Row("names and properties", found.isEmpty() ? "ok: every configuration and property is checked"
                : "FAILED: " + found.size() + " passed over", standing(found.isEmpty())));
        found.forEach(line -> stories.add("passed over: " + line));
    }

    /** Checks that the recorded results for mutants of the liveness are up to date. Only {@code synod mutate} computes them. */
    private static void liveness(Path folder, String name, List<Row> rows, List<String> stories) {
        List<String> found = LivenessRecord.passedOver(folder, name);
        Optional<LivenessRecord> record = LivenessRecord.read(folder);
        if (record.isEmpty() && !found.isEmpty()) {
            rows.add(new Row("liveness mutants", "not run: " + found.get(0), Standing.NOT_RUN));
        } else if (record.isPresent()) {
            rows.add(new Row("liveness mutants", found.isEmpty() ? "ok: " + record.orElseThrow().summary()
                    : "FAILED: " + found.size() + " passed over", standing(found.isEmpty())));
            found.forEach(line -> stories.add("passed over: " + line));
        }
    }

    private static Standing standing(ModelVerdict verdict) {
        return switch (verdict) {
            case AS_EXPECTED -> Standing.GOOD;
            case UNEXPECTED, UNUSABLE -> Standing.WRONG;
            case UNDECIDED, UNSUPPORTED -> Standing.UNDECIDED;
            case SKIPPED -> Standing.NOT_RUN;
        };
    }

    private static Standing standing(boolean good) {
        return good ? Standing.GOOD : Standing.WRONG;
    }

    private void schedules(AlgorithmProvider<?, ?> algorithm, List<Schedule> schedules, Replayer replayer,
            List<Row> rows, List<String> stories, Consumer<String> progress) {
        int every = Math.max(1, schedules.size() / 4);
        Conformance.Report report = new Conformance(algorithm, replayer)
                .check(schedules, done -> {
                    if (done % every == 0) {
                        progress.accept(algorithm.name() + ": " + done + " of " + schedules.size() + " schedules replayed");
                    }
                });
        List<String> never = schedules.size() < ENOUGH_FOR_EVERY_ACTION ? List.of() : report.actions().entrySet().stream()
                .filter(action -> action.getValue() == 0).map(Map.Entry::getKey).toList();
        String taken = never.isEmpty() ? "ok" : "FAILED: never taken: " + String.join(", ", never);
        rows.add(new Row(report.schedules() + " simulated schedules",
                report.failures().isEmpty() ? taken : "FAILED: " + report.failures().size() + " left the specification",
                standing(report.failures().isEmpty() && never.isEmpty()), null, report.events(), report.eventsPerSecond(),
                report.actionsCovered() + " of " + report.actions().size()));
        boolean narrow = schedules.size() >= ENOUGH_FOR_EVERY_ACTION && report.different() < DIFFERENT;
        rows.add(new Row("what they covered", (narrow ? "FAILED: only " : "ok: ") + Coverage.of(algorithm, schedules,
                report.different()), standing(!narrow)));
        never.forEach(action -> stories.add(algorithm.name() + ": no schedule takes the specification's action " + action));
        for (Conformance.Failure failure : report.failures().subList(0, Math.min(3, report.failures().size()))) {
            Path file = failures.resolve(algorithm.name() + "-" + failure.schedule().seed() + ".ndjson");
            write(file, failure.trace());
            stories.addAll(ReplayStory.of(failure.result(), "synod run " + algorithm.name() + " "
                    + failure.schedule().arguments() + " --out FILE, or synod replay " + Words.shell(file)));
        }
    }

    /** Returns whether the events that a replay has counted are steps of the specification. */
    static boolean isFollowed(Outcome outcome) {
        return outcome.asExpected() && Set.of("ok", "diverged").contains(outcome.result().verdict().word());
    }

    /** Returns the runs in whose states steps are compared: some of all schedules, beginning with the last, which is of the largest size. */
    static List<Schedule> compared(AlgorithmProvider<?, ?> algorithm, int schedules, long seed, long steps, boolean explored) {
        return Stream.concat(Sizes.spread(Sizes.schedules(algorithm, schedules, seed, steps), explored ? MANY_COMPARED : FEW_COMPARED).stream(),
                explored ? Sizes.more(algorithm, seed + schedules, steps).stream() : Stream.empty()).toList();
    }

    /** Compares the steps of code and specification. */
    static StepCheck<?, ?> stepCheck(AlgorithmProvider<?, ?> algorithm, Path module, Map<Path, Long> recorded, List<Schedule> schedules,
            long seed, boolean explored) {
        StepCheck<?, ?> check = new StepCheck<>(algorithm, new StepCheck.Specification(module), explored);
        recorded.forEach((trace, events) -> check.recorded(trace, events, explored ? 1 : 0));
        schedules.forEach(schedule -> check.simulated(schedule, explored ? 1 : 0));
        if (explored) {
            check.guided(GUIDED_STEPS, seed);
            // A conjunct that is neither reached nor explained gets further runs, each time followed by a guided search.
            for (int round = 1; round <= FURTHER_ROUNDS && check.isOpen(); round++) {
                long next = seed + (long) round * FURTHER_SEEDS;
                Schedule.sweep(algorithm, MANY_COMPARED, next, FURTHER_STEPS).forEach(schedule -> check.simulated(schedule, 1));
                check.guided(GUIDED_STEPS, next);
            }
            check.deep(DEEP_STATES, seed);
            check.large(seed);
        }
        return check;
    }

    private void enabledSteps(AlgorithmProvider<?, ?> algorithm, Map<Path, Long> recorded, List<Schedule> schedules, long seed,
            List<Row> rows, List<String> stories) {
        StepCheck<?, ?> check = stepCheck(algorithm, folders().module(algorithm.spec()), recorded, schedules, seed, explored);
        StepCheck.Result result = check.result();
        stories.addAll(result.difference());
        if (result.unsupported().isPresent()) {
            rows.add(new Row("enabled steps", "not run: " + result.unsupported().get(), Standing.NOT_RUN));
        } else if (!result.difference().isEmpty()) {
            rows.add(new Row("enabled steps", "FAILED: code and specification differ", Standing.WRONG));
        } else {
            rows.add(new Row("enabled steps", "ok: the same along " + Words.of(result.traces(), "recorded trace") + " and "
                    + Words.of(schedules.size(), "run") + (explored ? ", and on walks from them" : "")
                    + (result.notCompared().isEmpty() ? "" : "; not compared: " + String.join(", ", result.notCompared())),
                    Standing.GOOD, result.states(), null, null, null));
            if (explored) {
                conjuncts(check.conjuncts(), rows, stories);
                rows.add(new Row("searches from deep states", check.deepStates(), Standing.GOOD));
                rows.add(new Row("large numbers", check.largeNumbers(), Standing.GOOD));
            }
        }
    }

    /** A conjunct that is neither reached nor explained is a gap in the check, and no fault of the code. */
    static void conjuncts(Conjuncts conjuncts, List<Row> rows, List<String> stories) {
        rows.add(new Row("conjuncts of guards", (conjuncts.stale().isEmpty() ? "" : "FAILED: stale reasons; ") + conjuncts.summary(),
                standing(conjuncts.stale().isEmpty())));
        stories.addAll(conjuncts.stale());
        conjuncts.explained().forEach(conjunct -> rows.add(new Row("conjunct", "explained: " + conjunct, Standing.GOOD)));
        conjuncts.open().forEach(conjunct -> rows.add(new Row("conjunct", "NEITHER REACHED NOR EXPLAINED: " + conjunct, Standing.NOT_RUN)));
    }

    private void progress(AlgorithmProvider<?, ?> algorithm, long seed, List<Row> rows, List<String> stories) {
        ProgressCheck.Result result = ProgressCheck.of(algorithm, explored ? MANY_COMPARED / 2 : FEW_COMPARED, seed);
        if (result.stuck().isPresent()) {
            ByteArrayOutputStream trace = new ByteArrayOutputStream();
            result.stuck().get().run().record(trace);
            Path file = failures.resolve(algorithm.name() + "-no-progress.ndjson");
            write(file, trace.toByteArray());
            rows.add(new Row("progress", "FAILED: none after the faults have ended", Standing.WRONG));
            stories.add(algorithm.name() + ": " + result.stuck().get().story() + "; see synod report " + Words.shell(file));
        } else if (result.runs() > 0) {
            rows.add(new Row("progress", "ok: in " + Words.of(result.runs(), "run") + " after the faults have ended, with up to "
                    + Words.of(result.mostDown(), "node") + " down", Standing.GOOD));
        }
    }

    private void mutants(AlgorithmProvider<?, ?> algorithm, Replayer replayer, List<Row> rows, List<String> stories,
            Consumer<String> progress) {
        List<Mutant> all = mutants == null ? Mutants.of(algorithm.name()) : mutants;
        if (all.isEmpty()) {
            rows.add(Row.none("mutants"));
            return;
        }
        progress.accept(algorithm.name() + ": " + all.size() + " mutants");
        int killed = 0;
        for (Mutant mutant : all) {
            Mutants.Outcome outcome = Mutants.check(mutant, replayer);
            if (outcome.killed()) {
                killed++;
            } else {
                stories.add("mutant " + mutant.name() + ": " + outcome.reason());
            }
        }
        rows.add(new Row(all.size() + " mutants", killed == all.size() ? "ok: each rejected for its reason"
                : "FAILED: " + (all.size() - killed) + " not rejected for their reason",
                standing(killed == all.size())));
    }

    private List<Outcome> recordedBeside(Path own, Replayer replayer, List<Row> rows, List<String> stories) {
        Path folder = RecordedTraces.folder(traces, specs, own);
        List<Outcome> outcomes = List.of();
        if (Files.isDirectory(folder) && brief) {
            outcomes = recorded(folder, replayer, rows, stories);
        } else if (Files.isDirectory(folder)) {
            try (Replayer twice = replayer.withSecondOpinion()) {
                outcomes = recorded(folder, twice, rows, stories);
            }
        }
        if (outcomes.isEmpty()) {
            rows.add(Row.none("recorded traces"));
        }
        return outcomes;
    }

    private List<Outcome> recorded(Path folder, Replayer replayer, List<Row> rows, List<String> stories) {
        List<Outcome> outcomes = RecordedTraces.check(folder, replayer);
        for (Outcome outcome : outcomes) {
            rows.add(new Row("trace " + outcome.trace().getFileName(),
                    (outcome.asExpected() ? "ok: " : "FAILED: ") + outcome.result().verdict().word()
                            + (outcome.result().complete() || !outcome.asExpected()
                                    || !outcome.expected().verdict().equals("incomplete") ? "" : ", incomplete")
                            + alone(outcome.result().second()),
                    standing(outcome.asExpected()), null, outcome.result().events(), null,
                    outcome.result().actionsCovered() + " of " + outcome.result().actions().size()));
            if (!outcome.asExpected()) {
                stories.add(outcome.trace() + ": " + outcome.difference());
                stories.addAll(ReplayStory.of(outcome.result(), "synod replay " + Words.shell(outcome.trace())));
            }
        }
        return outcomes;
    }

    /** Returns what only one of the two evaluators judged, as the end of a verdict; mostly nothing. */
    private static String alone(ReplayResult.Second second) {
        return second == null || second.open() == 0 ? "" : ", " + second.open() + " judged by the engine alone";
    }

    private void explorer(AlgorithmProvider<?, ?> algorithm, List<Row> rows, List<String> stories,
            Consumer<String> progress, LoadedSpecs loaded) throws InterruptedException {
        OptionalLong pinned = PinnedCount.of(algorithm, specs);
        Long states = pinned.isPresent() ? pinned.getAsLong() : null;
        if (!explored) {
            rows.add(states == null ? Row.none("explorer")
                    : new Row("explorer", "not run; using the pinned count", Standing.NOT_RUN, states, null, null,
                            null));
            return;
        }
        progress.accept(algorithm.name() + ": every state of the small model");
        TakenActions taken = new TakenActions(algorithm);
        // Where a count is pinned TLC is held to it by the model's check.
        Exploration e = explore(Explorer.of(algorithm, folders()).sharing(loaded).pinned(pinned).tlc(pinned.isEmpty()).progress(taken));
        results().record(e, null);
        boolean good = tell(algorithm, "explorer", e, pinned.isPresent() ? ", as pinned" : ", not pinned", rows, stories);
        for (Map.Entry<String, SmallModel> larger : new TreeMap<>(algorithm.largerModels()).entrySet()) {
            String what = "explorer, " + larger.getKey();
            if (good) {
                progress.accept(algorithm.name() + ": every state of the model " + larger.getKey());
                good = tell(algorithm, what, explore(Explorer.of(algorithm, folders()).model(larger.getValue()).tlc(false).progress(taken)),
                        "", rows, stories);
            } else {
                rows.add(new Row(what, "not run: an earlier model did not pass", Standing.NOT_RUN));
            }
        }
        if (good) {
            rows.add(new Row("explored actions", taken.summary(), Standing.GOOD));
        }
    }

    /** Adds the outcome of an exploration and the size of its model, and returns whether it passed. */
    private boolean tell(AlgorithmProvider<?, ?> algorithm, String what, Exploration e, String pinned, List<Row> rows,
            List<String> stories) {
        String outcome = e.outcome().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        Standing standing = switch (e.outcome().exitCode()) {
            case 0 -> Standing.GOOD;
            case 1 -> Standing.WRONG;
            default -> Standing.UNDECIDED;
        };
        rows.add(new Row(what, standing == Standing.GOOD
                ? "ok: " + outcome + pinned
                        + (e.model().possible().isEmpty() ? "" : "; always possible: " + String.join(", ", e.model().possible()))
                : (standing == Standing.WRONG ? "FAILED: " : "UNDECIDED: ") + outcome,
                standing, e.specStates(), e.transitions(), null, null));
        rows.add(new Row("what it covered", Coverage.of(algorithm, e.model()), Standing.GOOD));
        if (standing != Standing.GOOD) {
            Path file = failures.resolve(algorithm.name() + "-explored.ndjson");
            e.departure().ifPresent(d -> write(file, d.trace()));
            stories.addAll(ExplorationStory.of(e, e.departure().isPresent() ? file.toString() : null));
        }
        return standing == Standing.GOOD;
    }

    private Exploration explore(Explorer explorer) throws InterruptedException {
        machine.lock();
        try {
            return explorer.run();
        } finally {
            machine.unlock();
        }
    }

    private Costs costs() {
        return new Costs(settings.work());
    }

    private LastResults results() {
        return new LastResults(settings.work(), specs);
    }

    private static void write(Path file, byte[] bytes) {
        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            OutputFile.write(file, bytes);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the result as a table that fits a narrow terminal, and a summary. */
    public static List<String> table(Report report) {
        int column = report.rows().stream().mapToInt(row -> row.what().length()).filter(length -> length <= LONGEST_NAME).max()
                .orElse(LONGEST_NAME) + 2;
        List<String> lines = new ArrayList<>();
        lines.add(report.algorithm());
        for (Row row : report.rows()) {
            String begun = row.what();
            if (begun.length() + 2 > column) {
                lines.add(begun);
                begun = "";
            }
            for (String part : wrapped(text(row), WIDTH - column)) {
                lines.add(begun + " ".repeat(column - begun.length()) + part);
                begun = "";
            }
        }
        lines.add(report.algorithm() + ": " + summary(report));
        return lines;
    }

    /** Returns the outcome of an examination, with its figures. */
    private static String text(Row row) {
        return Stream.of(row.verdict(), figure(row.states(), " states"), figure(row.events(), " events"),
                        row.rate() == null ? "" : figure(Math.round(row.rate()), " a second"), row.actions() == null ? "" : row.actions() + " actions")
                .filter(text -> !text.isEmpty()).collect(Collectors.joining(", "));
    }

    private static String figure(Long n, String what) {
        return n == null ? "" : String.format(Locale.ROOT, "%,d%s", n, what);
    }

    /** Breaks a text between words, wherever a line would be longer than that. */
    private static List<String> wrapped(String text, int width) {
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder();
        for (String word : text.split(" ")) {
            if (line.length() > 0 && line.length() + 1 + word.length() > width) {
                lines.add(line.toString());
                line.setLength(0);
            }
            line.append(line.length() == 0 ? "" : " ").append(word);
        }
        lines.add(line.toString());
        return lines;
    }

    private static String summary(Report report) {
        long wrong = report.count(Standing.WRONG);
        long undecided = report.count(Standing.UNDECIDED);
        long notRun = report.count(Standing.NOT_RUN);
        String none = report.rows().stream().filter(r -> r.standing() == Standing.NONE).map(Row::what)
                .collect(Collectors.joining(", "));
        return (wrong > 0 ? wrong + " of " + report.rows().size() + " checks failed"
                        : undecided > 0 ? "no check failed" : "all checks that ran passed")
                + (undecided == 0 ? "" : "; undecided: " + undecided)
                + (notRun == 0 ? "" : "; not run: " + notRun)
                + (none.isEmpty() ? "" : "; it has none of these: " + none);
    }
}
