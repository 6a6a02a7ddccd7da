package dev.synod.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.maven.plugin.MojoFailureException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdoptMojoTest {
    @TempDir
    private Path folder;

    @Test
    void aFailureIsRecordedOnlyIfItIsAccepted() throws Exception {
        Path specs = Files.createDirectories(folder.resolve("specs"));
        Files.writeString(specs.resolve("M.tla"), "---- MODULE M ----\nVARIABLE x\nInit == x = 0\nNext == x' = 1\nZero == x = 0\n====\n");
        Files.writeString(specs.resolve("bug.cfg"), "INIT Init NEXT Next INVARIANT Zero");
        AdoptMojo goal = new AdoptMojo();
        GoalKit.KeptLog log = new GoalKit.KeptLog();
        goal.setLog(log);
        GoalKit.bind(goal, "adopt", folder);
        assertThatThrownBy(goal::execute).isInstanceOf(MojoFailureException.class).hasMessageContaining("1 failing");
        assertThat(log.lines).anyMatch(line -> line.contains("synod.acceptFailures"));
        assertThat(specs.resolve("manifest.json")).doesNotExist();

        GoalKit.bind(goal, "adopt", folder);
        GoalKit.set(goal, "acceptFailures", true);
        goal.execute();
        assertThat(specs.resolve("manifest.json")).content().contains("\"violates\": \"Zero\"");
    }
}
