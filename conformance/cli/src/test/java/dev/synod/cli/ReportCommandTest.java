package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.shaded.jackson.databind.JsonNode;

/** What the command says and what its exit status tells; the page itself is looked at in the module of the report. */
class ReportCommandTest {
    private static final String SPECS = "../../specs";
    private static final String TRACES = "../../traces";

    @TempDir
    Path folder;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private String specs = SPECS;

    private int report(String... arguments) {
        // No algorithm has a trace or a result in that folder.
        List<String> all = new ArrayList<>(List.of("report", "--specs", specs, "--out", folder.toString(), "--work", folder.toString(),
                "--traces", folder.toString()));
        all.addAll(List.of(arguments));
        return CommandRun.of(out, err, all).status();
    }

    private JsonNode data() throws IOException {
        String page = Files.readString(folder.resolve("index.html"));
        String begin = "id=\"data\">";
        int from = page.indexOf(begin) + begin.length();
        return Json.MAPPER.readTree(page.substring(from, page.indexOf("</script>", from)));
    }

    @ParameterizedTest
    @CsvSource({
        "paxos/synod/calm.ndjson, 0, ok",
        "paxos/synod/forged-message.ndjson, 1, diverged",
        "paxos/synod/unknown-action.ndjson, 2, malformed",
    })
    @Tag("sweep")
    void writesThePageAndTellsOfTheVerdict(String trace, int status, String verdict) throws IOException {
        assertThat(report("--algorithm", "chang-roberts", TRACES + "/" + trace)).isEqualTo(status);
        assertThat(out.toString()).startsWith("report: ").endsWith("index.html, 1 trace" + System.lineSeparator());
        JsonNode shown = data().get("traces").get(0);
        assertThat(shown.get("given").asBoolean()).isTrue();
        assertThat(shown.get("result").get("verdict").asString()).isEqualTo(verdict);
        assertThat(err.toString()).doesNotContain("\tat ");
    }

    @Tag("sweep")
    @Test
    void leavesOutWhatIsNotAskedFor() throws IOException {
        assertThat(report("--algorithm", "chang-roberts", "--first", "10", "--events", "5",
                TRACES + "/paxos/synod/calm.ndjson")).isZero();
        JsonNode shown = data().get("traces").get(0);
        assertThat(shown.get("rows").asInt()).isEqualTo(5);
        assertThat(shown.get("first").asInt()).isEqualTo(10);
        assertThat(shown.get("leftOut").asInt()).isPositive();
        assertThat(shown.get("result").get("events").asInt()).isEqualTo(23);
    }

    @Test
    void namedTracesAreShownAloneWithTheOptionsThatValidateThem() throws IOException {
        Path cfg = Files.writeString(folder.resolve("my model.cfg"), "SPECIFICATION Spec\n");
        assertThat(report("--cfg", cfg.toString(), "--allow-java", "IOUtils", TRACES + "/paxos/synod/forged-message.ndjson")).isEqualTo(1);
        assertThat(data().get("algorithms")).isEmpty();
        assertThat(data().get("traces")).hasSize(1);
        assertThat(data().at("/traces/0/again").asString()).contains(" --cfg " + Words.shell(cfg), " --specs ", " --allow-java IOUtils");
    }

    @Tag("sweep")
    @Test
    void aSuggestedInvariantProvesTheTheoremButEarnsNoBadge() throws IOException {
        Files.writeString(folder.resolve("pom.xml"), "<project/>");
        Path specs = Files.createDirectories(folder.resolve("specs"));
        Files.writeString(specs.resolve("Lamp.tla"),
                "---- MODULE Lamp ----\nVARIABLES on, was\nSpec == on = TRUE /\\ was = TRUE /\\ [][on' = was /\\ was' = on]_<<on, was>>\n====\n");
        Files.writeString(specs.resolve("Lamp.cfg"), "SPECIFICATION Spec\n");
        String proof = "---- MODULE Lamp_proof ----\nEXTENDS Lamp\nLit == on = TRUE\nTHEOREM Spec => []Lit\n%s\n====\n";
        List<String> suggest = List.of("prove", "--suggest", "--specs", specs.toString());

        Files.writeString(specs.resolve("Lamp_proof.tla"), proof.formatted(""));
        assertThat(CommandRun.of(out, err, suggest).status()).isZero();
        assertThat(proofBadge(specs, 0)).isEqualTo("NOT_RUN");
        Files.writeString(specs.resolve("Lamp_proof.tla"), proof.formatted("THEOREM TRUE = FALSE"));
        assertThat(CommandRun.of(out, err, suggest).status()).isEqualTo(3);
    }

    @Tag("sweep")
    @Test
    void theProofBadgeComesFromTheLastProofOfTheCurrentModules() throws IOException {
        Files.writeString(folder.resolve("pom.xml"), "<project/>");
        Path specs = Files.createDirectories(folder.resolve("specs"));
        String lamp = "---- MODULE Lamp ----\nVARIABLE on\nSpec == on = TRUE /\\ [][on' = %s]_on\n====\n";
        Files.writeString(specs.resolve("Lamp.tla"), lamp.formatted("on"));
        Files.writeString(specs.resolve("Lamp.cfg"), "SPECIFICATION Spec\n");
        Files.writeString(specs.resolve("Lamp_proof.tla"),
                "---- MODULE Lamp_proof ----\nEXTENDS Lamp\nInvariant == on = TRUE\nTHEOREM Spec => []Invariant\n====\n");
        List<String> prove = List.of("prove", "--specs", specs.toString());

        assertThat(proofBadge(specs, 0)).isEqualTo("NOT_RUN");
        assertThat(CommandRun.of(out, err, prove).status()).isZero();
        assertThat(proofBadge(specs, 0)).isEqualTo("PROVED");
        Files.writeString(specs.resolve("Lamp.tla"), lamp.formatted("~on"));
        assertThat(proofBadge(specs, 0)).isEqualTo("STALE");
        assertThat(CommandRun.of(out, err, prove).status()).isEqualTo(1);
        assertThat(proofBadge(specs, 1)).isEqualTo("REFUTED");
    }

    private String proofBadge(Path specs, int status) throws IOException {
        assertThat(CommandRun.of(out, err, List.of("report", "--specs", specs.toString(), "--out", folder.toString(), "--traces",
                folder.toString())).status()).as(err.toString()).isEqualTo(status);
        String result = data().at("/algorithms/0/proofs/0/result").asString();
        assertThat(data().at("/algorithms/0/proof").asBoolean()).isEqualTo(result.equals("PROVED"));
        return result;
    }

    /** A trace that lies among the others and that no algorithm knows is part of all that is known. */
    @Test
    @Tag("sweep")
    void withoutArgumentsItShowsEveryTraceThereIs(@TempDir Path few) throws IOException {
        for (String part : List.of("lib", "paxos/lib", "paxos/synod", "election/lib", "election/chang-roberts")) {
            ForeignAlgorithm.copy(Path.of(SPECS, part), few.resolve(part));
        }
        specs = few.toString();
        Path mine = Files.createDirectories(folder.resolve("paxos").resolve("mine"));
        Files.copy(Path.of(TRACES, "paxos", "synod", "forged-message.ndjson"), mine.resolve("first.ndjson"));
        Files.copy(Path.of(TRACES, "paxos", "synod", "calm.ndjson"), folder.resolve("second.ndjson"));
        assertThat(report()).isEqualTo(1);
        assertThat(data().get("traces").findValuesAsString("name")).containsExactly("first.ndjson", "second.ndjson");
        Files.writeString(mine.resolve("verdicts.json"), "{\"first.ndjson\": {\"verdict\": \"diverged\"}}");
        assertThat(report()).isZero();
        assertThat(report("--algorithm", "chang-roberts")).isZero();
        assertThat(data().get("traces")).isEmpty();
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "nowhere.ndjson | nowhere.ndjson found no such file expected a trace",
        "--algorithm=nothing | found an unknown algorithm, nothing expected one of ",
        "--first=0 | --first found 0 expected a number, 1 or more",
    })
    void saysWhatItCannotUse(String argument, String story) {
        assertThat(report(argument)).isEqualTo(2);
        assertThat(err.toString().replaceAll("\\s+", " ")).contains(story).doesNotContain("\tat ");
        assertThat(folder.resolve("index.html")).doesNotExist();
    }
}
