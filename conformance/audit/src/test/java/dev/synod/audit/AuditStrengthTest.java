package dev.synod.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.audit.mutation.BytecodeMutant;
import dev.synod.audit.mutation.SpecMutant;
import dev.synod.audit.mutation.UnparsedMutants;
import dev.synod.check.CheckListener;
import dev.synod.check.CheckSettings;
import dev.synod.check.RunOptions;
import dev.synod.engine.model.ModelLoader;
import dev.synod.engine.search.ModelSearch;
import dev.synod.engine.search.SearchOptions;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.FailedMachineException;
import dev.synod.runtime.system.Chance;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.resolved.ResolutionException;
import dev.synod.spec.source.SharedModules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/**
 * Measures the audit of the README on mistakes that nobody chose: PIT's mutants of the Paxos machines and of their
 * policies, and mutants of the modules of that family and of six other algorithms. The last two kinds are listed in
 * {@code audit-sample.tsv}, and {@code synod.places} is a regular expression for their places; all take an hour. The
 * property {@code synod.sample} draws other samples, and {@code synod.algorithms} is a regular expression for the
 * algorithms. Survivors are listed with model-labelled reasons.
 */
@Tag("deep")
@Isolated
class AuditStrengthTest {
    private static final Path SPECS = Path.of("../../specs");
    private static final Path SURVIVORS = Path.of("src/test/resources/audit-survivors.tsv");
    private static final long SEED = Long.getLong("synod.sample", 20_270_102);
    private static final long MODULES_SEED = Long.getLong("synod.sample", 20_270_103);
    private static final long POLICIES_SEED = Long.getLong("synod.sample", 20_270_104);
    private static final boolean IS_DRAWN = System.getProperty("synod.sample") != null;
    private static final Path LIST = Path.of("src/test/resources/audit-sample.tsv");
    private static final int SAMPLE = 20;
    private static final List<String> PAXOS = List.of("synod", "paxos", "multi-paxos");
    private static final String PLACES = System.getProperty("synod.places", "[2468]|6[12]|7[789]|80");
    private static final int OTHERS = 6;
    private static final int OF_EACH_OTHER = 5;
    /** A policy that makes more calls and iterations in one check does not terminate. */
    private static final long MOST_TICKS = 500_000_000;
    /**
     * The verdicts that would also be given if the code had the module's mistake. A changed count is not among them. An
     * evaluation error in a model other than the main one is, but the list has the next mutant instead.
     */
    private static final Pattern REFUTED =
            Pattern.compile(".*(: violates |assumption|evaluation error|an obligation is false).*");

    /** It is kept, so that a later run reuses the leaves of proofs. */
    private static final Path FOLDER = Path.of("target/audit-strength").toAbsolutePath();
    /** All mutants of modules share its virtual machines. */
    private static final Audit OF_MODULES = audit(FOLDER.resolve("no-traces"));
    private static final Audit.Shared MACHINES = OF_MODULES.share();

    @AfterAll
    static void endTheMachines() {
        MACHINES.close();
    }

    @BeforeAll
    static void copyTheSpecifications() throws IOException {
        try (Stream<Path> files = Files.walk(SPECS)) {
            for (Path file : files.filter(Files::isRegularFile).filter(file -> !file.startsWith(SPECS.resolve("target"))).toList()) {
                Files.createDirectories(copyOf(file).getParent());
                Files.copy(file, copyOf(file), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private static Path copyOf(Path file) {
        return FOLDER.resolve("specs")
                .resolve(SPECS.toAbsolutePath().normalize().relativize(file.toAbsolutePath().normalize()));
    }

    /** Each draws its own rank, so that an edit of an algorithm changes little of the sample. */
    private static <T> Stream<T> drawn(long seed, Stream<T> all, Function<T, String> key) {
        return all.sorted(Comparator.comparingInt(each -> new Chance(seed).split(key.apply(each)).below(Integer.MAX_VALUE)));
    }

    private static Stream<String[]> listed() throws IOException {
        return Files.readAllLines(LIST).stream().skip(1).map(line -> line.split("\t")).filter(row -> row[0].matches(PLACES));
    }

    private static boolean isAsked(String name) {
        return name.matches(System.getProperty("synod.algorithms", ".*"));
    }

    static Stream<Arguments> ofCode() {
        return PAXOS.stream().filter(AuditStrengthTest::isAsked)
                .flatMap(name -> drawn(SEED, MachineCode.mutants(Algorithms.named(name)).stream(), each -> name + each.name())
                        .limit(SAMPLE).map(each -> Arguments.of(name, Named.of(each.name(), each))));
    }

    /** The policy "eager" promises no progress. */
    static Stream<Arguments> ofPolicies() throws IOException {
        Stream<Map.Entry<String, BytecodeMutant>> all = Stream.of("synod.Answering", "synod.Backoff", "synod.Elected",
                "paxos.Answering", "paxos.Backoff", "paxos.Elected", "multipaxos.StableLeader").flatMap(type -> {
                    String className = MutantLoader.ALGORITHMS + "paxos." + type;
                    String name = type.substring(0, type.indexOf('.')).replace("multi", "multi-");
                    return BytecodeMutant.of(Map.of(className, MutantLoader.FILES.find(className).orElseThrow()),
                            other -> Optional.empty(), BytecodeMutant.DEFAULTS).stream().map(each -> Map.entry(name, each));
                });
        Set<String> listed = listed().map(row -> row[1] + row[2]).collect(Collectors.toSet());
        Function<Map.Entry<String, BytecodeMutant>, String> key = each -> each.getKey() + each.getValue().name();
        return (IS_DRAWN ? drawn(POLICIES_SEED, all, key).limit(SAMPLE) : all.filter(each -> listed.contains(key.apply(each))))
                .filter(each -> isAsked(each.getKey()))
                .map(each -> Arguments.of(each.getKey(), Named.of(each.getValue().name(), each.getValue())));
    }

    /** Returns algorithms, each with the key of a mutant. The Paxos family and the others take turns. */
    static Stream<Arguments> ofModules() throws IOException {
        if (!IS_DRAWN) {
            return listed().filter(row -> Integer.parseInt(row[0]) <= 2 * OTHERS * OF_EACH_OTHER && isAsked(row[1]))
                    .map(row -> Arguments.of(row[1], row[2]));
        }
        List<String> others = drawn(MODULES_SEED, Algorithms.all().stream().map(AlgorithmProvider::name), name -> name)
                .filter(name -> !PAXOS.contains(name)).limit(OTHERS).toList();
        return IntStream.range(0, 2 * OTHERS * OF_EACH_OTHER)
                .mapToObj(place -> {
                    List<String> group = place % 2 == 0 ? PAXOS : others;
                    String name = group.get(place / 2 % group.size());
                    return Arguments.of(name, drawnMutant(name, place / 2 / group.size()).key());
                }).filter(each -> isAsked((String) each.get()[0]));
    }

    private static Path module(String name) {
        return new SpecFolders(List.of(FOLDER.resolve("specs"))).module(Algorithms.named(name).spec());
    }

    /** Returns one of the mutants of an algorithm's modules that are not a mere evaluation error. */
    private static SpecMutant drawnMutant(String name, int number) {
        Model main = ModelChecks.found(module(name).getParent(), new Findings()).first().get(0);
        return drawn(MODULES_SEED, UnparsedMutants.of(module(name)).stream(), each -> name + each.key())
                .filter(mutant -> canBeEvaluated(main, mutant)).skip(number).findFirst().orElseThrow();
    }

    private static boolean canBeEvaluated(Model main, SpecMutant mutant) {
        try {
            return with(mutant, () -> {
                var model = ModelLoader.load(main.module(), ModelChecks.configuration(main),
                        SharedModules.library(main.module(), List.of()));
                AtomicInteger states = new AtomicInteger();
                EvalException failure = ModelSearch.run(model, SearchOptions.of(1, null, false, state -> {
                    if (states.incrementAndGet() > 20_000) {
                        throw new LimitException("enough states");
                    }
                })).failure();
                return failure == null || !failure.isOfSpecification();
            });
        } catch (EvalException | ResolutionException e) {
            return false;
        } catch (Exception e) {
            throw new AssertionError(mutant.key(), e);
        }
    }

    private static <T> T with(SpecMutant mutant, Callable<T> task) throws Exception {
        String original = Files.readString(mutant.file());
        try {
            Files.writeString(mutant.file(), mutant.text());
            return task.call();
        } finally {
            Files.writeString(mutant.file(), original);
        }
    }

    private static Audit audit(Path traces) {
        CheckSettings settings = CheckSettings.defaults(FOLDER.resolve("work"))
                .with(RunOptions.DEFAULTS.withoutFailing("they find no mistake"));
        return new Audit(FOLDER.resolve("specs"), traces, settings, FOLDER.resolve("failures")).brief(true)
                .extent(Audit.Extent.FULL).mutants(List.of());
    }

    @ParameterizedTest
    @MethodSource("ofCode")
    void aMistakeInTheCodeIsNamed(String name, BytecodeMutant mutant) throws IOException, InterruptedException {
        AlgorithmProvider<?, ?> algorithm = MutantLoader.load(Algorithms.named(name), mutant);
        // The other models and the proofs do not run the code.
        Audit audit = audit(Path.of("../../traces")).oneModel(true).extent(Audit.Extent.WITHOUT_PROOFS);
        Set<Thread> earlier = Thread.getAllStackTraces().keySet();
        try {
            Audit.Report report = audit.run(algorithm, 200, 1, 200, CheckListener.NONE, line -> { });
            judge(name, mutant.name(), report, report.rows().stream()
                    .filter(row -> row.standing() == Standing.WRONG || row.what().equals("the code"))
                    .findFirst());
        } finally {
            // Makes a mutant throw that the audit has abandoned in a loop.
            MutantLoader.restart(0);
            for (Thread thread : Thread.getAllStackTraces().keySet()) {
                if (!earlier.contains(thread) && thread.isInterrupted()) {
                    thread.join();
                }
            }
            MutantLoader.restart(Long.MAX_VALUE);
        }
    }

    /** Only the check of progress is run. */
    @ParameterizedTest
    @MethodSource("ofPolicies")
    void aMistakeInAPolicyIsNamed(String name, BytecodeMutant mutant) throws IOException {
        Audit.Report report = new Audit.Report(name, List.of(), List.of());
        Optional<String> cause;
        MutantLoader.restart(MOST_TICKS);
        try {
            AlgorithmProvider<?, ?> algorithm = MutantLoader.load(Algorithms.named(name), mutant);
            cause = EnabledStepsTest.progress(algorithm, 1, false, FOLDER).explanations().stream().findFirst();
        } catch (FailedMachineException e) {
            cause = Optional.of("the policy fails: " + e.getMessage());
        } finally {
            MutantLoader.restart(Long.MAX_VALUE);
        }
        System.out.println(mutant.description());
        judge(name, mutant.name(), report,
                cause.map(text -> new Row("progress", text, Standing.WRONG, null, null, null, null)));
    }

    /** The code is assumed to have the same mistake, so it is not run. */
    @ParameterizedTest
    @MethodSource("ofModules")
    void aMistakeInTheModuleIsNamed(String name, String key) throws Exception {
        SpecMutant mutant = UnparsedMutants.of(module(name)).stream().filter(each -> each.key().equals(key)).findFirst()
                .orElseThrow(() -> new TestAbortedException("the module no longer has the mutant " + key));
        Audit.Report report = with(mutant, () -> OF_MODULES.run(name, CheckListener.NONE));
        judge(name, key, report, report.rows().stream()
                .filter(row -> row.standing() == Standing.WRONG && REFUTED.matcher(row.verdict()).matches())
                .findFirst());
    }

    private static void judge(String name, String mutant, Audit.Report report, Optional<Row> cause)
            throws IOException {
        List<String> others = report.rows().stream()
                .filter(row -> row.standing() == Standing.WRONG || row.standing() == Standing.UNDECIDED)
                .map(row -> row.what() + ": " + row.verdict()).toList();
        System.out.println(String.join("\t", name, mutant,
                cause.map(row -> row.what() + ": " + row.verdict()).orElse("survives " + others)));
        boolean listed = Files.readAllLines(SURVIVORS).stream()
                .anyMatch(line -> line.startsWith(name + "\t" + mutant + "\t"));

        assertThat(cause.isPresent() || listed).as("%s is found, or listed in %s", mutant, SURVIVORS).isTrue();
    }
}
