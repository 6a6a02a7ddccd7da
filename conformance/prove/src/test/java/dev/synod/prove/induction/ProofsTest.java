package dev.synod.prove.induction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.prove.ProofVerdict;
import dev.synod.prove.counterexamples.Candidate;
import dev.synod.prove.induction.result.InductionResult;
import dev.synod.prove.induction.result.Judgement;
import dev.synod.prove.run.ProverFixture;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The proofs of this project, what becomes of them with a mistake, and what each conjunct is good for. */
class ProofsTest {
    static final Path SPECS = Path.of("..", "..", "specs");

    @TempDir
    private Path folder;

    static List<Path> all() throws IOException {
        return BundledProofs.automatic();
    }

    @Tag("sweep")
    @Test
    void thePageListsThemAll() throws IOException {
        String page = Files.readString(Path.of("..", "docs", "algorithms.md"));
        assertThat(all()).isNotEmpty().allSatisfy(m -> assertThat(page).contains("/" + SPECS.relativize(m).toString().replace('\\', '/') + ")"));
    }

    /** A mistake that TLC finds must not be proved right, and the evaluator must take the step that shows it. */
    @Test
    @Tag("sweep")
    void refutesThatAProcessNeedNotWaitForAllReplies() throws IOException {
        refutesAMistake("Enter", "waitsForOneReplyTooFew_Enter", "Enter", "OnlyWhoAsksWaits");
    }

    @Tag("deep")
    @ParameterizedTest
    @CsvSource({
        "Precedes, letsBothGoFirst_Precedes, ReceiveRequest, PermissionsBind",
        "ReceiveRequest, forgetsTheHighestNumber_ReceiveRequest, ReceiveRequest, RequestsAreNoted",
        "ReceiveRequest, repliesInsideTheCriticalSection_ReceiveRequest, ReceiveRequest, PermissionsBind"})
    void refutesAMistake(String definition, String by, String step, String goal) throws IOException {
        Path broken = Files.writeString(folder.resolve("Broken.tla"), """
                ---- MODULE Broken ----
                EXTENDS MCRicartAgrawalaBroken, RicartAgrawala_proof
                ====
                """);
        InductionResult result = new ProverFixture().within(Duration.ofSeconds(2)).replacing(Map.of(definition, by)).prove(broken,
                List.of(SPECS.resolve("mutex/ricart-agrawala"), SPECS.resolve("mutex/lib"), SPECS.resolve("lib")), each -> { });

        assertThat(result.verdict()).isEqualTo(ProofVerdict.REFUTED);
        assertThat(result.obligations()).filteredOn(o -> o.verdict() == ProofVerdict.REFUTED)
                .anySatisfy(o -> {
                    assertThat(o.step()).isEqualTo(step);
                    assertThat(o.goal()).isEqualTo(goal);
                    assertThat(o.against().flatMap(Candidate::confirmed)).isEqualTo(Optional.empty());
                });
    }

    @ParameterizedTest
    @CsvSource({"2, PROVED", "3, REFUTED"})
    void provesItForASetOfOneSize(int size, ProofVerdict verdict) throws IOException {
        Path module = Files.writeString(folder.resolve("Sized.tla"), """
                ---- MODULE Sized ----
                CONSTANT S
                VARIABLE x
                Invariant == x \\in S
                Spec == x \\in S /\\ [][x' \\in S]_x
                THEOREM Spec => [](\\A a, b \\in S : a = x \\/ b = x \\/ a = b)
                ====
                """);
        InductionResult result = new ProverFixture().within(Duration.ofSeconds(1)).bounded(Map.of("S", size)).prove(module, List.of(), each -> { });

        assertThat(result.verdict()).as(result.toString()).isEqualTo(verdict);
        assertThat(result.rests()).anyMatch(r -> r.startsWith("S has " + size + " elements"));
    }

    /** A step that belongs to no action is one of the whole next-state relation, whatever that is called. */
    @ParameterizedTest
    @CsvSource({"Next == x' = x + 1, Next, Next", "Step == x' = x + 1, Step, Step", "Up == 1, x' = x + Up, Next"})
    void confirmsAStepWithoutAName(String definition, String next, String action) throws IOException {
        Path module = Files.writeString(folder.resolve("Nameless.tla"), """
                ---- MODULE Nameless ----
                EXTENDS Integers
                VARIABLE x
                %s
                Invariant == x \\in Nat /\\ x < 3
                Spec == x = 0 /\\ [][%s]_x
                THEOREM Spec => [](x < 3)
                ====
                """.formatted(definition, next));
        InductionResult result = new ProverFixture().within(Duration.ofSeconds(1)).advisor().refute(module, List.of());

        assertThat(result.verdict()).as(result.toString()).isEqualTo(ProofVerdict.REFUTED);
        assertThat(result.obligations().get(0).against().orElseThrow().action()).isEqualTo(action);
    }

    /** Where the algorithm or the property is wrong no further conjunct helps, and the advice must not be to look for one. */
    @ParameterizedTest
    @CsvSource({"x < 1, x < 2, x < 1 is false in a reachable state, the algorithm or the property is wrong",
        "x < 9, x < 1, x < 1 is false in a reachable state, it is not an invariant"})
    void saysWhatNoConjunctCanSave(String property, String conjunct, String said, String advice) throws IOException {
        Path module = Files.writeString(folder.resolve("Wrong.tla"), """
                ---- MODULE Wrong ----
                EXTENDS Integers
                VARIABLE x
                Step == x < 1 /\\ x' = x + 1
                Invariant == x \\in Nat /\\ %s
                Next == Step
                Spec == x = 0 /\\ [][Next]_x
                THEOREM Spec => [](%s)
                ====
                """.formatted(conjunct, property));
        InductionResult result = new ProverFixture().within(Duration.ofSeconds(1)).advisor().refute(module, List.of());

        assertThat(result.obligations().get(0).story()).last().asString().contains(said).contains(advice);
    }

    /** An assumption about numbers alone is one, too. */
    @Test
    void namesEachAssumption() throws IOException {
        Path module = Files.writeString(folder.resolve("Assumed.tla"), """
                ---- MODULE Assumed ----
                EXTENDS Integers
                CONSTANT c
                ASSUME Known == c \\in Nat /\\ c < 3
                VARIABLE x
                Invariant == x = c
                Spec == x = c /\\ [][x' = c]_x
                THEOREM Spec => [](x < 3)
                ====
                """);
        InductionResult result = new ProverFixture().within(Duration.ofSeconds(1)).prove(module, List.of(), each -> { });

        assertThat(result.verdict()).isEqualTo(ProofVerdict.PROVED);
        assertThat(result.rests()).contains("Known");
    }

    @Tag("sweep")
    @Test
    void suggestsWhatAnInvariantLacks() throws IOException {
        Path module = Files.writeString(folder.resolve("Numbered.tla"), """
                ---- MODULE Numbered ----
                EXTENDS Integers
                CONSTANT Process
                VARIABLES last, msgs
                Init == last = [p \\in Process |-> 0] /\\ msgs = {}
                Send(p, urgent) ==
                  /\\ last' = [last EXCEPT ![p] = @ + 1]
                  /\\ msgs' = msgs \\cup {[from |-> p, number |-> last[p] + 1, urgent |-> urgent]}
                Spec == Init /\\ [][\\E p \\in Process, urgent \\in BOOLEAN : Send(p, urgent)]_<<last, msgs>>
                Invariant == \\A m, k \\in msgs : m.from = k.from /\\ m.number = k.number => m = k
                THEOREM Spec => []Invariant
                ====
                """);
        Suggestion suggestion = new ProverFixture().within(Duration.ofSeconds(3)).suggest(module, List.of());

        assertThat(suggestion.open()).isEmpty();
        assertThat(suggestion.proved()).isTrue();
        // The types make last[m1.from] defined. Minimisation has a time limit, and may drop one.
        String clause = "\\A m1 \\in msgs : m1.number <= last[m1.from]";
        assertThat(suggestion.conjuncts()).containsOnlyOnce(clause).isSubsetOf(clause, "last \\in [Process -> Nat]",
                "msgs \\in SUBSET [number : Nat, from : Process, urgent : BOOLEAN]");
    }

    /** Each theorem is true, and each once had no translation or no proof. */
    @Test
    void provesWithRecursiveAssumptionsDependentDomainsAndFiniteSubsets() throws IOException {
        Path module = Files.writeString(folder.resolve("Peers.tla"), """
                ---- MODULE Peers ----
                EXTENDS Integers, FiniteSets, Sequences
                CONSTANTS Node, Link
                RECURSIVE Reached(_)
                Reached(S) == LET T == S \\cup {q \\in Node : \\E p \\in S : <<p, q>> \\in Link} IN IF T = S THEN S ELSE Reached(T)
                ASSUME IsFiniteSet(Node) /\\ Link \\subseteq Node \\X Node /\\ \\A p \\in Node : Reached({p}) = Node
                VARIABLES peers, seen, chosen, log
                Init == /\\ peers = [p \\in Node |-> Node \\ {p}] /\\ seen = [p \\in Node |-> [q \\in peers[p] |-> 0]]
                        /\\ chosen = {} /\\ log = << >>
                Next == \\E p \\in Node : chosen' = {p} /\\ log' = Append(log, 1) /\\ UNCHANGED <<peers, seen>>
                Small == Cardinality(chosen) <= 1
                Invariant == /\\ chosen \\subseteq Node /\\ Small /\\ \\A p \\in Node : DOMAIN seen[p] = peers[p]
                             /\\ \\A i \\in DOMAIN log : log[i] \\in 1..2
                THEOREM Init /\\ [][Next]_<<peers, seen, chosen, log>> => []Small
                ====
                """);
        InductionResult result = new ProverFixture().within(Duration.ofSeconds(1)).prove(module, List.of(), each -> { });

        assertThat(result.obligations()).allSatisfy(o -> assertThat(o.verdict()).as(o.toString()).isEqualTo(ProofVerdict.PROVED));
    }

    /**
     * The invariant that the appendix of The Part-Time Parliament lacks: a ballot's quorum has promised. Any majority will do as well,
     * since it meets the quorum of each lower ballot.
     */
    @Tag("deep")
    @Test
    void findsTheEighthInvariantOfTheSynod() {
        Suggestion suggestion = new ProverFixture().without(Set.of("QuorumsPromised"))
                .suggest(SPECS.resolve("paxos/synod/Synod_proof.tla"), List.of());

        assertThat(suggestion.conjuncts()).anyMatch(text -> text.contains(".qrm") && text.contains(".bal <= nextBal[")
                || text.equals("\\A m1 \\in begun : \\E M \\in Majority : \\A p \\in M : m1.bal <= nextBal[p]"));
    }

    @Tag("sweep")
    @Test
    void remembersWhatItHasProvedAndNothingElse() throws IOException {
        Path module = SPECS.resolve("lib/Voting_proof.tla");
        ProverFixture prover = new ProverFixture().within(Duration.ofSeconds(2)).remembering(folder);
        prover.prove(module, List.of(), each -> { });
        int known = files();

        assertThat(known).isPositive();
        assertThat(prover.prove(module, List.of(), each -> { }).verdict()).isEqualTo(ProofVerdict.PROVED);
        assertThat(files()).as("the same formulas have the same digests").isEqualTo(known);
        assertThat(prover.without(Set.of("VotesAreSafe")).prove(module, List.of(), each -> { }).verdict())
                .isEqualTo(ProofVerdict.REFUTED);
    }

    /** Among three truth values two are the same; among three values of any other kind that need not be. */
    @Test
    void whatIsRememberedOfOneKindOfValuesIsNotBelievedOfAnother() throws IOException {
        ProverFixture prover = new ProverFixture().within(Duration.ofSeconds(1)).remembering(folder.resolve("proofs"));
        assertThat(prover.prove(values("Truths", "TRUE", "BOOLEAN"), List.of(), each -> { }).verdict()).isEqualTo(ProofVerdict.PROVED);
        assertThat(prover.prove(values("Things", "first", "T"), List.of(), each -> { }).verdict()).isNotEqualTo(ProofVerdict.PROVED);
    }

    private Path values(String name, String first, String all) throws IOException {
        return Files.writeString(folder.resolve(name + ".tla"), """
                ---- MODULE %s ----
                CONSTANTS S, T, first
                VARIABLE f
                Init == f = [s \\in S |-> %s]
                Next == \\E s \\in S, t \\in %s : f' = [f EXCEPT ![s] = t]
                Invariant == f = f
                THEOREM Init /\\ [][Next]_f => [](\\A a, b, c \\in S : f[a] = f[b] \\/ f[b] = f[c] \\/ f[a] = f[c])
                ====
                """.formatted(name, first, all));
    }

    private int files() {
        return folder.toFile().list().length;
    }

    @Test
    void assumptionsThatContradictEachOtherProveNothing() throws IOException {
        Path module = Files.writeString(folder.resolve("Contradiction.tla"), """
                ---- MODULE Contradiction ----
                EXTENDS Integers
                CONSTANT c
                ASSUME c \\in Nat /\\ c < 3
                ASSUME c > 5
                VARIABLE x
                Invariant == x = 0
                Spec == x = 0 /\\ [][x' = 1]_x
                THEOREM Spec => []Invariant
                ====
                """);
        assertThat(new ProverFixture().prove(module, List.of(), each -> { }).verdict()).isEqualTo(ProofVerdict.UNKNOWN);
    }

    @Test
    void variablesThatMayChangeByThemselvesAreRefused() throws IOException {
        Path module = Files.writeString(folder.resolve("Free.tla"), """
                ---- MODULE Free ----
                EXTENDS Integers
                VARIABLES x, y
                Invariant == x = 0 /\\ y = 0
                Spec == x = 0 /\\ y = 0 /\\ [][x' = 0 /\\ y' = 0]_x
                THEOREM Spec => []Invariant
                ====
                """);
        org.assertj.core.api.Assertions.assertThatThrownBy(() -> new ProverFixture().prove(module, List.of(), each -> { }))
                .isInstanceOf(dev.synod.spec.text.UnusableInputException.class).hasMessageContaining("y free to change");
    }

    /** A theorem may be about the behaviours alone in which some steps are never taken; the others keep their names. */
    @ParameterizedTest
    @CsvSource({"Next /\\ UNCHANGED y, true", "Next, false"})
    void whatIsLeftOutDoesNoHarm(String steps, boolean proved) throws IOException {
        Path module = Files.writeString(folder.resolve("Some.tla"), """
                ---- MODULE Some ----
                EXTENDS Integers
                VARIABLES x, y
                Up == x' = x + 1 /\\ y' = y
                Spoil == x' = 0 - 1 /\\ y' = y + 1
                Next == Up \\/ Spoil
                Invariant == x \\in Nat /\\ y \\in Nat
                THEOREM x = 0 /\\ y = 0 /\\ [][%s]_<<x, y>> => [](x >= 0)
                ====
                """.formatted(steps));
        InductionResult result = new ProverFixture().within(Duration.ofSeconds(1)).prove(module, List.of(), each -> { });

        assertThat(result.verdict() == ProofVerdict.PROVED).as(result.toString()).isEqualTo(proved);
        assertThat(result.obligations()).extracting(Judgement::step).contains("Up", "Spoil").doesNotContain("Next");
    }

    /** Of two initial states only one has the domain that the steps keep; so nothing may be concluded from it. */
    @Test
    void functionsMayBeginWithDifferentDomains() throws IOException {
        Path module = Files.writeString(folder.resolve("Domains.tla"), """
                ---- MODULE Domains ----
                EXTENDS Integers
                VARIABLE f
                Invariant == 1 \\in DOMAIN f /\\ f[1] \\in {0, 1}
                Spec == (f = [i \\in {1} |-> 0] \\/ f = [i \\in {1, 2} |-> 0]) /\\ [][f' = [f EXCEPT ![1] = 1]]_f
                THEOREM Spec => [](2 \\notin DOMAIN f)
                ====
                """);
        assertThat(new ProverFixture().within(Duration.ofSeconds(1)).prove(module, List.of(), each -> { }).verdict())
                .isNotEqualTo(ProofVerdict.PROVED);
    }

    /** What an action does not say of a variable is not assumed to stay. */
    @Test
    void variablesOfWhichAnActionSaysNothingMakeItUnknown() throws IOException {
        Path module = Files.writeString(folder.resolve("Silent.tla"), """
                ---- MODULE Silent ----
                EXTENDS Integers
                VARIABLES x, y
                Invariant == x = 0 /\\ y = 0
                Spec == x = 0 /\\ y = 0 /\\ [][x' = 0]_<<x, y>>
                THEOREM Spec => []Invariant
                ====
                """);
        InductionResult result = new ProverFixture().prove(module, List.of(), each -> { });
        assertThat(result.verdict()).isEqualTo(ProofVerdict.UNKNOWN);
        assertThat(result.obligations().get(0).reason()).contains("does not say what y is");
    }
}
