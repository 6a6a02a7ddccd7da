package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.synod.explore.Algorithm;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the manual's table of algorithms against the specifications and machines. */
@Tag("sweep")
class ReadmeTest {

    private static final Path ROOT = Path.of("../..");
    private static final Pattern ROW = Pattern.compile(
            "^\\| \\[([\\w-]+)]\\(\\.\\./\\.\\./(specs/\\S+\\.tla)\\) \\|[^|]*\\| \\[\\w+]\\(\\.\\./\\.\\./(\\S+\\.java)\\) \\| (.*) \\|$", Pattern.MULTILINE);

    @Test
    void itsTableTellsWhatThereIs() throws IOException {
        Map<String, String> claimed = new TreeMap<>();
        Matcher row = ROW.matcher(Files.readString(ROOT.resolve("conformance/docs/algorithms.md")));
        while (row.find()) {
            claimed.put(row.group(1), row.group(4));
            assertThat(ROOT.resolve(row.group(2))).isRegularFile();
            assertThat(ROOT.resolve(row.group(3))).isRegularFile();
        }

        Map<String, String> there = new TreeMap<>();
        for (Algorithm algorithm : Algorithm.all(ROOT.resolve("specs"), ROOT.resolve("traces"))) {
            if (algorithm.machine()) {
                JsonNode siblings = new ObjectMapper().readTree(algorithm.folder().resolve("siblings.json").toFile());
                there.put(algorithm.name(), String.format(Locale.ROOT, "%d, %d | %d | %,d", algorithm.quick() + algorithm.deep(),
                        algorithm.siblings(), algorithm.mutants().size(),
                        siblings.at("/explorer/distinctStates").asLong()));
            }
        }
        assertThat(claimed).as("models, of which meant to fail | mutants | states that code and specification share")
                .isEqualTo(there);
    }
}
