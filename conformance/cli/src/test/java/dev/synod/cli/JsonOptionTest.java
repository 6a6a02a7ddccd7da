package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.audit.Audit;
import dev.synod.audit.Row;
import dev.synod.audit.Standing;
import dev.synod.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.shaded.jackson.databind.DeserializationFeature;
import synod.shaded.jackson.databind.JsonNode;

/** Every command with a verdict prints it as JSON on request. */
class JsonOptionTest {
    /** The commands without the option, by the reason. */
    private static final Map<String, String> WITHOUT = Map.of(
            "it only groups commands", "synod,course,bench",
            "it serves until it is stopped", "step,kv,worker,lsp",
            "it writes files, and checks nothing", "new,draft,course new,course make,course export,generate-completion",
            "it prints a stored value as it is", "kv get,kv put,kv cas",
            "its output is TLC's own", "tlc",
            "it only measures", "bench steps,bench check,bench search,bench page,bench scaling,bench kv");

    @TempDir
    private Path directory;

    @Test
    void everyCommandHasTheOptionOrAReason() {
        assertThat(HelpTest.commands()).filteredOn(command -> command.findOption("--json") == null)
                .extracting(command -> command.qualifiedName().replace("synod ", ""))
                .containsExactlyInAnyOrder(String.join(",", WITHOUT.values()).split(",", -1));
    }

    @Test
    void aSyntaxErrorHasItsLocation() throws IOException {
        Files.writeString(directory.resolve("Wrong.tla"), "---- MODULE Wrong ----\nInit == x = 1\n====\n");
        JsonNode result = json(1, "parse @Wrong.tla");

        assertThat(result.findValuesAsString("verdict")).containsExactly("failed", "failed");
        assertThat(result.at("/modules/0/location")).hasToString("{\"module\":\"Wrong\",\"line\":2,\"column\":9}");
    }

    @Tag("sweep")
    @Test
    void aSeededBugIsReportedByEachCommand() throws IOException {
        JsonNode run = json(0, "run chang-roberts --mutant letsSmallerIdentitiesPass --nodes 5 --seed 3 --out @run.ndjson");
        assertThat(run.get("seed").asInt()).isEqualTo(3);
        assertThat(run.get("events").asInt()).isEqualTo(Files.readAllLines(directory.resolve("run.ndjson")).size() - 2);

        JsonNode converted = json(1, "convert @run.ndjson --to itf --out @run.itf.json");
        assertThat(converted.findValuesAsString("verdict")).containsExactly("failed", "diverged");
        assertThat(converted.get("file").isNull()).isTrue();

        assertThat(json(1, "report @run.ndjson --out @report").get("verdict").asString()).isEqualTo("failed");
        assertThat(json(0, "audit chang-roberts --mutant letsSmallerIdentitiesPass").at("/mutants/0/killed").asBoolean()).isTrue();
    }

    @Test
    void anAuditHasTheWorstVerdictOfItsChecks() {
        List<Row> rows = Stream.of(Standing.GOOD, Standing.UNDECIDED, Standing.NOT_RUN)
                .map(standing -> new Row("model", "text", standing, 12L, null, null, null)).toList();

        assertThat(ResultJson.of(new Audit.Report("lock", rows, List.of())).findValuesAsString("verdict"))
                .containsExactly("unknown", "ok", "unknown", "skipped");
    }

    @Test
    void otherUsesOfTheStandardOutputAreRefused() {
        assertThat(CommandRun.of("run", "paxos", "--out", "-", "--json").ending(2)).contains("also uses the standard output");
        assertThat(CommandRun.of("watch", "--json").ending(2)).contains("add --once");
    }

    @Test
    void aProofStillNamesItsCounterexampleFiles() throws IOException {
        Path module = Files.writeString(directory.resolve("M_proof.tla"), """
                ---- MODULE M_proof ----
                VARIABLE x
                Spec == x = TRUE /\\ [][x' = FALSE]_x
                Invariant == x = TRUE
                THEOREM Spec => []Invariant
                ====
                """);
        CommandRun run = CommandRun.of("prove", module.toString(), "--specs", directory.toString(), "--refute", "--json",
                "--counterexamples", directory.resolve("found").toString());
        run.ending(1);

        assertThat(run.err()).contains("synod step ", "M_proof-1.ndjson");
        assertThat(run.out()).startsWith("{").doesNotContain("synod step ");
    }

    @Test
    void anExportWarnsOfReportsThatItDoesNotWrite() throws IOException {
        Listing.write(Files.readString(Path.of("../docs/first-model.md")), directory);
        CommandRun run = CommandRun.of("check", directory.resolve("specs").toString(), "--export", directory.resolve("out").toString(),
                "--json", "--junit-dir", directory.resolve("xml").toString());
        run.ending(0);

        assertThat(run.err()).contains("--json has no effect with --export", "--junit-dir has no effect").doesNotContain("--sarif");
    }

    private JsonNode json(int status, String command) throws IOException {
        CommandRun run = CommandRun.of(Stream.of((command + " --json").split(" ", -1)).map(word -> word.replace("@", directory + "/"))
                .toList());
        run.ending(status);
        return Json.builder().enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).build().readTree(run.out());
    }
}
