package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands that answer an exercise lead to a run that shows the answer. */
@NullMarked
@Tag("sweep")
class ExamAnswersTest {
    private static final Path SPECS = Release.PROJECT.resolve("specs");

    @TempDir
    Path folder;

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
