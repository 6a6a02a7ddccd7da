package dev.synod.explore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.paxos.synod.ElectedRecorder;
import dev.synod.algorithms.paxos.synod.Synod.Message;
import dev.synod.algorithms.paxos.synod.Synod.Priest;
import dev.synod.algorithms.paxos.synod.Synod.Status;
import dev.synod.replay.Replayer;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.Policy;
import dev.synod.runtime.Turn;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The synod's policy {@code elected} does what CompleteSynod allows and requires, time-outs included. */
@Tag("sweep")
class ElectedPolicyTest {
    private static final SpecFolders SPECS = SpecFolders.near(Path.of(""));
    private static final Replayer SYNOD = Replayer.of(SPECS);
    private static final Replayer COMPLETE = Replayer.of(SPECS)
            .withConfiguration(SpecConfiguration.NONE.withInit("CompleteInit").withNext("CompleteNext"));
    private static final String FAULTS = "loss=0.4,duplication=0.1,delay=1..40,crash=0.004,downtime=20..300";
    private static final int SEEDS = 40;

    @AfterAll
    static void close() {
        SYNOD.close();
        COMPLETE.close();
    }

    private static UnaryOperator<Simulation<Priest, Message>> faulty(int seed) {
        return run -> run.policy("elected").nodes(3 + seed % 3).faults(FaultPlan.parse(FAULTS)).seed(seed).steps(400)
                .untilDone();
    }

    private static Verdict validate(Replayer replayer, byte[] trace) {
        return replayer.replay(TraceReader.of(new ByteArrayInputStream(trace), "elected.ndjson")).verdict();
    }

    @Test
    void itsRunsAreBehavioursOfTheCompleteSynod() {
        StringBuilder all = new StringBuilder();
        for (int seed = 1; seed <= SEEDS; seed++) {
            byte[] trace = new ElectedRecorder(Policy::timeout).record(faulty(seed));
            assertThat(validate(COMPLETE, trace)).as("seed %d", seed).isInstanceOf(Verdict.Ok.class);
            all.append(new String(trace, UTF_8));
        }
        assertThat(all).contains("\"TimesOut\"", "\"Trusts\"", "\"LoseSlip\"", "\"Returns\"", "\"Succeed\"");
    }

    static Stream<Arguments> bugs() {
        BiConsumer<Policy<Priest>, Turn<Priest>> retriesWithoutATimeOut = (policy, turn) -> {
            if (turn.state().status() == Status.POLLING && turn.state().outcome() == null) {
                turn.takeFirst("TryNewBallot");
            }
            policy.timeout(turn);
        };
        BiConsumer<Policy<Priest>, Turn<Priest>> presidesWithoutATimeOut = (policy, turn) -> {
            if (turn.state().status() == Status.IDLE) {
                turn.takeFirst("TryNewBallot");
            }
            policy.timeout(turn);
        };
        BiConsumer<Policy<Priest>, Turn<Priest>> asksForVotesOnce = (policy, turn) -> {
            if (turn.state().status() == Status.POLLING && turn.state().outcome() == null) {
                turn.wakeAfter(10);
            } else {
                policy.timeout(turn);
            }
        };
        return Stream.of(Arguments.of("retriesWithoutATimeOut", retriesWithoutATimeOut, "TryNewBallot"),
                Arguments.of("presidesWithoutATimeOut", presidesWithoutATimeOut, "TryNewBallot"),
                Arguments.of("asksForVotesOnce", asksForVotesOnce, "Outbox"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("bugs")
    void onlyTheCompleteSynodFindsABugOfThePolicy(
            String name, BiConsumer<Policy<Priest>, Turn<Priest>> bug, String named) {
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        faulty(1).apply(Simulation.of(new ElectedRecorder(bug))).record(plain);

        assertThat(validate(SYNOD, plain.toByteArray())).isInstanceOf(Verdict.Ok.class);
        assertThat(validate(COMPLETE, new ElectedRecorder(bug).record(faulty(1))))
                .isInstanceOf(Verdict.Diverged.class).asString().contains(named);
    }
}
