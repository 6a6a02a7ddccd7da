package dev.synod.cli.lsp;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spec.editing.Sources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.shaded.jackson.databind.JsonNode;

/** The editor has the models, options, expectations and reports of {@code synod check}. */
class ModelChecksTest {
    private static final String TWO = """
            ---- MODULE Two ----
            EXTENDS Naturals
            CONSTANT N
            VARIABLE x
            Init == x = 0
            Next == x' = (x + 1) % N
            Small == x < 3
            ====
            """;
    private static final String CONFIG = "INIT Init NEXT Next INVARIANT Small CONSTANT N = ";
    private static final String SUCCESS = "'result': 'success'";

    @TempDir
    private Path root;
    private Path module;
    private TestEditor editor;
    private final Map<Path, String> written = new HashMap<>();

    @BeforeEach
    void start() throws Exception {
        module = write("spec/Two.tla", TWO);
        editor = new TestEditor(Duration.ofMinutes(5));
    }

    @AfterEach
    void nothingIsWrittenIntoTheProject() throws IOException {
        editor.close();
        try (Stream<Path> files = Files.walk(root)) {
            assertThat(files.filter(Files::isRegularFile)).containsExactlyInAnyOrderElementsOf(written.keySet());
        }
        written.forEach((file, text) -> assertThat(file).hasContent(text));
    }

    private Path write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        written.put(file, text);
        return Files.writeString(file, text);
    }

    /** Writes a manifest above the module, with one model in another folder. */
    private Path list(String value, String expectation) throws IOException {
        write("shared/Util.tla", "---- MODULE Util ----\nMost == 3\n====");
        Path config = write("models/a/b/Any.cfg", CONFIG + value);
        write("manifest.json", """
                {'sources': [], 'authors': [], 'tags': [], 'synod': {'library': ['shared']}, 'modules': [{'path': 'spec/Two.tla',
                 'features': [], 'models': [{'path': 'models/a/b/Any.cfg', 'runtime': '00:00:01', 'mode': 'exhaustive search', %s}]}]}
                """.formatted(expectation).replace('\'', '"'));
        return config;
    }

    /** Returns the severities of the module's diagnostics after an edit, once one has a pattern. */
    private List<String> severities(String text, String pattern) throws Exception {
        editor.type(module, text);
        return editor.diagnostics(module, pattern).findValuesAsString("severity");
    }

    @Test
    void everyModelThatReadsTheModuleIsChecked() throws Exception {
        write("spec/Two.cfg", CONFIG + 2);
        write("spec/models/Big.cfg", CONFIG + 5);
        write("spec/MCTwo.tla", "---- MODULE MCTwo ----\nASSUME FALSE\n====");
        write("spec/MCTwo.cfg", "");
        editor.type(module, TWO);
        assertThat(editor.diagnostics(module, "spec/Two: ok").toString())
                .contains("models/Big: expected success, found safety failure", "Small is false in state 4")
                .doesNotContain("MCTwo", "synod-overlay");
    }

    @Test
    void anExpectedViolationIsNoErrorAndItsAbsenceIsOne() throws Exception {
        Path config = list("5", "'result': 'safety failure'");
        assertThat(severities(TWO, "ok .safety failure: Small")).containsExactly("3");
        editor.type(config, CONFIG + 2);
        assertThat(editor.diagnostics(module, "expected safety failure, found success").findValuesAsString("severity"))
                .containsExactly("1");
    }

    @Test
    void aChangeOfTheManifestsOptionsTakesEffect() throws Exception {
        list("3", SUCCESS + ", 'synod': {'options': '-deadlock'}");
        assertThat(severities(TWO.replace("Next ==", "Next == x = 0 /\\"), ": ok")).containsExactly("3");
        list("3", SUCCESS);
        editor.diagnostics(module, "found deadlock");
        list("3", "'result': 'sucess'");
        assertThat(editor.diagnostics(module, "sucess").findValuesAsString("severity")).containsExactly("1");
    }

    @Test
    void pinnedCountsAreCompared() throws Exception {
        list("2", SUCCESS + ", 'distinctStates': 2, 'totalStates': 3");
        assertThat(severities(TWO, ": ok")).containsExactly("3");
        assertThat(severities(TWO.replace("% N", "% 3"), "distinctStates is pinned at 2, found 3")).containsExactly("1");
        assertThat(severities(TWO.replace("= (x + 1) % N", "\\in 0..1"), "unknown.*only TLC can confirm")).containsExactly("3");
    }

    @Test
    void aManifestListsTheLibrary() throws Exception {
        String text = TWO.replace("Naturals", "Naturals, Util").replace("< 3", "< Most");
        editor.type(module, text);
        assertThat(editor.diagnostics(module, "Util").toString()).contains("manifest.json", "synod.library")
                .doesNotContain("Unknown location");
        list("2", SUCCESS);
        editor.diagnostics(module, ": ok");
        editor.type(root.resolve("shared/Util.tla"), "---- MODULE Util ----\nMost == 1\n====");
        editor.diagnostics(module, "Small is false");
    }

    @Test
    void aModuleMayComeFromAJar(@TempDir Path other) throws Exception {
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(other.resolve("more.jar")))) {
            jar.putNextEntry(new ZipEntry("Util.tla"));
            jar.write("---- MODULE Util ----\nMost == 1\n====".getBytes(StandardCharsets.UTF_8));
        }
        write("spec/Two.cfg", CONFIG + 2);
        editor.command("tlaplus.tlaps.moduleSearchPaths.updated.lsp", other.resolve("more.jar").toString());
        assertThat(severities(TWO.replace("Naturals", "Naturals, Util").replace("< 3", "< Most"), "Small is false")).containsExactly("1");
    }

    @Test
    void aToolboxModelReadsTheUnsavedText() throws Exception {
        write("spec/Two.toolbox/Two___First.launch", """
                <launchConfiguration type="org.lamport.tla.toolbox.tool.tlc.modelCheck">
                <stringAttribute key="specName" value="Two"/>
                <stringAttribute key="modelBehaviorInit" value="Init"/><stringAttribute key="modelBehaviorNext" value="Next"/>
                <listAttribute key="modelParameterConstants"><listEntry value="N;;2;0;0"/></listAttribute>
                <listAttribute key="modelCorrectnessInvariants"><listEntry value="1Small"/></listAttribute>
                </launchConfiguration>
                """);
        assertThat(severities(TWO, "Two/First: ok")).containsExactly("3");
        editor.type(module, TWO.replace("< 3", "< 1"));
        assertThat(editor.diagnostics(module, "Small is false").at("/0/range/start/line").asInt()).isEqualTo(6);
    }

    @Test
    void aConfigurationThatTlcCannotReadDoesNotPass() throws Exception {
        write("spec/Two.cfg", CONFIG + "<<2>>");
        assertThat(severities(TWO.replace("% N", "% N[1]"), "unknown, TLC cannot read")).containsExactly("2");
    }

    @Test
    void anEvaluationErrorIsUndecidedUnlessItIsConfirmed() throws Exception {
        write("spec/Two.cfg", CONFIG + 2);
        editor.type(module, TWO.replace("% N", "% <<N>>[x + 1]"));
        JsonNode unconfirmed = editor.diagnostics(module, "result unknown.*evaluation error");
        assertThat(unconfirmed.at("/0/range/start/line").asInt()).isEqualTo(5);
        assertThat(unconfirmed.findValuesAsString("severity")).containsExactly("2");
        assertThat(severities(TWO.replace("x < 3", "<<TRUE>>[x + 1]"), "found evaluation error")).containsExactly("1");
    }

    @Test
    void aPassIsNamedWhileOtherModelsWait(@TempDir Path unpacked) throws Exception {
        write("spec/Two.cfg", CONFIG + 2);
        write("spec/TwoBig.cfg", CONFIG + 3);
        Sources sources = new Sources(unpacked);
        Job job = new Job(Inputs.of(sources, module));
        List<String> shown = new ArrayList<>();
        ModelChecks.run(job, sources, Duration.ofMinutes(1), () -> shown.add(job.models.get(0).verdict().message()));
        assertThat(shown).contains("not yet decided: spec/TwoBig\nas expected so far: spec/Two");
    }

    @Test
    void anotherProgramsConfigurationGetsNothing() throws Exception {
        Path other = write("spec/setup.cfg", "[metadata]\nname = x\n");
        Sources sources = new Sources(root.resolve("unpacked"));
        Job job = new Job(Inputs.of(sources, other));
        ModelChecks.run(job, sources, Duration.ofMinutes(1), () -> { });
        assertThat(job.findings).isEmpty();
        assertThat(job.models).isEmpty();
    }

    @Test
    void noManifestMakesTheEditorRunAProgramOrAClass() throws Exception {
        String marker = root.resolve("ran").toString().replace('\\', '/');
        list("2", SUCCESS + ", 'synod': {'options': '-Xlog:gc:file=" + marker + "'}");
        assertThat(severities(TWO, "an option that a manifest can hold")).containsExactly("1");
        // With this option, synod check hands the model to TLC.
        list("2", SUCCESS + ", 'synod': {'options': '-fp 3'}");
        assertThat(severities(TWO, "unknown, the engine does not support the option")).containsExactly("2");
        list("2", SUCCESS);
        String touch = "IOExec(<<\"touch\", \"" + marker + "\">>).exitValue = x";
        assertThat(severities(TWO.replace("Naturals", "Naturals, IOUtils").replace("x < 3", touch), "uses IOExec")).containsOnly("2");
        write("shared/Two.class", "no class");
        assertThat(severities(TWO, "a class beside modules")).contains("1");
    }
}
