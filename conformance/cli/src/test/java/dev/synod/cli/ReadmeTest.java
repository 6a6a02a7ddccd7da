package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.explore.Algorithm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the manual leaves out no algorithm. {@code ClaimsTest} checks what it says about each. */
@Tag("sweep")
@Tag("core")
class ReadmeTest {

    private static final Path ROOT = Path.of("../..");

    @Test
    void everyAlgorithmStatesItsClaims() throws IOException {
        List<String> headings = Files.readAllLines(ROOT.resolve("conformance/docs/algorithms.md")).stream()
                .filter(line -> line.startsWith("### ")).toList();
        assertThat(Algorithm.all(ROOT.resolve("specs"), ROOT.resolve("traces"))).isNotEmpty().allSatisfy(algorithm -> {
            assertThat(algorithm.folder().resolve("claims.json")).content().contains("\"safety\"", "\"pitfall\"");
            assertThat(headings).contains("### " + algorithm.name());
        });
    }
}
