package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A beginner's slip in a model gets one message, with the remedy. */
@Tag("sweep")
class FirstSlipsTest {
    @TempDir
    Path folder;

    private CommandRun check(String body, String config, String engine) throws IOException {
        Files.writeString(folder.resolve("M.cfg"), config + "\nINIT Init\nNEXT Next\n");
        Path module = Files.writeString(folder.resolve("M.tla"), "---- MODULE M ----\n" + body + "\n====\n");
        return CommandRun.of(List.of("check", module, "--engine", engine));
    }

    @ParameterizedTest
    @ValueSource(strings = {"tlc", "synod"})
    void aMissingExtendsIsOneError(String engine) throws IOException {
        String output = check("VARIABLE x\nInit == x = 1 + 1\nNext == x < 5 /\\ x' = x\n    + 1", "", engine).ending(2);

        assertThat(output.lines().filter(line -> line.startsWith("error: "))).singleElement().asString()
                .contains("M.tla:3:15", "Add Naturals to EXTENDS");
    }

    @ParameterizedTest
    @ValueSource(strings = {"-3", "{1, -3}"})
    void aNegativeConstantIsNamedInItsLine(String value) throws IOException {
        assertThat(check("CONSTANT Low VARIABLE x\nInit == x = Low\nNext == x' = x", "CONSTANT Low = " + value, "tlc")
                .ending(2)).contains("M.cfg:1", "the negative number -3", "Low <- LowValue");
    }

    @Test
    void aMisspeltModuleGetsARemedy() throws IOException {
        assertThat(check("EXTENDS Natural VARIABLE x\nInit == x = 0\nNext == x' = x", "", "tlc").ending(2))
                .containsSubsequence("module Natural", "fix", "Check the name");
    }

    @Test
    void aMissingValueShowsAModelValue() throws IOException {
        assertThat(check("CONSTANT N, None VARIABLE x\nInit == x = <<N, None>>\nNext == x' = x", "", "tlc").ending(2))
                .contains("CONSTANT None = None");
    }

    @Test
    void aCommentOnTheMarksIsNamed() throws IOException {
        assertThat(check("""
                (* Do not edit between BEGIN TRANSLATION and END TRANSLATION. *)
                (* --algorithm M { variable x = 0; { a: x := 1 } } *)
                \\* BEGIN TRANSLATION
                VARIABLE x
                Init == x = 0
                Next == x' = 1
                \\* END TRANSLATION""", "", "tlc").ending(3)).contains("Reword the comment in line 2");
    }

    @Test
    void aListBesideOwnSpecificationsHasTheBundledAlgorithms() throws Exception {
        Files.writeString(Files.createDirectory(folder.resolve("specs")).resolve("M.tla"),
                "---- MODULE M ----\n====\n");
        Process list = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-cp", System.getProperty("java.class.path"), Main.class.getName(), "list")
                .directory(folder.toFile()).redirectErrorStream(true).start();

        assertThat(list.getInputStream()).asString(StandardCharsets.UTF_8)
                .containsSubsequence("No algorithm has a manifest in specs", "Bundled with Synod:", "chang-roberts");
        assertThat(list.waitFor()).isZero();
    }
}
