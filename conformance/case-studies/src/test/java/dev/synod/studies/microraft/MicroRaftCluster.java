package dev.synod.studies.microraft;

import dev.synod.junit.simulation.SimulationTest;
import dev.synod.replay.Replayer;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.trace.Tracer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** The simulated clusters of this study. */
final class MicroRaftCluster {
    static final Set<String> VARIANTS = Set.of("RetriesWithoutPreVote", "CountsOldPreVotes", "LowersCommitIndex");

    private static final FaultPlan FAULTS = FaultPlan.parse(
            "loss=0.05,duplication=0.05,delay=1..30,crash=0.0002,downtime=10..1500,partition=0.0007,healing=200..3000");

    private MicroRaftCluster() {
    }

    static SimulationTest<Object> of(int size, Set<String> variants, UnaryOperator<byte[]> change) {
        List<String> servers = List.of("a", "b", "c", "d", "e").subList(0, size);
        Tracer.Description trace = Tracer.of("raft/Raft").constant("Server", new LinkedHashSet<>(servers))
                .constant("Command", new TreeSet<>(IntStream.range(0, 100).boxed().toList())).constant("Variants", new TreeSet<>(variants))
                .nullIs("Nil").observe("term", "role", "votedFor", "log", "durable", "commit");
        return SimulationTest.of(Replayer.ofModule(Path.of("specs/raft/Raft.tla")), trace, servers, new MicroRaftLoader(change)::node)
                .faults(FAULTS).lateDuplicates(Duration.ofSeconds(3))
                .duration(Duration.ofSeconds(10)).requestsEvery(Duration.ofMillis(900 / size));
    }
}
