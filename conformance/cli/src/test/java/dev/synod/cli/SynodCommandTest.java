package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.help.HelpPage;
import dev.synod.cli.options.SynodVersion;
import dev.synod.files.Json;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import synod.shaded.jackson.databind.JsonNode;

/** Runs the command line in this process, as a user would type it. */
class SynodCommandTest {

    private static final String MANIFEST = """
            {"sources": [], "authors": [], "tags": [], "modules": [
              {"path": "clock/Clock.tla", "features": [], "proof": {"runtime": "00:00:01"}, "models": [
                {"path": "clock/Clock.cfg", "runtime": "00:00:01", "mode": "exhaustive search", "result": "success",
                 "distinctStates": 12, "totalStates": 13},
                {"path": "clock/Broken.cfg", "runtime": "00:00:01", "mode": "exhaustive search",
                 "result": "safety failure", "synod": {"violates": "Morning"}},
                {"path": "clock/Long.cfg", "runtime": "00:05:00", "mode": "exhaustive search", "result": "success"}
              ]}
            ]}
            """;

    @TempDir
    private Path project;
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @BeforeEach
    void makeProject() throws IOException {
        Files.writeString(project.resolve("pom.xml"), "<project/>");
        Path clock = Files.createDirectories(project.resolve("specs/clock"));
        Files.writeString(clock.resolve("Clock.tla"), """
                ---- MODULE Clock ----
                EXTENDS Naturals
                VARIABLE hour
                Init == hour = 1
                Next == hour' = (hour % 12) + 1
                TypeOK == hour \\in 1..12
                Morning == hour < 6
                ====
                """);
        Files.writeString(clock.resolve("Clock.cfg"), "INIT Init\nNEXT Next\nINVARIANT TypeOK\n");
        Files.writeString(clock.resolve("Broken.cfg"), "INIT Init\nNEXT Next\nINVARIANT Morning\n");
        Files.writeString(clock.resolve("Long.cfg"), "INIT Init\nNEXT Next\nINVARIANT TypeOK\n");
        Files.writeString(clock.resolve("manifest.json"), MANIFEST);
        Path traces = Files.createDirectories(project.resolve("traces/clock"));
        Files.writeString(traces.resolve("good.ndjson"), "");
    }

    private int synod(String... arguments) {
        return CommandRun.of(out, err, List.of(arguments)).status();
    }

    private String specs() {
        return project.resolve("specs").toString();
    }

    /** A command that stands alone, so that it starts sooner, is the one that stands among the others. */
    @Tag("sweep")
    @Test
    void aCommandAloneIsTheSame() {
        CommandLine all = Main.commandLine();
        all.getSubcommands().forEach((name, command) -> assertThat(
                HelpPage.lines(Main.commandLine(name).getSubcommands().get(name).getCommandSpec(), 80))
                .isEqualTo(HelpPage.lines(command.getCommandSpec(), 80)));
        assertThat(Main.commandLine("replay").getSubcommands()).hasSize(1);
        assertThat(Main.commandLine("reply").getSubcommands()).hasSameSizeAs(all.getSubcommands());
    }

    @Tag("sweep")
    @Test
    void checkTellsEveryModelAndWritesNothingIntoTheSources() throws IOException {
        assertThat(synod("check", specs())).isZero();
        assertThat(out.toString()).contains("clock/Clock").contains("safety failure: Morning")
                .contains("skipped: deep").contains("3 models: 2 ok, 1 skipped");
        try (var files = Files.list(project.resolve("specs/clock"))) {
            assertThat(files).hasSize(5);
        }
        assertThat(project.resolve("target/synod/results")).isNotEmptyDirectory();

        assertThat(synod("check", specs())).isZero();
        assertThat(out.toString()).contains("(2 up to date)");
    }

    @Tag("sweep")
    @Test
    void unexpectedResultExitsWith1AndTellsTheStory() throws IOException {
        Files.writeString(project.resolve("specs/clock/manifest.json"), MANIFEST.replace("12,", "11,"));
        Path junit = project.resolve("junit");
        Path sarif = project.resolve("clock.sarif");
        assertThat(synod("check", specs(), "--model", "Clock", "--junit-dir", junit.toString(), "--sarif",
                sarif.toString())).isEqualTo(1);
        assertThat(out.toString()).contains("clock/Clock: distinctStates is pinned at 11, found 12", "--pin")
                .contains("rerun     synod check").contains("--model clock/Clock --rerun");
        assertThat(junit.resolve("TEST-synod.clock.xml")).content().contains("<failure");
        assertThat(sarif).content().contains("\"ruleId\" : \"pinned-figure\"").contains("specs/clock/manifest.json");
    }

    @Tag("sweep")
    @Test
    void jsonIsAllThereIsOnStandardOutput() throws IOException {
        assertThat(synod("check", specs(), "--model", "clock/Broken", "--json")).isZero();
        JsonNode json = Json.MAPPER.readTree(out.toString());
        assertThat(json.get("models")).hasSize(1);
        assertThat(json.get("models").get(0).get("verdict").asString()).isEqualTo("AS_EXPECTED");
        assertThat(json.get("models").get(0).get("behaviour")).hasSize(6);
        assertThat(err.toString()).isEmpty();
    }

    @Tag("sweep")
    @Test
    void aRunWithoutAnyModelIsUndecided() {
        assertThat(synod("check", specs(), "--model", "Long")).isEqualTo(3);
        assertThat(synod("check", specs(), "--model", "Long", "--deep")).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
            "check SPECS --model Absent      | no model of that name",
            "check SPECS/nowhere             | no such file or directory",
            "check SPECS --workers 0         | 0",
            "check SPECS --workers many      | Invalid value for option '--workers'",
            "check SPECS --timeout soon      | a time such as 90s, 5m or 2h",
            "check SPECS --tla2tools none    | no such file",
            "check SPECS --library none      | the library path",
            "check SPECS --unknown           | Unknown option",
            "list --specs SPECS/nowhere      | no such directory",
            "frobnicate                      | frobnicate",
            "''                              | a command is missing",
    })
    void unusableInputExitsWith2AndWithoutStackTrace(String command, String message) {
        String[] arguments = command.isBlank() ? new String[0] : command.replace("SPECS", specs()).strip().split(" +");
        assertThat(synod(arguments)).isEqualTo(2);
        assertThat(err + out.toString()).contains(message).doesNotContain("\tat ");
    }

    /** The options stand on a page of their own, and not between the mistake and the prompt. */
    @Test
    void aWrongOptionIsReportedInFewLines() {
        assertThat(synod("replay", "--minimize", "x.ndjson")).isEqualTo(2);
        assertThat(err.toString().lines()).hasSizeLessThan(5).first().asString().contains("Unknown option: '--minimize'");
        assertThat(err.toString()).contains("synod replay --help");
    }

    @Test
    void withoutACommandItNamesThem() {
        assertThat(synod()).isEqualTo(2);
        assertThat(err.toString().lines()).hasSizeLessThan(5).first().asString().contains("a command is missing", "check", "replay", "new");
    }

    @Test
    void theVersionTellsThatOfTlcToo() {
        assertThat(synod("--version")).isZero();
        assertThat(out.toString()).startsWith("synod ").containsPattern("TLC \\d+\\.\\d+").contains("Java " + Runtime.version());
        assertThat(SynodVersion.class.getResource("build.properties")).as("the commit, beside the class that reads it").isNotNull();
    }

    @Test
    void shellsCanCompleteCommands() {
        assertThat(synod("generate-completion")).isZero();
        assertThat(out.toString()).contains("complete -F", "--coverage-threshold");
    }

    @Tag("sweep")
    @Test
    void modulesAreParsedAndTranslated() throws IOException {
        assertThat(synod("parse", specs())).isZero();
        assertThat(out.toString()).contains("Clock.tla: ok", "1 module: 1 ok");
        Path module = project.resolve("specs/Wrong.tla");
        Files.writeString(module, "---- MODULE Wrong ----\nInit == x = 1\n====\n");
        assertThat(synod("parse", module.toString())).isEqualTo(1);
        assertThat(out.toString()).contains("WRONG", "at        Wrong.tla:2:9", "rerun     synod parse ");
        assertThat(synod("translate", module.toString())).isZero();
        assertThat(out.toString()).contains("1 module: 1 nothing to do");
        assertThat(synod("parse", specs(), "--module", "Absent")).isEqualTo(2);
    }

    @Tag("sweep")
    @Test
    void syntaxErrorExitsWith2() throws IOException {
        Files.writeString(project.resolve("specs/clock/Clock.tla"), "---- MODULE Clock ----\nInit == )\n====\n");
        assertThat(synod("check", specs(), "--model", "Clock")).isEqualTo(2);
        assertThat(out.toString()).contains("at        Clock.tla:2:9");
    }

    @Tag("sweep")
    @Test
    void aChangedCountHidesTheExpectedCounterexampleAndComesAfterAViolation() throws IOException {
        Path manifest = project.resolve("specs/clock/manifest.json");
        assertThat(CommandRun.of("check", specs(), "--model", "Broken").ending(0))
                .contains("  ok, fails as expected", "clock/Broken: search finished");

        Files.writeString(manifest, MANIFEST.replace("\"safety failure\",", "\"safety failure\", \"distinctStates\": 5,"));
        assertThat(CommandRun.of("check", specs(), "--model", "Broken").ending(1))
                .contains("distinctStates is pinned at 5, found 6", "fails as expected: Morning", "--pin").doesNotContain("hour");

        Files.writeString(project.resolve("specs/clock/Long.cfg"), "INIT Init NEXT Next INVARIANT Morning");
        assertThat(CommandRun.of("check", specs(), "--model", "Broken", "--model", "Long", "--deep").ending(1))
                .containsSubsequence("clock/Long: expected success", "hour = 6", "clock/Broken: distinctStates is pinned")
                .containsOnlyOnce("Morning is false").doesNotContain("--pin");
    }

    @Test
    void listTellsWhatEveryAlgorithmHas() throws IOException {
        String traces = project.resolve("traces").toString();
        assertThat(synod("list", "--specs", specs(), "--traces", traces)).isZero();
        assertThat(out.toString().lines()).as("a terminal's width").allMatch(line -> line.length() <= 80);
        assertThat(out.toString()).containsPattern("clock +\\d +2 +1 +1 +- +0 +1 +yes");

        out.getBuffer().setLength(0);
        assertThat(synod("list", "--specs", specs(), "--traces", traces, "--json")).isZero();
        JsonNode json = Json.MAPPER.readTree(out.toString());
        assertThat(json.get(0).get("name").asString()).isEqualTo("clock");
        assertThat(json.get(0).get("deep").asInt()).isEqualTo(1);
    }

    @Test
    @Tag("sweep")
    void pinningThatSucceedsReportsNoFailure() throws IOException {
        Files.writeString(project.resolve("specs/clock/manifest.json"),
                MANIFEST.replace("\"safety failure\",", "\"safety failure\", \"distinctStates\": 5,"));
        assertThat(synod("check", specs(), "--model", "Broken", "--pin")).isZero();
        assertThat(out + " " + err).contains("distinctStates 6 instead of 5").doesNotContain("FAILED");
    }

    @Test
    @Tag("sweep")
    void theAdvisedPinningFindsADeepModel() throws IOException {
        Files.writeString(project.resolve("specs/clock/manifest.json"),
                MANIFEST.replace("\"00:05:00\",", "\"00:05:00\", \"distinctStates\": 5,"));
        String[] check = {"check", specs(), "--model", "Long", "--deep", "--engine", "synod"};
        assertThat(synod(check)).isOne();
        String advice = (out + "\n" + err).lines().filter(line -> line.contains("--pin")).findFirst().orElseThrow();

        assertThat(synod(advice.replaceFirst(".* with synod ", "").split(" "))).isZero();

        assertThat(synod(check)).isZero();
    }
}
