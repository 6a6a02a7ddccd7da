package dev.synod.junit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.trace.Tracer;
import java.io.ByteArrayOutputStream;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.testkit.engine.Event;
import org.junit.platform.testkit.engine.Events;

/** A transaction skips the crash of another shard, but not an epoch with that shard's number. */
@NullMarked
class KeylessStepTest {
    @Conforms(specs = "src/test/specs", unseen = "*")
    static final class Votes {
        private static void voteIn(int epoch) {
            try (Tracer tracer = Tracer.of("Fenced").constant("Shard", Set.of(1, 2, 3)).share("epoch", "voted").instances("tx", "Shard")
                    .to(new ByteArrayOutputStream())) {
                tracer.stutter().instance("t").constant("Shard", Set.of(1, 2)).at("coordinator").log();
                tracer.step("Crash").at(3).arg("s", 3).log();
                tracer.step("NewEpoch").at("coordinator").arg("e", 3).set("epoch", 3).log();
                tracer.step("Vote").instance("t").at(1).arg("s", 1).arg("e", epoch).set("voted", Set.of(1)).log();
            }
        }

        @Test
        void current() {
            voteIn(3);
        }

        @Test
        void stale() {
            voteIn(1);
        }
    }

    @Test
    void onlyTheStaleVoteFails() {
        Events tests = Kit.run("junit-jupiter", Votes.class).testEvents().assertStatistics(count -> count.succeeded(1).failed(1));
        Event failed = tests.failed().list().getFirst();
        assertThat(failed.getTestDescriptor().getDisplayName()).contains("stale");
        assertThat(failed.getRequiredPayload(TestExecutionResult.class).getThrowable().orElseThrow()).hasMessageContaining("e = epoch");
    }
}
