package dev.synod.prove.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.synod.prove.ProofVerdict;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** cvc5 accepts the exported obligations of the bundled proofs in steps, and finds a model of none. It must be on the PATH. */
@Tag("deep")
class SecondSolverTest {
    @TempDir
    private Path folder;

    private static String answer(Path script) throws IOException, InterruptedException {
        Process solver = new ProcessBuilder("cvc5", "--tlimit-per=1000", script.toString()).redirectErrorStream(true).start();
        String answer = new String(solver.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
        solver.waitFor();
        return answer;
    }

    @Test
    void agreesAsFarAsItDecides() throws IOException, InterruptedException {
        assumeTrue(Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "cvc5"))), "cvc5 is not installed");
        for (Path module : WrittenProofsTest.inSteps()) {
            assertThat(new ProofChecker().remembering(Path.of("target", "proofs")).exporting(folder)
                    .check(module, List.of(Path.of("..", "..", "specs", "lib")), leaf -> { }).verdict()).isEqualTo(ProofVerdict.PROVED);
        }
        Map<String, Integer> counts = new TreeMap<>();
        try (Stream<Path> scripts = Files.list(folder)) {
            for (Path script : scripts.sorted().toList()) {
                String answer = answer(script);
                assertThat(answer).as(script.getFileName().toString()).isIn("unsat", "unknown");
                counts.merge(answer, 1, Integer::sum);
            }
        }
        System.out.println("cvc5: " + counts);
        assertThat(counts.get("unsat")).isGreaterThan(counts.getOrDefault("unknown", 0));
    }
}
