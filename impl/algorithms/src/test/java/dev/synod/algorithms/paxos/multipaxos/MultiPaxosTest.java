package dev.synod.algorithms.paxos.multipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Command;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Accept;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Accepted;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Decide;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Prepare;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Promise;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Replica;
import dev.synod.runtime.Send;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.values.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the sources claim, over simulated runs. */
class MultiPaxosTest {

    private static final Command NOTHING = new Command("", 1, "");

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 5, 7})
    void aCommandCostsOneRoundOnceThereIsALeader(int nodes) {
        Map<Class<?>, Integer> sent = new HashMap<>();
        SimulationResult<Replica> result = Simulation.of(new MultiPaxosProvider()).nodes(nodes).policy("stable")
                .faults(FaultPlan.parse("delay=1..2")).seed(nodes).steps(5000)
                .run(event -> event.transition().step().sends().forEach(send -> sent.merge(
                        send.message().getClass(), distance(event.node(), send, nodes), Integer::sum)));
        Collection<Replica> replicas = result.states().values();
        int decided = replicas.stream().mapToInt(r -> r.chosen().size()).max().orElseThrow();
        int proposed = replicas.stream().mapToInt(Replica::next).max().orElseThrow() - 1;

        assertThat(decided).isGreaterThan(50);
        assertThat(proposed - decided).isLessThanOrEqualTo(4);
        // 2(N-1) for a vote of everyone, and as many again as there are others that must learn it.
        assertThat(sent.get(Accept.class)).isEqualTo((nodes - 1) * proposed);
        assertThat(sent.getOrDefault(Accepted.class, 0)).isBetween((nodes - 1) * (decided - 4), (nodes - 1) * proposed);
        assertThat(sent.get(Decide.class)).isEqualTo((nodes - 1) * decided);
        assertThat(sent.get(Prepare.class)).as("phase 1, once").isEqualTo(nodes - 1);
        assertThat(sent.getOrDefault(Promise.class, 0)).isEqualTo(nodes - 1);
    }

    /** Nodes lose their stable storage now and then, and come back. */
    @Tag("sweep")
    @Test
    void whoForgetsComesBackAndNobodyKnowsAnotherLog() {
        int[] back = new int[1];
        Simulation.of(new MultiPaxosProvider()).nodes(3).policy("restless").faults(FaultPlan.parse("delay=1..10,loss=0.05"))
                .steps(4000).forEachSeed(40, result -> {
                    Map<Integer, Command> log = new HashMap<>();
                    for (Replica r : result.states().values()) {
                        back[0] += r.nonce() > 0 && !r.recovering() && r.applied() > 0 ? 1 : 0;
                        r.chosen().forEach(d -> assertThat(log.merge(d.slot(), d.cmd() == null ? NOTHING : d.cmd(), (a, b) -> a))
                                .isEqualTo(d.cmd() == null ? NOTHING : d.cmd()));
                    }
                });
        assertThat(back[0]).isGreaterThan(5);
    }

    /** A promise has votes in slots not applied by its sender, however long the log is and however far others are behind. */
    @Test
    void aPromiseDoesNotGrowWithTheLog() {
        int[] longest = new int[1];
        int[] furthest = new int[1];
        Simulation.of(new MultiPaxosProvider()).nodes(3).policy("stable").option("window", "4")
                .faults(FaultPlan.parse("crash=0.002,downtime=100..400,loss=0.05,delay=1..5")).seed(7).steps(12_000)
                .run(event -> event.transition().step().sends().forEach(send -> {
                    if (send.message() instanceof Promise m) {
                        longest[0] = Math.max(longest[0], m.votes().size());
                        furthest[0] = Math.max(furthest[0], m.applied());
                    }
                }));
        assertThat(furthest[0]).isGreaterThan(300);
        assertThat(longest[0]).isLessThan(40);
    }

    /** A candidate must learn what one of the others has applied, and that need not be who led last. */
    @Tag("sweep")
    @Test
    void theLogGoesOnWhoeverKnowsItsEnd() {
        for (int seed = 1; seed <= 12; seed++) {
            int[] steps = new int[2];
            Simulation.of(new MultiPaxosProvider()).nodes(3).policy("stable").option("window", "40")
                    .faults(FaultPlan.parse("crash=0.002,downtime=100..400,loss=0.3,delay=1..20")).seed(seed).steps(10_000)
                    .run(event -> {
                        steps[0]++;
                        steps[1] = event.action().equals("Apply") ? steps[0] : steps[1];
                    });
            assertThat(steps[0] - steps[1]).as("steps since the last Apply, seed " + seed).isLessThan(4000);
        }
    }

    /** Pages double as long as they are answered: with those of the first size a node would never reach one that is busy. */
    @Test
    void whoIsFarBehindCatchesUpAsFastAsItIsAnswered() {
        int beat = 16;
        Map<NodeId, Deque<long[]>> applied = new HashMap<>();
        long[] fastest = new long[1];
        Simulation.of(new MultiPaxosProvider()).nodes(3).policy("stable").option("window", "1")
                .faults(FaultPlan.parse("crash=0.0005,downtime=2000..3000,delay=1")).seed(3).steps(40_000).run(event -> {
                    Deque<long[]> latest = applied.computeIfAbsent(event.node(), node -> new ArrayDeque<>());
                    latest.add(new long[] {event.time(), event.after().applied()});
                    while (latest.getFirst()[0] <= event.time() - beat) {
                        latest.removeFirst();
                    }
                    fastest[0] = Math.max(fastest[0], event.after().applied() - latest.getFirst()[1]);
                });
        assertThat(fastest[0]).as("slots that a node has applied within a beat").isGreaterThan(10 * beat);
    }

    /** Logs that begin with snapshots lead to the same state, and nobody keeps what its snapshot has. */
    @Test
    void whoIsBehindASnapshotTakesItOver() {
        int[] taken = new int[1];
        Simulation.of(new MultiPaxosProvider()).nodes(3).policy("restless").faults(FaultPlan.parse("delay=1..10,loss=0.2"))
                .steps(3000).forEachSeed(20, result -> {
                    Map<Integer, Map<String, Integer>> tables = new HashMap<>();
                    for (Replica r : result.states().values()) {
                        taken[0] += r.snapshot().slot() > 0 ? 1 : 0;
                        assertThat(r.chosen()).allMatch(d -> d.slot() > r.snapshot().slot());
                        assertThat(tables.merge(r.applied(), r.table(), (a, b) -> a)).isEqualTo(r.table());
                        assertThat(tables.merge(r.snapshot().slot(), r.snapshot().table(), (a, b) -> a))
                                .isEqualTo(r.snapshot().table());
                    }
                });
        assertThat(taken[0]).isGreaterThan(20);
    }

    /** To how many other nodes. */
    private static int distance(NodeId from, Send send, int nodes) {
        return send.toAll() ? nodes - 1 : send.to().equals(from) ? 0 : 1;
    }

    @Test
    void nodesThatCrashApplyTheSameLogAndEachCommandOnce() {
        Simulation.of(new MultiPaxosProvider()).nodes(3).policy("stable").faults(FaultPlan.ALL).steps(4000)
                .forEachSeed(30, result -> {
            List<List<Command>> logs = new ArrayList<>();
            for (Replica r : result.states().values()) {
                List<Command> log = new ArrayList<>();
                Replica again = Replica.INITIAL;
                for (int slot = 1; slot <= r.applied(); slot++) {
                    Command c = r.decision(slot).cmd();
                    if (c != null && c.seq() > again.lastSeq(c.client())) {
                        Map<String, Integer> table = new HashMap<>(again.table());
                        table.put(c.client(), c.seq());
                        again = again.withTable(table);
                    }
                    log.add(c);
                }
                assertThat(r.table()).isEqualTo(again.table());
                logs.add(log);
            }
            for (List<Command> a : logs) {
                for (List<Command> b : logs) {
                    int common = Math.min(a.size(), b.size());
                    assertThat(a.subList(0, common)).isEqualTo(b.subList(0, common));
                }
            }
            assertThat(logs).anyMatch(log -> log.size() > 20);
        });
    }
}
