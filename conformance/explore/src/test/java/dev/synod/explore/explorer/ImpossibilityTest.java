package dev.synod.explore.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.explore.explorer.Configurations.Edge;
import dev.synod.explore.explorer.ValenceSearch.Reached;
import dev.synod.explore.explorer.Valences.Standing;
import dev.synod.runtime.Action;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Consensus;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Sender;
import dev.synod.runtime.Step;
import dev.synod.runtime.system.NetworkKind;
import dev.synod.runtime.system.Options;
import dev.synod.runtime.system.Options.Option;
import dev.synod.runtime.system.SmallModel;
import dev.synod.runtime.system.Topology;
import dev.synod.runtime.values.NodeId;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The theorem of Fischer, Lynch and Paterson, held against protocols that are drawn at random: each of them gives up a property of
 * consensus, and the search must say which. If it ever found none, it would have missed something.
 */
class ImpossibilityTest {
    private static final int PROTOCOLS = 100;
    private static final int STATES = 5;
    private static final int MOST = 20_000;

    /** What a process does, by its state and the word that it hears; a decision of -1 is none. */
    private record Table(int[][] next, int[] word, int[] decision) {
        static Table drawn(SplittableRandom random) {
            int[][] next = new int[STATES][2];
            for (int[] row : next) {
                row[0] = random.nextInt(STATES);
                row[1] = random.nextInt(STATES);
            }
            return new Table(next, random.ints(STATES, 0, 2).toArray(), random.ints(STATES, -1, 2).toArray());
        }
    }

    /** Tells all a word when it begins, and then goes from state to state as the others' words tell it; what is decided stays. */
    static final class Drawn extends Machine<Drawn.Member, Drawn.Message> {
        record Member(int at, boolean begun, Integer decision) {}

        sealed interface Message {
            record Word(int word) implements Message {}
        }

        private final Table table;
        private final int input;

        Drawn(NodeId self, Topology topology, Table table, int input) {
            super(self, topology);
            this.table = table;
            this.input = input;
        }

        @Override
        public Member initial() {
            return new Member(input, false, null);
        }

        @Override
        public Map<String, Object> constants() {
            return Map.of();
        }

        @Action
        Step<Member> begin(Member p) {
            return when(!p.begun())
                    .then(() -> to(new Member(p.at(), true, p.decision())).broadcast(new Message.Word(table.word()[p.at()])));
        }

        @Action
        Step<Member> receiveWord(Member p, @Sender NodeId q, Message.Word m) {
            return when(p.begun()).then(() -> {
                int at = table.next()[p.at()][m.word()];
                Integer decision = p.decision() != null ? p.decision() : table.decision()[at] < 0 ? null : (Integer) table.decision()[at];
                return to(new Member(at, true, decision));
            });
        }
    }

    private record Provider(Table table) implements AlgorithmProvider<Drawn.Member, Drawn.Message> {
        @Override
        public String spec() {
            return "drawn/Drawn";
        }

        @Override
        public List<Option> options() {
            return List.of(new Option("inputs", "0", "0 or 1 for each"));
        }

        @Override
        public Topology topology(List<NodeId> nodes, Options options) {
            return Topology.mesh(nodes);
        }

        @Override
        public Machine<Drawn.Member, Drawn.Message> machine(NodeId self, List<NodeId> nodes, Options options) {
            return new Drawn(self, topology(nodes, options), table, options.integers("inputs", nodes).get(self));
        }

        @Override
        public NetworkKind network() {
            return NetworkKind.RELIABLE;
        }

        @Override
        public Optional<Consensus<Drawn.Member, Drawn.Message>> consensus(List<NodeId> nodes, Options options) {
            return Optional.of(states -> states.stream().map(Drawn.Member::decision).filter(Objects::nonNull).collect(Collectors.toSet()));
        }
    }

    /** No specification is asked: of what a machine does nothing has to be held to one here. */
    private static <S extends Record, M> MachineSystem<S, M> unspecified(Ensemble<S, M> ensemble) {
        return new MachineSystem<>(ensemble, _ -> null, (_, _) -> Optional.empty(), List.of());
    }

    private static List<Reached<Drawn.Member, Drawn.Message>> reached(Provider protocol) {
        List<Reached<Drawn.Member, Drawn.Message>> all = new ArrayList<>();
        for (String inputs : List.of("0,0,0", "0,0,1", "0,1,0", "0,1,1", "1,0,0", "1,0,1", "1,1,0", "1,1,1")) {
            Ensemble<Drawn.Member, Drawn.Message> ensemble = Ensemble.of(protocol, 3, Map.of("inputs", inputs));
            Configurations<Drawn.Member, Drawn.Message> graph = new Configurations<>(ensemble, unspecified(ensemble),
                    protocol.consensus(ensemble.nodes(), ensemble.options()).orElseThrow(), false);
            graph.visit(MOST, Long.MAX_VALUE);
            all.add(new Reached<>(inputs, null, graph));
        }
        return all;
    }

    @Tag("sweep")
    @Test
    void noProtocolKeepsAllThreeProperties() {
        int[] found = new int[8];
        for (int seed = 0; seed < PROTOCOLS; seed++) {
            List<Reached<Drawn.Member, Drawn.Message>> all = reached(new Provider(Table.drawn(new SplittableRandom(seed))));
            all.forEach(one -> assertThat(one.graph().isOpen(0)).as("a limit in the way").isFalse());
            ValenceSearch<Drawn.Member, Drawn.Message> search = new ValenceSearch<>("drawn", new SmallModel(3, Map.of(), Map.of(), List.of()),
                    true, null, all);
            boolean disagrees = search.disagreement() != null;
            boolean trivial = search.validity().standing() == Standing.GIVEN_UP;
            boolean stuck = search.withoutDecision() != null;

            assertThat(disagrees || trivial || stuck).as("seed %d gives up nothing", seed).isTrue();
            found[(disagrees ? 1 : 0) + (trivial ? 2 : 0) + (stuck ? 4 : 0)]++;
            if (seed < 5) {
                all.forEach(one -> assertThat(one.graph().valence(0)).isEqualTo(plainly(one.graph())));
            }
        }
        assertThat(found[1]).as("give up agreement alone").isPositive();
        assertThat(found[2]).as("give up validity alone").isPositive();
        assertThat(found[4] + found[5] + found[6]).as("give up termination").isPositive();
    }

    /** What can be decided from the initial configuration, by going everywhere. */
    private static long plainly(Configurations<Drawn.Member, Drawn.Message> graph) {
        long decided = 0;
        Set<Integer> met = new HashSet<>(Set.of(0));
        Deque<Integer> next = new ArrayDeque<>(met);
        while (!next.isEmpty()) {
            int id = next.pop();
            decided |= graph.decided(id);
            for (Edge<Drawn.Member> edge : graph.edges(id)) {
                if (met.add(edge.to())) {
                    next.push(edge.to());
                }
            }
        }
        return decided;
    }

    /** p1 and p2 tell p3 what they want, which decides what it hears first; and everybody can turn round at any time. */
    static final class Restless extends Machine<Restless.Member, Restless.Message> {
        record Member(boolean turned, boolean said, Integer decision) {}

        sealed interface Message {
            record Wish(int value) implements Message {}
        }

        Restless(NodeId self, Topology topology) {
            super(self, topology);
        }

        @Override
        public Member initial() {
            return new Member(false, false, null);
        }

        @Override
        public Map<String, Object> constants() {
            return Map.of();
        }

        @Action
        Step<Member> turn(Member p) {
            return to(new Member(!p.turned(), p.said(), p.decision()));
        }

        @Action
        Step<Member> say(Member p) {
            int place = nodes().indexOf(self());
            return when(place < 2).and(!p.said())
                    .then(() -> to(new Member(p.turned(), true, p.decision())).send(nodes().get(2), new Message.Wish(place)));
        }

        @Action
        Step<Member> receiveWish(Member p, @Sender NodeId q, Message.Wish m) {
            return to(p.decision() == null ? new Member(p.turned(), p.said(), m.value()) : p);
        }
    }

    private static final class RestlessProvider implements AlgorithmProvider<Restless.Member, Restless.Message> {
        @Override
        public String spec() {
            return "restless/Restless";
        }

        @Override
        public Machine<Restless.Member, Restless.Message> machine(NodeId self, List<NodeId> nodes, Options options) {
            return new Restless(self, Topology.mesh(nodes));
        }

        @Override
        public NetworkKind network() {
            return NetworkKind.RELIABLE;
        }
    }

    /** Turning round for ever is a run without end among bivalent configurations, but in it no wish arrives: it does not count. */
    @Test
    void aRunWithoutEndInWhichMessagesWaitForEverIsNotTaken() {
        Ensemble<Restless.Member, Restless.Message> ensemble = Ensemble.of(new RestlessProvider(), 3, Map.of());
        Configurations<Restless.Member, Restless.Message> graph = new Configurations<>(ensemble, unspecified(ensemble),
                states -> states.stream().map(Restless.Member::decision).filter(Objects::nonNull).collect(Collectors.toSet()),
                false);
        graph.visit(MOST, Long.MAX_VALUE);
        BitSet unsettled = new BitSet();
        for (int id = 0; id < graph.size(); id++) {
            unsettled.set(id, graph.isUnsettled(id));
        }

        assertThat(graph.isUnsettled(0)).isTrue();
        assertThat(EndlessRun.isPossible(graph, unsettled)).isTrue();
        assertThat(EndlessRun.within(graph, unsettled)).isEmpty();
    }
}
