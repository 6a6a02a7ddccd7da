package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** In a small heap, Synod's own data leaves the engine less memory than it counts on. */
class FullHeapTest {
    @Tag("deep")
    @Test
    void theEngineWritesACheckpoint(@TempDir Path folder) throws IOException, InterruptedException {
        Files.writeString(folder.resolve("pom.xml"), "");
        Files.writeString(folder.resolve("M.cfg"), "INIT Init NEXT Next");
        Files.writeString(folder.resolve("M.tla"), """
                ---- MODULE M ----
                EXTENDS Naturals
                VARIABLE n
                Init == n = [p \\in 1..5 |-> 0]
                Next == \\E p \\in 1..5 : n' = [n EXCEPT ![p] = @ + 1]
                ====
                """);
        Process check = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Xmx128m",
                "-XX:+UseParallelGC", "-cp", System.getProperty("java.class.path"), Main.class.getName(),
                "check", "M.tla", "--engine", "synod", "--workers", "2", "--checkpoint", "10m")
                .directory(folder.toFile()).redirectErrorStream(true).start();

        assertThat(new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).contains("continues from the checkpoint");
        assertThat(check.waitFor()).isEqualTo(3);
    }
}
