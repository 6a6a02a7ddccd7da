package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.shaded.jackson.databind.JsonNode;

/** A teacher makes a lab of a module and a configuration, with nothing else. */
@Tag("sweep")
class OwnLabTest {

    private static final String ROOM = """
            ---- MODULE Room ----
            EXTENDS Naturals, FiniteSets
            CONSTANTS Guest, Seats
            VARIABLE at
            Inside == {g \\in Guest : at[g] = "in"}
            Knock(g) == at[g] = "out" /\\ at' = [at EXCEPT ![g] = "door"]
            Enter(g) == at[g] = "door" /\\ Cardinality(Inside) < Seats /\\ at' = [at EXCEPT ![g] = "in"]
            Leave(g) == at[g] = "in" /\\ at' = [at EXCEPT ![g] = "out"]
            Move == \\E g \\in Guest : Knock(g) \\/ Enter(g) \\/ Leave(g)
            RoomSpec == at = [g \\in Guest |-> "out"] /\\ [][Move]_at /\\ \\A g \\in Guest : SF_at(Enter(g)) /\\ WF_at(Leave(g))
            TypeOK == at \\in [Guest -> {"out", "door", "in"}]
            Fits == Cardinality(Inside) <= Seats
            Admitted == \\A g \\in Guest : at[g] = "door" ~> at[g] = "in"
            Fair == WF_at(\\E g \\in Guest : Leave(g))
            ====
            """;
    private static final Path SPECS = Path.of("..", "..", "specs");

    @TempDir
    static Path folder;
    private static String made;

    @BeforeAll
    static void make() throws IOException {
        Files.writeString(folder.resolve("Room.cfg"),
                "SPECIFICATION RoomSpec CONSTANTS Guest = {a, b, c} Seats = 2 INVARIANTS TypeOK Fits PROPERTIES Admitted Fair");
        made = CommandRun.of(List.of("course", "make", Files.writeString(folder.resolve("Room.tla"), ROOM), "--task", "specify", "--out",
                folder.resolve("labs/room"))).ending(0);
    }

    @Test
    void eachPropertyIsGradedOrNamedInAWarning() {
        assertThat(folder.resolve("labs/room/lab.json")).content().contains("[\"TypeOK\", \"Fits\"]", "[\"Admitted\"]");
        assertThat(made).containsOnlyOnce("is not graded").contains("Fair is not graded", "describe Knock, Enter, Leave in the handout")
                .doesNotContain("may rely on", "no invariant");
    }

    @Test
    void lazySolutionsGetLessThanHalf() {
        assertThat(CommandRun.of(List.of("course", "author", folder.resolve("labs/room"), "--specs", SPECS)).ending(0))
                .contains("reference: 100 of", "Leave does nothing", "at is never updated: 0 of", "any state follows any other: 15 of")
                .doesNotContain("Warning");
    }

    @Test
    void aSolutionThatReliesOnTheModelsConstantsIsFoundOut() throws IOException {
        JsonNode grade = graded("< Seats", "< 2");

        assertThat(grade.at("/criteria/0/points")).isEqualTo(grade.at("/criteria/0/maximum"));
        assertThat(grade.at("/criteria/1/feedback/0").asString()).contains("Fits is violated");
        assertThat(grade.at("/criteria/0/feedback").toString()).containsOnlyOnce("are not graded");
    }

    @Test
    void aSolutionThatIsUnsafeOnlyWithMoreGuestsIsFoundOut() throws IOException {
        JsonNode grade = graded("< Seats", "< Seats + (IF Cardinality({h \\in Guest : at[h] = \"door\"}) > 2 THEN 1 ELSE 0)");

        assertThat(grade.at("/criteria/1/feedback/0").asString()).contains("Fits is violated");
        assertThat(grade.at("/criteria/4/feedback").toString()).contains("Seats=1");
    }

    @Test
    void theHandoutDefinesWhatThePropertiesUse() {
        assertThat(folder.resolve("labs/room/handout.md")).content().contains("Inside ==").doesNotContain("Leave(g) ==");
    }

    @Test
    void aSolutionThatStarvesOneGuestIsLimited() throws IOException {
        JsonNode grade = graded("< Seats", "< Seats /\\ g # (CHOOSE h \\in Guest : TRUE)");

        assertThat(grade.at("/criteria/2/feedback/0").asString()).contains("Admitted is violated");
        assertThat(grade.get("points").asInt()).isLessThan(50);
    }

    @Test
    void aPlusCalAlgorithmWithAModelNamedMcMakesALab(@TempDir Path other) throws IOException {
        Path module = Files.writeString(other.resolve("Sum.tla"), """
                ---- MODULE Sum ----
                \\* Workers add up their loads.
                EXTENDS Naturals, Sequences
                CONSTANTS N, Load
                ASSUME Len(Load) = N
                Worker == 1..N
                (* --algorithm Sum {
                  variable total = 0;   \\* the sum so far
                  process (worker \\in Worker) {
                    \\* Adds its load.
                    add: total := total + Load[self];
                    \\* Leaves.
                    bye: skip;
                  }
                } *)
                Counted == \\A w \\in Worker : pc[w] # "add" => total >= Load[w]
                ====
                """);
        CommandRun.of(List.of("translate", module)).ending(0);
        Files.deleteIfExists(other.resolve("Sum.cfg"));
        Files.writeString(other.resolve("MC.tla"), "---- MODULE MC ----\nEXTENDS Sum\nRising == [i \\in 1..N |-> i]\n====\n");
        Files.writeString(other.resolve("MC.cfg"), "SPECIFICATION Spec CONSTANTS N = 3 Load <- Rising INVARIANT Counted");
        Path lab = other.resolve("lab");
        assertThat(CommandRun.of(List.of("course", "make", module, "--task", "specify", "--out", lab)).ending(0)).doesNotContain("Warning");
        assertThat(lab.resolve("handout.md")).content().doesNotContain("Terminating").contains("# Specify Sum", "Workers add up",
                "`total`: the sum so far\n", "`add(self)`: Adds its load.\n", "`bye(self)`: Leaves.\n", "Worker == 1..N");
        assertThat(CommandRun.of(List.of("course", "author", lab, "--specs", SPECS)).ending(0)).contains("bye does nothing")
                .doesNotContain("cannot be evaluated", "Terminating", "Warning");
    }

    @Test
    void aSolutionThatNeverEndsIsLimitedAndAnInfiniteTypeStillGivesALazySolution(@TempDir Path other) throws IOException {
        Path module = Files.writeString(other.resolve("Ping.tla"), """
                ---- MODULE Ping ----
                EXTENDS Naturals
                VARIABLES sent, wire
                Emit == ~sent /\\ sent' = TRUE /\\ wire' = {1, 2}
                Take == \\E m \\in wire : wire' = wire \\ {m} /\\ UNCHANGED sent
                Spec == /\\ sent = FALSE
                        /\\ wire = {}
                        /\\ [][Emit \\/ Take]_<<sent, wire>>
                TypeOK == sent \\in BOOLEAN /\\ wire \\in SUBSET Nat
                Caused == wire # {} => sent
                ====
                """);
        Files.writeString(other.resolve("Ping.cfg"), "SPECIFICATION Spec INVARIANTS TypeOK Caused");
        Path lab = other.resolve("lab");
        CommandRun.of(List.of("course", "make", module, "--task", "specify", "--out", lab)).ending(0);
        assertThat(lab.resolve("handout.md")).content().contains("The algorithm ends");
        assertThat(CommandRun.of(List.of("course", "author", lab, "--specs", SPECS)).ending(0)).doesNotContain("Warning")
                .contains("no action has a guard: 45 of 100 points, fails live, refines")
                .containsPattern("take any value: [1-4]\\d of 100 points, fails properties");
    }

    private static JsonNode graded(String text, String replacement) throws IOException {
        Path submission = Files.createTempDirectory(folder, "submission");
        Files.writeString(submission.resolve("Solution.tla"), ROOM.replace("MODULE Room", "MODULE Solution").replace("RoomSpec", "Spec")
                .replace(text, replacement).replace("====", "Mapping == [at |-> at]\n===="));
        return Json.MAPPER.readTree(CommandRun.of(
                List.of("grade", submission, "--lab", "room", "--labs", folder.resolve("labs"), "--specs", SPECS, "--json")).ending(1));
    }
}
