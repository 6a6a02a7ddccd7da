package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.shaded.jackson.databind.JsonNode;

@Tag("sweep")
class AdoptCommandTest {
    private static final String TANK = """
            EXTENDS Naturals
            CONSTANT Capacity
            VARIABLE level
            Init == level = 0
            Next == level < Capacity /\\ level' = level + 1
            Low == level <= 2
            Typed == level \\in Nat""";
    private static final String CONFIG = "INIT Init NEXT Next INVARIANT Low\nCONSTANT Capacity = ";

    @TempDir
    private Path folder;

    private Path write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(folder.resolve("pom.xml"), "");
        return Files.writeString(file, !name.endsWith(".tla") ? text
                : "---- MODULE " + file.getFileName().toString().replace(".tla", "") + " ----\n" + text + "\n====\n");
    }

    private String synod(int status, String command, String path, String... options) {
        CommandRun run = CommandRun.of(Stream.concat(Stream.of(command, folder.resolve(path).toString(), "--cores", "1"),
                Stream.of(options)).toArray(String[]::new));
        assertThat(run.status()).as(run.all()).isEqualTo(status);
        return run.all();
    }

    @Test
    void aPatternWithoutASlashAcceptsNoViolationForItsFolder() throws IOException {
        write("Buggy/Tank.tla", TANK);
        write("Buggy/BugKnown.cfg", CONFIG + 3);
        write("Buggy/Tank.cfg", CONFIG + 4);

        assertThat(synod(1, "adopt", "", "--no-deadlock", "--accept", "Bug*")).contains("1 expected failure", "safety failure of Low");
    }

    @Test
    void aSuiteWithNegativeModelsAndASharedFolderIsAdoptedAndStaysPinned() throws IOException {
        write("common/Tank.tla", TANK);
        write("area/MCTank.tla", "EXTENDS Tank");
        Path small = write("area/smoke.cfg", CONFIG + 2);
        write("area/negative/smoke.cfg", CONFIG + 3);
        write("area/trace.cfg", "SPECIFICATION Generated");
        Path manifest = folder.resolve("area/manifest.json");

        assertThat(synod(1, "adopt", "", "--no-deadlock", "--accept", "area/smoke"))
                .contains("it does NOT fail", "these fail", "safety failure of Low", "MCTank.tla lacks Generated");
        assertThat(manifest).content().contains("\"distinctStates\": 3", "\"../common\"").doesNotContain("failure");
        assertThat(synod(0, "adopt", "", "--no-deadlock", "--accept", "negative/*", "--exclude", "trace=it is generated"))
                .contains("1 expected failure, 1 excluded, 1 kept");
        assertThat(Json.MAPPER.readTree(manifest.toFile()).findValuesAsString("distinctStates")).as("of the passing model")
                .containsExactly("3");
        assertThat(synod(0, "check", "", "--engine", "synod")).contains("2 ok", "excluded: it is generated").doesNotContain("limited");
        assertThat(synod(0, "check", "area/negative", "--engine", "synod")).contains("1 ok");
        assertThat(synod(0, "mutate", "area", "--only", "drop")).contains("Low kills 1");
        assertThat(synod(0, "check", "area", "--export", folder.resolve("target/out").toString())).contains("-deadlock -config");

        String adopted = Files.readString(manifest);
        Files.writeString(small, CONFIG.replace("Low", "Typed") + 2);
        assertThat(synod(1, "check", "area/smoke.cfg", "--junit-dir", folder + "/target", "--sarif", folder + "/target/sarif"))
                .contains("Low is not checked", "[missing-property]");
        synod(1, "check", "area/smoke.cfg", "--pin");
        synod(0, "adopt", "", "--accept-failures", "--exclude", "smoke=no");
        assertThat(manifest).hasContent(adopted);

        write("area/negative/smoke.cfg", CONFIG + "3 INVARIANT Typed");
        synod(0, "check", "area/negative", "--pin");
        JsonNode models = Json.MAPPER.readTree(manifest.toFile()).at("/modules/0/models");
        assertThat(models.findValues("invariants")).map(JsonNode::toString).containsExactly("[\"Low\"]", "[\"Low\",\"Typed\"]");
        assertThat(models.findValuesAsString("distinctStates")).as("of the passing model").containsExactly("3");
        assertThat(models.at("/1/stateDepth").asInt()).as("of the failing model").isEqualTo(4);
    }

    @Test
    void errorsAndMisleadingResultsAreNotAcceptedAsFailures() throws IOException {
        write("Tank.tla", TANK + "\nUndefined == <<TRUE>>[level + 1]\nNothing == level = 2");
        write("error.cfg", CONFIG + "2 INVARIANT Undefined");
        write("misspelt.cfg", CONFIG + "2 Capcity = 5 CHECK_DEADLOCK FALSE");
        write("stuck.cfg", CONFIG + 1);
        write("view.cfg", CONFIG + "2 VIEW Nothing CHECK_DEADLOCK FALSE");
        JsonNode report = Json.MAPPER.readTree(synod(2, "adopt", "", "--accept-failures", "--dry-run", "--json"));
        assertThat(report.findValuesAsString("status")).containsExactly("unusable", "unusable", "expected failure", "doubtful");
        assertThat(folder.resolve("manifest.json")).doesNotExist();
    }

    @Test
    void aCheckTakesTheOnlyModuleWithTheNamesAndNeverGuesses() throws IOException {
        write("Tank.tla", TANK);
        write("MCTank.tla", "EXTENDS Tank");
        write("Larger.tla", "EXTENDS Tank CONSTANT More");
        write("small.cfg", CONFIG + "2 CHECK_DEADLOCK FALSE");
        assertThat(synod(0, "check", "", "--engine", "synod", "--verbose")).contains("checked with Tank.tla");
        for (String twin : List.of(TANK, TANK + " (")) {
            write("Twin.tla", twin);
            assertThat(synod(2, "check", "")).contains("several modules with its names", "Twin.tla");
            assertThat(synod(2, "adopt", "")).contains("several modules with its names");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "'options': '-Dsynod.allow=exec' | `` | an option that a manifest can hold",
        "'options': '-simulate'          | `` | the mode simulate",
        "'invariants': 'Low'             | `` | an array",
        "`` | 'exclude': {'gone.cfg': 'old'}  | no such configuration",
        "`` | 'exclude': {'Tank.cfg': ' '}    | the reason",
        "`` | 'exclude': {'Tank.cfg': 'slow'} | both listed and excluded",
        "`` | 'library': ['gone']             | the path of a directory",
    })
    void aWrongKeyIsAnError(String ofModel, String ofManifest, String message) throws IOException {
        write("Tank.tla", TANK);
        write("Tank.cfg", CONFIG + 2);
        write("manifest.json", """
                {'sources': [], 'authors': [], 'tags': [], 'modules': [{'path': 'Tank.tla', 'features': [], 'models': [{'path': 'Tank.cfg',
                 'runtime': '00:00:01', 'mode': 'exhaustive search', 'result': 'success', 'synod': {%s}}]}], 'synod': {%s}}"""
                .formatted(ofModel, ofManifest).replace('\'', '"'));
        assertThat(synod(2, "check", "")).contains("manifest.json", message);
    }

    @ParameterizedTest
    @CsvSource({"--exclude=Tank, NAME=REASON", "--accept=Tnak, matches no configuration", "--tlc-options=-continue, a manifest can hold"})
    void aWrongOptionIsAnError(String option, String message) throws IOException {
        write("Tank.tla", TANK);
        write("Tank.cfg", CONFIG + 2);
        assertThat(synod(2, "adopt", "", option)).contains(message);
    }
}
