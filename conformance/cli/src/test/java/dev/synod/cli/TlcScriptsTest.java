package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import synod.shaded.jackson.databind.JsonNode;

/** {@code synod tlc} under scripts and editors that were written for current TLC. */
class TlcScriptsTest {
    private static final String MODULE = """
            ---- MODULE M ----
            EXTENDS Naturals, TLC
            VARIABLE x
            Init == x = 0
            Up == x' = (x + 1) % 3
            Once == x = 0 /\\ x' = 1
            Checked == Assert(x = 0, "moved") /\\ x' = 1
            Undefined == x' = <<1>>[x + 1]
            Unfair == Init /\\ [][Up]_x
            Spec == Unfair /\\ WF_x(Up)
            Low == x < 2
            High == x > 0
            Grows == [][x' > x]_x
            Moves == <>High
            Stays == <>[]High
            Endless == x' = x + 1
            Brief == TLCGet("duration") < 3
            ====
            """;

    @TempDir
    private Path folder;

    record Case(String config, int status, String message) {}

    static List<Case> cases() {
        return List.of(new Case("SPECIFICATION Spec", 0, "No error has been found"),
                new Case("SPECIFICATION Spec INVARIANT Low", 12, "Error: Invariant Low is violated."),
                new Case("SPECIFICATION Spec INVARIANT High", 12, "Error: Invariant High is violated by the initial state:"),
                new Case("SPECIFICATION Spec PROPERTY Grows", 13, "Error: Action property Grows is violated."),
                new Case("SPECIFICATION Spec PROPERTY Stays", 13, "Back to state 1: <Up line 5, col 7 to line 5, col 22 of module M>"),
                new Case("SPECIFICATION Unfair PROPERTY Moves", 13, "State 2: Stuttering"),
                new Case("INIT Init NEXT Once", 11, "Error: Deadlock reached."),
                new Case("INIT Init NEXT Checked", 14, "\"moved\""),
                new Case("INIT Init NEXT Undefined", 75, "State 2: <Undefined line 8"));
    }

    private CommandRun tlc(String config, Object... options) throws IOException {
        Files.writeString(folder.resolve("M.cfg"), config);
        List<Object> line = new ArrayList<>(List.of("tlc", Files.writeString(folder.resolve("M.tla"), MODULE)));
        line.addAll(List.of(options));
        return CommandRun.of(line);
    }

    @ParameterizedTest
    @MethodSource("cases")
    void theEnginePrintsTlcsMessages(Case expected) throws IOException {
        assertThat(tlc(expected.config(), "--engine", "synod").ending(expected.status())).contains(expected.message())
                .doesNotContain("Checked by TLC");
    }

    @Tag("deep")
    @ParameterizedTest
    @MethodSource("cases")
    void tlcPrintsTheSame(Case expected) throws IOException {
        assertThat(tlc(expected.config()).ending(expected.status())).contains(expected.message());
    }

    @Tag("sweep")
    @Test
    void aLongerSearchPrintsNoWarningsOfProgress() throws IOException {
        assertThat(tlc("INIT Init NEXT Endless CONSTRAINT Brief").ending(0)).contains("No error has been found")
                .doesNotContain("Warning: Progress");
    }

    @Tag("sweep")
    @Test
    void aLocalSearchListensOnNoPort() throws IOException {
        assertThat(tlc("SPECIFICATION Spec", "-Dsun.rmi.transport.tcp.logLevel=BRIEF").ending(0)).contains("create server socket")
                .doesNotContainPattern("listening on port [1-9]");
    }

    @Test
    void anEditorsArgumentsAreTaken() throws IOException {
        assertThat(tlc("SPECIFICATION Spec", "--engine", "synod", "-XX:+UseParallelGC", "-tool", "-modelcheck", "-fp", "17", "-dumptrace",
                "tlc", folder.resolve("M.tlc"), "-workers", "1", "-coverage", "1", "-noGenerateSpecTE", "-inv", "x # 1").ending(12))
                .containsSubsequence("STARTMSG 2187:0", "Parsing file", "-fp 17", "STARTMSG 2190:0", "1 distinct state generated",
                        "STARTMSG 2110:1", "STARTMSG 2217:4", "STARTMSG 2772:0", "STARTMSG 2186:0", "M.tlc was not written");
    }

    @Test
    void aLassoIsDumpedAsAGraph() throws IOException {
        Path file = folder.resolve("trace.json");
        tlc("SPECIFICATION Spec PROPERTY Stays", "--engine", "synod", "-tool", "-dumpTrace", "json", file).ending(13);

        JsonNode dump = Json.MAPPER.readTree(file.toFile()).get("counterexample");
        assertThat(dump.get("state")).hasToString("[[1,{\"x\":0}],[2,{\"x\":1}],[3,{\"x\":2}]]");
        assertThat(dump.at("/action/2/1/name").asString()).isEqualTo("Up");
        assertThat(dump.at("/action/2/2")).isEqualTo(dump.at("/state/0"));
    }

    @Tag("sweep")
    @Test
    void tlcTakesOverForAFlagThatTheEngineLacks() throws IOException {
        Path file = folder.resolve("Run.tla");
        assertThat(tlc("SPECIFICATION Spec", "--engine", "synod", "-maxSetSize", "9", "-invlevel", "2", "-dumpTrace", "tlcplain", file)
                .ending(12)).contains("Checked by TLC, because the engine does not support the option -maxSetSize");
        assertThat(file).content().contains("MODULE Run", "<<[x |-> 0], [x |-> 1]>>");
    }

    @Test
    void aMalformedFlagIsRefused() throws IOException {
        assertThat(tlc("SPECIFICATION Spec", "-dumpTrace", "xml", "out").ending(2)).contains("-dumpTrace", "xml", "json");
    }

    @Tag("sweep")
    @Test
    void anUndefinedElementFailsAsWithTlc() throws IOException {
        CommandRun run = tlc("SPECIFICATION Spec", "--engine", "synod", "-nowarning", "-inv", "\\E i \\in 0..1 : <<x>>[i] = x");

        assertThat(run.out()).contains("undefined for an element", "Error: ");
        assertThat(run.status()).isNotZero();
    }
}
