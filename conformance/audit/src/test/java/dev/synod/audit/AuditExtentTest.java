package dev.synod.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.audit.Audit.Extent;
import dev.synod.audit.mutation.BytecodeMutant;
import dev.synod.audit.steps.StepCheck;
import dev.synod.check.CheckListener;
import dev.synod.check.CheckSettings;
import dev.synod.check.Checker;
import dev.synod.check.Pinning;
import dev.synod.explore.Schedule;
import dev.synod.explore.explorer.Tally;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Policy;
import dev.synod.runtime.Step;
import dev.synod.runtime.Turn;
import dev.synod.runtime.Variant;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.system.Options;
import dev.synod.spec.manifest.ModelFinder;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Each check of a full audit finds a seeded bug that the others miss, and a smaller audit names what it leaves out. */
@Tag("sweep")
@Isolated
class AuditExtentTest {
    private static final String TYPES = "count \\in [Node -> 0..Most]";

    @TempDir
    private Path folder;
    private String lastLines = "";

    /** The only model is deep, so TLC does not run. */
    @BeforeEach
    void writeTheSpecification() throws IOException {
        Tally.specs(folder, "\\E p \\in Node : Step(p) \\/ Reset(p)");
        Files.writeString(file("MCTally.cfg"), "SPECIFICATION Spec\nCONSTANT Node = {a}\nCHECK_DEADLOCK FALSE\n");
        Files.writeString(file("manifest.json"), """
                {"sources": [], "authors": [], "tags": [], "modules": [
                  {"path": "specs/tally/Tally.tla", "features": [], "models": [
                    {"path": "specs/tally/MCTally.cfg", "runtime": "00:10:00", "mode": "exhaustive search",
                     "result": "success"}]}]}
                """);
    }

    private Path file(String name) {
        return folder.resolve("specs/tally").resolve(name);
    }

    private void edit(String name, String old, String replacement) throws IOException {
        String text = Files.readString(file(name));
        assertThat(text).contains(old);
        Files.writeString(file(name), text.replace(old, replacement));
    }

    private void proof(String units) throws IOException {
        Files.writeString(file("Tally_proof.tla"), "---- MODULE Tally_proof ----\nEXTENDS Tally\nTypes == " + TYPES
                + "\n" + units + "\n====\n");
    }

    private Audit.Report audit(Extent extent) throws InterruptedException {
        return audit(extent, new Tally.Provider());
    }

    private Audit.Report audit(Extent extent, Tally.Provider provider) throws InterruptedException {
        Audit audit = new Audit(folder.resolve("specs"), folder.resolve("traces"),
                CheckSettings.defaults(folder.resolve("work")), folder.resolve("failures")).brief(true).extent(extent);
        Audit.Report report = audit.run(provider, 4, 1, 50, CheckListener.NONE, line -> { });
        lastLines = audit.verdictLine(report) + "\n" + audit.omissions().orElse("");
        return report;
    }

    private static List<String> verdicts(Audit.Report report) {
        return report.rows().stream().map(row -> row.what() + ": " + row.verdict()).toList();
    }

    @Test
    void aMessageThatIsNeverSentIsFoundWithFewSchedulesAndABasicAuditNamesTheCheck() throws Exception {
        AlgorithmProvider<?, ?> silent = neverAnnouncing(Algorithms.named("synod"));
        Audit audit = new Audit(Path.of("../../specs"), Path.of("../../traces"),
                CheckSettings.defaults(folder.resolve("work")), folder.resolve("failures"))
                .brief(true).oneModel(true).mutants(List.of());

        Audit.Report basic = audit.extent(Extent.BASIC).run(silent, 4, 1, 50, CheckListener.NONE, line -> { });
        assertThat(basic.standing()).isEqualTo(Standing.GOOD);
        assertThat(audit.verdictLine(basic)).startsWith("ok: Consistency (3 priests").doesNotContain("proof", "actions");
        assertThat(verdicts(basic)).anyMatch(row -> row.contains("14 of 14 actions, from Init"));
        assertThat(audit.omissions().orElseThrow())
                .startsWith("Not run: other models, models with other bounds, other invariants, "
                + "the search for steps that the code lacks, "
                + "runs with aimed faults, progress, proofs (synod audit synod); exploration");

        Audit.Report full = audit.extent(Extent.FULL).run(silent, 4, 1, 50, CheckListener.NONE, line -> { });
        assertThat(verdicts(full)).contains("enabled steps: FAILED: code and specification differ")
                .noneMatch(verdict -> verdict.startsWith("proof"));
        assertThat(String.join("\n", full.stories())).contains("SendSuccess");
    }

    @Test
    void theLastLineNamesTheTestOfTheTimeOuts() throws Exception {
        audit(Extent.FULL);
        assertThat(lastLines).doesNotContain("time-outs");

        audit(Extent.FULL, new Tally.Provider() {
            @Override
            public Optional<String> timeoutTest() {
                return Optional.of("mvn test -Dtest=PauseTest");
            }
        });
        assertThat(lastLines).endsWith("the test of the time-outs (mvn test -Dtest=PauseTest)");
        assertThat(Algorithms.named("multi-paxos").timeoutTest()).get().asString().endsWith("StableLeaderTest");
    }

    private static <S extends Record, M> AlgorithmProvider<S, M> neverAnnouncing(AlgorithmProvider<S, M> synod) {
        return Variant.performed(synod, "SendSuccess"::equals,
                (machine, options, action, arguments) -> Step.disabled());
    }

    @Test
    void aRequestThatIsNotAnsweredAgainIsFound() throws Exception {
        AlgorithmProvider<?, ?> paxos = Algorithms.named("paxos");
        BytecodeMutant once = MachineCode.mutants(paxos).stream()
                .filter(each -> each.name().equals("Paxos.receivePrepare: changed conditional boundary #1"))
                .findFirst().orElseThrow();
        AlgorithmProvider<?, ?> mutated = MutantLoader.load(paxos, once);

        StepCheck<?, ?> check = StepChecks.along(mutated, Path.of("../../specs/paxos/paxos/Paxos.tla"),
                List.of(), Map.of(),
                Schedule.sweep(mutated, 2, 1, 100), false);

        assertThat(String.join("\n", check.result().difference())).contains("may have been lost", "ReceivePrepare");
    }

    @Test
    void aClaimThatCitesNoModuleIsNamed() throws Exception {
        Files.writeString(file("claims.json"), """
                {"system": "none", "claims": [{"kind": "safety", "claim": "It counts.", "theorems": ["Tally_prof: T"]}]}
                """);

        assertThat(audit(Extent.FULL).stories())
                .anyMatch(line -> line.contains("Tally_prof.tla, which does not exist"));
    }

    @Test
    void aCitedTheoremMustStandInItsModule() throws Exception {
        Files.writeString(file("Facts.tla"), "---- MODULE Facts ----\nTHEOREM Wrong == 1 = 2 OBVIOUS\n====\n");
        proof("Invariant == Types\nTHEOREM Spec => []Types\n  LEMMA Less \u225c 1 < 2 OBVIOUS\n"
                + "LEMMA Hint == Invariant => Invariant' BY Types\nLEMMA (2 \u2265 1) OBVIOUS");
        edit("Tally_proof.tla", "EXTENDS Tally", "EXTENDS Tally, Facts");
        Files.writeString(file("claims.json"), """
                {"system": "none", "claims": [{"kind": "safety", "claim": "It counts.", "theorems": [
                  "Tally_proof: Spec => []Types", "Tally_proof: Less", "Tally_proof: Wrong", "Tally_proof: Gone",
                  "Tally_proof: Hint", "Tally_proof: (2 \u2265 1)"]}]}
                """);
        Audit.Report report = audit(Extent.FULL);

        assertThat(report.standing()).isEqualTo(Standing.UNDECIDED);
        assertThat(verdicts(report)).filteredOn(verdict -> verdict.startsWith("theorem")).containsExactly(
                "theorem Tally_proof: Wrong: UNKNOWN: its module does not prove it",
                "theorem Tally_proof: Gone: UNKNOWN: its module does not prove it",
                "theorem Tally_proof: Hint: UNKNOWN: its module does not prove it");
        assertThat(verdicts(audit(Extent.FULL))).as("from the marker").anyMatch(verdict -> verdict.endsWith("(up to date)"))
                .filteredOn(verdict -> verdict.startsWith("theorem")).hasSize(3);
    }

    @Test
    void aProofKeepsItsProvisosInEveryRun() throws Exception {
        Files.writeString(file("From_proof.tla"), """
                ---- MODULE From_proof ----
                EXTENDS Integers
                CONSTANT N
                VARIABLE x
                Spec == x = N /\\ [][x' = x + 1]_x
                Invariant == x \\in Int
                THEOREM Spec => []Invariant
                ====
                """);

        for (int run = 0; run < 2; run++) {
            assertThat(verdicts(audit(Extent.FULL)))
                    .contains("proof From_proof: ok: proved Invariant, provided that N is an integer"
                            + (run == 0 ? "" : " (up to date)"));
        }
    }

    @Test
    void anAssumptionOfAProofIsQuotedAndMustHoldInTheModel() throws Exception {
        String theorem = "\nInvariant == Types\nTHEOREM Spec => []Types";
        proof("ASSUME Node # {}" + theorem);
        assertThat(verdicts(audit(Extent.FULL))).contains("proof Tally_proof: ok: proved Types; the proof adds ASSUME Node # {}");

        proof("ASSUME \\E p, q \\in Node : p # q" + theorem);
        assertThat(verdicts(audit(Extent.FULL))).anyMatch(row -> row.startsWith("proof Tally_proof: UNKNOWN"));
    }

    @Test
    void aFalseTheoremOfProgressFails() throws Exception {
        Audit.Report report = auditOfProgress("\\A p \\in Node : count[p] = Most");

        assertThat(report.standing()).isEqualTo(Standing.WRONG);
        assertThat(verdicts(report)).anyMatch(verdict -> verdict.startsWith("proof Counts_proof: FAILED"));
    }

    @Test
    void aProofOfProgressIsCheckedAndAnOpenStepEndsTheProofs() throws Exception {
        Audit.Report report = auditOfProgress(TYPES);

        assertThat(report.standing()).isEqualTo(Standing.UNDECIDED);
        assertThat(verdicts(report)).containsSubsequence("proof Tally_proof: ok: proved Types",
                "proof Counts_proof: UNKNOWN: an obligation is open", "later checks: not run: the audit stops at the first cause");
    }

    @Test
    void anOpenStepOfAnExtendedModuleIsShown() throws Exception {
        Files.writeString(file("Facts.tla"),
                "---- MODULE Facts ----\nLEMMA Wrong == FALSE\n<1>1. 1 = 2 OBVIOUS\n<1> QED BY <1>1\n====\n");
        proof("THEOREM Spec => []Types BY Wrong DEF Spec");
        edit("Tally_proof.tla", "EXTENDS Tally", "EXTENDS Tally, Facts");
        Audit.Report report = audit(Extent.FULL);

        assertThat(report.standing()).isEqualTo(Standing.UNDECIDED);
        assertThat(report.toString()).contains("<1>1 of Wrong");
    }

    /** Audits two claims that the goal is reached, whose proofs lack all their steps. */
    private Audit.Report auditOfProgress(String goal) throws Exception {
        proof("Invariant == Types\nTHEOREM Spec => []Types");
        for (String name : List.of("Counts_proof", "Later_proof")) {
            Files.writeString(file(name + ".tla"), "---- MODULE " + name + " ----\nEXTENDS Tally\n"
                    + "THEOREM Counts == Spec => <>(" + goal + ")\n  BY DEF Spec\n====\n");
        }
        Files.writeString(file("claims.json"), """
                {"system": "none", "claims": [
                  {"kind": "progress", "claim": "It counts.", "theorems": ["Counts_proof: Counts"]},
                  {"kind": "progress", "claim": "It does.", "theorems": ["Later_proof: Counts"]}]}
                """);
        return audit(Extent.FULL);
    }

    @Test
    void anActionThatNeverReturnsIsNamed() throws Exception {
        AtomicBoolean looping = new AtomicBoolean(true);
        AlgorithmProvider<?, ?> endless = Variant.performed(new Tally.Provider(), "Step"::equals,
                (m, o, action, args) -> {
            while (looping.get()) {
                Thread.onSpinWait();
            }
            return Step.disabled();
        });
        Audit audit = new Audit(folder.resolve("specs"), folder.resolve("traces"),
                CheckSettings.defaults(folder.resolve("work")), folder.resolve("failures"));
        Audit.Report report = audit.longestAction(Duration.ofSeconds(1))
                .run(endless, 1, 1, 5, CheckListener.NONE, line -> { });
        Set<Thread> threads = Thread.getAllStackTraces().keySet();
        List<Thread> abandoned = threads.stream().filter(Thread::isInterrupted).toList();
        looping.set(false);
        for (Thread thread : abandoned) {
            thread.join();
        }

        assertThat(report.standing()).isEqualTo(Standing.UNDECIDED);
        assertThat(String.join("\n", report.stories())).containsSubsequence("has not returned", "AuditExtentTest.java");
    }

    @Test
    void aProofIsReusedUntilAModuleChanges() throws Exception {
        proof("Invariant == Types\nTHEOREM Spec => []Types");

        assertThat(verdicts(audit(Extent.FULL))).contains("proof Tally_proof: ok: proved Types");
        assertThat(lastLines).contains("1 proof").doesNotContain("proofs");
        assertThat(verdicts(audit(Extent.FULL))).contains("proof Tally_proof: ok: proved Types (up to date)");
        edit("Tally.tla", "\nSpec ==", "\nUnused == 1\nSpec ==");
        assertThat(verdicts(audit(Extent.FULL))).contains("proof Tally_proof: ok: proved Types");
    }

    @Test
    void aRefutedProofFailsAndAnOpenOneIsUnknown() throws Exception {
        proof("Low == \\A p \\in Node : count[p] < Most\nInvariant == Types\nTHEOREM Spec => []Low");
        Audit.Report refuted = audit(Extent.FULL);

        assertThat(verdicts(refuted)).contains("proof Tally_proof: FAILED: an obligation is false");
        assertThat(String.join("\n", refuted.stories())).contains("false: the invariant implies Low", "synod prove");

        proof("THEOREM Spec => []Types\n<1>1. Init => Types\n  BY DEF Init, Types, Most\n<1> QED\n  OMITTED");
        for (int run = 0; run < 2; run++) {
            assertThat(audit(Extent.FULL).standing()).isEqualTo(Standing.UNDECIDED);
            assertThat(lastLines).startsWith("unknown");
        }
    }

    @Test
    void anInvariantOfAnotherModelIsEvaluatedWithAnEvenNumberOfNodes() throws Exception {
        edit("Tally.tla", "\nSpec ==", """

                Odd == ~ \\E p, q \\in Node : p # q /\\ Node = {p, q}
                Endless == \\A n \\in Nat : count = count
                Spec ==""");
        edit("MCTally.cfg", "CHECK", "INVARIANT Endless\nCHECK");
        assertThat(verdicts(audit(Extent.WITHOUT_PROOFS)))
                .anyMatch(verdict -> verdict
                .matches("other invariants: ok: .* 2, 3, 4 nodes; cannot be evaluated: Endless"));

        edit("MCTally.cfg", "Endless", "Endless Odd");
        assertThat(verdicts(audit(Extent.WITHOUT_PROOFS))).contains("other invariants: FAILED: a run violates Odd");

        Files.writeString(file("siblings.json"), """
                {"main": {"model": "MCOne", "invariant": "Always", "instance": "1 node",
                        "conditional": {"Odd": "Not 2 nodes."}},
                 "unviolated": {"Always": "An example.", "Endless": "An example.", "Odd": "An example."},
                 "siblings": [{"name": "MCOne", "of": "MCTally", "story": "One node.", "invariants": ["Always"],
                               "result": "success", "runtime": "00:00:01"}]}
                """);
        edit("Tally.tla", "\nSpec ==", "\nAlways == " + TYPES + "\nSpec ==");
        Audit.Report excused = audit(Extent.WITHOUT_PROOFS);
        assertThat(excused.standing()).isEqualTo(Standing.GOOD);
        assertThat(verdicts(excused)).anyMatch(verdict -> verdict.endsWith("not stated for every run: Odd"));
    }

    @Test
    void theInvariantOfAProofAppliesOnlyIfItsPremiseIsTheSpecification() throws Exception {
        String invariant = "Zero == \\A p \\in Node : count[p] = 0\nInvariant == Types /\\ Zero\n";
        proof(invariant + "THEOREM Spec => []Zero");
        assertThat(verdicts(audit(Extent.WITHOUT_PROOFS))).contains("other invariants: FAILED: a run violates Zero");

        proof(invariant + "Idle == Init /\\ [][FALSE]_count\nTHEOREM Idle => []Zero");
        assertThat(audit(Extent.WITHOUT_PROOFS).standing()).isEqualTo(Standing.GOOD);
    }

    @Test
    void aRecordingThatNoLongerFitsIsOutOfDateAndFollowsTheCause() throws Exception {
        Path traces = Files.createDirectories(folder.resolve("traces/tally"));
        try (OutputStream trace = Files.newOutputStream(traces.resolve("old.ndjson"))) {
            Simulation.of(Tally.countingTo(7)).nodes(1).seed(1).steps(500).record(trace);
        }
        Files.writeString(traces.resolve("verdicts.json"),
                "{\"old.ndjson\": {\"verdict\": \"ok\", \"about\": \"A run.\"}}");
        Audit.Report stale = audit(Extent.WITHOUT_PROOFS);
        proof("Low == \\A p \\in Node : count[p] < Most\nInvariant == Types\nTHEOREM Spec => []Low");
        Audit.Report wrong = audit(Extent.FULL);

        assertThat(stale.standing()).isEqualTo(Standing.UNDECIDED);
        assertThat(String.join("\n", stale.stories()))
                .containsSubsequence("old.ndjson is out of date", "record them again");
        assertThat(wrong.standing()).isEqualTo(Standing.WRONG);
        assertThat(String.join("\n", wrong.stories())).containsSubsequence("implies Low", "old.ndjson is out of date");
    }

    /** Makes the model quick and the main one. Its invariant holds only under its constraint if the bound is low. */
    private void mainModel(int bound) throws IOException {
        edit("manifest.json", "00:10:00", "00:00:01");
        edit("Tally.tla", "\nSpec ==", "\nLow == \\A p \\in Node : count[p] < " + bound
                + "\nEarly == \\A p \\in Node : count[p] < 2\nSpec ==");
        edit("MCTally.cfg", "SPECIFICATION", "INVARIANT Low CONSTRAINT Early SPECIFICATION");
        Files.writeString(file("siblings.json"), """
                {"main": {"model": "MCTally", "invariant": "Low", "instance": "1 node"},
                 "unviolated": {"Low": "An example."}, "siblings": []}
                """);
    }

    private void recording(int countsTo, String verdict) throws IOException {
        Path traces = Files.createDirectories(folder.resolve("traces/tally"));
        try (OutputStream trace = Files.newOutputStream(traces.resolve("run.ndjson"))) {
            Simulation.of(Tally.countingTo(countsTo)).nodes(1).seed(1).steps(500).record(trace);
        }
        Files.writeString(traces.resolve("verdicts.json"), "{\"run.ndjson\": {\"verdict\": \"" + verdict + "\"}}");
    }

    @Test
    void theMainInvariantMayBeConditional() throws Exception {
        mainModel(3);
        assertThat(audit(Extent.WITHOUT_PROOFS).standing()).isEqualTo(Standing.WRONG);

        edit("siblings.json", "\"1 node\"", "\"1 node\", \"conditional\": {\"Low\": \"Early on.\"}");
        assertThat(audit(Extent.WITHOUT_PROOFS).standing()).isEqualTo(Standing.GOOD);
        assertThat(lastLines).contains("ok: Low", "conditional, so not checked in relaxed models");
    }

    @Test
    void theFirstLineSaysThatOnlyRecordsDifferUnlessAForbiddenTraceIsAccepted() throws Exception {
        mainModel(5);
        edit("manifest.json", "\"success\"", "\"success\", \"distinctStates\": 9");
        recording(7, "ok");
        assertThat(audit(Extent.BASIC).stories().get(0)).startsWith("only pinned counts and recorded traces differ")
                .contains("Low holds", "4 simulated schedules");
        assertThat(lastLines).startsWith("FAILED: only pinned counts");

        Pinning.pin(new Checker(CheckSettings.defaults(folder.resolve("work")), CheckListener.NONE)
                .run(ModelFinder.models(file(""))));
        recording(4, "diverged");
        Audit.Report accepted = audit(Extent.BASIC);
        assertThat(accepted.standing()).isEqualTo(Standing.WRONG);
        assertThat(accepted.stories()).singleElement().asString().contains("now accepts", "its verdict to \"ok\"");

        recording(4, "ok");
        assertThat(audit(Extent.BASIC).standing()).isEqualTo(Standing.GOOD);
    }

    @Test
    void aPolicyThatRestsIsToldOfOptionalActions() throws Exception {
        Set<String> optional = new HashSet<>();
        Tally.Provider resting = new Tally.Provider() {
            @Override
            public Policy<Tally.Count> policy(String name, Machine<Tally.Count, Tally.Message> machine, Options options) {
                return new Policy<>() {
                    @Override
                    public void start(Turn<Tally.Count> turn) {
                        turn.take("Step");
                    }

                    @Override
                    public void received(Turn<Tally.Count> turn, Record message) { }

                    @Override
                    public void timeout(Turn<Tally.Count> turn) { }
                };
            }

            @Override
            public Set<String> optional() {
                return optional;
            }
        };
        assertThat(audit(Extent.WITHOUT_PROOFS, resting).stories().get(0))
                .contains("the policy \"counts\" comes to rest", "optional() return Set.of(\"Step\")");

        optional.add("Step");
        assertThat(audit(Extent.WITHOUT_PROOFS, resting).standing()).isEqualTo(Standing.GOOD);
    }
}
