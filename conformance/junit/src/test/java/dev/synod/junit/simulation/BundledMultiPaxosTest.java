package dev.synod.junit.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Replica;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Vote;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxosProvider;
import dev.synod.replay.Replayer;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.trace.StepEvent;
import dev.synod.trace.Tracer;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Synod's own Multi-Paxos, with its snapshots and catching up, obeys the rules for any Paxos until a disk is lost. */
@Tag("sweep")
class BundledMultiPaxosTest {
    @TempDir
    Path folder;

    /** Logs how each step changes a replica. */
    private static final class Steps {
        private final Tracer tracer;
        private boolean lostDisk;

        Steps(Tracer tracer) {
            this.tracer = tracer;
        }

        void log(StepEvent<? extends Replica> event) {
            lostDisk |= event.action().equals("Forget");
            if (lostDisk) {
                return;
            }
            Replica before = event.before();
            Replica after = event.after();
            String node = event.node().name();
            if (after.maxBal() != before.maxBal() && !event.action().equals("ReceiveAccept")) {
                step("Promise", node).arg("b", after.maxBal()).log();
            }
            for (Vote vote : after.votes()) {
                if (!before.votes().contains(vote)) {
                    vote(node, vote, !event.action().equals("ReceiveAccept"));
                }
            }
            switch (event.action()) {
                case "Apply" -> step("Apply", node).arg("s", after.applied())
                        .arg("v", String.valueOf(after.decision(after.applied()).cmd())).log();
                case "InstallSnapshot" -> step("Install", node).arg("s", after.applied()).log();
                case "Crash" -> restart(node, after);
                default -> { }
            }
        }

        private void vote(String node, Vote vote, boolean leads) {
            String value = String.valueOf(vote.cmd());
            if (leads) {
                tracer.step("Propose").at(node).arg("b", vote.bal()).arg("s", vote.slot()).arg("v", value).log();
            }
            step("Accept", node).arg("b", vote.bal()).arg("s", vote.slot()).arg("v", value).log();
        }

        private void restart(String node, Replica replica) {
            Map<Integer, Object> disk = new TreeMap<>();
            // The votes of a slot are in the order of their ballots.
            replica.votes().forEach(vote -> disk.put(vote.slot(), List.of(vote.bal(), String.valueOf(vote.cmd()))));
            step("Restart", node).arg("b", replica.maxBal()).arg("s", replica.applied()).log();
            step("Recover", node).arg("disk", disk).log();
        }

        private Tracer.Step step(String action, String node) {
            return tracer.step(action).at(node).arg("a", node);
        }
    }

    @Test
    void itsRunsConform() {
        Set<String> taken = new HashSet<>();
        try (Replayer replayer = Replayer.of(new SpecFolders(List.of()))) {
            for (int seed = 1; seed <= 16; seed++) {
                int size = seed % 2 == 0 ? 3 : 5;
                Set<String> nodes = new TreeSet<>(IntStream.rangeClosed(1, size).mapToObj(i -> "p" + i).toList());
                Path file = folder.resolve(seed + ".ndjson");
                try (Tracer tracer = Tracer.of("any-paxos/AnyPaxos").constant("Node", nodes).constant("FirstSlot", 1)
                        .to(file)) {
                    Simulation.of(new MultiPaxosProvider()).nodes(size).policy(seed % 4 < 2 ? "stable" : "restless")
                            .faults(FaultPlan.ALL).seed(seed).steps(3_000).run(new Steps(tracer)::log);
                }
                ReplayResult result = replayer.replay(file);
                assertThat(result.exitCode()).as("seed %d: %s", seed, result.verdict()).isZero();
                result.actions().forEach((action, count) -> taken.add(count > 0 ? action : ""));
            }
        }
        assertThat(taken).contains("Promise", "Propose", "Accept", "Apply", "Install", "Restart", "Recover");
    }
}
