package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Z3 has a handler of its own for Ctrl-C, which would swallow the signal or crash the JVM. */
@EnabledOnOs(OS.LINUX)
class InterruptedProofTest {
    private static final int ENDED_BY_SIGINT = 130;
    /** Starting and parsing take far less processor time, so the solver is at work by then. */
    private static final Duration SOLVING = Duration.ofSeconds(6);

    @ParameterizedTest
    @Tag("sweep")
    @ValueSource(strings = {"--kernel-only", "--watch"})
    void ctrlCEndsTheCommandWhileTheSolverRuns(String option, @TempDir Path folder)
            throws IOException, InterruptedException {
        Files.writeString(folder.resolve("Fermat.tla"), """
                ---- MODULE Fermat ----
                EXTENDS Integers
                THEOREM \\A a, b, c \\in Nat \\ {0} : a * a * a + b * b * b # c * c * c OBVIOUS
                THEOREM \\A a, b, c \\in Nat \\ {0} : a * a * a * a + b * b * b * b # c * c * c * c OBVIOUS
                ====
                """);
        Path output = folder.resolve("output");
        ProcessBuilder builder = Child.java(folder, "-cp", System.getProperty("java.class.path"), Main.class.getName(),
                "prove", "Fermat.tla", "--specs", ".", "--time-limit", "10m", option).builder();
        // A background job ignores the signal, and so would its children.
        builder.command().addAll(0, List.of("env", "--default-signal=INT"));
        Process prover = builder.redirectOutput(output.toFile()).start();
        try {
            while (prover.info().totalCpuDuration().orElse(Duration.ZERO).compareTo(SOLVING) < 0) {
                assertThat(prover.waitFor(100, TimeUnit.MILLISECONDS)).as(Files.readString(output)).isFalse();
            }
            Child.of(folder, List.of("sh", "-c", "kill -INT " + prover.pid())).ending(0);

            assertThat(prover.waitFor(2, TimeUnit.MINUTES)).as("it has ended").isTrue();
            assertThat(prover.exitValue()).as(Files.readString(output)).isEqualTo(ENDED_BY_SIGINT);
        } finally {
            prover.destroyForcibly();
        }
    }
}
