package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.source.SpecFolders;
import dev.synod.web.step.Session;
import dev.synod.web.step.StepTarget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.JsonNodeFactory;

/** The commands that answer an exercise lead to a run that shows the answer. */
@NullMarked
@Tag("sweep")
class ExamAnswersTest {
    private static final Path SPECS = Release.PROJECT.resolve("specs");

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ricart-agrawala  | 2 | duplication=0.1 | violated: MutualExclusion, first by event 34
            ricart-agrawala  | 1 | loss=0.1        | stuck: after 29 events
            chandy-lamport   | 1 | loss=0.3        | stuck: after
            """)
    void aFaultOutsideTheModelShowsItsHarm(String algorithm, int seed, String faults, String harm) {
        Path trace = folder.resolve("run.ndjson");

        assertThat(CommandRun.of(List.of("run", algorithm, "--faults", faults, "--seed", seed, "--out", trace))
                .ending(1)).contains("outside the system model", harm);
        assertThat(CommandRun.of(List.of("replay", trace, "--specs", SPECS)).status()).isIn(1, 3);
    }

    @Test
    void duplicatedMoneyViolatesConservationAndTheStepperOpensAtAViolation() {
        Path trace = folder.resolve("run.ndjson");
        String said = CommandRun.of(List.of("run", "chandy-lamport", "--faults", "duplication=0.2", "--seed", 2,
                "--steps", 60, "--out", trace)).ending(1);
        StepTarget target = StepTarget.of(trace.toString(), new StepTarget.Options(null, null, null,
                new SpecFolders(List.of(SPECS)), List.of(), List.of(), null, Map.of(), null));
        JsonNode view = new Session(target).execute(JsonNodeFactory.instance.objectNode().put("command", "view")).get("view");

        assertThat(said).contains("violated: Conservation").doesNotContain("not evaluated", "never occurred");
        String invariant = view.at("/trace/failures/0/text").asString().split(" ")[0];
        assertThat(said).contains("violated: " + invariant + ", first by event " + view.get("step") + ",");
    }

    @ParameterizedTest
    @CsvSource({"20, 0, not violated in this run", "400, 3, unknown: this run does not decide"})
    void clocksAreJudgedAsFarAsTheirHistoryCanBeEvaluated(int steps, int status, String verdict) {
        assertThat(CommandRun.of(List.of("run", "lamport-clock", "--faults", "duplication=0.3", "--seed", 1,
                "--option", "events=1000", "--steps", steps, "--out", folder.resolve("run.ndjson"))).ending(status))
                .containsPattern(verdict + ".* ClockCondition");
    }

    @ParameterizedTest
    @CsvSource({"causal-broadcast, Delivery", "alpha-synchronizer, PulsesGoOn"})
    void aRunThatMayWaitForALostMessageIsUnknown(String algorithm, String property) {
        assertThat(CommandRun.of(List.of("run", algorithm, "--faults", "loss=0.1", "--seed", 3,
                "--out", folder.resolve("run.ndjson"))).ending(3)).containsPattern("does not decide.* " + property);
    }

    @Test
    void aTraceOutsideTheModelIsUnknownEvenIfNoFaultStruck() {
        Path trace = folder.resolve("run.ndjson");
        List<Object> run = List.of("run", "chang-roberts", "--faults", "loss=0.000001", "--seed", 1, "--out", trace);

        assertThat(CommandRun.of(run).ending(0)).contains("not violated in this run", "never occurred: loss")
                .doesNotContain("stuck");
        assertThat(CommandRun.of(List.of("replay", trace, "--specs", SPECS)).ending(3)).contains("system model");

        Path logs = folder.resolve("logs");
        CommandRun.of(List.of("run", "ricart-agrawala", "--faults", "loss=0.5", "--seed", 1, "--steps", 4, "--split", logs));
        assertThat(CommandRun.of(List.of("replay", "--merge", logs, "--specs", SPECS)).ending(3)).contains("system model");
    }

    @Test
    void aSelectedModelThatFailsAsExpectedPrintsTheCommandForItsRunEachTime() throws IOException {
        Files.writeString(folder.resolve("Up.tla"), """
                ---- MODULE Up ----
                EXTENDS Naturals
                VARIABLE n
                Spec == n = 0 /\\ [][n < 3 /\\ n' = n + 1]_n
                Small == n < 2
                ====
                """);
        Files.writeString(folder.resolve("Up.cfg"), "SPECIFICATION Spec INVARIANT Small");
        CommandRun.of(List.of("adopt", folder, "--accept-failures")).ending(0);

        for (int time = 0; time < 2; time++) {
            assertThat(CommandRun.of(List.of("check", folder, "--model", "Up")).ending(0))
                    .contains("fails as expected", "open it: synod step ");
        }
    }
}
