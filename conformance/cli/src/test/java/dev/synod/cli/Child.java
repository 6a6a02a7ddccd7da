package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A program that a test runs to its end. */
record Child(ProcessBuilder builder) {
    static Child of(Path directory, List<String> command) {
        return new Child(new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true))
                .with("JAVA_HOME", System.getProperty("java.home"));
    }

    static Child java(Path directory, String... arguments) {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
        command.addAll(List.of(arguments));
        return of(directory, command).with("XDG_CACHE_HOME", directory.resolve("cache").toString());
    }

    Child with(String variable, String value) {
        builder.environment().put(variable, value);
        return this;
    }

    /** Returns its output, if it has the given exit status. */
    String ending(int status) throws IOException, InterruptedException {
        Process process = builder.start();
        try {
            process.getOutputStream().close();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(output).isEqualTo(status);
            return output;
        } finally {
            process.destroyForcibly();
        }
    }
}
