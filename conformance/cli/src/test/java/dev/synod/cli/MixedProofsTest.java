package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.shaded.jackson.databind.JsonNode;

class MixedProofsTest {
    @Test
    void anOptionOfAutomaticInductionSkipsTheWrittenProofsOfAFolder(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("A_proof.tla"), "---- MODULE A_proof ----\nTHEOREM TRUE\n<1> QED OBVIOUS\n====\n");
        Files.writeString(folder.resolve("B_proof.tla"), """
                ---- MODULE B_proof ----
                EXTENDS Naturals
                VARIABLE x
                Invariant == x \\in 0..2
                Spec == x = 0 /\\ [][x' = x + 1]_x
                THEOREM Spec => []Invariant
                ====
                """);
        assertThat(CommandRun.of("prove", folder.toString(), "--specs", folder.toString(), "--refute").ending(1))
                .containsSubsequence("A_proof", "skipped", "B_proof");
    }

    @Test
    void aWrittenTheoremHasTheConditionsOfAnAutomaticOneThatItUses(@TempDir Path folder) throws IOException {
        Path module = Files.writeString(folder.resolve("C_proof.tla"), """
                ---- MODULE C_proof ----
                EXTENDS Integers, TLAPS
                CONSTANTS N, P
                VARIABLES x, s
                Spec == x = N /\\ s = {} /\\ [][x' = x + 1 /\\ \\E p \\in P : s' = s \\cup {p}]_<<x, s>>
                Invariant == x \\in Int /\\ s \\subseteq P
                One == \\A a, b \\in s : a = b
                THEOREM Automatic == Spec => []One
                THEOREM Spec => [](\\A a, b \\in s : b = a)
                <1>1. One => \\A a, b \\in s : b = a BY DEF One
                <1> QED BY <1>1, Automatic, PTL
                ====
                """);
        assertThat(CommandRun.of("prove", module.toString(), "--specs", folder.toString(), "--bound", "P=1").ending(0))
                .containsSubsequence("proved only provided that", "P has 1 elements", "N is an integer");
    }

    private static Path counter(Path folder, String theorems) throws IOException {
        return Files.writeString(folder.resolve("Up_proof.tla"), """
                ---- MODULE Up_proof ----
                EXTENDS Integers, TLAPS
                VARIABLE x
                Spec == x = 0 /\\ [][x' = x + 1]_x
                Invariant == x \\in Int
                %s
                ====
                """.formatted(theorems));
    }

    @ParameterizedTest
    @Tag("sweep")
    @ValueSource(strings = {"", "LEMMA Same == x = x OBVIOUS"})
    void aWrittenLemmaDoesNotChangeTheReportOfAnInduction(String lemma, @TempDir Path folder) throws IOException {
        Path module = counter(folder, lemma + " THEOREM Good == Spec => [](x \\in Int) THEOREM Bad == Spec => [](x < 3)");

        assertThat(CommandRun.of("prove", module.toString(), "--specs", folder.toString()).ending(1))
                .containsOnlyOnce("false: the invariant implies x < 3")
                .contains("Good is proved", "Bad is not proved", "obligations proved");
        JsonNode json = Json.MAPPER.readTree(
                CommandRun.of("prove", module.toString(), "--specs", folder.toString(), "--json").ending(1));
        assertThat(json.at("/modules/0/obligations").findValuesAsString("verdict")).containsOnlyOnce("refuted");
        assertThat(json.at("/modules/0/theorems").findValuesAsString("proved")).endsWith("true", "false");
    }

    @Test
    @Tag("sweep")
    void theSearchForACounterexampleLeavesAWrittenTheoremAlone(@TempDir Path folder) throws IOException {
        String written = """
                THEOREM Spec => [](x \\in Nat)
                <1>1. x = 0 => x \\in Nat OBVIOUS
                <1>2. x \\in Nat /\\ [x' = x + 1]_x => (x \\in Nat)' OBVIOUS
                <1> QED BY <1>1, <1>2, PTL DEF Spec
                """;
        String module = counter(folder, written + "THEOREM Spec => []Invariant").toString();
        assertThat(CommandRun.of("prove", module, "--specs", folder.toString()).ending(0)).contains("Always true");
        assertThat(CommandRun.of("prove", module, "--specs", folder.toString(), "--refute").ending(3))
                .contains("No counterexample");

        counter(folder, written + "THEOREM Spec => [](x < 3)");
        assertThat(CommandRun.of("prove", module, "--specs", folder.toString(), "--refute").ending(1)).contains("x < 3");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            LEMMA 1 < 2 OBVIOUS USE 1 = 2;                                        1; 1 = 2
            LEMMA x = x OBVIOUS THEOREM Spec => []Invariant USE 1 = 2;            1; 1 = 2
            LEMMA Less == 1 < 2 OBVIOUS LEMMA Invariant => Invariant' BY Less;    3; Less is proved
            LEMMA Open == 1 < 2 OMITTED THEOREM Spec => [](x < 3) BY Open;        1; uses Open, which is not proved
            """)
    @Tag("sweep")
    void eachFailureBesideAnInvariantIsNamed(String units, int status, String text, @TempDir Path folder)
            throws IOException {
        assertThat(CommandRun.of("prove", counter(folder, units).toString(), "--specs", folder.toString())
                .ending(status)).contains(text);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            LEMMA Invariant => (x \\in Int)' BY Invariant;                 0; Always true
            LEMMA Invariant => (x < 3)' BY Invariant;                     3; about a conjunct of the invariant
            THEOREM Invariant /\\ [x' = x + 1]_x => (x \\in Int)';          0; 5 of 5 obligations proved
            ---- MODULE In ---- THEOREM Inner == 1 = 2 ====;              3; inner module
            """)
    @Tag("sweep")
    void aStatementBesideAnInductionHasOneResult(String unit, int status, String text, @TempDir Path folder)
            throws IOException {
        Path module = counter(folder, "THEOREM Spec => []Invariant\n" + unit);

        assertThat(CommandRun.of("prove", module.toString(), "--specs", folder.toString()).ending(status))
                .containsOnlyOnce(text);
    }

    @Test
    @Tag("sweep")
    void theOptionsOfAnInductionSayWhenAWrittenProofIsTheObstacle(@TempDir Path folder) throws IOException {
        String module = counter(folder, "THEOREM x = x OBVIOUS").toString();
        assertThat(CommandRun.of("prove", module, "--specs", folder.toString(), "--without", "Invariant").ending(0))
                .contains("--without have no effect");

        counter(folder, "THEOREM Spec => []Invariant THEOREM Wrong == x = 1 OBVIOUS");
        assertThat(CommandRun.of("prove", module, "--specs", folder.toString(), "--needed").ending(1))
                .contains("Wrong", "The module is not proved").doesNotContain("not inductive");
    }

    @Test
    @Tag("sweep")
    void aModuleOfLemmasClaimsNoInheritedTheorem(@TempDir Path folder) throws IOException {
        counter(folder, "THEOREM Spec => [](x < 3)");
        Path lemmas = Files.writeString(folder.resolve("Less_proof.tla"),
                "---- MODULE Less_proof ----\nEXTENDS Up_proof\nLEMMA 1 < 2 OBVIOUS\n====\n");

        assertThat(CommandRun.of("prove", lemmas.toString(), "--specs", folder.toString()).ending(0))
                .doesNotContain("obligations");
        assertThat(CommandRun.of("prove", folder.toString(), "--specs", folder.toString(), "--refute").ending(1))
                .containsSubsequence("Less_proof", "skipped", "Up_proof");
    }

    @Test
    void aClaimInTheFormOfAHintIsNotPassedOver(@TempDir Path folder) throws IOException {
        Path module = Files.writeString(folder.resolve("H_proof.tla"), """
                ---- MODULE H_proof ----
                EXTENDS Naturals
                VARIABLE x
                Invariant == x \\in 0..2
                Spec == x = 0 /\\ [][x' = IF x < 2 THEN x + 1 ELSE x]_x
                LEMMA Same == x = x OBVIOUS
                THEOREM Spec => [](x < 3)
                THEOREM Bad == Invariant => Invariant'
                ====
                """);
        assertThat(CommandRun.of("prove", module.toString(), "--specs", folder.toString()).ending(3)).contains("Bad");
    }
}
