package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.audit.mutation.EarlierFindings;
import dev.synod.audit.mutation.SpecMutant;
import dev.synod.audit.mutation.SpecMutants;
import dev.synod.files.Json;
import dev.synod.junit.model.ModelDriver;
import dev.synod.junit.model.ModelTest;
import dev.synod.spec.checks.ModuleChecks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.ObjectMapper;

/** What loading gives the tools besides the ids of {@link EveryEntryPointTest}. */
class LoadingTest {
    private static final ObjectMapper JSON = Json.MAPPER;

    @TempDir
    private Path folder;

    @BeforeEach
    void writeGate() throws IOException {
        Fault.all().get(0).write(folder, folder.resolve("library"));
    }

    private void edit(String file, String old, String text) throws IOException {
        Files.writeString(folder.resolve(file), Files.readString(folder.resolve(file)).replace(old, text));
    }

    private CommandRun synod(String line) {
        return CommandRun.of(Stream.of(line.split(" ")).map(word -> word.startsWith("@") ? folder.resolve(word.substring(1)) : word)
                .toList());
    }

    @Test
    void aFalseAssumptionNamesTheOriginOfEachConstant() throws IOException {
        edit("Extra.tla", "====", "CONSTANTS A, B, C\nASSUME A = B\n====");
        edit("Gate.cfg", "Spec", "Spec\nCONSTANTS A = 1 C = 3");

        assertThat(synod("linearize @history.json --spec @Gate.tla --null B").ending(2)).contains("Gate.cfg:2:11, B in --null")
                .doesNotContain("header", "C in");
    }

    @Test
    void everyFormatHasTheFindingsAlsoOfACachedResult() throws IOException {
        edit("Gate.cfg", "Spec", "Spec\nINVARIANT Sure");
        for (boolean cached : List.of(false, true)) {
            JsonNode model = JSON.readTree(synod("check @Gate.tla --engine synod --json --sarif @out.sarif --junit-dir @xml").out())
                    .at("/models/0");

            assertThat(model.get("upToDate").asBoolean()).isEqualTo(cached);
            assertThat(model.at("/findings/0").toString()).contains("\"id\":\"constant-property\"", "\"line\":2", "\"remedy\":\"State");
            assertThat(JSON.readTree(folder.resolve("out.sarif").toFile()).at("/runs/0/results/0").toString())
                    .contains("constant-property", "error", "Gate.cfg", "\"startLine\":2");
            assertThat(folder.resolve("xml").toFile().listFiles()[0]).content().contains("[constant-property]");
        }
        assertThat(JSON.readTree(synod("replay @run.txt --spec @Gate.tla --cfg @Gate.cfg --json").out()).findValuesAsString("id"))
                .containsExactly("constant-property");
    }

    @Tag("sweep")
    @Test
    void theDefaultInitialValueOfPlusCalIsAModelValue() throws IOException {
        edit("Extra.tla", "====", "CONSTANT defaultInitValue\n====");
        edit("Steps.tla", "Room", "Room /\\ inside # defaultInitValue");

        synod("check @Gate.tla").ending(0);
        assertThat(synod("replay @run.txt --spec @Gate.tla --second-opinion").ending(0)).doesNotContain("defaultInitValue");
        assertThat(synod("eval defaultInitValue @Gate.tla").ending(0)).startsWith("defaultInitValue");
        assertThat(test().walks(2, 9, 1).runs()).isEqualTo(2);
        edit("Gate.cfg", "Spec", "Spec CONSTANT defaultInitValue = 0");
        synod("replay @run.txt --spec @Gate.tla --cfg @Gate.cfg").ending(1);
    }

    @Test
    void modelBasedTestsCheckActionProperties() throws IOException {
        edit("Steps.tla", "====", "Low == [][inside' < 2]_inside\nUp == [][inside' > inside]_inside\nFull == inside = 2\n====");
        edit("Gate.cfg", "Spec", "Spec PROPERTY Low");

        test().run("Enter", "Leave");
        assertThatThrownBy(() -> test().walks(9, 9, 1)).hasMessageContainingAll("failed at call 2", "a violation of Low");
        edit("Gate.cfg", "Low", "Full");
        assertThatThrownBy(() -> test().run("Enter")).hasMessageContainingAll("failed at call 0", "a violation of Full");
        // A hidden step counts only if nothing else explains the state.
        edit("Gate.cfg", "Full", "Up");
        test().hidden("Leave").run("Enter");
        assertThatThrownBy(() -> ModelTest.of(folder.resolve("Gate.tla").toString(), Revolving.class).hidden("Leave").run("Enter"))
                .hasMessageContaining("a violation of Up");
    }

    @Tag("sweep")
    @Test
    void testsWithThreadsCheckActionProperties() throws IOException {
        edit("Steps.tla", "====", "Still == [][FALSE]_inside\n====");
        edit("Steps.tla", "Room", "TRUE");
        edit("Gate.cfg", "Spec", "Spec PROPERTY Still");

        assertThatThrownBy(() -> test().skip("Leave").threads(2).stress().scenarios(1, 1)).hasMessageContaining("a violation of Still");
    }

    private ModelTest test() {
        return ModelTest.of(folder.resolve("Gate.tla").toString(), EveryEntryPointTest.Gate.class);
    }

    static class Revolving implements ModelDriver {
        void enter() {
        }

        @Override
        public Map<String, ?> state() {
            return Map.of("inside", 0);
        }
    }

    @Tag("sweep")
    @Test
    void modulesMayComeFromAJar() throws IOException {
        try (ZipOutputStream jar = new ZipOutputStream(Files.newOutputStream(folder.resolve("rules.jar")))) {
            jar.putNextEntry(new ZipEntry("Rules.tla"));
            Files.copy(folder.resolve("Rules.tla"), jar);
        }
        Files.delete(folder.resolve("Rules.tla"));

        for (String command : List.of("prove @Gate_proof.tla", "prove @Written_proof.tla", "eval inside @Gate.tla",
                "replay @run.txt --spec @Gate.tla --second-opinion", "linearize @history.json --spec @Gate.tla")) {
            synod(command + " --library @rules.jar").ending(0);
        }
    }

    @Test
    void noConjunctIsNeededForAFalseTheorem() throws IOException {
        edit("Steps.tla", "inside \\in 0..2", "inside \\in Nat /\\ inside < 2");

        assertThat(synod("prove @Gate_proof.tla --needed").ending(1))
                .contains("counterexample to induction", "not proved with the whole invariant").doesNotContain("is needed");
    }

    @Test
    void aMutantOfATranslationIsNotStale() throws IOException {
        Fault.all().stream().filter(fault -> fault.id().equals("stale-translation")).findFirst().orElseThrow()
                .write(folder, folder.resolve("library"));
        edit("Flag.tla", "flag = FALSE", "flag = TRUE");
        Path module = folder.resolve("Flag.tla");
        assertThat(ModuleChecks.translation(module, true)).isEmpty();

        List<SpecMutant> mutants = SpecMutants.of(module, List.of(), EarlierFindings.none());
        Files.writeString(module, mutants.get(0).text());

        assertThat(ModuleChecks.translation(module, true)).isEmpty();
    }
}
