package dev.synod.course.submission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.synod.course.grade.Grade;
import dev.synod.course.grade.Grader;
import dev.synod.course.lab.Lab;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Under bubblewrap, a submission is cut off from the machine, and is still graded. CI does not allow these tests to be skipped. */
@NullMarked
@Tag("core")
class IsolationTest {
    private static final String PROBE = """
            test -r "$1/kit.jar" && echo kit
            test -r "$1/criteria.json" && echo criteria
            (echo x >>"$1/kit.jar") 2>/dev/null && echo writes
            (exec 3<>"/dev/tcp/127.0.0.1/$2") 2>/dev/null && echo network
            test -n "$SYNOD_TEST_VALUE" && echo environment
            test -d "/proc/$3" && echo grader
            true
            """;

    @BeforeEach
    void needsBubblewrap() {
        assumeTrue(Sandbox.hasBubblewrap(), "bubblewrap is not installed, or not allowed here");
    }

    @Test
    void aConfinedProcessCanOnlyReadTheKit(@TempDir Path folder) throws IOException, InterruptedException {
        Path kit = Files.writeString(folder.resolve("kit.jar"), "classes");
        Files.writeString(folder.resolve("criteria.json"), "{}");
        Isolation isolation = Isolation.find(Path.of(System.getProperty("java.home")), kit);

        try (ServerSocket server = new ServerSocket(0, 2, InetAddress.getByName("127.0.0.1"))) {
            List<String> probe = List.of("/bin/bash", "-c", PROBE, "probe", folder.toString(), String.valueOf(server.getLocalPort()),
                    String.valueOf(ProcessHandle.current().pid()));

            assertThat(output(probe)).containsExactly("kit", "criteria", "writes", "network", "environment", "grader");
            assertThat(output(isolation.around(probe, Limits.USUAL))).containsExactly("kit");
        }
    }

    @Test
    @Tag("sweep")
    void aCorrectSolutionGetsAllPoints() throws IOException, InterruptedException {
        Lab lab = Lab.read(Path.of("labs", "time"));
        try (Grader grader = Grader.of(lab, Path.of("..", "..", "specs"), Limits.USUAL)) {
            Grade grade = grader.grade(new Submission("reference", lab.reference()));

            assertThat(grade.isolation()).contains("in bubblewrap");
            assertThat(grade.full()).as(grade.toString()).isTrue();
        }
    }

    private static List<String> output(List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().put("SYNOD_TEST_VALUE", "set");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output.lines().toList();
    }
}
