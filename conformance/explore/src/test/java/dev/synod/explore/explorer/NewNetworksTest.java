package dev.synod.explore.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.explore.drive.Drive;
import dev.synod.explore.drive.Driver;
import dev.synod.explore.drive.SpecBehaviour;
import dev.synod.explore.explorer.Exploration.Outcome;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.Action;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.Machine;
import dev.synod.runtime.PlantedSend;
import dev.synod.runtime.Sender;
import dev.synod.runtime.Step;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.system.NetworkKind;
import dev.synod.runtime.system.Options;
import dev.synod.runtime.system.SmallModel;
import dev.synod.runtime.system.Topology;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.Sets;
import dev.synod.tlc.ModelRun;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.process.Tlc;
import dev.synod.tlc.result.ProgressListener;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Networks in which the order of messages is the point: machines, specification, simulation and TLC agree on it. */
class NewNetworksTest {
    private static final Path LIB = SpecFolders.near(Path.of("")).folders().get(0).resolve("lib");

    @TempDir
    Path folder;

    /**
     * p1 tells p2 and p3 some news, and p2 comments on it to p3 once it knows. With causal delivery p3 never hears a comment
     * on what it does not know yet. Besides, p3 may ask p1 back, so that knowledge goes round.
     */
    static class Gossip extends Machine<Gossip.Hearer, Gossip.Message> {
        private static final String MODULE = """
                ---- MODULE Gossip ----
                EXTENDS Sequences, @NETWORK@
                CONSTANTS Node
                VARIABLES heard, chan

                Init == heard = [n \\in Node |-> << >>]
                     /\\ chan = NoMessages({<<p, q>> \\in Node \\X Node : p # q})
                Knows(p) == \\E i \\in DOMAIN heard[p] : heard[p][i] = "News"
                Tell(p) == /\\ p = "p1" /\\ heard[p] = << >>
                           /\\ heard' = [heard EXCEPT ![p] = <<"News">>]
                           /\\ chan' = SentToAll(chan, p, Node \\ {p}, [type |-> "News"])
                ReceiveNews(p, q, m) ==
                  /\\ m.type = "News"
                  /\\ heard' = [heard EXCEPT ![p] = Append(@, "News")]
                  /\\ chan' = IF p = "p2" THEN Sent(Received(chan, q, p, m), p, "p3", [type |-> "Comment"])
                                ELSE Received(chan, q, p, m)
                ReceiveComment(p, q, m) ==
                  /\\ m.type = "Comment"
                  /\\ heard' = [heard EXCEPT ![p] = Append(@, "Comment")]
                  /\\ chan' = IF p = "p3" THEN Sent(Received(chan, q, p, m), p, "p1", [type |-> "Comment"])
                                ELSE Received(chan, q, p, m)
                Next == \\E p \\in Node :
                  \\/ Tell(p)
                  \\/ \\E q \\in Node : \\E m \\in Arriving(chan, q, p) : ReceiveNews(p, q, m) \\/ ReceiveComment(p, q, m)
                Spec == Init /\\ [][Next]_<<heard, chan>>
                NewsFirst == \\A p \\in Node : heard[p] # << >> => Head(heard[p]) = "News"
                ====
                """;

        record Hearer(List<String> heard) {}

        sealed interface Message {
            record News() implements Message {}

            record Comment() implements Message {}
        }

        Gossip(NodeId self, List<NodeId> nodes) {
            super(self, nodes);
        }

        @Override
        public Hearer initial() {
            return new Hearer(List.of());
        }

        @Override
        public Map<String, Object> constants() {
            return Map.of("Node", Sets.copyOf(nodes()));
        }

        private boolean isThe(int position) {
            return nodes().indexOf(self()) == position;
        }

        private static Hearer with(Hearer p, String what) {
            List<String> more = new ArrayList<>(p.heard());
            more.add(what);
            return new Hearer(List.copyOf(more));
        }

        @Action
        Step<Hearer> tell(Hearer p) {
            return isThe(0) && p.heard().isEmpty() ? to(with(p, "News")).broadcast(new Message.News()) : disabled();
        }

        @Action
        Step<Hearer> receiveNews(Hearer p, @Sender NodeId q, Message.News m) {
            Step<Hearer> step = to(with(p, "News"));
            return isThe(1) ? step.send(nodes().get(2), new Message.Comment()) : step;
        }

        @Action
        Step<Hearer> receiveComment(Hearer p, @Sender NodeId q, Message.Comment m) {
            Step<Hearer> step = to(with(p, "Comment"));
            return isThe(2) ? step.send(nodes().get(0), new Message.Comment()) : step;
        }
    }

    private record Gossips(NetworkKind network) implements AlgorithmProvider<Gossip.Hearer, Gossip.Message> {
        @Override
        public String spec() {
            return "gossip/Gossip";
        }

        @Override
        public Machine<Gossip.Hearer, Gossip.Message> machine(NodeId self, List<NodeId> nodes, Options options) {
            return new Gossip(self, nodes);
        }

        @Override
        public Topology topology(List<NodeId> nodes, Options options) {
            return Topology.mesh(nodes);
        }

        @Override
        public SmallModel smallModel() {
            return new SmallModel(3, Map.of(), Map.of(), List.of());
        }
    }

    /** p1 sends 1, 2 and 3 to p2, which takes an odd number only after an even one. */
    static class Picky extends Machine<Picky.Eater, Picky.Message> {
        private static final String MODULE = """
                ---- MODULE Picky ----
                EXTENDS DeferringNetwork
                CONSTANTS Node
                VARIABLES count, eaten, chan

                Init == /\\ count = [n \\in Node |-> 0] /\\ eaten = [n \\in Node |-> << >>]
                        /\\ chan = NoMessages({<<"p1", "p2">>})
                Waits(p, m) == m.number % 2 = 1 /\\ \\A i \\in DOMAIN eaten[p] : eaten[p][i] % 2 = 1
                Serve(p) == /\\ p = "p1" /\\ count[p] < 3
                            /\\ count' = [count EXCEPT ![p] = @ + 1]
                            /\\ chan' = Sent(chan, p, "p2", [type |-> "Dish", number |-> count[p] + 1])
                            /\\ UNCHANGED eaten
                ReceiveDish(p, q, m) == /\\ ~ Waits(p, m)
                                        /\\ eaten' = [eaten EXCEPT ![p] = Append(@, m.number)]
                                        /\\ chan' = Received(chan, q, p, m)
                                        /\\ UNCHANGED count
                Next == \\E p \\in Node :
                  \\/ Serve(p)
                  \\/ \\E q \\in Node : \\E m \\in Arriving(chan, q, p, {x \\in UnderWay(chan, q, p) : Waits(p, x)}) :
                       ReceiveDish(p, q, m)
                Spec == Init /\\ [][Next]_<<count, eaten, chan>>
                ====
                """;

        record Eater(int count, List<Integer> eaten) {}

        sealed interface Message {
            record Dish(int number) implements Message {}
        }

        Picky(NodeId self, List<NodeId> nodes) {
            super(self, nodes);
        }

        @Override
        public Eater initial() {
            return new Eater(0, List.of());
        }

        @Override
        public Map<String, Object> constants() {
            return Map.of("Node", Sets.copyOf(nodes()));
        }

        @Action
        Step<Eater> serve(Eater p) {
            return self().equals(nodes().get(0)) && p.count() < 3
                    ? to(new Eater(p.count() + 1, p.eaten())).send(nodes().get(1), new Message.Dish(p.count() + 1))
                    : disabled();
        }

        @Action
        Step<Eater> receiveDish(Eater p, @Sender NodeId q, Message.Dish m) {
            if (m.number() % 2 == 1 && p.eaten().stream().allMatch(n -> n % 2 == 1)) {
                return disabled();
            }
            List<Integer> more = new ArrayList<>(p.eaten());
            more.add(m.number());
            return to(new Eater(p.count(), List.copyOf(more)));
        }
    }

    private record Pickies(NetworkKind network) implements AlgorithmProvider<Picky.Eater, Picky.Message> {
        @Override
        public String spec() {
            return "picky/Picky";
        }

        @Override
        public Machine<Picky.Eater, Picky.Message> machine(NodeId self, List<NodeId> nodes, Options options) {
            return new Picky(self, nodes);
        }

        @Override
        public Topology topology(List<NodeId> nodes, Options options) {
            return Topology.of(nodes, Set.of(List.of(nodes.get(0), nodes.get(1))));
        }

        @Override
        public SmallModel smallModel() {
            return new SmallModel(2, Map.of(), Map.of(), List.of());
        }
    }

    /** Writes a specification beside the network that it extends. */
    private Path specified(AlgorithmProvider<?, ?> algorithm, String module, String network) throws IOException {
        Path file = folder.resolve(algorithm.spec() + ".tla");
        Files.createDirectories(file.getParent());
        Files.writeString(file, module.replace("@NETWORK@", network));
        Path lib = file.resolveSibling(network + ".tla");
        Files.deleteIfExists(lib);
        Files.copy(LIB.resolve(network + ".tla"), lib);
        return file;
    }

    private Exploration explored(AlgorithmProvider<?, ?> algorithm, String module, String network) throws Exception {
        specified(algorithm, module, network);
        return Explorer.of(algorithm, new SpecFolders(List.of(folder))).run();
    }

    @ParameterizedTest
    @EnumSource(names = {"RELIABLE", "FIFO", "CAUSAL"})
    @Tag("sweep")
    void machinesReachTheStatesOfTheirSpecificationOverEachNetworkAndTlcFindsAsMany(NetworkKind kind) throws Exception {
        Exploration e = explored(new Gossips(kind), Gossip.MODULE, kind.module());

        assertThat(e.outcome()).as("%s", ExplorationStory.of(e, null)).isEqualTo(Outcome.EQUAL);
        assertThat(e.tlcStates()).hasValue(e.specStates());
    }

    /** Over FIFO links a comment may overtake the news; with causal delivery that behaviour is not there. */
    @Test
    @Tag("sweep")
    void causalDeliveryForbidsWhatFifoLinksAllowAndTheOtherWayRoundIsFound() throws Exception {
        assertThat(explored(new Gossips(NetworkKind.FIFO), Gossip.MODULE, "CausalNetwork").outcome())
                .isNotEqualTo(Outcome.EQUAL);
        long fifo = explored(new Gossips(NetworkKind.FIFO), Gossip.MODULE, "FifoNetwork").specStates();
        long causal = explored(new Gossips(NetworkKind.CAUSAL), Gossip.MODULE, "CausalNetwork").specStates();
        assertThat(causal).isPositive().isLessThan(fifo);
    }

    /** In how many of many runs somebody heard a comment before the news. */
    private static int surprised(NetworkKind kind) {
        int[] runs = {0};
        Simulation.of(new Gossips(kind)).faults(FaultPlan.parse("delay=1..100")).forEachSeed(100, result ->
                runs[0] += result.states().values().stream()
                        .anyMatch(p -> !p.heard().isEmpty() && p.heard().get(0).equals("Comment")) ? 1 : 0);
        return runs[0];
    }

    @Test
    void simulatedMessagesArriveInCausalOrderWhereTheNetworkIsCausalAndOnlyThere() {
        assertThat(surprised(NetworkKind.CAUSAL)).isZero();
        assertThat(surprised(NetworkKind.FIFO)).isPositive();
    }

    @Tag("sweep")
    @Test
    void whatHasToWaitLetsOthersPassWhereItIsDeferredAndNowhereElse() throws Exception {
        Exploration e = explored(new Pickies(NetworkKind.DEFERRING), Picky.MODULE, "DeferringNetwork");
        assertThat(e.outcome()).as("%s", ExplorationStory.of(e, null)).isEqualTo(Outcome.EQUAL);
        assertThat(e.tlcStates()).hasValue(e.specStates());

        Exploration fifo = Explorer.of(new Pickies(NetworkKind.FIFO), new SpecFolders(List.of(folder))).run();
        assertThat(fifo.outcome()).as("%s", ExplorationStory.of(fifo, null)).isEqualTo(Outcome.LESS);
        Exploration reliable = Explorer.of(new Pickies(NetworkKind.RELIABLE), new SpecFolders(List.of(folder))).run();
        assertThat(reliable.outcome().exitCode()).as("%s", ExplorationStory.of(reliable, null)).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', value = {"DEFERRING; [2, 1, 3]", "FIFO; []"})
    void simulatedMessagesPassThoseThatWait(NetworkKind kind, String eaten) {
        Set<String> ends = new HashSet<>();
        Simulation.of(new Pickies(kind)).nodes(2).faults(FaultPlan.parse("delay=1..50")).forEachSeed(60, result ->
                ends.add(result.states().get(NodeId.of("p2")).eaten().toString()));
        // Which one is first depends on whether 1 has arrived before 2 is taken; 1 always passes 3 when it may.
        assertThat(ends).containsExactly(eaten);
    }

    @ParameterizedTest
    @EnumSource(PlantedSend.Mistake.class)
    void mistakesInWhatIsSentOverThemAreFound(PlantedSend.Mistake mistake) throws Exception {
        AlgorithmProvider<?, ?> wrong = new PlantedSend("Tell", "News", mistake).in(new Gossips(NetworkKind.CAUSAL));
        assertThat(explored(wrong, Gossip.MODULE, "CausalNetwork").outcome()).isEqualTo(Outcome.DIFFERENT);
    }

    /** TLC's counterexample to a property that is false drives the machines all the way. */
    @Tag("sweep")
    @ParameterizedTest
    @CsvSource({"gossip, CausalNetwork, CAUSAL", "picky, DeferringNetwork, DEFERRING"})
    void whatTlcFindsTheMachinesPerform(String name, String network, NetworkKind kind) throws Exception {
        AlgorithmProvider<?, ?> algorithm = name.equals("gossip") ? new Gossips(kind) : new Pickies(kind);
        Path module = specified(algorithm, name.equals("gossip") ? Gossip.MODULE : Picky.MODULE, network);
        String never = name.equals("gossip") ? "heard[\"p1\"] # <<\"News\", \"Comment\">>" : "Len(eaten[\"p2\"]) < 3";
        Path root = Files.writeString(module.resolveSibling("MC.tla"), "---- MODULE MC ----\nEXTENDS "
                + module.getFileName().toString().replace(".tla", "") + "\nNever == " + never + "\n====\n");
        String nodes = name.equals("gossip") ? "{\"p1\", \"p2\", \"p3\"}" : "{\"p1\", \"p2\"}";
        Path config = Files.writeString(module.resolveSibling("MC.cfg"),
                "CONSTANT Node = " + nodes + "\nSPECIFICATION Spec\nINVARIANT Never\nCHECK_DEADLOCK FALSE\n");
        SpecBehaviour behaviour = SpecBehaviour.of(new Tlc(TlaTools.bundled()).run(
                ModelRun.of(root, config).brief(true).timeLimit(Duration.ofMinutes(2)).build(), folder.resolve("log"),
                new ProgressListener() {}));

        Drive drive = Driver.drive(behaviour, Ensemble.of(algorithm, name.equals("gossip") ? 3 : 2, Map.of()));

        assertThat(drive.complete()).as("%s", drive.story()).isTrue();
        assertThat(drive.notHeld()).isEmpty();
        assertThat(drive.performed().size()).isGreaterThan(4);
    }
}
