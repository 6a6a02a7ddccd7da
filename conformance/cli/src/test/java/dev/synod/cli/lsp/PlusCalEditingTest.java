package dev.synod.cli.lsp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spec.pluscal.PlusCalModule;
import dev.synod.spec.pluscal.Renewal;
import dev.synod.spec.pluscal.TranslationAcceptance;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import synod.shaded.jackson.databind.JsonNode;

@Tag("sweep")
class PlusCalEditingTest {
    static final String COUNTER = """
            ---- MODULE Counter ----
            EXTENDS Integers
            (* --algorithm counter
            variables count = 0;
            define
              Correct == (\\A t \\in 1..2 : pc[t] = "Done") => count = 2
            end define;
            process thread \\in 1..2
            variables tmp = 0;
            begin
              Get: tmp := count;
              Inc: count := tmp + 1;
            end process;
            end algorithm; *)
            Small == count < 3
            ====
            """;
    static final String CONFIG = "SPECIFICATION Spec INVARIANT Correct Small\n";
    static final String TRANSLATED = Renewal.of(PlusCalModule.of(COUNTER).orElseThrow()).orElseThrow().text();

    @TempDir
    private Path folder;
    private Path module;
    private TestEditor editor;

    @BeforeEach
    void open() throws Exception {
        module = Files.writeString(folder.resolve("Counter.tla"), TRANSLATED);
        Files.writeString(folder.resolve("Counter.cfg"), CONFIG);
        editor = new TestEditor(Duration.ofMinutes(1));
    }

    @AfterEach
    void close() throws IOException {
        editor.close();
    }

    private JsonNode diagnostic(String text, String code) throws Exception {
        editor.type(module, text);
        return editor.diagnostics(module, "\"code\":\"" + code).findParents("code").stream()
                .filter(each -> each.get("code").asString().equals(code)).findFirst().orElseThrow();
    }

    private static int line(JsonNode marked) {
        return marked.at("/range/start/line").asInt() + 1;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aViolationAndItsStepsAreInTheAlgorithm(boolean translated) throws Exception {
        JsonNode violation = diagnostic(translated ? TRANSLATED : COUNTER, "counterexample");
        assertThat(line(violation)).isEqualTo(6);
        assertThat(violation.get("relatedInformation")).map(step -> line(step.get("location"))).endsWith(11, 11, 12, 12);
        assertThat(violation.at("/relatedInformation/4/message").asString()).contains("Inc(self = ", "process thread");
        assertThat(editor.command("synod.step", TestEditor.id(module)).path("result").asString()).startsWith("http");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            tmp + 1   | cuont + 1           | semantic-error | 12
            tmp + 1   | tmp +               | syntax-error   | 12
            tmp + 1   | "one                | syntax-error   | 12
            tmp + 1   | 1; await tmp > 5    | counterexample | 12
            := count; | := count            | syntax-error   | 11
            Get:      | ''                  | syntax-error   | 11
            count < 3 | cuont < 3           | semantic-error | 15
            tmp + 1   | 2; if tmp = 7 then Dead: skip end if | dead-action | 12
            """)
    void aSlipIsMarkedOnItsLine(String old, String now, String code, int line) throws Exception {
        assertThat(line(diagnostic(COUNTER.replace(old, now), code))).isEqualTo(line);
    }

    @Test
    void linesAfterTheTranslationAreThoseOfTheBuffer() throws Exception {
        JsonNode violation = diagnostic(COUNTER.replace("count < 3", "count < 1"), "counterexample");
        assertThat(line(violation)).isEqualTo(15);
        assertThat(violation.get("message").asString()).contains("Counter.tla:15:10");
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void aPassSaysThatTheBuildFailsUntilTheActionIsApplied(String lineEnd) throws Exception {
        String edited = TRANSLATED.replace("tmp + 1", "count + 1").replace("\n", lineEnd);
        assertThat(diagnostic(edited, "checker-note").get("message").asString()).contains("passes", "the build fails");
        assertThat(editor.all()).filteredOn(each -> each.get("code").asString().equals("stale-translation")).hasSize(1);
        JsonNode edit = editor.ask("codeAction", module, 11, 0).findParent("newText");
        List<String> lines = List.of(edited.split("(?<=\n)"));
        String written = String.join("", lines.subList(0, line(edit) - 1)) + edit.get("newText").asString()
                + String.join("", lines.subList(edit.at("/range/end/line").asInt(), lines.size()));
        assertThat(written.replace(lineEnd, "")).doesNotContain("\n");
        assertThat(diagnostic(written, "checker-note").get("message").asString()).contains("Counter: ok", "checked: Correct, Small");
        assertThat(editor.all()).hasSize(1);
        assertThat(module).hasContent(TRANSLATED);
    }

    @Test
    void anEditOfTheAlgorithmEndsAnAcceptance() throws Exception {
        String comment = TranslationAcceptance.template(PlusCalModule.of(TRANSLATED).orElseThrow()).replace("REASON", "by hand");
        Files.writeString(folder.resolve("Counter.cfg"), CONFIG + comment);
        String edited = TRANSLATED.replace("tmp[self] + 1", "count + 1");
        assertThat(diagnostic(edited, "checker-note").toString()).contains("Counter: ok");
        JsonNode expired = diagnostic(edited.replace("tmp + 1", "tmp + 2"), "stale-translation");
        assertThat(expired.toString()).contains("algorithm has changed", "\"severity\":1");
        assertThat(editor.ask("codeAction", module, 2, 0)).isEmpty();
    }

    @Test
    void aToolboxModelGetsTheFreshTranslation() throws Exception {
        Files.delete(folder.resolve("Counter.cfg"));
        Files.writeString(Files.createDirectory(folder.resolve("Counter.toolbox")).resolve("Counter___First.launch"), """
                <launchConfiguration type="org.lamport.tla.toolbox.tool.tlc.modelCheck">
                <stringAttribute key="specName" value="Counter"/>
                <stringAttribute key="modelBehaviorInit" value="Init"/><stringAttribute key="modelBehaviorNext" value="Next"/>
                <listAttribute key="modelCorrectnessInvariants"><listEntry value="1Correct"/></listAttribute>
                </launchConfiguration>
                """);
        assertThat(line(diagnostic(TRANSLATED.replace("tmp + 1", "tmp + 3"), "counterexample"))).isEqualTo(6);
    }

    @Test
    void anEditOfFairnessIsChecked() throws Exception {
        Files.writeString(folder.resolve("Counter.cfg"), "SPECIFICATION Spec PROPERTY Termination");
        assertThat(diagnostic(TRANSLATED, "counterexample").get("message").asString()).contains("`fair process`");
        assertThat(diagnostic(TRANSLATED.replace("\nprocess", "\nfair process"), "checker-note").toString()).contains("the build fails");
    }

    @Test
    void anAcceptedTranslationIsCheckedAsWrittenAndNotOverwritten() throws Exception {
        Files.writeString(folder.resolve("Counter.cfg"), CONFIG + "\\* synod: accept stale-translation: Inc is made atomic");
        assertThat(diagnostic(TRANSLATED.replace("tmp[self] + 1", "count + 1"), "checker-note").toString()).contains("Counter: ok");
        assertThat(editor.all()).map(each -> each.get("code").asString()).containsExactlyInAnyOrder("checker-note", "edited-translation");
        assertThat(editor.ask("codeAction", module, 2, 0)).isEmpty();
    }
}
