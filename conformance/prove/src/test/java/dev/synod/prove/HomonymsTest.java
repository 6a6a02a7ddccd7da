package dev.synod.prove;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.prove.language.CheckedProof;
import dev.synod.prove.language.ProofChecker;
import dev.synod.tlc.UnusableInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** False theorems that are proved by whoever takes one thing for another because both have the same name. */
class HomonymsTest {
    @TempDir
    private Path folder;

    private Path module(String other, String own) throws IOException {
        Files.writeString(folder.resolve("Other.tla"), "---- MODULE Other ----\nEXTENDS Integers\n" + lines(other) + "\n====\n");
        return Files.writeString(folder.resolve("Own.tla"), "---- MODULE Own ----\nEXTENDS Integers, TLAPS\n" + lines(own) + "\n====\n");
    }

    private static String lines(String units) {
        return units.replace("; ", "\n");
    }

    private CheckedProof check(String other, String own) throws IOException {
        return new ProofChecker().within(Duration.ofMillis(300)).check(module(other, own), List.of(), leaf -> { });
    }

    private CheckedProof extending(String other, String own) throws IOException {
        Path file = module(other, own);
        Files.writeString(file, Files.readString(file).replace("EXTENDS Integers", "EXTENDS Other"));
        return new ProofChecker().within(Duration.ofMillis(300)).check(file, List.of(), leaf -> { });
    }

    /** Each is false, and true if "Int" in it becomes "{3}". */
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        // A bound name of one module is a constant of the other.
        "All == \\A q : q \\in Int => q = 3 | CONSTANT q; ASSUME Q == q = 3; THEOREM All BY Q DEF All",
        "All == \\A q : q \\in Int => q = 3 | CONSTANT q; ASSUME Q == q = 3; VARIABLE x; THEOREM All' BY Q DEF All",
        // A bound name gets another one, which a constant has.
        "CONSTANT q_; ASSUME Q == q_ = 3; Is(n) == \\A q : q \\in Int => q = n \\/ q = q_ | CONSTANT q; THEOREM Is(q) BY Q DEF Is",
        // The part of a definition that is meant speaks of a name that only its own module knows.
        "LOCAL k == CHOOSE n \\in Int : TRUE; Is == k = 3 /\\ TRUE | THEOREM ASSUME NEW k, k = 3 PROVE Is!1 BY DEF Is",
    })
    void whatHasTheSameNameNeedNotBeTheSame(String other, String own) throws IOException {
        assertThat(extending(other, own).verdict()).isNotEqualTo(ProofVerdict.PROVED);
        if (!other.contains("LOCAL")) {
            CheckedProof proof = extending(other.replace("Int", "{3}"), own);
            assertThat(proof.verdict()).as(proof.toString()).isEqualTo(ProofVerdict.PROVED);
        }
    }

    /** The value of x now is not what a later step calls by the name that the goal has for it. */
    @ParameterizedTest
    @CsvSource({"n = 7, x = 7, false", "n = x, n = x, true"})
    void aWitnessTakesNoNameAway(String picked, String claimed, boolean right) throws IOException {
        CheckedProof proof = extending("VARIABLE x", """
                THEOREM ASSUME x \\in Int PROVE \\E n \\in Int : n = x
                <1> WITNESS x \\in Int
                <1>1. PICK n \\in Int : %s
                  OBVIOUS
                <1>2. %s
                  BY <1>1
                <1> QED
                  OBVIOUS""".formatted(picked, claimed));

        assertThat(proof.theorems().get(0).isProved()).as(proof.toString()).isEqualTo(right);
    }

    private static final String BEHAVIOURS = "VARIABLE x; %s Init == x = 0; %s Next == x' = x; Spec == Init /\\ [][Next]_x";
    private static final String OTHERS = "Init == x = 5; Next == x' = 5; Invariant == x = 5; ";

    @Test
    void aProofByInductionIsAboutTheSpecificationThatItNames() throws IOException {
        Path extending = module(BEHAVIOURS.formatted("LOCAL", "LOCAL"), OTHERS + "THEOREM Spec => []Invariant");
        Files.writeString(extending, Files.readString(extending).replace("EXTENDS Integers", "EXTENDS Other"));
        assertThatThrownBy(() -> new Prover().prove(extending, List.of(), each -> { })).isInstanceOf(UnusableInputException.class)
                .hasMessageContaining("Init, which means one thing in Other and another here");

        Path instance = module(BEHAVIOURS.formatted("", ""), "VARIABLE x; I == INSTANCE Other; " + OTHERS + "THEOREM I!Spec => []Invariant");
        assertThatThrownBy(() -> new Prover().prove(instance, List.of(), each -> { })).isInstanceOf(UnusableInputException.class)
                .hasMessageContaining("is not Init /\\ [][Next]_vars");
    }

    @Test
    void soIsAProofInSteps() throws IOException {
        String proof = OTHERS + """
                THEOREM %sSpec => []Invariant
                <1>1. Init => Invariant
                  BY DEF Init, Invariant
                <1>2. Invariant /\\ [Next]_x => Invariant'
                  BY DEF Invariant, Next
                <1> QED
                  BY <1>1, <1>2, PTL DEF %<sSpec""";
        assertThat(extending(BEHAVIOURS.formatted("LOCAL", "LOCAL"), proof.formatted("")).verdict()).isEqualTo(ProofVerdict.UNKNOWN);

        CheckedProof instance = check(BEHAVIOURS.formatted("", ""), "VARIABLE x; I == INSTANCE Other; " + proof.formatted("I!"));
        assertThat(instance.verdict()).isNotEqualTo(ProofVerdict.PROVED);
    }
}
