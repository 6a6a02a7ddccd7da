package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code check} makes of vacuity findings. {@code ModelVacuityTest} has their kinds. */
class VacuityCommandTest {

    private static final String DEAD = "Tank.tla:7:1: the action Spill is never taken: `level > 3` is never true [dead-action]";
    private static final String ACCEPT = "\\* synod: accept dead-action Spill: the tank is small\n";

    @TempDir
    Path folder;

    @BeforeEach
    void writeModel() throws IOException {
        Files.writeString(folder.resolve("pom.xml"), "");
        module("");
        config("Tank.cfg", 2, "");
    }

    private void module(String more) throws IOException {
        Files.writeString(folder.resolve("Tank.tla"), """
                ---- MODULE Tank ----
                EXTENDS Naturals, TLC
                CONSTANT Size
                VARIABLE level
                Init == level = 0
                Fill == level' = (level + 1) % Size
                Spill == level > 3 /\\ level' = 0
                Next == Fill \\/ Spill
                Fits == level < Size
                """ + more + "\n====\n");
    }

    private Path config(String name, int size, String more) throws IOException {
        return Files.writeString(folder.resolve(name), "INIT Init NEXT Next INVARIANT Fits CONSTANT Size = " + size + "\n" + more);
    }

    private void largeModel() throws IOException {
        Files.writeString(folder.resolve("Large.tla"), "---- MODULE Large ----\nEXTENDS Tank\n====\n");
        config("Large.cfg", 5, "");
    }

    private void manifest(String failing) throws IOException {
        Files.writeString(folder.resolve("manifest.json"), """
                {"sources": [], "authors": [], "tags": [], "modules": [{"path": "Tank.tla", "features": [], "models": [
                  {"path": "Tank.cfg", "runtime": "00:00:01", "mode": "exhaustive search", "result": "success"},
                  {"path": "%s", "runtime": "00:00:01", "mode": "exhaustive search", "result": "safety failure"}]}]}""".formatted(failing));
    }

    private CommandRun check(Object... options) {
        return CommandRun.of(Stream.concat(Stream.of("check", folder, "--engine", "synod"), Stream.of(options)).toList());
    }

    @Test
    void aCachedResultKeepsItsFindingsAndFailsAStrictCheck() throws IOException {
        assertThat(check("--no-vacuity").ending(0)).doesNotContain("Spill");
        assertThat(check().ending(0)).contains("warning: " + DEAD, "up to date");
        assertThat(check("--json").ending(0)).contains("\"id\" : \"dead-action\"", "\"line\" : 7");
        Path sarif = folder.resolve("out.sarif");
        assertThat(check("--strict", "--sarif", sarif).ending(1)).contains(DEAD, "synod: accept dead-action Spill `level > 3`: REASON",
                "--strict");
        assertThat(Json.MAPPER.readTree(sarif.toFile()).findValuesAsString("ruleId")).containsExactly("dead-action");
        check("--strict", "--no-vacuity").ending(2);
    }

    @Test
    void theAnalysisIsRecalledUnlessItsRecordIsDamaged() throws IOException {
        check().ending(0);
        try (Stream<Path> files = Files.list(folder.resolve("target/synod/vacuity"))) {
            Path record = files.findFirst().orElseThrow();
            Files.writeString(record, Files.readString(record).replace("never taken", "recalled"));
            assertThat(check().ending(0)).contains("Spill is recalled");
            Files.writeString(record, "{");
        }
        assertThat(check().ending(0)).contains(DEAD);
    }

    @Test
    void whatAnotherModelOfThePropertyExercisesCounts() throws IOException {
        check().ending(0);
        largeModel();
        assertThat(check("--strict").ending(0)).doesNotContain("Spill");
        assertThat(check("--model", "Tank").ending(0)).contains(DEAD);
    }

    @Test
    void anActionCountsOnlyForThePropertiesOfTheModelThatTakesIt() throws IOException {
        module("Natural == level >= 0\nBoth == Fits /\\ Natural");
        config("Tank.cfg", 2, "INVARIANT Natural");
        config("TankLarge.cfg", 5, "");
        assertThat(check("--strict").ending(1)).contains("Spill is never taken",
                "no passing model that takes it checks Natural [dead-action]");
        config("TankLarge.cfg", 5, "INVARIANT Both");
        check("--strict").ending(0);
    }

    @Test
    void soDoesABranch() throws IOException {
        Path own = Files.createDirectory(folder.resolve("disk"));
        Files.writeString(own.resolve("Disk.tla"), """
                ---- MODULE Disk ----
                EXTENDS Naturals
                CONSTANT Crashes
                VARIABLES saved, crashes
                Init == saved = TRUE /\\ crashes = 0
                Next == IF crashes < Crashes THEN crashes' = 1 /\\ saved' = FALSE ELSE crashes' = 2 /\\ UNCHANGED saved
                TypeOK == saved \\in BOOLEAN
                Durable == saved
                ====
                """);
        Files.writeString(own.resolve("Disk.cfg"), "INIT Init NEXT Next CONSTANT Crashes = 0 INVARIANT Durable");
        Files.writeString(own.resolve("DiskCrash.cfg"), "INIT Init NEXT Next CONSTANT Crashes = 1 INVARIANT TypeOK");
        assertThat(CommandRun.of("check", own.toString(), "--engine", "synod", "--strict").ending(1))
                .contains("no passing model that takes it checks Durable [dead-branch]");
    }

    @Test
    void aPropertyThatAModelViolatesIsNotVacuous() throws IOException {
        module("Calm == level = 3 => Size < 4 /\\ level < 3");
        config("Tank.cfg", 2, "INVARIANT Calm\n" + ACCEPT);
        config("rough.cfg", 5, "INVARIANT Calm");
        manifest("rough.cfg");
        assertThat(check("--model", "*/Tank").ending(0)).contains("`level = 3` is never true");
        check("--strict").ending(0);
    }

    @Test
    void anAcceptanceCoversOneFindingAndEndsWithIt() throws IOException {
        module("Odd == (level = 7 => Fits) /\\ (level = 8 => Fits)");
        String accept = "\\* synod: accept vacuous-condition Odd";
        config("Tank.cfg", 5, "INVARIANT Odd\n" + accept + ": too high");
        assertThat(check("--strict").ending(1)).contains("fits 2 findings", "Odd `level = 7`: REASON", "Odd `level = 8`: REASON");
        config("Tank.cfg", 5, "INVARIANT Odd\n" + accept + " `level = 7`: too high");
        assertThat(check("--strict").ending(1)).contains("`level = 8` is never true").doesNotContain("`level = 7` is never true");
        config("Tank.cfg", 5, "INVARIANT Odd\n" + accept + " `level = 7`: too high\n" + accept + " `level = 8`: higher");
        assertThat(check("--strict").ending(0)).contains("2 vacuity findings accepted");
        config("Tank.cfg", 2, "\\* synod: accept dead-action Spill `Leaky`: this tank is tight");
        assertThat(check("--strict").ending(1)).contains("[obsolete-acceptance]", DEAD);
    }

    @Test
    void anotherModuleOfTheSameNameDoesNotCount() throws IOException {
        Files.copy(folder.resolve("Tank.tla"), Files.createDirectory(folder.resolve("other")).resolve("Tank.tla"));
        config("other/Tank.cfg", 5, "");
        assertThat(check().ending(0)).contains(DEAD);
    }

    @Test
    void anActionThatAnotherConfigurationNamesIsUsed() throws IOException {
        module("Leak == level' = 9\n" + ACCEPT);
        assertThat(check("--strict").ending(1)).contains("[unused-action]");
        config("TankLeaks.cfg", 2, "Spill <- Leak");
        CommandRun.of(List.of("check", folder.resolve("Tank.cfg"), "--engine", "synod", "--strict")).ending(0);
    }

    @Test
    void onlyAFileThatSeesAnActionCanUseIt() throws IOException {
        module("Leak == level' = 9\n" + ACCEPT);
        Files.writeString(folder.resolve("Pipe.tla"), "---- MODULE Pipe ----\nCONSTANT Leak\nASSUME Leak\n====\n");
        Files.writeString(folder.resolve("Pipe.cfg"), "NEXT Leak");
        Files.writeString(folder.resolve("PipeSmall.cfg"), "CONSTANT Leak = TRUE");
        assertThat(check("--model", "Tank", "--strict").ending(1)).contains("[unused-action]");
        Files.writeString(folder.resolve("Faulty.tla"), "---- MODULE Faulty ----\nEXTENDS Tank\nAll == Next \\/ Leak\n====\n");
        check("--model", "Tank", "--strict").ending(0);
    }

    @Test
    void aModelThatMustFailExercisesActionsButNotOtherProperties() throws IOException {
        module("Rises == [][Spill => level' > level]_level\nHigh == level = 3 => Fits");
        config("Tank.cfg", 2, "INVARIANT High PROPERTY Rises");
        config("spills.cfg", 5, "INVARIANT High PROPERTY Rises");
        manifest("spills.cfg");
        assertThat(check().ending(0)).contains("`level = 3` is never true").doesNotContain("dead-action");
        assertThat(check("--strict").ending(1)).contains("up to date").doesNotContain("dead-action");
        config("Tank.cfg", 2, ACCEPT);
        check("--strict").ending(0);
    }

    @Test
    void anAcceptanceHoldsUntilItIsObsolete() throws IOException {
        Path config = config("Tank.cfg", 2, ACCEPT);
        assertThat(check("--strict").ending(0)).contains("1 vacuity finding accepted").doesNotContain("warning");
        Files.writeString(config, Files.readString(config).replace("\n", "\r\n"), StandardCharsets.UTF_16);
        assertThat(check("--strict", "--json").ending(0)).contains("accepted as dead-action: the tank is small\"");
        config("Tank.cfg", 5, ACCEPT);
        assertThat(check().ending(0)).contains("Tank.cfg:2:4: the acceptance is obsolete");
        check("--strict").ending(1);
    }

    @Tag("sweep")
    @Test
    void anAcceptanceInAModuleIsObsoleteOnceAnyModelHasAWitness() throws IOException {
        module("(* synod: accept dead-action Spill: the tank is small *)");
        check("--strict").ending(0);
        largeModel();
        assertThat(check().ending(0)).containsOnlyOnce("[obsolete-acceptance]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dead-action Spill", "dead-action Spill: ", "dead-action Spill: REASON", "dead Spill: too small"})
    void aMalformedAcceptanceAcceptsNothing(String text) throws IOException {
        config("Tank.cfg", 2, "\\* synod: accept " + text);
        assertThat(check("--strict").ending(1)).contains("[invalid-acceptance]", DEAD);
    }

    @Tag("sweep")
    @Test
    void aStrictCheckIsUndecidedWithoutACompleteAnalysis() throws IOException {
        assertThat(check("--simulate", 5, "--strict").ending(3)).contains("Spill is not taken", "2 states").doesNotContain("never");
        module("Counted == TLCSet(1, level) => level < 9");
        config("Tank.cfg", 5, "INVARIANT Counted");
        assertThat(check().ending(0)).contains("note: Tank.tla: the vacuity analysis is incomplete");
        assertThat(check("--strict").ending(3)).contains("accept vacuity-undecided Tank");
    }

    @Tag("sweep")
    @Test
    void aStrictCheckFinishesTheSearchOfALargeModel() throws IOException {
        module("Late == (level = 149999 => level > 0) /\\ (level = 150000 => level > 0)");
        config("Tank.cfg", 150_000, "INVARIANT Late");
        assertThat(check("--strict").ending(1)).contains("`level = 150000` is never true").doesNotContain("149999`");
    }

    @Test
    void theTextHasAFewLinesAndAStrictCheckHasAll() throws IOException {
        module("Many == " + IntStream.range(5, 12).mapToObj(n -> "(level = " + n + " => level > 0)").collect(Collectors.joining(" /\\ ")));
        config("Tank.cfg", 2, "INVARIANT Many");
        assertThat(check().out().lines().filter(line -> line.startsWith("warning"))).hasSize(4).last().asString().contains("5 more");
        assertThat(check("--strict").ending(1)).contains(DEAD, "level = 5", "level = 11");
    }

    @Test
    void aDeadPlusCalStepHasItsLabel() throws IOException {
        Path module = Files.writeString(folder.resolve("Tank.tla"), """
                ---- MODULE Tank ----
                EXTENDS Naturals
                CONSTANT Size
                (* --algorithm Tank {
                  variable level = 0;
                  { look: if (level > Size) {
                      drain: level := 0 } } } *)
                Fits == level < Size
                ====
                """);
        CommandRun.of(List.of("translate", module)).ending(0);
        assertThat(check().ending(0)).containsPattern("Tank.tla:6:.*`level > Size`.*label look")
                .contains("Tank.tla:7:7: the action drain is never taken", "(label drain, ").doesNotContain("Terminating");
    }
}
