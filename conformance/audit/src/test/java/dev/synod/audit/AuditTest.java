package dev.synod.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.audit.mutation.LivenessRecord;
import dev.synod.check.CheckListener;
import dev.synod.check.CheckSettings;
import dev.synod.check.RunOptions;
import dev.synod.explore.explorer.LoadedSpecs;
import dev.synod.explore.explorer.Tally;
import dev.synod.runtime.Action;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Mutant;
import dev.synod.runtime.system.Options;
import dev.synod.runtime.values.NodeId;
import dev.synod.tlc.TlaTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The audit tells what is wrong from what is undecided, and what was not run from what there is not. */
class AuditTest {
    /** Three nodes count from 0 to 4. */
    private static final int STATES = 125;
    private static final String MAIN = "\"model\": \"MCOne\", \"invariant\": \"Safe\", \"instance\": \"1 node\"";

    @TempDir
    Path folder;

    private Audit.Report audit(String models, boolean explored, Duration limit) throws IOException, InterruptedException {
        return audit(models, "", explored, limit);
    }

    /** @param siblings what the siblings' file says besides */
    private Audit.Report audit(String models, String siblings, boolean explored, Duration limit)
            throws IOException, InterruptedException {
        Audit audit = audit(models, limit);
        if (!siblings.isEmpty()) {
            Files.writeString(folder.resolve("specs/tally/siblings.json"), "{" + siblings + ", \"siblings\": []}");
        }
        return audit.explored(explored)
                .run(new Tally.Provider(), 2, 1, 50, new CheckListener() {}, line -> { });
    }

    private Audit audit(String models, Duration limit) throws IOException {
        Path specs = Tally.specs(folder, "\\E p \\in Node : Step(p) \\/ Reset(p)");
        Files.writeString(specs.resolve("tally/MCTally.cfg"),
                "SPECIFICATION Spec\nCONSTANT Node = {a, b, c}\nCHECK_DEADLOCK FALSE\n");
        Files.writeString(specs.resolve("tally/manifest.json"), """
                {"sources": [], "authors": [], "tags": [], "modules": [
                  {"path": "specs/tally/Tally.tla", "features": [], "models": [%s]}]}
                """.formatted(models));
        CheckSettings settings = new CheckSettings(TlaTools.bundled(), List.of(), false, true, Optional.ofNullable(limit),
                OptionalInt.empty(), OptionalInt.empty(), 1, folder.resolve("work"));
        return new Audit(specs, folder.resolve("traces"), settings, folder.resolve("failures"));
    }

    private static String model(String runtime, int states, String own) {
        return """
                {"path": "specs/tally/MCTally.cfg", "runtime": "%s", "mode": "exhaustive search", "result": "success",
                 "distinctStates": %d%s}
                """.formatted(runtime, states, own);
    }

    private static List<String> verdicts(Audit.Report report) {
        return report.rows().stream().map(r -> r.what() + ": " + r.verdict()).toList();
    }

    @Tag("sweep")
    @Test
    void whatThereIsNotIsSaid() throws IOException, InterruptedException {
        String deep = model("00:10:00", STATES, "");
        Audit.Report report = audit(deep, true, null);

        assertThat(verdicts(report)).containsExactly("model MCTally: not run", "recorded traces: none", "2 simulated schedules: ok",
                "what they covered: ok: 2 different runs of 2 combinations: 3, 9 nodes; 1 setting, 1 length, 2 fault plans, "
                        + "1 policy",
                "other invariants: ok: 0 hold in 3 runs of 2, 3, 4 nodes",
                "enabled steps: ok: the same along 0 recorded traces and 46 runs",
                "adversarial schedules: ok: 602 runs of 2, 3, 4, 5, 6 nodes", "varied inputs: ok",
                "progress: not run: no goal is promised, and no P ~> Q was pending in a run",
                "guided search: ok: the same steps on walks from rare states",
                "conjuncts of guards: 1 of 1 alone disabled a step",
                "searches from deep states: 1 of 1 actions, each from a state of 3 nodes in which it is enabled; one node moves, as far"
                        + " as it can; 5 states",
                "large numbers: 1 of 1 actions taken with all positive numbers raised by 1,075,536,060",
                "mutants: none", "names and properties: ok: each property lists a failing model or a reason",
                "explorer: ok: equal, not pinned", "what it covered: 3 nodes", "explored actions: 2 of 2", "safety proof: none");
        assertThat(report.standing()).isEqualTo(Standing.GOOD);
        assertThat(Audit.table(report)).last().asString()
                .endsWith("all checks that ran passed; not run: 2; absent: recorded traces, mutants, safety proof");
        assertThat(Audit.table(report)).filteredOn(line -> !line.startsWith("tally: ")).hasSizeGreaterThan(7)
                .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(73));
        assertThat(verdicts(audit(deep, false, null))).contains("explorer: none");
    }

    @Tag("sweep")
    @Test
    void aModelThatAMistakeMakesInfiniteIsStopped() throws IOException, InterruptedException {
        Audit audit = audit(model("00:00:01", STATES, ""), null);
        Path module = folder.resolve("specs/tally/Tally.tla");
        Files.writeString(module, Files.readString(module).replace("count[p] < Most", "count[p] >= 0"));

        Audit.Report report = audit.run("tally", CheckListener.NONE);

        assertThat(report.standing()).isEqualTo(Standing.WRONG);
        assertThat(report.stories()).anyMatch(line -> line.startsWith("MCTally has far more than its 125 pinned states"));
    }

    /** No algorithm that can be found belongs to the specification. */
    @Tag("sweep")
    @Test
    void aSpecificationWithoutAMachineIsExaminedAsFarAsThereIsOne() throws IOException, InterruptedException {
        Audit audit = audit(model("00:00:01", STATES, ""), null);
        assertThat(audit.withoutMachine()).containsExactly("tally");
        Audit.Report report = audit.run("tally", new CheckListener() {});

        assertThat(verdicts(report)).containsExactly("model MCTally: ok: success", "machine: none", "recorded traces: none",
                "names and properties: ok: each property lists a failing model or a reason", "safety proof: none");
        assertThat(report.standing()).isEqualTo(Standing.GOOD);
        assertThat(audit(model("00:00:01", STATES + 1, ""), null).run("tally", new CheckListener() {}).standing())
                .isEqualTo(Standing.WRONG);
    }

    @Test
    @Tag("sweep")
    void theExplorerIsHeldToTheCountOfTheModelThatIsIts() throws IOException, InterruptedException {
        String own = "\"explorer\": {\"distinctStates\": %d%s}";
        String deep = ", \"deep\": true";
        String model = model("00:10:00", STATES, "");

        Audit.Report good = audit(model, own.formatted(STATES, ""), true, null);
        Audit.Report moved = audit(model, own.formatted(STATES + 1, deep), true, null);
        Audit.Report notRun = audit(model, own.formatted(STATES, deep), false, null);

        assertThat(verdicts(good)).contains("model MCTally: not run", "model explorer: ok: success",
                "explorer: ok: equal, as pinned");
        assertThat(good.standing()).isEqualTo(Standing.GOOD);
        assertThat(verdicts(moved)).contains("explorer: FAILED: not as pinned");
        assertThat(moved.standing()).isEqualTo(Standing.WRONG);
        assertThat(moved.stories()).anyMatch(l -> l.contains("pins 126"));
        assertThat(verdicts(notRun)).contains("explorer: not run; using the pinned count");
        assertThat(Audit.table(notRun)).last().asString().contains("not run: 4");
    }

    @Tag("sweep")
    @Test
    void theExplorersRowFailsIfTheCodeLeavesTheSpecificationOrLacksAState() throws IOException, InterruptedException {
        audit(model("00:10:00", STATES, ""), null);
        Path specs = folder.resolve("specs");
        for (var wrong : List.of(Tally.stoppingAt(3), Tally.countingTo(5))) {
            Findings findings = new Findings();
            try (LoadedSpecs loaded = new LoadedSpecs()) {
                new ExplorerChecks(specs, List.of(), folder.resolve("failures"), new ReentrantLock(), findings)
                        .run(wrong, true, new LastResults(folder.resolve("work"), specs), line -> { }, loaded);
            }

            assertThat(findings.all().get(0).what()).isEqualTo("explorer");
            assertThat(findings.all().get(0).standing()).isEqualTo(Standing.WRONG);
            assertThat(String.join("\n", findings.explanations())).contains("Step");
        }
        assertThat(folder.resolve("failures/tally-explored.ndjson")).isNotEmptyFile();
    }

    @Tag("sweep")
    @Test
    void tlcIsHeldToTheCountOfTheModelThatTheMachineStates() throws IOException, InterruptedException {
        Audit.Report moved = audit(model("00:10:00", STATES, ""), "\"explorer\": {\"distinctStates\": 126}", false, null);

        assertThat(verdicts(moved)).anyMatch(v -> v.startsWith("model explorer: FAILED") || v.startsWith("model explorer: un"));
        assertThat(moved.stories()).anyMatch(l -> l.contains("distinctStates is pinned at 126, found 125"));
        assertThat(moved.standing()).isEqualTo(Standing.WRONG);
    }

    @Test
    void whatIsPassedOverIsWrong() throws IOException, InterruptedException {
        Audit.Report report = audit(model("00:10:00", STATES, ""), "\"unviolated\": {\"Gone\": \"so\"}", false, null);

        assertThat(verdicts(report)).contains("names and properties: FAILED: 1 not checked");
        assertThat(report.stories()).anyMatch(l -> l.startsWith("not checked: \"unviolated\" has a reason for Gone"));
        assertThat(report.standing()).isEqualTo(Standing.WRONG);
    }

    @Test
    void aStaleRecordOfLivenessMutantsIsANote() throws IOException, InterruptedException {
        Audit audit = audit(model("00:10:00", STATES, ""), null);
        Path module = folder.resolve("specs/tally/Tally.tla");
        Files.writeString(module, Files.readString(module).replace("\nSpec ==", "\nFairness == WF_count(Next)\nSpec =="));
        LivenessRecord.of(module.getParent(), List.of()).write(module.getParent());
        Audit.Report current = audit.run("tally", new CheckListener() {});
        Files.writeString(module, Files.readString(module).replace("WF_count", "SF_count"));
        Audit.Report stale = audit.run("tally", new CheckListener() {});

        assertThat(verdicts(current)).contains("liveness mutants: ok: 0 noticed, as recorded earlier");
        assertThat(verdicts(stale)).contains("liveness mutants: not run: their record is out of date");
        assertThat(stale.stories()).anyMatch(l -> l.startsWith("note: liveness.json was recorded for another version"));
        assertThat(stale.standing()).isEqualTo(Standing.GOOD);
    }

    @Tag("sweep")
    @Test
    void aPropertyThatNothingViolatesIsWrong() throws IOException, InterruptedException {
        Audit audit = audit(model("00:00:01", STATES, ""), null);
        Path config = folder.resolve("specs/tally/MCTally.cfg");
        Path module = folder.resolve("specs/tally/Tally.tla");
        Files.writeString(config, Files.readString(config) + "INVARIANT Low\n");
        Files.writeString(module, Files.readString(module).replace("\nSpec ==", "\nLow == count[CHOOSE n \\in Node : TRUE] =< Most\nSpec =="));
        Audit.Report report = audit.run("tally", new CheckListener() {});

        assertThat(verdicts(report)).contains("model MCTally: ok: success", "names and properties: FAILED: 1 not checked");
        assertThat(report.stories()).anyMatch(l -> l.startsWith("not checked: no model violates Low"));
        assertThat(report.standing()).isEqualTo(Standing.WRONG);
    }

    /** Audits with a main model of one node, whose invariant is {@code Safe}, beside the model of three nodes. */
    private Audit.Report withMain(String safe, String main) throws IOException, InterruptedException {
        Audit audit = audit(model("00:00:01", STATES, ""), null).oneModel(true);
        Path module = folder.resolve("specs/tally/Tally.tla");
        Files.writeString(module, Files.readString(module).replace("\nSpec ==", "\nSafe == " + safe + "\nSpec =="));
        Files.writeString(folder.resolve("specs/tally/siblings.json"), """
                {%s "unviolated": {"Safe": "It is an example."}, "siblings": [
                  {"name": "MCOne", "of": "MCTally", "story": "One node.", "constants": {"Node": "{a}"}, "invariants": ["Safe"],
                   "result": "success", "runtime": "00:00:01"}]}
                """.formatted(main.isEmpty() ? "" : "\"main\": {" + main + "},"));
        return audit.run(new Tally.Provider(), 2, 1, 50, CheckListener.NONE, line -> { });
    }

    @Tag("sweep")
    @Test
    void onlyTheMainModelRunsIfOneIsNamed() throws IOException, InterruptedException {
        String safe = "\\A p \\in Node : count[p] =< Most";

        assertThat(verdicts(withMain(safe, MAIN))).contains("1 other model: not run: only the main model was asked for",
                "main invariant: ok: Safe (1 node; 2 of 2 actions, from Init)", "2 simulated schedules: ok: Safe holds");
        assertThat(verdicts(withMain(safe, ""))).contains("model MCTally: ok: success", "model MCOne: ok: success");
    }

    @Tag("sweep")
    @Test
    void simulatedRunsViolateWhatHoldsOnlyInTheModelAndThatComesBeforeAStaleRecord() throws IOException, InterruptedException {
        String oneCounts = "\\A p, q \\in Node : count[p] > 0 /\\ count[q] > 0 => p = q";
        assertThat(verdicts(withMain(oneCounts, MAIN + ", \"steps\": 1")))
                .contains("2 simulated schedules: ok: Safe holds in the first 1 step");
        Files.writeString(folder.resolve("specs/tally/liveness.json"), "{\"of\": \"another\", \"noticed\": {}, \"survives\": []}");

        for (String main : List.of(MAIN, MAIN + ", \"steps\": 30")) {
            Audit.Report report = withMain(oneCounts, main);

            assertThat(verdicts(report)).contains("model MCOne: ok: success", "2 simulated schedules: FAILED: 2 violated Safe");
            assertThat(String.join("\n", report.stories())).containsSubsequence("--invariant Safe", "liveness.json was recorded");
        }
    }

    @Test
    void aMainModelMustExistAndCheckItsInvariant() throws IOException, InterruptedException {
        Audit.Report unknown = withMain("TRUE", MAIN.replace("MCOne", "MCNone"));
        Audit.Report unchecked = withMain("TRUE", MAIN.replace("MCOne", "MCTally"));

        assertThat(unknown.stories()).first().asString().contains("the main model MCNone", "MCTally, MCOne");
        assertThat(unchecked.stories()).first().asString().contains("an invariant that MCTally checks");
        assertThat(List.of(unknown.standing(), unchecked.standing())).containsOnly(Standing.WRONG);
    }

    @Test
    void aConfigurationThatNobodyNamesIsWrong() throws IOException, InterruptedException {
        Audit audit = audit(model("00:00:01", STATES, ""), null);
        Files.writeString(folder.resolve("specs/tally/MCTallyForgotten.cfg"), "SPECIFICATION Spec\nCONSTANT Node = {a}\n");
        Audit.Report report = audit.run("tally", new CheckListener() {});

        assertThat(verdicts(report)).anyMatch(v -> v.startsWith("models: FAILED"));
        assertThat(report.stories()).anyMatch(l -> l.contains("nothing about MCTallyForgotten.cfg"));
        assertThat(report.standing()).isEqualTo(Standing.WRONG);
    }

    @Tag("sweep")
    @Test
    void aMutantThatIsRejectedForAnotherReasonIsOutOfDateAndOneThatPassesIsWrong() throws IOException, InterruptedException {
        Audit audit = audit(model("00:00:01", STATES, ""), null);
        Mutant tooFar = new Mutant("countsTooFar", "It counts to seven.", "Step", Mutant.Kind.GUARD, "count[p] < Most", "none",
                Tally.countingTo(7));
        Mutant elsewhere = new Mutant("countsElsewhere", "It counts to seven.", "Step", Mutant.Kind.GUARD, "count[p] > Most",
                "none", Tally.countingTo(7));
        Audit.Report good = audit.mutants(List.of(tooFar))
                .run(new Tally.Provider(), 2, 1, 50, new CheckListener() {}, line -> { });
        Audit.Report wrong = audit.mutants(List.of(tooFar, elsewhere))
                .run(new Tally.Provider(), 2, 1, 50, new CheckListener() {}, line -> { });

        assertThat(verdicts(good)).contains("1 mutants: ok: each rejected for its reason");
        assertThat(verdicts(wrong)).contains("2 mutants: out of date: 1 rejected for another reason");
        assertThat(wrong.stories()).anyMatch(l -> l.startsWith("mutant countsElsewhere: with seed 1 the false conjunct is "
                + "count[p] < Most, expected count[p] > Most"));
        assertThat(wrong.standing()).isEqualTo(Standing.UNDECIDED);

        Mutant harmless = new Mutant("isRight", "It has no bug.", "Step", Mutant.Kind.GUARD, "count[p] < Most", "none",
                new Tally.Provider());
        Audit.Report surviving = audit.mutants(List.of(harmless)).run(new Tally.Provider(), 2, 1, 50, CheckListener.NONE, line -> { });
        assertThat(verdicts(surviving)).contains("1 mutants: FAILED: 1 not rejected");
        assertThat(surviving.standing()).isEqualTo(Standing.WRONG);
    }

    /** A machine that throws is a finding like another. */
    @Tag("sweep")
    @Test
    void aMachineThatThrowsIsWrongAndTheAuditStops() throws IOException, InterruptedException {
        Audit.Report report = audit(model("00:00:01", STATES, ""), null).explored(true)
                .run(Tally.throwingAt(3), 2, 1, 50, new CheckListener() {}, line -> { });

        assertThat(verdicts(report)).contains("model MCTally: ok: success", "later checks: not run: the audit stops at the first cause")
                .anyMatch(verdict -> verdict.startsWith("2 simulated schedules: FAILED"))
                .noneMatch(verdict -> verdict.startsWith("explorer"));
        assertThat(report.stories()).anyMatch(l -> l.contains("ArithmeticException: three")).noneMatch(l -> l.contains("\tat "));
        assertThat(report.standing()).isEqualTo(Standing.WRONG);
    }

    @Tag("sweep")
    @Test
    void aMachineThatIsNoneIsWrongAndTheAuditStops() throws IOException, InterruptedException {
        Audit.Report report = audit(model("00:00:01", STATES, ""), null)
                .run(new Tally.Provider() {
                    @Override
                    public Machine<Tally.Count, Tally.Message> machine(NodeId self, List<NodeId> nodes, Options options) {
                        return new Nameless(self, nodes);
                    }
                }, 2, 1, 50, new CheckListener() {}, line -> { });

        assertThat(verdicts(report)).contains("model MCTally: ok: success",
                "simulated schedules: FAILED: the machine failed", "later checks: not run: the audit stops at the first cause");
        assertThat(report.stories()).anyMatch(l -> l.startsWith("simulated schedules: Machine ") && l.contains("Nameless"));
        assertThat(report.standing()).isEqualTo(Standing.WRONG);
    }

    /** Its action is none of a machine. */
    private static final class Nameless extends Tally {
        Nameless(NodeId self, List<NodeId> nodes) {
            super(self, nodes);
        }

        @Action
        int nothing(Count p) {
            return p.count();
        }
    }

    @Tag("sweep")
    @Test
    void aModelThatReachesALimitLeavesTheWholeUndecidedUnlessMoreIsWrong() throws IOException, InterruptedException {
        Audit.Report undecided = audit(model("00:00:01", STATES, ""), false, Duration.ofMillis(1));
        Audit.Report wrong = audit(model("00:00:01", STATES + 1, ""), false, null);

        assertThat(undecided.standing()).isEqualTo(Standing.UNDECIDED);
        assertThat(Audit.table(undecided)).last().asString().contains("no check failed; unknown: 1");
        assertThat(wrong.standing()).isEqualTo(Standing.WRONG);
    }

    @Tag("sweep")
    @Test
    void whatItTookIsRecordedAndAnActionThatNoScheduleTakesIsReported() throws IOException, InterruptedException {
        Audit audit = audit(model("00:00:01", STATES, ""), null);
        Path module = folder.resolve("specs/tally/Tally.tla");
        Files.writeString(module, Files.readString(module)
                .replace("Next ==", "Never(p) == count[p] > Most /\\ UNCHANGED count\nNext ==")
                .replace("\\/ Reset(p)\n", "\\/ Reset(p) \\/ Never(p)\n"));
        Audit.Report report = audit.run(new Tally.Provider(), 200, 1, 50, new CheckListener() {}, line -> { });

        assertThat(verdicts(report)).contains("200 simulated schedules: FAILED: never taken: Never",
                "later checks: not run: the audit stops at the first cause");
        assertThat(report.stories()).first().asString().endsWith("no schedule takes the specification's action Never");
        assertThat(report.standing()).isEqualTo(Standing.WRONG);
        assertThat(new Costs(folder.resolve("work")).shares()).singleElement().satisfies(share -> {
            assertThat(share.algorithm()).isEqualTo(report.algorithm());
            assertThat(share.models()).isPositive();
            assertThat(share.audit()).isPositive();
            assertThat(share.tests()).isNull();
        });
    }

    @Test
    void modelsThatAreMeantToFailCanBeLeftOutAndAreCounted() throws IOException, InterruptedException {
        String fails = """
                , {"path": "specs/tally/MCTallyBroken.cfg", "runtime": "00:00:01", "mode": "exhaustive search",
                   "result": "safety failure"}
                """;
        CheckSettings quick = CheckSettings.defaults(folder.resolve("work"))
                .with(RunOptions.DEFAULTS.withoutFailing("somebody else checks it"));
        audit(model("00:00:01", STATES, "") + fails, null);
        Files.writeString(folder.resolve("specs/tally/MCTallyBroken.cfg"), "SPECIFICATION Spec\nCONSTANT Node = {a}\n");
        Audit audit = new Audit(folder.resolve("specs"), folder.resolve("traces"), quick, folder.resolve("failures"));
        Audit.Report report = audit.run("tally", new CheckListener() {});

        assertThat(verdicts(report)).startsWith(
                "1 models that are expected to fail: not run: meant to fail; somebody else checks it", "model MCTally: ok: success");
        assertThat(report.standing()).isEqualTo(Standing.GOOD);
        assertThat(Audit.table(report)).last().asString().contains("not run: 1");
    }
}
