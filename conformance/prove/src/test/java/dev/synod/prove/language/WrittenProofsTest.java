package dev.synod.prove.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.prove.ProofVerdict;
import dev.synod.prove.language.CheckedLeaf.Standing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A proof in steps holds, and where one does not the checker says what would help. */
class WrittenProofsTest {
    private static final Path SPECS = Path.of("..", "..", "specs");
    private static final Path VOTING = Path.of("src", "test", "resources", "VotingInSteps_proof.tla");
    private static final String MODULE = """
            ---- MODULE Count ----
            EXTENDS Integers, TLAPS
            VARIABLES x, y
            vars == <<x, y>>
            Init == x = 0 /\\ y = 0
            Up == x' = x + 1 /\\ y' = y
            Down == x > 0 /\\ x' = x - 1 /\\ y' = y + 1
            Next == Up \\/ Down
            Spec == Init /\\ [][Next]_vars
            Inv == x \\in Nat /\\ y \\in Nat
            Positive == x >= 0
            %s
            ====
            """;

    @TempDir
    private Path folder;

    private CheckedProof check(String text) throws IOException {
        Path file = Files.writeString(folder.resolve("Count.tla"), MODULE.formatted(text));
        return new ProofChecker().within(Duration.ofSeconds(2)).check(file, List.of(), leaf -> { });
    }

    static List<Path> inSteps() throws IOException {
        try (Stream<Path> files = Files.walk(SPECS)) {
            return Stream.concat(files.filter(f -> f.getFileName().toString().endsWith("_proof.tla"))
                    .filter(f -> ProofChecker.isFor(f, List.of())).sorted(), Stream.of(VOTING)).toList();
        }
    }

    /** The proofs in steps that stand beside the specifications, and one of a whole theorem. */
    @ParameterizedTest
    @MethodSource("inSteps")
    @Tag("sweep")
    void holds(Path module) {
        CheckedProof proof = new ProofChecker().remembering(Path.of("target", "proofs"))
                .check(module, List.of(SPECS.resolve("lib")), leaf -> { });

        assertThat(proof.theorems()).flatExtracting(CheckedTheorem::leaves).allSatisfy(l -> assertThat(l.standing()).as(l.toString())
                .isEqualTo(Standing.PROVED));
        assertThat(proof.verdict()).isEqualTo(ProofVerdict.PROVED);
    }

    @Test
    void nothingIsProvedByAssumptionsThatContradictEachOther() throws IOException {
        String text = """
                CONSTANT N
                ASSUME Many == N \\in Nat /\\ N > 5
                ASSUME Few == N \\in Nat /\\ N < %s
                THEOREM Same == N = 7
                BY Many, Few
                """;

        CheckedProof impossible = check(text.formatted("3"));
        assertThat(impossible.verdict()).isEqualTo(ProofVerdict.UNKNOWN);
        assertThat(impossible.theorems()).last().satisfies(t -> assertThat(t.leaves().get(0).story().get(0)).contains("contradict each other"));
        assertThat(check(text.formatted("8").replace("N = 7", "N \\in {6, 7}")).verdict()).isEqualTo(ProofVerdict.PROVED);
    }

    @Test
    void aWholeProofOfAnInvariantAndWhatFollowsFromIt() throws IOException {
        CheckedProof proof = check("""
                THEOREM Typed == Spec => []Inv
                <1>1. Init => Inv
                  BY DEF Init, Inv
                <1>2. Inv /\\ [Next]_vars => Inv'
                  <2>1. SUFFICES ASSUME Inv, [Next]_vars PROVE Inv'
                    OBVIOUS
                  <2>2. CASE Up
                    BY <2>1, <2>2 DEF Inv, Up
                  <2>3. CASE Down
                    BY <2>1, <2>3 DEF Inv, Down
                  <2>4. CASE UNCHANGED vars
                    BY <2>1, <2>4 DEF Inv, vars
                  <2> QED
                    BY <2>1, <2>2, <2>3, <2>4 DEF Next
                <1> QED
                  BY <1>1, <1>2, PTL DEF Spec
                THEOREM Spec => []Positive
                <1>1. Inv => Positive
                  BY DEF Inv, Positive
                <1> QED
                  BY <1>1, Typed, PTL
                """);

        assertThat(proof.verdict()).as(proof.toString()).isEqualTo(ProofVerdict.PROVED);
    }

    @Test
    void whoForgetsADefinitionIsToldWhich() throws IOException {
        CheckedLeaf leaf = check("LEMMA Inv => Positive BY DEF Inv").theorems().get(0).leaves().get(0);

        assertThat(leaf.standing()).isEqualTo(Standing.OPEN);
        assertThat(leaf.story()).contains("It follows if you add: DEF Positive");
    }

    @Test
    void whoForgetsAFactSeesWhatIsPossibleWithoutIt() throws IOException {
        CheckedLeaf leaf = check("LEMMA Known == x \\in Nat\nLEMMA ASSUME x \\in Int, x # 0 PROVE x > 0 OBVIOUS").theorems().get(1).leaves()
                .get(0);

        assertThat(leaf.standing()).as(leaf.toString()).isEqualTo(Standing.WRONG);
        assertThat(leaf.story()).contains("It follows if you add: BY Known").anyMatch(line -> line.startsWith("there this is false: x > 0"));
    }

    @Test
    void aWrongStepIsShownWithTheActionThatBreaksIt() throws IOException {
        CheckedLeaf leaf = check("LEMMA Inv /\\ y = 0 /\\ Next => (y = 0)' BY DEF Inv, Next, Up, Down").theorems().get(0).leaves().get(0);

        assertThat(leaf.standing()).as(leaf.toString()).isEqualTo(Standing.WRONG);
        assertThat(leaf.story()).contains("and after Down", "  y' = 1", "No fact in scope excludes it");
    }

    @Test
    void whatRestsOnALemmaWithoutProofSaysSo() throws IOException {
        CheckedProof proof = check("LEMMA Hope == x = 7\nLEMMA Next1 == x = 7 BY Hope\nTHEOREM x > 5 BY Next1");

        assertThat(proof.theorems().get(2).isProved()).isTrue();
        assertThat(proof.theorems().get(2).upTo()).isEqualTo(Set.of("Hope"));
        assertThat(proof.verdict()).isEqualTo(ProofVerdict.UNKNOWN);
    }

    @Test
    void whatRestsOnAFactThatTheModuleUsesWithoutProofSaysSo() throws IOException {
        CheckedProof proof = check("USE x = 7\nTHEOREM Large == x > 5 OBVIOUS");

        CheckedTheorem large = proof.theorems().get(1);
        assertThat(large.name()).isEqualTo("Large");
        assertThat(large.upTo()).as("the place of USE").containsExactly("Count:12");
        assertThat(proof.verdict()).isNotEqualTo(ProofVerdict.PROVED);
    }

    @Test
    void hintsForAProofByInductionAreNoProof() {
        assertThat(ProofChecker.isFor(SPECS.resolve("mutex/ricart-agrawala/RicartAgrawala_proof.tla"), List.of())).isFalse();
    }
}
