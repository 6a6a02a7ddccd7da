package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.check.engine.StaticCheck;
import dev.synod.prove.run.ProofFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Neither the name nor the place of a module with a false theorem lets a run pass. */
@Tag("sweep")
@NullMarked
class NoTheoremIsSkippedTest {
    private static final String WRONG = "THEOREM Wrong == FALSE OBVIOUS";
    private static final String RIGHT = "THEOREM Right == TRUE OBVIOUS";

    @TempDir
    private Path temp;
    private Path folder;

    @BeforeEach
    void writeARightModule() throws IOException {
        folder = temp.resolve("specs");
        write("Sums.tla", module("Sums", RIGHT));
    }

    private static String module(String name, String units) {
        return "---- MODULE " + name + " ----\n" + units + "\n====\n";
    }

    private Path write(String file, String text) throws IOException {
        Files.createDirectories(folder.resolve(file).resolveSibling(""));
        return Files.writeString(folder.resolve(file), text);
    }

    private String prove(Path path, int status) {
        return CommandRun.of("prove", "--specs", folder.toString(), path.toString(), "--time-limit", "1s").ending(status);
    }

    @ParameterizedTest
    @CsvSource({"Bags.tla, Bags, standard module", "Naturals.tla, Naturals, standard module", "Loud.TLA, Loud, rename the file",
        "Sums.tla.tla, Sums, rename the file"})
    void aFileThatTheParserWouldNotReadIsRefused(String file, String name, String reason) throws IOException {
        Path module = write(file, module(name, WRONG));

        assertThat(prove(folder, 2)).contains(file, reason, "Right is proved");
        assertThat(prove(module, 2)).contains(file, reason);
    }

    @Test
    void theEditorRefusesItToo() throws IOException {
        Path module = write("Bags.tla", module("Bags", WRONG));

        StaticCheck.Result result = StaticCheck.module(module, ProofFiles.provesOwnTheorems(module, List.of()), List.of(folder));

        assertThat(result.findings()).anyMatch(found -> found.refuses() && found.message().contains("theorems cannot be checked"));
    }

    @Test
    void aCopyOfAStandardModuleWithoutTheoremsDoesNoHarm() throws IOException {
        write("Bags.tla", module("Bags", "EmptyBag == <<>>"));

        assertThat(prove(folder, 0)).doesNotContain("Bags");
    }

    @ParameterizedTest
    @ValueSource(strings = {".drafts", "target", "node_modules"})
    void aModuleIsFoundWhereModelsAreNotLookedFor(String place) throws IOException {
        write(place + "/Steps.tla", module("Steps", WRONG));

        assertThat(prove(folder, 1)).contains("Wrong is not proved");
        assertThat(CommandRun.of("report", folder.toString(), "--out", temp.resolve("report").toString()).ending(1))
                .contains("2 modules, not all theorems proved");
    }

    @Test
    void theCopiesThatToolsMakeAreLeftOut() throws IOException {
        write("pom.xml", "<project/>");
        write("target/classes/Steps.tla", module("Steps", WRONG));
        write(".tlacache/Steps.tlaps/Steps.tla", module("Steps", WRONG));

        assertThat(prove(folder, 0)).doesNotContain("Steps");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", RIGHT, "EXTENDS Second " + RIGHT})
    void aProofAfterTheEndOfTheFirstModuleMakesTheRunUnknown(String units) throws IOException {
        write("First.tla", module("First", units) + module("Second", WRONG));

        assertThat(prove(folder, 3)).contains("Second", "Move the module to a file of its own");
    }

    @Test
    void aTheoremThereWithoutAProofIsNamed() throws IOException {
        write("First.tla", module("First", "") + module("Second", "THEOREM FALSE"));

        assertThat(prove(folder, 0)).contains("no proofs: First");
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLAPS", "FiniteSetTheorems", "Json", "TLCExt"})
    void aTheoremIsNotTrustedForTheNameOfItsModule(String name) throws IOException {
        write(name + ".tla", module(name, "THEOREM FS_EmptySet == FALSE"));
        Path citing = write("Citing.tla", module("Citing", "EXTENDS " + name + " THEOREM Wrong == FALSE BY FS_EmptySet"));

        assertThat(prove(citing, 3)).contains("FS_EmptySet");
    }
}
