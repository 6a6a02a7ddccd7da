package dev.synod.prove.induction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.prove.ProofVerdict;
import dev.synod.prove.induction.result.InductionResult;
import dev.synod.prove.run.ProverFixture;
import dev.synod.prove.run.TheoremMethods;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An automatic proof uses a lemma about constants only if the kernel accepts the lemma's written proof. */
@NullMarked
@Tag("sweep")
class CitedLemmasTest {
    private static final String THEOREM = "Invariant == x \\in Nat\nTHEOREM Spec => []Invariant\n";
    private static final String LEMMA = """
            LEMMA Grows == Step \\in Nat
            <1>1. K * K \\in Nat BY Whole
            <1> QED BY <1>1 DEF Step
            """;

    @TempDir
    private Path folder;

    private Path module(String name, String body) throws IOException {
        return Files.writeString(folder.resolve(name + ".tla"), "---- MODULE " + name + " ----\n" + body + "\n====\n");
    }

    private static InductionResult prove(ProverFixture prover, Path module) {
        assertThat(BundledProofs.isAutomatic(module, List.of())).isTrue();
        return prover.within(Duration.ofSeconds(2)).prove(module, List.of(), each -> { });
    }

    /** The induction takes a product of two unknowns for any integer. */
    @BeforeEach
    void writeTheSpecification() throws IOException {
        module("Steps", """
                EXTENDS Integers
                CONSTANT K
                ASSUME Whole == K \\in Int
                VARIABLE x
                Step == K * K
                Back == K
                Spec == x = 0 /\\ [][x' = x + Step]_x
                """);
    }

    @ParameterizedTest
    @CsvSource({"USE Grows", "LEMMA Invariant => Invariant' BY Grows"})
    void aCitedLemmaIsCheckedAndIsNoAssumption(String citation) throws IOException {
        InductionResult result = prove(new ProverFixture().kernelOnly(), module("Steps_proof",
                "EXTENDS Steps\n" + LEMMA + THEOREM + citation));

        assertThat(result.verdict()).as("%s", result).isEqualTo(ProofVerdict.PROVED);
        assertThat(result.obligations().get(0).name()).isEqualTo("the lemma Grows");
        assertThat(result.rests()).contains("the kernel", "Whole").doesNotContain("Grows");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            ASSUME K \\in Int PROVE Step \\in Nat;                                  true
            ASSUME NEW n \\in Int, NEW m \\in {n}, m = K PROVE Step \\in Nat;        true
            ASSUME NEW n \\in {} PROVE FALSE;                                      false
            ASSUME NEW n \\in Nat, ASSUME NEW m \\in Nat PROVE m < n PROVE FALSE;   false
            """)
    void aLemmaWithHypothesesGivesItsConclusionOnlyUnderThem(String lemma, boolean helps) throws IOException {
        String theorem = helps ? THEOREM : THEOREM.replace("x \\in Nat", "x = 0");
        InductionResult result = prove(new ProverFixture().kernelOnly(),
                module("Steps_proof", "EXTENDS Steps\nLEMMA Grows == " + lemma + " BY DEF Step\nUSE Grows\n" + theorem));

        assertThat(result.obligations().get(0).verdict()).isEqualTo(ProofVerdict.PROVED);
        assertThat(result.verdict() == ProofVerdict.PROVED).as("%s", result).isEqualTo(helps);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            LEMMA Grows == K \\in Nat BY Whole USE Grows;                                     does not follow
            LEMMA Grows == K \\in Nat USE Grows;                                              There is no proof yet
            LEMMA Grows == K \\in Nat OMITTED USE Grows;                                      OMITTED
            LEMMA Wrong == FALSE LEMMA Grows == K \\in Nat BY Wrong USE Grows;                uses Wrong, which is not proved
            USE K > 0 LEMMA Grows == K \\in Nat BY Whole USE Grows;                           which is not proved
            """)
    void aLemmaThatIsNotProvedStopsTheProof(String lemmas, String reason) throws IOException {
        InductionResult result = prove(new ProverFixture(), module("Steps_proof", "EXTENDS Steps\n" + lemmas + "\n" + THEOREM));

        assertThat(result.verdict()).isEqualTo(ProofVerdict.UNKNOWN);
        assertThat(result.obligations()).singleElement().satisfies(lemma -> assertThat(lemma.reason()).contains(reason));
    }

    @Test
    void aFalseLemmaThatIsNotCitedLeavesTheInductionItsResult() throws IOException {
        InductionResult result = prove(new ProverFixture(),
                module("Steps_proof", "EXTENDS Steps\nLEMMA K \\in Nat BY Whole\n" + LEMMA + "USE Grows\n" + THEOREM));

        assertThat(result.verdict()).isEqualTo(ProofVerdict.UNKNOWN);
        assertThat(result.obligations().get(0).reason()).contains("does not follow");
        assertThat(result.obligations()).hasSizeGreaterThan(2);
        assertThat(result.proved()).isEqualTo(result.obligations().size() - 1);
    }

    @Test
    void aLemmaOfAnotherModuleIsCheckedThereAndSaysNothingOfAReplacement() throws IOException {
        module("Lemmas", "EXTENDS Steps\n" + LEMMA + "LEMMA Wrong == K \\in Nat BY Whole");
        Path module = module("Steps_proof", "EXTENDS Lemmas\nUSE Grows\n" + THEOREM);

        assertThat(prove(new ProverFixture(), module).verdict()).isEqualTo(ProofVerdict.PROVED);
        assertThat(prove(new ProverFixture().replacing(Map.of("Step", "Back")), module).verdict()).isEqualTo(ProofVerdict.UNKNOWN);
        module("Steps_proof", "EXTENDS Lemmas\nUSE Wrong\n" + THEOREM);
        assertThat(prove(new ProverFixture(), module).verdict()).isEqualTo(ProofVerdict.UNKNOWN);
    }

    @ParameterizedTest
    @CsvSource({"x = x, true", "K > 0, false"})
    void aHypothesisMakesALemmaDefinedAndIsNotAssumed(String property, boolean holds) throws IOException {
        InductionResult result = prove(new ProverFixture(), module("Rest_proof", """
                EXTENDS Steps
                LEMMA Differ == ASSUME K > 0, NEW a \\in Nat, NEW b \\in Nat, a % K # b % K PROVE a # b OBVIOUS
                USE Differ
                Invariant == x = 0
                THEOREM x = 0 /\\ [][x' = x]_x => [](""" + property + ")"));

        assertThat(result.verdict() == ProofVerdict.PROVED).as("%s", result).isEqualTo(holds);
    }

    @Test
    void aFailedProofNamesTheLemmasThatItCouldNotUse() throws IOException {
        InductionResult result = prove(new ProverFixture(), module("Steps_proof", "EXTENDS Steps\n" + LEMMA
                + "LEMMA Any == ASSUME NEW S, NEW n \\in S PROVE S # {} OBVIOUS\nUSE Any\n" + THEOREM.replace("\\in Nat", "= 1")));

        assertThat(result.findingsAndNotes()).anyMatch(note -> note.endsWith("add: USE Grows"))
                .anyMatch(note -> note.startsWith("Only the kernel can use the lemma Any"));
    }

    @Test
    void inferenceDoesNotBelieveAnUnprovedLemma() throws IOException {
        List<String> reasons = new ArrayList<>();
        Path module = module("Steps_proof", "EXTENDS Steps\nLEMMA Still == Step = 0\nUSE Still\nTHEOREM Spec => [](x = 0)");

        assertThat(new ProverFixture().suggest(module, List.of(), reasons::add).proved()).isFalse();
        assertThat(reasons).contains("unknown: the lemma Still");
    }

    @Test
    void aLemmaCannotNarrowTheTypeOfAConstant() throws IOException {
        InductionResult result = new ProverFixture().within(Duration.ofMillis(100)).prove(module("Few_proof", """
                CONSTANT Node
                VARIABLE x
                LEMMA Truth == \\A n \\in Node : n => n OBVIOUS
                USE Truth
                Invariant == x \\in Node
                THEOREM x \\in Node /\\ [][x' \\in Node]_x => [](\\A a, b \\in Node : a = x \\/ b = x \\/ a = b)
                """), List.of(), each -> { });

        assertThat(result.obligations()).anyMatch(open -> open.reason().contains("has taken for granted that Node"));
    }

    /** Each lemma holds for any set, and each property only for some. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            Cardinality(S) = Cardinality(S);      IsFiniteSet(x)
            S \\subseteq {s \\in S : s + 0 = s + 0}; (x \\subseteq Int)
            """)
    void aLemmaMakesNoSetFiniteAndDeclaresNoType(String lemma, String property) throws IOException {
        Path module = module("Any_proof", "EXTENDS Integers, FiniteSets CONSTANT S VARIABLE x\nLEMMA Trivial == " + lemma
                + " OBVIOUS\nUSE Trivial\nInvariant == x = S\nTHEOREM x = S /\\ [][x' = x]_x => []" + property);

        InductionResult result = new ProverFixture().within(Duration.ofMillis(300)).prove(module, List.of(), each -> { });

        assertThat(result.verdict()).as("%s", result).isEqualTo(ProofVerdict.UNKNOWN);
        assertThat(result.obligations()).anyMatch(open -> open.reason().contains("the sets which the lemma Trivial counts"));
    }

    @ParameterizedTest
    @CsvSource({"true, x >= 0, PROVED", "true, x < 2, REFUTED", "false, x >= 0, PROVED", "false, x < 2, REFUTED"})
    void aLemmaAboutConstantsDoesNotHideTheTheoremOfTheSpecification(boolean proofHasInvariant, String property, ProofVerdict verdict)
            throws IOException {
        String invariant = "Invariant == x \\in Nat\n";
        module("Count", "EXTENDS Naturals VARIABLE x\nSpec == x = 0 /\\ [][x' = x + 1]_x\nSafe == " + property + "\n"
                + (proofHasInvariant ? "" : invariant) + "THEOREM Spec => []Safe");
        Path proof = module("Count_proof", "EXTENDS Count\n" + (proofHasInvariant ? invariant : "")
                + "LEMMA Grows == \\A n \\in Nat : n + 1 \\in Nat OBVIOUS");

        assertThat(prove(new ProverFixture(), proof).verdict()).isEqualTo(verdict);
    }

    /** The false theorem is outside the verdict on the lemmas, so the report must name it. */
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            LEMMA Grows == \\A n \\in Nat : n + 1 \\in Nat <1> QED OBVIOUS; '';      true
            LEMMA Starts == x = 0 => Safe BY DEF Safe;                    '';      true
            LEMMA Starts == x = 0 => Safe BY DEF Safe;                    OMITTED; true
            THEOREM Spec => []Safe;                                       '';      false
            """)
    void aTheoremOfTheSpecificationThatIsLeftAloneIsNamed(String statement, String proof, boolean isLeftAlone) throws IOException {
        module("Count", "EXTENDS Naturals VARIABLE x\nSpec == x = 0 /\\ [][x' = x + 1]_x\nSafe == x < 2\n"
                + "Invariant == x \\in Nat\nTHEOREM Spec => []Safe " + proof);

        InductionResult result = new ProverFixture().prove(module("Lemmas", "EXTENDS Count\n" + statement), List.of(), each -> { });

        assertThat(result.isProved()).isEqualTo(isLeftAlone);
        assertThat(result.notes()).filteredOn(note -> note.contains("Spec => []Safe of Count is not checked")).hasSize(isLeftAlone ? 1 : 0);
    }

    @Test
    void anInvarianceProofOfOneLeafIsStillAWrittenProof() throws IOException {
        Path module = module("Steps_proof", "EXTENDS Steps, TLAPS\n" + LEMMA + THEOREM + "BY Grows, PTL");

        assertThat(TheoremMethods.read(module, List.of(), "Invariant").claimsInherited()).isFalse();
        assertThat(TheoremMethods.read(module("Steps_proof", "EXTENDS Steps\n" + LEMMA + THEOREM), List.of(), "Invariant")
                .claimsInherited()).isTrue();
    }
}
