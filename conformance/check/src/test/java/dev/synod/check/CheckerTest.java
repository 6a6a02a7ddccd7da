package dev.synod.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.check.report.TextReport;
import dev.synod.spec.manifest.Expectation;
import dev.synod.spec.manifest.ExpectedResult;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.ModelFinder;
import dev.synod.spec.manifest.SearchMode;
import dev.synod.spec.manifest.Workers;
import dev.synod.tlc.Specs;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.process.CrashingTlc;
import dev.synod.tlc.process.FakeTools;
import dev.synod.tlc.process.SharedMachines;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckerTest {

    @TempDir
    private Path folder;

    private CheckSettings settings(boolean rerun) {
        return new CheckSettings(TlaTools.bundled(), List.of(), false, rerun, Optional.empty(), OptionalInt.empty(),
                OptionalInt.of(256), 1, folder.resolve("work"));
    }

    private CheckedModel check(Model model) {
        return check(model, settings(false));
    }

    private static CheckedModel check(Model model, CheckSettings settings) {
        try {
            return new Checker(settings, CheckListener.NONE).run(List.of(model)).models().get(0);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private static Model model(Path module, Path config, Expectation expectation) {
        return new Model("specs/" + config.getFileName().toString().replace(".cfg", ""), module, config,
                new SearchMode.Exhaustive(), expectation, Optional.of(Duration.ofSeconds(1)),
                Optional.of(Workers.of(1)), false, Optional.empty());
    }

    private static Model counter(String config, Expectation expectation) {
        return model(Specs.path("Counter.tla"), Specs.path(config + ".cfg"), expectation);
    }

    private static Expectation pinned(long distinct, long total, int depth) {
        return new Expectation(ExpectedResult.SUCCESS, Optional.empty(), OptionalLong.of(distinct),
                OptionalLong.of(total), OptionalInt.of(depth));
    }

    @Test
    void pinnedCountsHold() {
        CheckedModel report = check(counter("Counter", pinned(8, 9, 8)));
        assertThat(report.verdict()).isEqualTo(ModelVerdict.AS_EXPECTED);
        assertThat(report.reasons()).isEmpty();
        assertThat(report.notes()).isEmpty();
    }

    /** Whoever comments out the only invariant still reads "ok", and why that says little. */
    @Tag("sweep")
    @Test
    void aModelThatHasNothingToShowSaysSo() throws IOException {
        Path config = Files.writeString(folder.resolve("Nothing.cfg"), "SPECIFICATION Spec\nCONSTANT Max = 3\n\\* INVARIANT TypeOK\n");
        Model model = model(Specs.path("Counter.tla"), config, pinned(8, 9, 8));
        for (boolean again : new boolean[] {false, true}) {
            CheckedModel report = check(model);
            assertThat(report.verdict()).as(report.toString()).isEqualTo(ModelVerdict.AS_EXPECTED);
            assertThat(report.upToDate()).isEqualTo(again);
            assertThat(report.notes()).singleElement().asString().contains("no invariant and no property", "only deadlocks");
        }
    }

    /** Upstream's JSON and IO modules read files by paths that are relative to the root of the manifest. */
    @Test
    void onlyModelsThatReadFilesRunWhereTheUsersFilesAre() throws IOException {
        Path root = Files.createDirectories(folder.resolve("collection")).toRealPath();
        Files.writeString(root.resolve("Reads.tla"), "---- MODULE Reads ----\nEXTENDS IOUtils\n====\n");
        Files.writeString(root.resolve("Pure.tla"), "---- MODULE Pure ----\nEXTENDS Naturals\n====\n");
        Files.writeString(root.resolve("Any.cfg"), "INIT Init\nNEXT Next\n");
        CheckSettings settings = new CheckSettings(FakeTools.in(folder), List.of(), false, true, Optional.empty(),
                OptionalInt.empty(), OptionalInt.of(256), 1, folder.resolve("work"));
        for (String name : List.of("Reads", "Pure")) {
            CheckedModel report = check(model(root.resolve(name + ".tla"), root.resolve("Any.cfg"),
                    Expectation.success()), settings);
            assertThat(Files.readString(report.log().orElseThrow()).contains("all is well in " + root))
                    .as(name).isEqualTo(name.equals("Reads"));
        }
    }

    @Tag("sweep")
    @Test
    void countThatMovedFailsAndIsNotRecorded() {
        CheckedModel report = check(counter("Counter", pinned(7, 9, 8)));
        assertThat(report.verdict()).isEqualTo(ModelVerdict.UNEXPECTED);
        assertThat(report.reasons()).containsExactly("distinctStates is pinned at 7, found 8");
        assertThat(folder.resolve("work/results")).doesNotExist();
    }

    @Tag("sweep")
    @Test
    void theLastRunIsKeptWhateverCameOfIt() throws IOException {
        Checker checker = new Checker(settings(false), CheckListener.NONE);
        Model small = counter("CounterSmall", Expectation.success());
        assertThat(checker.lastRun(small)).isEmpty();
        assertThat(check(small).verdict()).isEqualTo(ModelVerdict.UNEXPECTED);
        LastRun run = checker.lastRun(small).orElseThrow();
        assertThat(run.current()).isTrue();
        assertThat(run.report().get("verdict").asString()).isEqualTo("UNEXPECTED");
        assertThat(run.report().get("behaviour")).hasSize(3);
        assertThat(checker.lastRun(counter("CounterSmall", pinned(7, 9, 8))).orElseThrow().current())
                .as("another expectation").isFalse();
    }

    @Test
    void aPassIsNotTheLastRunBeforeItsFindingsAreApplied() throws IOException, InterruptedException {
        Checker checker = new Checker(settings(false), CheckListener.NONE).with(ModelChecker.SYNOD).analyzing(Vacuity.ofGaps());
        Path module = Files.writeString(folder.resolve("M.tla"), "---- MODULE M ----\nVARIABLE x\nInit == x = 0\nNext == x' = 1\n====");
        Files.writeString(folder.resolve("M.cfg"), "INIT Init NEXT Next PROPERTY Init");
        List<Model> models = ModelFinder.models(module);
        CheckedModels searched = checker.run(models);
        assertThat(checker.lastRun(models.get(0))).isEmpty();
        checker.vacuity().judge(searched);
        assertThat(checker.lastRun(models.get(0)).orElseThrow().report().get("verdict").asString()).isEqualTo("UNDECIDED");
    }

    @Tag("sweep")
    @Test
    void aTrialWithOtherToolsLeavesWhatIsKnown() throws IOException {
        CheckSettings own = settings(false);
        Model small = counter("CounterSmall", Expectation.success());
        check(small, own);
        CheckSettings others = new CheckSettings(FakeTools.in(folder), own.library(), own.deep(), own.rerun(), own.timeLimit(),
                own.workers(), own.heapMegabytes(), own.cores(), own.work());
        assertThat(check(small, others).verdict()).isEqualTo(ModelVerdict.UNDECIDED);
        assertThat(new Checker(own, CheckListener.NONE).lastRun(small).orElseThrow()).satisfies(run -> {
            assertThat(run.current()).isTrue();
            assertThat(run.report().get("verdict").asString()).isEqualTo("UNEXPECTED");
        });
    }

    @Tag("sweep")
    @Test
    void unusableUndecidedAndSkippedAreDistinguished() {
        assertThat(check(counter("CounterMissingConstant", Expectation.success())).verdict())
                .isEqualTo(ModelVerdict.UNUSABLE);
        Model endless = model(Specs.path("Endless.tla"), Specs.path("Endless.cfg"), Expectation.success());
        CheckSettings limited = new CheckSettings(TlaTools.bundled(), List.of(), false, false,
                Optional.of(Duration.ofSeconds(1)), OptionalInt.empty(), OptionalInt.empty(), 1,
                folder.resolve("work"));
        CheckedModel undecided = check(endless, limited);
        assertThat(undecided.verdict()).isEqualTo(ModelVerdict.UNDECIDED);
        assertThat(undecided.reasons()).containsExactly("limit reached: stopped after 1.0 s");

        Model symbolic = new Model("specs/Symbolic", Specs.path("Counter.tla"), Specs.path("Counter.cfg"),
                new SearchMode.Symbolic(), Expectation.success(), Optional.empty(), Optional.empty(), false,
                Optional.empty());
        assertThat(check(symbolic).verdict()).isEqualTo(ModelVerdict.SKIPPED);
        assertThat(check(symbolic).reasons()).containsExactly("symbolic: for Apalache, which is not run here");
        Model deep = new Model("specs/Deep", Specs.path("Counter.tla"), Specs.path("Counter.cfg"),
                new SearchMode.Exhaustive(), Expectation.success(), Optional.empty(), Optional.empty(), true,
                Optional.empty());
        assertThat(check(deep).verdict()).isEqualTo(ModelVerdict.SKIPPED);
    }

    /** With two workers, each would count only its own states in a register, and an invariant about the count would pass. */
    @Test
    void aDeepModelWithRegistersGetsOneWorker() throws IOException {
        Path module = write(folder, "Tally.tla", """
                ---- MODULE Tally ----
                EXTENDS Naturals, TLC
                VARIABLE x
                Init == x = 0
                Next == x' = 1 - x
                HasOneWorker == x \\in 0..1 /\\ TLCGet("config").worker = 1
                ====
                """);
        Model deep = new Model("Tally", module, write(folder, "Tally.cfg", "INIT Init NEXT Next INVARIANT HasOneWorker"),
                new SearchMode.Exhaustive(), Expectation.success(), Optional.empty(), Optional.empty(), true, Optional.empty());

        assertThat(check(deep, onTwoCores(OptionalInt.empty())).verdict()).isEqualTo(ModelVerdict.AS_EXPECTED);
        assertThat(check(deep, onTwoCores(OptionalInt.of(2))).verdict()).isEqualTo(ModelVerdict.UNEXPECTED);
    }

    @Test
    void aCheckNeedsNoThreadOfTheCommonPool() {
        Semaphore ended = new Semaphore(0);
        int threads = ForkJoinPool.getCommonPoolParallelism();
        for (int i = 0; i < threads; i++) {
            ForkJoinPool.commonPool().execute(() -> {
                // Blocking would let the pool start another thread.
                while (!ended.tryAcquire()) {
                    LockSupport.parkNanos(1_000_000);
                }
            });
        }
        try {
            assertThat(check(counter("Counter", pinned(8, 9, 8))).verdict()).isEqualTo(ModelVerdict.AS_EXPECTED);
        } finally {
            ended.release(threads);
        }
    }

    private CheckSettings onTwoCores(OptionalInt workers) {
        return new CheckSettings(TlaTools.bundled(), List.of(), true, true, Optional.empty(), workers, OptionalInt.of(256), 2,
                folder.resolve("work"));
    }

    @Tag("sweep")
    @Test
    void worstVerdictWinsAndOrderIsKept() throws InterruptedException {
        List<Model> models = List.of(counter("CounterMissingConstant", Expectation.success()),
                counter("CounterSmall", Expectation.success()), counter("Counter", Expectation.success()));
        CheckSettings two = new CheckSettings(TlaTools.bundled(), List.of(), false, false, Optional.empty(),
                OptionalInt.empty(), OptionalInt.of(256), 2, folder.resolve("work"));
        CheckedModels report = new Checker(two, CheckListener.NONE).run(models);
        assertThat(report.models()).extracting(CheckedModel::model).isEqualTo(models);
        assertThat(report.models()).extracting(CheckedModel::verdict)
                .containsExactly(ModelVerdict.UNUSABLE, ModelVerdict.UNEXPECTED, ModelVerdict.AS_EXPECTED);
        assertThat(report.verdict()).isEqualTo(ModelVerdict.UNEXPECTED);
        assertThat(report.failures()).hasSize(2);
    }

    /** One scenario, because every run of TLC costs: unchanged, then each kind of input changed in turn. */
    @Test
    @Tag("sweep")
    void onlyWhatChangedIsRunAgain() throws IOException {
        Path spec = Files.createDirectories(folder.resolve("spec"));
        Path root = write(spec, "Root.tla", """
                ---- MODULE Root ----
                EXTENDS Extended
                I == INSTANCE Instanced WITH step <- 1
                VARIABLE x
                Init == x = Start
                Next == x' = I!After(x)
                ====
                """);
        write(spec, "Extended.tla", "---- MODULE Extended ----\nStart == 0\n====\n");
        write(spec, "Instanced.tla", "---- MODULE Instanced ----\nEXTENDS Naturals\nCONSTANT step\n"
                + "After(n) == (n + step) % 3\n====\n");
        Path config = write(spec, "Root.cfg", "INIT Init\nNEXT Next\n");
        Model model = model(root, config, Expectation.success());

        assertThat(check(model).upToDate()).isFalse();
        CheckedModel again = check(model);
        assertThat(again.upToDate()).isTrue();
        assertThat(again.verdict()).isEqualTo(ModelVerdict.AS_EXPECTED);
        assertThat(again.outcome().orElseThrow().distinct()).isEqualTo(3);
        assertThat(check(model, settings(true)).upToDate()).as("asked to run again").isFalse();

        write(spec, "Root.cfg", "INIT Init\nNEXT Next\nCHECK_DEADLOCK FALSE\n");
        assertRunsOnce(model, "configuration");
        write(spec, "Extended.tla", "---- MODULE Extended ----\nStart == 1\n====\n");
        assertRunsOnce(model, "extended module");
        write(spec, "Instanced.tla", "---- MODULE Instanced ----\nEXTENDS Naturals\nCONSTANT step\n"
                + "After(n) == (n + step) % 4\n====\n");
        assertRunsOnce(model, "instantiated module");
        assertRunsOnce(model(root, config, pinned(4, 5, 4)), "expectation");

        try (Stream<Path> entries = Files.list(folder.resolve("work/results"))) {
            for (Path entry : entries.toList()) {
                Files.writeString(entry, "{\"inputs\": \"");
            }
        }
        assertRunsOnce(model(root, config, pinned(4, 5, 4)), "corrupt record");
    }

    private void assertRunsOnce(Model model, String change) {
        assertThat(check(model)).as(change).satisfies(report -> {
            assertThat(report.upToDate()).isFalse();
            assertThat(report.verdict()).isEqualTo(ModelVerdict.AS_EXPECTED);
        });
        assertThat(check(model).upToDate()).as("after " + change).isTrue();
    }

    private static Path write(Path folder, String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private CheckedModel crashing(String... exceptions) throws IOException {
        Path root = Files.createDirectories(folder.resolve("crashing"));
        Path module = write(root, "Root.tla", "---- MODULE Root ----\nVARIABLE x\nInit == x = 0\nNext == x' = x\nInv == x = 0\n====\n");
        Path config = write(root, "Root.cfg", "INIT Init\nNEXT Next\nINVARIANT Inv\n");
        Files.write(root.resolve("crashes"), List.of(exceptions));
        return check(model(module, config, new Expectation(ExpectedResult.SUCCESS, Optional.empty(), OptionalLong.of(8), OptionalLong.of(9),
                OptionalInt.empty())), new CheckSettings(
                FakeTools.in(folder, CrashingTlc.class), List.of(), false, true, Optional.empty(), OptionalInt.empty(),
                OptionalInt.of(256), 1, folder.resolve("work")));
    }

    private static String first(CheckedModel report) throws IOException {
        Path log = report.log().orElseThrow();
        return Files.readString(log.resolveSibling(log.getFileName().toString().replace(".log", ".first.log")));
    }

    @Test
    void aCrashOfTheToolIsTriedOnceMoreAndReportedWithBothLogs() throws IOException {
        CheckedModel report = crashing("java.io.EOFException");
        assertThat(report.verdict()).isEqualTo(ModelVerdict.AS_EXPECTED);
        assertThat(report.notes()).singleElement().asString().contains("TLC crashed (TLC threw java.io.EOFException; log ")
                .contains(".first.log").endsWith("this is the result of a second run");
        assertThat(first(report)).contains("Read past end of file");
        assertThat(Files.readString(report.log().orElseThrow())).contains("No error has been found")
                .doesNotContain("Read past end of file");

        CheckedModel calm = crashing();
        assertThat(calm.verdict()).isEqualTo(ModelVerdict.AS_EXPECTED);
        assertThat(calm.notes()).isEmpty();
        Path log = calm.log().orElseThrow();
        try (Stream<Path> logs = Files.list(log.getParent())) {
            assertThat(logs).as("a log of an earlier crash does not stay").containsExactly(log);
        }
    }

    @Test
    void aCrashThatComesTwiceIsUndecided() throws IOException {
        CheckedModel same = crashing("java.io.EOFException", "java.io.EOFException");
        assertThat(same.verdict()).isEqualTo(ModelVerdict.UNDECIDED);
        assertThat(same.reasons()).containsExactly("tool crash: TLC threw java.io.EOFException");
        assertThat(same.notes()).singleElement().asString().endsWith("once more when it was run again (for the same reason)");
        assertThat(first(same)).contains("Read past end of file");
        CheckedModel other = crashing("java.io.EOFException", "java.lang.NullPointerException");
        assertThat(other.verdict()).isEqualTo(ModelVerdict.UNDECIDED);
        assertThat(other.notes()).singleElement().asString().contains("TLC threw java.lang.NullPointerException");
    }

    /** A manifest may have been written on a busy machine: few states are few, and a search of few states is brief. */
    @Test
    @Tag("sweep")
    void checksThatAreLentMachinesStartNoneForSmallModels() throws InterruptedException, IOException {
        try (SharedMachines machines = new SharedMachines(TlaTools.bundled())) {
            String first = processOf(machines, pinned(8, 9, 8));
            assertThat(processOf(machines, pinned(8, 9, 8))).isEqualTo(first);
            assertThat(processOf(machines, Expectation.success())).as("who knows how many").isNotEqualTo(first);
            assertThat(processOf(machines, pinned(8, 9, 8))).as("still there").isEqualTo(first);
        }
    }

    /** Checks a model that took five minutes, as its manifest has it. */
    private String processOf(SharedMachines machines, Expectation expectation) throws InterruptedException, IOException {
        Model slow = new Model("specs/Counter", Specs.path("Counter.tla"), Specs.path("Counter.cfg"), new SearchMode.Exhaustive(),
                expectation, Optional.of(Duration.ofMinutes(5)), Optional.of(Workers.of(1)), false, Optional.empty());
        CheckedModel report = new Checker(settings(true), CheckListener.NONE).in(machines).run(List.of(slow)).models().get(0);
        assertThat(report.verdict()).isEqualTo(ModelVerdict.AS_EXPECTED);
        Matcher process = Pattern.compile("pid: \\d+").matcher(Files.readString(report.log().orElseThrow()));
        assertThat(process.find()).isTrue();
        return process.group();
    }

    /** Enough models to share virtual machines, among them one that crashes its own: the others do not notice. */
    @Test
    @Tag("sweep")
    void modelsThatShareVirtualMachinesGetTheirVerdicts() throws InterruptedException {
        List<Model> models = List.of(counter("Counter", pinned(8, 9, 8)), counter("CounterSmall", Expectation.success()),
                counter("CounterMissingConstant", Expectation.success()),
                model(Specs.path("Large.tla"), Specs.path("Large.cfg"), Expectation.success()),
                counter("Counter", pinned(7, 9, 8)));
        CheckSettings two = new CheckSettings(TlaTools.bundled(), List.of(), false, true, Optional.empty(),
                OptionalInt.empty(), OptionalInt.of(32), 1, folder.resolve("work"));
        CheckedModels report = new Checker(two, CheckListener.NONE).run(models);
        assertThat(report.models()).extracting(CheckedModel::verdict).containsExactly(ModelVerdict.AS_EXPECTED,
                ModelVerdict.UNEXPECTED, ModelVerdict.UNUSABLE, ModelVerdict.UNDECIDED, ModelVerdict.UNEXPECTED);
        assertThat(report.models().get(3).reasons()).singleElement().asString().startsWith("limit reached: ran out of memory");
        assertThat(folder.resolve("work/classes")).as("an archive, which machines that are shared have no use for")
                .doesNotExist();
    }

    @Tag("sweep")
    @Test
    void modelsThatAreMeantToFailCanBeLeftOutUnlessTheirOutcomeIsRecorded() throws InterruptedException {
        Expectation fails = new Expectation(ExpectedResult.SAFETY_FAILURE, Optional.of("Small"), OptionalLong.empty(),
                OptionalLong.empty(), OptionalInt.empty());
        List<Model> models = List.of(counter("CounterSmall", fails), counter("Counter", pinned(8, 9, 8)));
        CheckSettings quick = settings(false).with(RunOptions.DEFAULTS.withoutFailing("the tests check it"));
        CheckedModels report = new Checker(quick, CheckListener.NONE).run(models);
        assertThat(report.models()).extracting(CheckedModel::verdict)
                .containsExactly(ModelVerdict.SKIPPED, ModelVerdict.AS_EXPECTED);
        assertThat(TextReport.lines(report, Integer.MAX_VALUE, false)).filteredOn(line -> line.contains("CounterSmall"))
                .containsExactly("1 model left out: meant to fail; the tests check it (specs/CounterSmall)");

        assertThat(check(models.get(0)).verdict()).isEqualTo(ModelVerdict.AS_EXPECTED);
        assertThat(check(models.get(0), quick).upToDate()).isTrue();
        assertThat(check(models.get(0), settings(true).with(RunOptions.DEFAULTS.withoutFailing("the tests check it")))
                .leftOut()).isTrue();
    }
}
