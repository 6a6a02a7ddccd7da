package dev.synod.web.step;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.runtime.Algorithms;
import dev.synod.runtime.simulation.Simulation;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stepper compares the messages of a trace, also where the code takes its steps. */
@NullMarked
class SentMessagesTest {
    @TempDir
    private Path folder;

    private static String run() throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Simulation.of(Algorithms.named("ricart-agrawala")).nodes(3).seed(3).steps(12).record(out);
        return out.toString(StandardCharsets.UTF_8);
    }

    private User open(String trace) throws IOException {
        return new User(Targets.of(Files.writeString(folder.resolve("run.ndjson"), trace)));
    }

    @Test
    void theCodeFollowsATraceWithItsOwnMessages() throws IOException {
        User user = open(run());
        assertThat(user.view.at("/trace/verdict").asString()).isEqualTo("ok");
        assertThat(user.view.get("notes").toString()).doesNotContain("The code is not run", "does not take that step");
    }

    @Test
    void aStepThatLogsTooFewMessagesIsForbidden() throws IOException {
        User user = open(run().replaceFirst("\"to\":\\[\"p\\d\",", "\"to\":[")).send("go", "step", 1);
        assertThat(user.view.at("/trace/verdict").asString()).isEqualTo("diverged");
        assertThat(user.view.at("/run/rows/1/forbidden").asBoolean()).isTrue();
        assertThat(user.view.toString()).contains("and the code did not").doesNotContain("(sent)", "(interrupted)");
    }
}
