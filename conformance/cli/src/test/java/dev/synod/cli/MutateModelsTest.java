package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MutateModelsTest {
    private static final String LOCK = """
            EXTENDS Naturals, FiniteSets
            VARIABLES inside, used
            vars == <<inside, used>>
            Node == 1..2
            Start == inside = {} /\\ used = FALSE
            Enter(p) == /\\ inside = {}
                        /\\ p \\notin inside
                        /\\ inside' = inside \\cup {p}
                        /\\ used' = TRUE
            Leave == inside # {} /\\ inside' = {} /\\ UNCHANGED used
            Spec == Start /\\ [][Leave \\/ \\E p \\in Node : Enter(p)]_vars /\\ SF_vars(Leave)
            Mutex == Cardinality(inside) <= 1
            NotBoth == inside # Node
            Hollow == used \\in BOOLEAN
            Freed == []<>(inside = {})""";
    private static final String CHECKS = "SPECIFICATION Spec INVARIANTS Mutex NotBoth Hollow PROPERTY Freed";
    private static final String COUNTER = "EXTENDS Integers, TLC VARIABLE x\nInit == x = 0\n";
    private static final String STEPS = "INIT Init NEXT Next CHECK_DEADLOCK FALSE ";

    @TempDir
    private Path folder;

    private void module(String name, String text) throws IOException {
        Files.writeString(folder.resolve(name + ".tla"), "---- MODULE " + name + " ----\n" + text + "\n====\n");
    }

    private void model(String text, String config) throws IOException {
        module("M", text);
        Files.writeString(folder.resolve("M.cfg"), config);
    }

    private CommandRun mutate(String... options) {
        return CommandRun.of(Stream.concat(Stream.of("mutate", folder.toString(), "--max-states", "200"), Stream.of(options))
                .toArray(String[]::new));
    }

    /** Returns the kind, status and killer of each mutant. */
    private Map<String, String> results(String... options) throws IOException {
        CommandRun run = mutate(Stream.concat(Stream.of("--json"), Stream.of(options)).toArray(String[]::new));
        Map<String, String> results = new TreeMap<>();
        Json.MAPPER.readTree(run.out()).path("mutants").forEach(row -> results.put(row.get("mutant").asString(),
                (row.get("kind").asString() + " " + row.get("status").asString() + " " + row.path("by").asString()).strip()));
        assertThat(results).as(run.all()).isNotEmpty();
        return results;
    }

    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(strings = {"EXTENDS Lock", "VARIABLES a, b INSTANCE Lock WITH inside <- a, used <- b"})
    void guardsUpdatesAndFairnessAreMutatedWhereTheyAreWritten(String wrapper) throws IOException {
        module("Lock", LOCK);
        model(wrapper, CHECKS);
        Map<String, String> results = results();
        assertThat(results).containsAllEntriesOf(Map.of(
                "Enter: drop inside = {}", "guard killed Mutex",
                "Enter: drop p \\notin inside", "guard equivalent",
                "Leave: drop inside # {}", "guard equivalent",
                "Enter: keep used", "update survived",
                "Leave: keep inside", "update killed Freed",
                "Spec: never Leave", "guard killed the deadlock check",
                "Spec: without SF_vars(Leave)", "fairness killed Freed",
                "Spec: weakly SF_vars(Leave)", "fairness survived"));
        assertThat(results.keySet()).noneMatch(key -> key.matches("(Node|Mutex):.*|.*forget.*"));
    }

    @Test
    void theReportMarksSurvivorsAndTellsHiddenPropertiesFromHollowOnes() throws IOException {
        model(LOCK, CHECKS);
        CommandRun run = mutate();
        assertThat(run.status()).isEqualTo(1);
        assertThat(run.out()).contains("   10 | /\\ used' = TRUE", "      |            ^^^^ Enter: keep used  (update; adds steps; 3 ",
                "NotBoth never fails first, but catches Enter: drop inside = {}", "Hollow catches nothing" + System.lineSeparator());
    }

    @Test
    void droppedGuardsComeFirstAndMutantsThatOnlyRemoveStepsAreSetApart() throws IOException {
        model(COUNTER + "Up == x' = 1\nDown == x = 1 /\\ x' = 2 /\\ TRUE\nNext == Down \\/ Up\nLow == x < 3", STEPS + "INVARIANT Low");
        assertThat(mutate().ending(1)).containsSubsequence("Survivors that drop a guard in", "Down: drop x = 1", "Survivors in",
                "Init: 0 to 1", "Set apart", "Next: never Down", "more would need a liveness property");
        assertThat(mutate("--only", "never Down", "--only", "2 to 3").ending(0)).contains("ok: 1 of 1 mutant killed");
        assertThat(results()).containsEntry("Next: never Down", "guard survived");
    }

    @Test
    void aMutantIsNotSetApartIfALivenessPropertyCouldHaveNoticedIt() throws IOException {
        model(LOCK, "SPECIFICATION Spec INVARIANT Mutex CHECK_DEADLOCK FALSE");
        assertThat(mutate("--only", "Enter: keep inside").out()).contains("Survivors in");
        assertThat(mutate("--only", "never \\E").out()).contains("1 set apart");
        Files.writeString(folder.resolve("MLive.cfg"), "SPECIFICATION Spec PROPERTY Freed CHECK_DEADLOCK FALSE");
        assertThat(mutate("--only", "never \\E").ending(1)).contains("1 survived");
    }

    @Test
    void aPropertyThatCatchesNothingPreventsAPlainOk() throws IOException {
        model("VARIABLE on\nInit == on = FALSE\nNext == ~on /\\ on' = TRUE\nSpec == Init /\\ [][Next]_on /\\ WF_on(Next)\n"
                + "Done == <>on\nTyped == on \\in BOOLEAN", "SPECIFICATION Spec PROPERTY Done INVARIANT Typed CHECK_DEADLOCK FALSE");
        assertThat(mutate().ending(3)).contains("UNKNOWN: 2 of 2 mutants killed", "no mutant is caught by Typed");
        assertThat(mutate("--threshold", "90").ending(0)).contains("no mutant is caught by Typed");
        Files.writeString(folder.resolve("mutants.json"), """
                {"Typed": {"kind": "explained", "why": "It is a type"}, "Done": {"kind": "explained", "why": "It was hollow"}}""");
        assertThat(mutate().ending(0)).contains("It is a type", "Done  (it catches a mutant)").doesNotContain("caught by", "no mutant of");
    }

    @Test
    void aMutantThatIsCalledEquivalentCountsOnceItsStepsDiffer() throws IOException {
        model(LOCK, CHECKS);
        Files.writeString(folder.resolve("mutants.json"), """
                {"Enter: keep used": {"kind": "equivalent", "why": "It was once"}}""");
        assertThat(mutate("--only", "keep used").ending(1)).contains("Enter: keep used  (not equivalent: it adds steps");
    }

    @Test
    void anEntryCoversTheMutantOfOneModule() throws IOException {
        model(COUNTER + "Next == x = 0 /\\ x' = x + 1 /\\ x' < 3\nLow == x < 3", STEPS + "INVARIANT Low");
        module("N", COUNTER + "Next == x = 0 /\\ x' = x + 1 /\\ x' < 3\nLow == x < 3");
        Files.copy(folder.resolve("M.cfg"), folder.resolve("N.cfg"));
        Files.writeString(folder.resolve("mutants.json"), """
                {"Next: drop x = 0": {"kind": "explained", "why": "Counting on is harmless"}}""");
        assertThat(mutate("--only", "drop").ending(1)).contains("covers only the module M", "N!Next: drop x = 0", "1 survived, 1 expl");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "Assert(x < 2, 0) | x >= 0               | Late never fails first, but catches",
        "TRUE             | <<1, 1, 1>>[x+1] = 1 | Late kills 1",
    })
    void neitherAnAssertionNorAnErrorInAnotherPropertyHidesOne(String guard, String early, String expected) throws IOException {
        model(COUNTER + "Next == x # 2 /\\ x' = x + 1 /\\ " + guard + "\nEarly == " + early + "\nLate == x < 9",
                STEPS + "INVARIANTS Early Late");
        assertThat(mutate("--only", "drop x # 2").out()).contains(expected);
    }

    @Test
    void theSameStatesWithOtherStepsAreNotEquivalent() throws IOException {
        model(COUNTER + "Next == x' = (x + 1) % 3", STEPS);
        assertThat(results("--only", "+ to -")).containsValue("update survived");
    }

    @Test
    void stepsThatAnotherActionAlsoHasChangeNothing() throws IOException {
        model(COUNTER + "Set(v) == x = 0 /\\ x' = v\nBoth(v) == Set(v) \\/ x' = 1\nNext == x' = 2 \\/ \\E v \\in {1} : Both(v)", STEPS);
        assertThat(results()).containsEntry("Set: drop x = 0", "guard equivalent").containsEntry("Both: never x' = 1", "update survived");
    }

    @Tag("sweep")
    @Test
    void aLimitOrAnErrorIsNeverAKill() throws IOException {
        model(COUNTER + "Next == x < 2 /\\ x' = x + <<1>>[1]\nSmall == x < 1000 /\\ x >= 0", STEPS + "INVARIANT Small");
        assertThat(results()).containsEntry("Next: drop x < 2", "guard undecided")
                .containsEntry("Next: 1 to 2 in <<1>>[1]", "update invalid");
        assertThat(mutate("--only", "drop").out()).contains("more than 200 states", "within the limits, which 1 mutant reached");
        assertThat(mutate("--only", "drop", "--only", "+ to -", "--threshold", "51").status()).isEqualTo(3);
        assertThat(mutate("--only", "drop", "--only", "+ to -", "--threshold", "50").status()).isZero();
    }

    @Tag("sweep")
    @Test
    void editsKeepBulletedListsAligned() throws IOException {
        model(COUNTER + """
                Next == IF /\\ x >= 0
                           /\\ x < 1 THEN \\/ /\\ x = 7
                                            /\\ x' = 7
                                         \\/ x' = 1
                        ELSE x' = 0""", STEPS);
        assertThat(results()).containsEntry("Next: drop x >= 0", "guard equivalent").doesNotContainValue("guard invalid");
    }

    @Test
    void anOverrideIsMutatedInsteadOfWhatItReplaces() throws IOException {
        model(COUNTER + "Step == x' = 5\nOther == x' \\in {1}\nNext == Step", STEPS + "CONSTANT Step <- Other");
        assertThat(results().keySet()).contains("Other: keep x").noneMatch(key -> key.startsWith("Step"));
    }

    @Test
    void anyModelOfAModuleCanKillAndASurvivorCanBeExplained() throws IOException {
        model(LOCK, "SPECIFICATION Spec INVARIANT Mutex");
        assertThat(mutate("--only", "SF_").out()).contains("no liveness property is checked", "2 survived");
        Files.writeString(folder.resolve("MLive.cfg"), "SPECIFICATION Spec PROPERTY Freed");
        Files.writeString(folder.resolve("mutants.json"), """
                {"Spec: weakly SF_vars(Leave)": {"kind": "explained", "why": "Leave stays enabled"}}""");
        CommandRun run = mutate("--only", "SF_");
        assertThat(run.out()).contains("Leave stays enabled", "ok: 1 of 1 mutant killed").doesNotContain("no mutant of");
        assertThat(run.status()).isZero();
        Files.writeString(folder.resolve("mutants.json"), """
                {"M!Spec: weakly SF_vars(Leave)": {"kind": "explained", "why": "Leave stays enabled"},
                 "Gone: keep x": {"kind": "explained", "why": "It was renamed"}}""");
        assertThat(mutate("--only", "SF_").ending(0)).containsOnlyOnce("no mutant of these models matches \"Gone: keep x\" in");
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', value = {
        "x' = 1                  | --threshold 0          | 1 | fails without any mutation (Zero)",
        "x' = RandomElement({0}) | --threshold 0          | 3 | the engine cannot check it",
        "x' =                    | --threshold 0          | 2 | INVALID",
        "x' = 0                  | --only keep            | 3 | no mutant tests the properties",
        "x' = 0                  | --only none            | 2 | no mutant whose name contains none",
        "x' = 0                  | --threshold 101        | 2 | from 0 to 100",
        "x' = 0                  | --explore              | 2 | the name of an algorithm",
        "x' = 0                  | --keep bug --only keep | 2 | no property kills",
        "x' = 0                  | --keep bug --only Init | 2 | synod adopt",
    })
    void whatCannotBeDoneIsNeverOk(String next, String options, int status, String message) throws IOException {
        model(COUNTER + "Zero == x = 0\nNext == " + next, STEPS + "INVARIANT Zero");
        CommandRun run = mutate(options.split(" "));
        assertThat(run.all()).contains(message).doesNotContain("\tat ");
        assertThat(run.status()).isEqualTo(status);
    }

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "EXTENDS Lock                                             | Enter: drop inside | false | Mutex",
        "EXTENDS Lock                                             | without SF         | false | Freed",
        "VARIABLES a, b INSTANCE Lock WITH inside <- a, used <- b | Enter: drop inside | true  | Mutex",
    })
    void aKilledMutantIsKeptAsASibling(String wrapper, String mutant, boolean copied, String property) throws IOException {
        module("Lock", LOCK);
        model(wrapper, CHECKS);
        Files.writeString(folder.resolve("pom.xml"), "");
        Files.writeString(folder.resolve("manifest.json"), """
                {"sources": [], "authors": [], "tags": [], "modules": [{"path": "M.tla", "features": [], "models": [
                  {"path": "M.cfg", "runtime": "00:00:01", "mode": "exhaustive search", "result": "success"}]}]}""");
        assertThat(mutate("--only", mutant, "--keep", "bug").all()).contains("kept as bug");
        assertThat(Files.exists(folder.resolve("Lock_bug.tla"))).isEqualTo(copied);
        assertThat(folder.resolve("siblings.json")).content().contains("\"violates\": \"" + property + '"');
        assertThat(CommandRun.of("check", folder.toString(), "--engine", "synod").out()).contains("2 ok");
        assertThat(mutate("--only", mutant, "--keep", "bug").all()).contains("which is the name of a model");
    }

    @Test
    void anEntryAppliesToAMutantThatWouldBeSetApart() throws IOException {
        model(COUNTER + "Next == x < 2 /\\ x' = x + 1\nLow == x < 3", STEPS + "INVARIANT Low");
        assertThat(mutate("--only", "keep x").ending(3)).contains("1 set apart");
        String entry = "{\"Next: keep x\": {\"kind\": \"%s\", \"why\": \"Progress is not stated\"}}";
        Files.writeString(folder.resolve("mutants.json"), entry.formatted("gap"));
        assertThat(mutate("--only", "keep x").ending(1)).contains("1 survived");
        Files.writeString(folder.resolve("mutants.json"), entry.formatted("explained"));
        assertThat(mutate("--only", "keep x").out()).contains("Progress is not stated", "1 explained");
    }
}
