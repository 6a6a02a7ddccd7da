package dev.synod.algorithms.byzantine.zyzzyva;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.byzantine.zyzzyva.Zyzzyva.Beginning;
import dev.synod.algorithms.byzantine.zyzzyva.Zyzzyva.Evidence;
import dev.synod.algorithms.byzantine.zyzzyva.Zyzzyva.Execution;
import dev.synod.algorithms.byzantine.zyzzyva.Zyzzyva.Message;
import dev.synod.algorithms.byzantine.zyzzyva.Zyzzyva.Numbered;
import dev.synod.algorithms.byzantine.zyzzyva.Zyzzyva.Replica;
import dev.synod.algorithms.byzantine.zyzzyva.Zyzzyva.Report;
import dev.synod.algorithms.byzantine.zyzzyva.ZyzzyvaClient.Client;
import dev.synod.runtime.Signed;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.simulation.SimulationResult.Ending;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.Sets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the papers claim, over simulated runs; and the case in which the published view change differs from the repaired one. */
class ZyzzyvaTest {

    private static final List<NodeId> REPLICAS = NodeId.numbered("r", 4);
    private static final List<NodeId> CLIENTS = NodeId.numbered("c", 2);

    private static Simulation<Record, Message> simulation(String faults) {
        return Simulation.of(new ZyzzyvaProvider()).nodes(6).option("requests", "1").faults(FaultPlan.parse(faults)).untilDone();
    }

    private static Map<String, Integer> sent(long seed, String faults) {
        Map<String, Integer> sent = new TreeMap<>();
        SimulationResult<Record> result = simulation(faults).seed(seed).run(event -> event.transition().step().sends()
                .forEach(send -> sent.merge(send.message().getClass().getSimpleName(), 1, Integer::sum)));
        assertThat(result.ending()).as("seed %d", seed).isEqualTo(Ending.DONE);
        return sent;
    }

    /**
     * Section 3.2 of the paper, case 1: no message between the replicas but the order of the primary, which is its answer, too. Here
     * each of the two clients asks all four replicas, and not first the primary alone; and the order that each of the three
     * backups attaches to its answer counts as a message.
     */
    @Test
    void whenAllAnswerInTimeARequestCostsOneMessageToAndOneFromEachReplica() {
        for (long seed = 1; seed <= 20; seed++) {
            assertThat(sent(seed, "delay=1..1")).as("seed %d", seed).isEqualTo(Map.of("Request", 2 * 4, "Response", 2 * (4 + 3)));
        }
    }

    @Test
    @Tag("sweep")
    void withLossAndNoTraitorNoClientIsLeftWaiting() {
        assertEveryRequestCompletes("loss=0.1,delay=1..20", 50);
    }

    @Test
    @Tag("sweep")
    void norIsOneWithATraitorOrMuchLoss() {
        assertEveryRequestCompletes("loss=0.1,delay=1..20,traitors=1", 20);
        assertEveryRequestCompletes("loss=0.3,duplication=0.1,delay=1..50", 20);
    }

    private static void assertEveryRequestCompletes(String faults, int runs) {
        for (long seed = 1; seed <= runs; seed++) {
            Map<NodeId, Record> states = Simulation.of(new ZyzzyvaProvider()).nodes(6).faults(FaultPlan.parse(faults)).seed(seed)
                    .steps(3_000).run().states();

            assertThat(CLIENTS).as("%s, seed %d", faults, seed).allMatch(client -> ((Client) states.get(client)).completed().size() == 2);
        }
    }

    @Test
    void aStableCheckpointDiscardsTheCertificatesBeforeIt() {
        Map<NodeId, Record> states = Simulation.of(new ZyzzyvaProvider()).nodes(6).option("requests", "10").option("hates", "0")
                .faults(FaultPlan.parse("delay=1..100")).seed(1).steps(10_000).run().states();

        assertThat(REPLICAS).map(node -> (Replica) states.get(node)).allSatisfy(replica -> {
            assertThat(replica.stable()).hasSize(20);
            assertThat(replica.certificates()).allMatch(certificate -> Zyzzyva.certified(certificate).history().size() == 20);
        });
    }

    /** Whatever one replica does: clients that have had an answer have seen one order. */
    @Test
    @Tag("sweep")
    void clientsSeeOneOrder() {
        clientsSeeOneOrder(1, 50);
    }

    @Test
    @Tag("deep")
    void clientsSeeOneOrderInAHundredFurtherRuns() {
        clientsSeeOneOrder(51, 150);
    }

    private static void clientsSeeOneOrder(int firstSeed, int lastSeed) {
        int completed = 0;
        for (long seed = firstSeed; seed <= lastSeed; seed++) {
            SimulationResult<Record> result = Simulation.of(new ZyzzyvaProvider()).nodes(7).seed(seed).steps(600)
                    .faults(FaultPlan.parse("delay=1..30,duplication=0.1,traitors=1")).run();
            List<List<Signed<Numbered>>> histories = result.states().values().stream()
                    .flatMap(state -> state instanceof Client client ? client.completed().stream() : Stream.of())
                    .map(Execution::history).toList();
            completed += histories.size();
            for (List<Signed<Numbered>> g : histories) {
                assertThat(histories).as("seed %d", seed).allMatch(h -> Zyzzyva.isPrefix(g, h) || Zyzzyva.isPrefix(h, g));
            }
        }
        assertThat(completed).as("requests that were complete").isGreaterThan(lastSeed - firstSeed + 1);
    }

    /** Abraham and others 2017: a certificate of view 0 against what all have executed in view 1. */
    @Test
    void aViewBeginsWithWhatWasExecutedLaterAndThePublishedRuleWithTheOldCertificate() {
        Group group = new Group(REPLICAS, CLIENTS, 1, 2);
        List<Signed<Numbered>> a = List.of(new Signed<>(CLIENTS.get(0), new Numbered(1)));
        List<Signed<Numbered>> b = List.of(new Signed<>(CLIENTS.get(1), new Numbered(1)));
        Set<Signed<Execution>> old = Sets.copyOf(REPLICAS.stream().limit(3).map(r -> new Signed<>(r, new Execution(0, b))).toList());
        Message.NewView start = new Message.NewView(new Signed<>(REPLICAS.get(2), new Beginning(2, Sets.of(
                new Signed<>(REPLICAS.get(0), new Report(2, 0, List.of(), Sets.of(old))),
                new Signed<>(REPLICAS.get(2), new Report(2, 1, a, Sets.empty())),
                new Signed<>(REPLICAS.get(3), new Report(2, 1, a, Sets.empty()))))));

        Zyzzyva repaired = new Zyzzyva(REPLICAS.get(3), group);
        Zyzzyva published = new Zyzzyva(repaired) {
            @Override
            boolean outranks(Evidence x, Evidence y) {
                return x.certified() && !y.certified() || x.certified() == y.certified() && x.view() > y.view();
            }
        };
        assertThat(repaired.beginView(Replica.INITIAL, start).next().history()).isEqualTo(a);
        assertThat(published.beginView(Replica.INITIAL, start).next().history()).isEqualTo(b);
    }
}
