package dev.synod.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.maven.plugin.MojoFailureException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StrictCheckTest {

    @Test
    void aDeadActionIsAWarningUnlessTheCheckIsStrict(@TempDir Path folder) throws Exception {
        Path specs = Files.createDirectories(folder.resolve("specs"));
        Files.writeString(specs.resolve("Tank.tla"), """
                ---- MODULE Tank ----
                VARIABLE level
                Init == level = 0
                Spill == level = 2 /\\ level' = 0
                Next == level' = 1 \\/ Spill
                ====
                """);
        Files.writeString(specs.resolve("Tank.cfg"), "INIT Init NEXT Next");
        GoalKit.KeptLog log = new GoalKit.KeptLog();
        CheckMojo mojo = new CheckMojo();
        mojo.setLog(log);
        GoalKit.bind(mojo, "check", folder);
        GoalKit.set(mojo, "specs", specs.toFile());
        GoalKit.set(mojo, "engine", "synod");
        GoalKit.set(mojo, "work", folder.resolve("target/synod").toFile());
        GoalKit.set(mojo, "junit", folder.resolve("target/junit").toFile());

        mojo.execute();
        assertThat(log.lines).anyMatch(line -> line.contains("warning: Tank.tla:4:1: the action Spill is never taken"));

        GoalKit.set(mojo, "strict", true);
        assertThatThrownBy(mojo::execute).isInstanceOf(MojoFailureException.class);
        assertThat(log.lines).anyMatch(line -> line.startsWith("ERROR") && line.contains("[dead-action]"));
    }
}
