package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** Runs a program of the tests under the agent. */
final class AgentRun {
    private AgentRun() {}

    static void run(Path steps, Class<?> main, String argument) throws IOException, InterruptedException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", "dev.synod.agent.TracingAgent");
        manifest.getMainAttributes().putValue("Can-Retransform-Classes", "true");
        Path agent = steps.resolveSibling("agent.jar");
        Path output = steps.resolveSibling("output.txt");
        new JarOutputStream(Files.newOutputStream(agent), manifest).close();
        int status = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1",
                "-javaagent:" + agent + "=" + steps, "-cp", System.getProperty("java.class.path"), main.getName(), argument)
                .redirectErrorStream(true).redirectOutput(output.toFile()).start().waitFor();
        assertThat(output).content().doesNotContain("synod-agent", "Exception");
        assertThat(status).isZero();
    }
}
