package dev.synod.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.Replayer;
import dev.synod.replay.convert.LoggedTrace;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.PlantedSend;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.Value;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A machine that omits a message is rejected at the step that should have sent it, in every kind of network. */
@NullMarked
@Tag("sweep")
class SeededSendsTest {
    private static final long SEED = 1;

    private static TraceReader run(AlgorithmProvider<?, ?> algorithm) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Simulation.of(algorithm).nodes(3).seed(SEED).steps(100).record(out);
        return TraceReader.of(new ByteArrayInputStream(out.toByteArray()), algorithm.name());
    }

    @Test
    void aLoneReplicaLogsTheVotesThatItSendsToNoOtherReplica() {
        AlgorithmProvider<?, ?> pbft = Algorithms.all().stream().filter(one -> one.name().equals("pbft")).findFirst()
                .orElseThrow();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Simulation.of(pbft).nodes(2).seed(SEED).steps(50).record(out);
        try (Replayer replayer = Replayer.of(SpecFolders.near(Path.of("")))) {
            ReplayResult result = replayer.replay(TraceReader.of(new ByteArrayInputStream(out.toByteArray()), "pbft"));
            assertThat(result.verdict()).isInstanceOf(Verdict.Ok.class);
            assertThat(result.actions().get("PrePrepare")).isPositive();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"synod", "paxos", "multi-paxos", "singhal", "chandy-lamport", "flood-set", "CAUSAL",
            "DEFERRING"})
    void theSenderIsBlamed(String nameOrNetwork) {
        AlgorithmProvider<?, ?> algorithm = Algorithms.all().stream()
                .filter(one -> one.name().equals(nameOrNetwork) || one.network().name().equals(nameOrNetwork))
                .findFirst().orElseThrow();
        TraceEvent first = LoggedTrace.read(run(algorithm)).events().stream().filter(event -> !event.sent().isEmpty())
                .findFirst().orElseThrow();
        Value type = Objects.requireNonNull(((Value.Rec) first.sent().get(0).message()).fields().get("type"));
        try (Replayer replayer = Replayer.of(SpecFolders.near(Path.of("")))) {
            ReplayResult correct = replayer.replay(run(algorithm));
            assertThat(correct.verdict()).isInstanceOf(Verdict.Ok.class);
            assertThat(correct.warnings()).noneMatch(warning -> warning.contains("messages are not checked"));
            for (PlantedSend.Mistake mistake : List.of(PlantedSend.Mistake.NOT_SENT, PlantedSend.Mistake.ONE_TOO_FEW)) {
                PlantedSend bug = new PlantedSend(first.action(), ((Value.Str) type).value(), mistake);
                assertThat(replayer.replay(run(bug.in(algorithm))).verdict()).as("seed %d: %s", SEED, bug)
                        .isInstanceOfSatisfying(Verdict.Diverged.class, diverged -> {
                            assertThat(diverged.divergence().event().n()).isEqualTo(first.n());
                            assertThat(diverged.divergence().closest().reason()).contains("and the code did not");
                        });
            }
        }
    }
}
