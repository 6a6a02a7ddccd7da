package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import synod.shaded.jackson.databind.JsonNode;

/** The ring has one state for each node, so its count shows which value a check has used. */
@NullMarked
class ConstantOptionTest {
    private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|(\\S+)");

    @TempDir
    Path folder;

    @BeforeEach
    void write() throws IOException {
        Files.writeString(folder.resolve("pom.xml"), "");
        Files.writeString(folder.resolve("Ring.tla"), """
                ---- MODULE Ring ----
                EXTENDS Integers, FiniteSets
                CONSTANTS N, Node
                VARIABLE at
                Most == 4
                IsFast == N = "fast"
                Init == at \\in Node
                Next == at' \\in Node
                Small == at \\in Node => Cardinality(Node) <= Most
                ====
                """);
        Files.writeString(folder.resolve("Ring.cfg"), "CONSTANTS N = 2 Node = {a, b}\nINIT Init NEXT Next INVARIANT Small\n");
    }

    private CommandRun check(String constants, String... options) {
        List<Object> arguments = new ArrayList<>(List.of("check", folder, "--constant", constants));
        arguments.addAll(List.of(options));
        return CommandRun.of(arguments);
    }

    private static List<Integer> counts(CommandRun run) throws IOException {
        JsonNode report = Json.MAPPER.readTree(run.out());
        assertThat(run.status()).as(run.all()).isZero();
        return report.findValues("distinct").stream().map(JsonNode::asInt).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            N=3; Node=1..N             | 3
            Node = {x, y, z}           | 3
            Node={N, 2}                | 1
            Node={-1, 0} \\cup {N}     | 3
            Node={"a;b", "c"}          | 2
            N={p, q}; Node=N \\X {p}   | 2
            Most=5; Node <- 1..Most    | 5
            """)
    void aValueMeansWhatItMeansInTheModule(String constants, int states) throws IOException {
        assertThat(counts(check(constants, "--engine", "synod", "--json"))).containsOnly(states);
    }

    /** The configuration reaches Node through the definition Nodes, which is given a value in half of the cases. */
    @ParameterizedTest
    @Tag("sweep")
    @CsvSource(delimiter = '|', textBlock = """
            Node=1..3            | 3
            Node={<<1>>, <<2>>}  | 2
            Node={1..2}          | 1
            Node={(1), 2, 3, 4}  | 4
            Nodes=1..3           | 3
            Nodes={x, y, z}      | 3
            Nodes={N} \\cup {7}  | 2
            N=4; Nodes=1..N      | 4
            """)
    void bothCheckersTakeAnyExpression(String constants, int states) throws IOException {
        Path module = folder.resolve("Ring.tla");
        Files.writeString(module, Files.readString(module).replace("Most == 4", "Most == 4 Nodes == {0}"));
        Files.writeString(folder.resolve("Ring.cfg"), "CONSTANTS N = 2 Node <- Nodes\nINIT Init NEXT Next INVARIANT Small\n");

        assertThat(counts(check(constants, "--json"))).containsOnly(states);
        assertThat(counts(check(constants, "--engine", "synod", "--json"))).containsOnly(states);
    }

    @Test
    @Tag("sweep")
    void eachCombinationIsAModelWithItsOwnCachedResult() throws IOException {
        assertThat(check("N=1,3; Node=1..N").ending(0)).contains("Ring[N=1, Node=1..N]", "Ring[N=3, Node=1..N]", "2 models: 2 ok");
        CommandRun again = check("N=3", "--constant", "N=4", "--constant", "Node=1..N", "--json");

        assertThat(counts(again)).containsExactly(3, 4);
        JsonNode report = Json.MAPPER.readTree(again.out());
        assertThat(report.path("models")).extracting(model -> model.at("/constants/N").asString() + " " + model.get("upToDate"))
                .containsExactly("3 true", "4 false");
    }

    @Test
    @Tag("sweep")
    void theCommandsOfAFailureRepeatItsValues() {
        String output = check("N=4,5; Node=1..N", "--invariant", "at < 9", "--counterexamples", folder.resolve("out").toString()).ending(1);

        assertThat(output).contains("1 ok, 1 FAILED", "Small is false");
        assertThat(printed(output, "check").ending(1)).contains("1 model: 1 FAILED", "Ring[N=5, Node=1..N]");
        assertThat(printed(output, "replay").all()).contains("Small").doesNotContain("expected");
    }

    private static CommandRun printed(String output, String command) {
        String line = output.substring(output.lastIndexOf("synod " + command) + "synod ".length()).lines().findFirst().orElseThrow();
        return CommandRun.of(WORD.matcher(line).results().map(word -> word.group(word.group(1) == null ? 2 : 1)).toList());
    }

    @Test
    void aManifestsCountsHoldOnlyForItsOwnValues() throws IOException {
        Files.writeString(folder.resolve("manifest.json"), """
                {"sources": [], "authors": [], "tags": [], "modules": [{"path": "Ring.tla", "features": [], "models": [{"path": "Ring.cfg",
                 "runtime": "00:00:01", "mode": "exhaustive search", "result": "success", "distinctStates": 2, "totalStates": 6}]}]}
                """);
        assertThat(counts(check("Node=1..3", "--engine", "synod", "--json"))).containsOnly(3);
        assertThat(check("N=3", "--pin").ending(2)).contains("--constant");
    }

    @Test
    void anExcludedModelDoesNotHideAMisspeltName() throws IOException {
        Files.copy(folder.resolve("Ring.cfg"), folder.resolve("RingBig.cfg"));
        Files.writeString(folder.resolve("manifest.json"), """
                {"synod": {"exclude": {"RingBig.cfg": "large"}}, "sources": [], "authors": [], "tags": [], "modules": [{"path": "Ring.tla",
                 "features": [], "models": [{"path": "Ring.cfg", "runtime": "00:00:01", "mode": "exhaustive search",
                 "result": "success"}]}]}
                """);
        assertThat(check("Nodes=1..9", "--engine", "synod").ending(2)).contains("Nodes, which is not a constant");
    }

    @Test
    void aValueThatTheConfigurationWouldOverrideIsRefused() throws IOException {
        Files.writeString(folder.resolve("Ring.cfg"), "CONSTANTS N = 2 Node = {a} Most <- [Ring]N INIT Init NEXT Next");
        assertThat(check("Most=0").ending(2)).contains("replaces in the module Ring");
    }

    @Test
    @Tag("sweep")
    void tlcTakesNegativeNumbersAndEscapesAsTheModuleDoes() {
        assertThat(check("N=-1; Node={\"a\\\\\"}", "--invariant", "N + 1 = 0 /\\ at = \"a\\\\\"").ending(0)).contains("1 ok");
    }

    @Test
    void anAcceptanceHoldsForAllValuesAndIsNotObsoleteForOthers() throws IOException {
        Path module = folder.resolve("Ring.tla");
        Files.writeString(module, Files.readString(module).replace("at' \\in Node", "at' \\in [<<Node>> EXCEPT ![N] = Node][1]"));
        String acceptance = "\\* synod: accept except-outside-domain Next `[<<Node>> EXCEPT ![N] = Node]`: ";
        assertThat(check("N=1+1", "--engine", "synod").ending(3)).contains(acceptance);

        Files.writeString(folder.resolve("Ring.cfg"), acceptance + "it is meant\n", StandardOpenOption.APPEND);
        assertThat(check("N=1,2; N=1+1", "--engine", "synod").ending(0)).contains("3 ok").doesNotContain("obsolete");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            N=true     | write TRUE
            N=fast     | the string "fast"
            N={fast}   | the string "fast"
            Nodes=1..3 | Nodes, which is not a constant
            N          | NAME=EXPRESSION
            N=         | NAME=EXPRESSION
            Node=1..M  | M
            Node={at}  | Node
            at=1       | at
            """)
    void aWrongAssignmentIsRefused(String constants, String message) {
        assertThat(check(constants, "--engine", "synod").ending(2)).contains(message);
    }
}
