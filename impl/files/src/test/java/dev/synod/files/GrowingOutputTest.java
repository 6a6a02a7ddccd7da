package dev.synod.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrowingOutputTest {
    @TempDir
    private Path folder;

    @Test
    void theFileGrowsInPlaceAndTheOldOneSurvivesAFailure() throws IOException {
        Path file = Files.writeString(folder.resolve("run.ndjson"), "old");
        Path link = Files.createLink(folder.resolve("link"), file);
        for (boolean succeeds : new boolean[] {false, true}) {
            try (GrowingOutput out = new GrowingOutput(file)) {
                assertThat(file).hasContent("old");
                out.write('n');
                out.flush();
                // This is what a reader sees, and what a kill leaves.
                assertThat(file).hasContent("n");
                assertThat(folder.resolve("run.ndjson.previous")).hasContent("old");
                if (succeeds) {
                    out.commit();
                }
            }
            assertThat(List.of(file, link)).allSatisfy(name -> assertThat(name).hasContent(succeeds ? "n" : "old"));
            assertThat(folder.resolve("run.ndjson.previous")).doesNotExist();
        }
    }
}
