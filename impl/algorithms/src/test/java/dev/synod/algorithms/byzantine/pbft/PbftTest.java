package dev.synod.algorithms.byzantine.pbft;

import static dev.synod.algorithms.byzantine.pbft.Message.Phase.PREPARE;
import static dev.synod.algorithms.byzantine.pbft.Message.Phase.PRE_PREPARE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.byzantine.pbft.Client.Asking;
import dev.synod.algorithms.byzantine.pbft.Message.Operation;
import dev.synod.algorithms.byzantine.pbft.Message.Order;
import dev.synod.algorithms.byzantine.pbft.Message.Reply;
import dev.synod.algorithms.byzantine.pbft.Message.Report;
import dev.synod.algorithms.byzantine.pbft.Message.Request;
import dev.synod.algorithms.byzantine.pbft.Message.Service;
import dev.synod.runtime.Signed;
import dev.synod.runtime.Variant;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.system.Chance;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.Sets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.NullSource;

/** What the paper claims, over simulated runs. */
class PbftTest {

    private static final int REPLICAS = 4;

    /** (n-1) + (n-1)(n-1) + n(n-1) messages between replicas, in three of the five delays between request and answer. */
    @ParameterizedTest
    @CsvSource({"4, 3, 9, 12", "7, 6, 36, 42"})
    void aRequestTakesThreePhases(int replicas, int prePrepares, int prepares, int commits) {
        Map<String, Integer> sent = new HashMap<>();
        SimulationResult<Record> result = Simulation.of(new PbftProvider()).nodes(replicas + 1).untilDone().run(event ->
                event.transition().step().sends().forEach(send -> sent.merge(
                        send.message() instanceof Message.Vote vote ? vote.vote().says().phase().name()
                                : send.message().getClass().getSimpleName(), 1, Integer::sum)));

        assertThat(sent).isEqualTo(Map.of("Request", replicas, "PRE_PREPARE", prePrepares, "PREPARE", prepares,
                "COMMIT", commits, "Reply", replicas));
        assertThat(result.states().values().stream().filter(Asking.class::isInstance))
                .containsExactly(new Asking(1, Sets.empty(), 1));
    }

    /** All that loyal replicas execute is the same, whatever one traitor says; or if it says nothing, which is no kind of lie. */
    @ParameterizedTest
    @EnumSource(ByzantineMessages.Kind.class)
    @NullSource
    @Tag("sweep")
    void aTraitorCannotMakeTheOthersDisagree(ByzantineMessages.Kind kind) {
        Simulation<Record, Message> simulation = Simulation.of(Variant.ofRole(new PbftProvider(), Replica.class,
                right -> new Replica(right) {
                    @Override
                    protected Optional<Message> anyByzantineMessage(
                            Member p, Map<NodeId, Message> received, NodeId to, Chance chance) {
                        return kind == null ? Optional.empty() : new ByzantineMessages(self(), group(), this::renewed).any(kind, p, to, chance);
                    }
                })).nodes(REPLICAS + 1).faults(FaultPlan.parse("delay=1..10,traitors=1")).steps(1_000);
        int answered = 0;
        for (int seed = 1; seed <= 6; seed++) {
            answered += agreeing(simulation.seed(seed));
        }
        assertThat(answered).as("answers").isGreaterThan(6 * 3);
    }

    /** With losses, partitions, and replicas that lose their patience for nothing. */
    @Tag("sweep")
    @ParameterizedTest
    @CsvSource({"5, patient, 1, 1", "5, hasty, 1, 1", "6, patient, 2, 1", "8, patient, 1, 2"})
    void nothingThatHappensMakesThemDisagree(int nodes, String policy, String clients, int traitors) {
        Simulation<Record, Message> simulation = Simulation.of(new PbftProvider()).nodes(nodes).policy(policy)
                .option("clients", clients).steps(1_500)
                .faults(FaultPlan.parse("loss=0.1,duplication=0.1,delay=1..20,partition=0.001,healing=20..200")
                        .withTraitors(traitors));
        int answered = 0;
        for (int seed = 1; seed <= 5; seed++) {
            answered += agreeing(simulation.seed(seed));
        }
        assertThat(answered).as("answers").isPositive();
    }

    /** Runs it, and holds the loyal replicas and the clients to each other; how many answers were believed. */
    private static int agreeing(Simulation<Record, Message> simulation) {
        Map<Integer, Service> services = new HashMap<>();
        Map<List<Object>, Integer> executed = new HashMap<>();
        int[] answers = {0};
        simulation.run(event -> {
            if (event.after() instanceof Member p && !event.action().equals("Betray")) {
                assertThat(services.computeIfAbsent(p.service().n(), n -> p.service())).isEqualTo(p.service());
                p.service().answers().forEach((client, e) ->
                        assertThat(executed.computeIfAbsent(List.of(client, e.t()), one -> e.n())).isEqualTo(e.n()));
            } else if (event.action().equals("Accept")) {
                Asking c = (Asking) event.after();
                assertThat(executed).containsEntry(List.of(event.node(), c.asked()), c.answer());
                answers[0]++;
            }
        });
        return answers[0];
    }

    // -- what three nodes never show -------------------------------------------------------------------------------------

    private static final List<NodeId> NODES = NodeId.numbered("p", REPLICAS + 1);
    private static final NodeId CLIENT = NODES.get(REPLICAS);
    private static final Group GROUP = new Group(NODES.subList(0, REPLICAS), List.of(CLIENT), 1, 2, 4);

    private static Signed<Operation> request(int t) {
        return new Signed<>(CLIENT, new Operation(t));
    }

    /** The proof that a request is prepared in a view. */
    private static Stream<Signed<Order>> proof(int view, int n, Signed<Operation> request) {
        Order x = new Order(PRE_PREPARE, view, n, request);
        return Stream.concat(Stream.of(new Signed<>(GROUP.primary(view), x)), GROUP.replicas().stream()
                .filter(p -> !p.equals(GROUP.primary(view))).limit(2).map(p -> new Signed<>(p, x.in(PREPARE))));
    }

    private static Signed<Report> report(int of, Stream<Signed<Order>> prepared) {
        return new Signed<>(NODES.get(of), new Report(2, Sets.empty(), Sets.copyOf(prepared.toList())));
    }

    /** Section 4.4: of two certificates for a number that of the later view is taken, and a gap gets the null request. */
    @Test
    void aViewBeginsWithWhatWasPreparedLast() {
        Replica primary = new Replica(NODES.get(2), NODES, GROUP);
        Set<Signed<Report>> reports = Sets.of(report(0, proof(0, 2, request(1))),
                report(1, Stream.concat(proof(1, 2, request(2)), proof(1, 4, request(1)))),
                report(3, proof(0, 3, request(3)).limit(2)));

        Map<Integer, Signed<Operation>> kept = new LinkedHashMap<>();
        primary.renewed(2, reports).forEach(vote -> {
            assertThat(vote.by()).isEqualTo(primary.self());
            kept.put(vote.says().n(), vote.says().request());
        });
        assertThat(kept.keySet()).containsExactly(1, 2, 3, 4);
        assertThat(kept.values()).containsExactly(null, request(2), null, request(1));
    }

    /** Section 4.2: a request that got two numbers is executed once, and a client that asks again gets the same answer. */
    @Test
    void aRequestIsExecutedOnce() {
        Replica p = new Replica(NODES.get(0), NODES, GROUP);
        Service once = p.served(p.initial().service(), request(1));
        Service twice = p.served(once, request(1));

        assertThat(twice).isEqualTo(new Service(2, once.answers()));
        assertThat(p.served(twice, null)).isEqualTo(new Service(3, once.answers()));
        assertThat(p.answerAgain(p.initial().withService(twice), new Request(request(1))).sends()).singleElement()
                .satisfies(send -> assertThat(((Reply) send.message()).reply().says().n()).isEqualTo(1));
    }
}
