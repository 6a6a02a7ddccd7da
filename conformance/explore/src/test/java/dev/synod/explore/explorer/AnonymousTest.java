package dev.synod.explore.explorer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.explore.explorer.Exploration.Outcome;
import dev.synod.replay.Replayer;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.Action;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.FailedMachineException;
import dev.synod.runtime.In;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Policy;
import dev.synod.runtime.Sender;
import dev.synod.runtime.Step;
import dev.synod.runtime.Turn;
import dev.synod.runtime.Variant;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.system.NetworkKind;
import dev.synod.runtime.system.Options;
import dev.synod.runtime.system.SmallModel;
import dev.synod.runtime.system.Topology;
import dev.synod.runtime.values.InvalidMachineException;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.Sets;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes without identity that draw numbers: a machine that uses its identity all the same is refused. */
class AnonymousTest {
    private static final String MODULE = """
            ---- MODULE Draws ----
            EXTENDS FifoNetwork, Integers
            CONSTANTS Node, Succ, Number
            VARIABLES mine, seen, chan

            Init == /\\ mine = [p \\in Node |-> 0] /\\ seen = [p \\in Node |-> 0]
                    /\\ chan = NoMessages({<<p, Succ[p]>> : p \\in Node})
            Draw(p, x) == /\\ mine[p] = 0
                          /\\ mine' = [mine EXCEPT ![p] = x]
                          /\\ chan' = Sent(chan, p, Succ[p], [type |-> "Drawn", x |-> x])
                          /\\ UNCHANGED seen
            ReceiveDrawn(p, m) == \\E q \\in Node :
                          /\\ m \\in Arriving(chan, q, p)
                          /\\ seen' = [seen EXCEPT ![p] = m.x]
                          /\\ chan' = Received(chan, q, p, m)
                          /\\ UNCHANGED mine
            Next == \\E p \\in Node :
              \\/ \\E x \\in Number : Draw(p, x)
              \\/ \\E m \\in UNION {Arriving(chan, q, p) : q \\in Node} : ReceiveDrawn(p, m)
            Spec == Init /\\ [][Next]_<<mine, seen, chan>>
            ====
            """;

    /** Draws a number and tells the next node around the ring. */
    public static class Draws extends Machine<Draws.Drawer, Draws.Message> {
        record Drawer(int mine, int seen) {}

        sealed interface Message {
            record Drawn(int x) implements Message {}
        }

        Draws(NodeId self, Topology topology) {
            super(self, topology);
        }

        @Override
        public Drawer initial() {
            return new Drawer(0, 0);
        }

        @Override
        public Map<String, Object> constants() {
            Map<Object, Object> next = new TreeMap<>();
            nodes().forEach(node -> next.put(node, topology().successors(node).iterator().next()));
            return Map.of("Node", Sets.copyOf(nodes()), "Succ", next, "Number", Sets.copyOf(numbers()));
        }

        List<Integer> numbers() {
            return List.of(1, 2, 3);
        }

        @Action
        Step<Drawer> draw(Drawer p, @In("numbers") int x) {
            return when(p.mine() == 0).then(() -> to(new Drawer(x, p.seen())).broadcast(new Message.Drawn(x)));
        }

        @Action
        Step<Drawer> receiveDrawn(Drawer p, Message.Drawn m) {
            return to(new Drawer(p.mine(), m.x()));
        }
    }

    private static class Provider implements AlgorithmProvider<Draws.Drawer, Draws.Message> {
        @Override
        public String spec() {
            return "draws/Draws";
        }

        @Override
        public boolean anonymous() {
            return true;
        }

        @Override
        public NetworkKind network() {
            return NetworkKind.FIFO;
        }

        @Override
        public Topology topology(List<NodeId> nodes, Options options) {
            return Topology.ring(nodes);
        }

        @Override
        public Machine<Draws.Drawer, Draws.Message> machine(NodeId self, List<NodeId> nodes, Options options) {
            return new Draws(self, topology(nodes, options));
        }

        @Override
        public List<String> policies() {
            return List.of("random", "draws at once");
        }

        @Override
        public Policy<Draws.Drawer> policy(String name, Machine<Draws.Drawer, Draws.Message> machine, Options options) {
            return name.equals("random") ? AlgorithmProvider.super.policy(name, machine, options) : new Policy<>() {
                @Override
                public void start(Turn<Draws.Drawer> turn) {
                    turn.takeAny("Draw");
                }

                @Override
                public void received(Turn<Draws.Drawer> turn, Record message) {}

                @Override
                public void timeout(Turn<Draws.Drawer> turn) {}
            };
        }
    }

    @TempDir
    Path folder;

    private SpecFolders specs() throws IOException {
        Path file = folder.resolve("draws/Draws.tla");
        Files.createDirectories(file.getParent());
        Files.writeString(file, MODULE);
        Path lib = SpecFolders.near(Path.of("")).folders().get(0).resolve("lib/FifoNetwork.tla");
        Files.writeString(file.resolveSibling("FifoNetwork.tla"), Files.readString(lib));
        return new SpecFolders(List.of(folder));
    }

    private static AlgorithmProvider<Draws.Drawer, Draws.Message> mutant(UnaryOperator<Draws> planted) {
        return Variant.of(new Provider(), Draws.class, planted);
    }

    /** Each of two nodes has drawn one of three numbers or not; what was drawn is under way or has arrived. */
    @Tag("sweep")
    @Test
    void theExplorerTakesEveryDrawAndReachesTheStatesOfTheSpecification() throws Exception {
        Exploration e = Explorer.of(new Provider(), specs()).model(new SmallModel(2, Map.of(), Map.of(), List.of())).run();
        assertThat(e.outcome()).as("%s", ExplorationStory.of(e, null)).isEqualTo(Outcome.EQUAL);
        assertThat(e.specStates()).isEqualTo(7 * 7);
        assertThat(e.tlcStates()).hasValue(49);
        assertThat(Explorer.of(new Provider(), specs()).planted(20, 50, 1).good()).isTrue();
    }

    @Test
    void tracesNameTheNodesAndKeepToTheSpecification() throws Exception {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Simulation.of(new Provider()).nodes(4).seed(7).record(out);
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("\"node\":\"p4\"");
        try (Replayer replayer = Replayer.of(specs());
                TraceReader reader = TraceReader.of(new ByteArrayInputStream(out.toByteArray()), "the trace")) {
            assertThat(replayer.replay(reader).verdict()).isInstanceOf(Verdict.Ok.class);
        }
    }

    /** Each number as often as the others, with the default policy and with one that draws by itself. */
    @Test
    void drawsAreUniform() {
        for (String policy : new Provider().policies()) {
            Map<Integer, Integer> drawn = new TreeMap<>();
            Simulation.of(new Provider()).policy(policy).forEachSeed(600, result -> result.states().values()
                    .forEach(p -> drawn.merge(p.mine(), 1, Integer::sum)));
            assertThat(drawn.keySet()).as(policy).containsExactly(1, 2, 3);
            // 1,800 draws; four standard deviations are 80.
            assertThat(drawn.values()).as("%s: %s", policy, drawn).allMatch(times -> Math.abs(times - 600) < 80);
        }
    }

    private static void refused(UnaryOperator<Draws> planted, String reason) {
        assertThatThrownBy(() -> Simulation.of(mutant(planted)).run()).isInstanceOf(FailedMachineException.class)
                .hasMessageContaining("no identity").hasMessageContaining(reason);
    }

    @Test
    void whoeverDoesSomethingElseThanTheOthersIsRefused() throws Exception {
        UnaryOperator<Draws> rank = right -> new Draws(right.self(), right.topology()) {
            @Override
            Step<Drawer> draw(Drawer p, int x) {
                int own = 1 + nodes().indexOf(self()) % 3;
                return when(p.mine() == 0).then(() -> to(new Drawer(own, p.seen())).broadcast(new Message.Drawn(own)));
            }
        };
        refused(rank, "here it is");
        Exploration e = Explorer.of(mutant(rank), specs()).run();
        assertThat(e.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(e.reason()).contains("no identity");
        // Not even by refusing to act.
        refused(right -> new Draws(right.self(), right.topology()) {
            @Override
            Step<Drawer> draw(Drawer p, int x) {
                return when(p.mine() == 0).and(self().equals(nodes().get(0)) || x == 1).then(() -> super.draw(p, x));
            }
        }, "here it is");
        refused(right -> new Draws(right.self(), right.topology()) {
            @Override
            List<Integer> numbers() {
                return self().equals(nodes().get(0)) ? List.of(1, 2) : super.numbers();
            }
        }, "the supply of values for x");
    }

    @Test
    void whoeverNamesANodeIsRefused() {
        refused(right -> new Draws(right.self(), right.topology()) {
            @Override
            Step<Drawer> draw(Drawer p, int x) {
                return when(p.mine() == 0).then(() -> to(new Drawer(x, p.seen())).send(nodes().get(0), new Message.Drawn(x)));
            }
        }, "by its name");
        assertThatThrownBy(() -> Ensemble.of(mutant(right -> new Draws(right.self(), right.topology()) {
            @Override
            public Drawer initial() {
                return new Drawer(0, nodes().indexOf(self()));
            }
        }), 3, Map.of())).isInstanceOf(InvalidMachineException.class).hasMessageContaining("all begin alike");
    }

    /** Asks who has sent what it receives. */
    static class Asks extends Machine<Asks.Asker, Asks.Message> {
        record Asker(boolean asked) {}

        record Message() {}

        Asks(NodeId self, List<NodeId> nodes) {
            super(self, nodes);
        }

        @Override
        public Asker initial() {
            return new Asker(false);
        }

        @Override
        public Map<String, Object> constants() {
            return Map.of();
        }

        @Action
        Step<Asker> receiveMessage(Asker p, @Sender NodeId q, Message m) {
            return to(new Asker(Objects.nonNull(q)));
        }
    }

    @Test
    void whoeverAsksForTheSenderIsRefused() {
        assertThatThrownBy(() -> Ensemble.of(new AlgorithmProvider<Asks.Asker, Asks.Message>() {
            @Override
            public String spec() {
                return "asks/Asks";
            }

            @Override
            public boolean anonymous() {
                return true;
            }

            @Override
            public Machine<Asks.Asker, Asks.Message> machine(NodeId self, List<NodeId> nodes, Options options) {
                return new Asks(self, nodes);
            }
        }, 3, Map.of())).isInstanceOf(InvalidMachineException.class).hasMessageContaining("whose q distinguishes nodes by their names");
    }
}
