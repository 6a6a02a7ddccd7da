package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.shaded.jackson.databind.DeserializationFeature;
import synod.shaded.jackson.databind.JsonNode;

/** With {@code --json}, the whole output of {@code prove} is one JSON object. */
@NullMarked
class ProofJsonTest {
    @TempDir
    private Path folder;

    private JsonNode prove(int status, String units, String option) throws IOException {
        Path module = Files.writeString(folder.resolve("M_proof.tla"), """
                ---- MODULE M_proof ----
                EXTENDS Naturals
                VARIABLE x
                Spec == x = 0 /\\ [][x' = x + 2]_x
                %s
                ====
                """.formatted(units));
        CommandRun run = CommandRun.of("prove", module.toString(), "--specs", folder.toString(), "--json", option);
        run.ending(status);
        // A slow search reports its progress on the standard error stream.
        return Json.builder().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build().readTree(run.out());
    }

    @Test
    void aCounterexampleHasItsStates() throws IOException {
        JsonNode result = prove(1, "Invariant == x # 11 THEOREM Spec => []Invariant", "--refute");

        assertThat(result.get("verdict").asString()).isEqualTo("refuted");
        assertThat(result.at("/modules/0/obligations/0/counterexample/before/x").asString()).isEqualTo("9");
    }

    @Tag("sweep")
    @Test
    void aCounterexampleHasTheClauseThatExcludesIt() throws IOException {
        JsonNode exclusion = prove(1, "Invariant == x # 1 THEOREM Spec => []Invariant", "--refute").at("/modules/0/exclusions/0");

        assertThat(exclusion.get("neverReached").asString()).isEqualTo("0 > x");
        assertThat(exclusion.get("conjecture").asString()).isEqualTo("0 <= x");
    }

    @Tag("sweep")
    @Test
    void aProofSaysWhatItDidNotCheck() throws IOException {
        JsonNode module = prove(0, "Invariant == x \\in Nat /\\ \\E y : y = x THEOREM Spec => []Invariant", "--kernel-only")
                .at("/modules/0");

        assertThat(module.get("verdict").asString()).isEqualTo("proved");
        assertThat(module.get("findings").toString()).contains("unchecked-definedness");
    }

    @Tag("sweep")
    @Test
    void anEditHasTheColumnsOfTheFile() throws IOException {
        String line = "THEOREM\tOne ∈ ℕ OBVIOUS";
        JsonNode edit = prove(3, "One == 1\n" + line, "--kernel-only").findValue("edit");

        assertThat(line.substring(edit.get("column").asInt() - 1, edit.get("endColumn").asInt())).isEqualTo("OBVIOUS");
    }

    @Tag("sweep")
    @Test
    void theOtherModesHaveTheirResults() throws IOException {
        assertThat(prove(0, "THEOREM 1 < 2 OBVIOUS", "--kernel-only").at("/modules/0/theorems/0/leaves/0/status").asString())
                .isEqualTo("proved");
        assertThat(prove(0, "THEOREM Spec => [](x >= 0)", "--suggest").at("/modules/0/suggestion/added")).hasSize(1);
        assertThat(prove(0, "Invariant == x >= 0 THEOREM Spec => []Invariant", "--needed").at("/modules/0/needed/0/without").asString())
                .isEqualTo("refuted");
        assertThat(CommandRun.of("prove", "--json", "--watch").ending(2)).contains("--watch");
    }
}
