package dev.synod.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.maven.plugin.MojoFailureException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MutateMojoTest {
    @TempDir
    private Path folder;

    private MutateMojo goal(String bound, double threshold) throws Exception {
        Path specs = Files.createDirectories(folder.resolve("specs"));
        Files.writeString(specs.resolve("M.tla"), "---- MODULE M ----\nEXTENDS Integers VARIABLE x\nInit == x = 0\n"
                + "Next == x < 2 /\\ x' = x + 1\nBound == " + bound + "\n====\n");
        Files.writeString(specs.resolve("M.cfg"), "INIT Init NEXT Next INVARIANT Bound CHECK_DEADLOCK FALSE");
        MutateMojo goal = new MutateMojo();
        GoalKit.bind(goal, "mutate", folder);
        GoalKit.set(goal, "threshold", threshold);
        GoalKit.set(goal, "maxStates", 100L);
        goal.setLog(new GoalKit.KeptLog());
        return goal;
    }

    @Test
    void theThresholdDecidesTheBuild() throws Exception {
        goal("x \\in 0..2", 66).execute();
        assertThat(folder.resolve("target/synod/mutation.json")).content().contains("\"score\" : 66.6");
        assertThatThrownBy(goal("x \\in 0..2", 67)::execute).isInstanceOf(MojoFailureException.class)
                .hasMessageContaining("FAILED: 4 of 6 mutants killed");
        assertThat(folder.resolve("target/synod/mutation.txt")).content().contains("^ Init: 0 to 1");
    }

    @Test
    void undecidedMutantsDoNotReachTheThreshold() throws Exception {
        assertThatThrownBy(goal("x \\in Int", 10)::execute).isInstanceOf(MojoFailureException.class).hasMessageContaining("UNKNOWN");
    }
}
