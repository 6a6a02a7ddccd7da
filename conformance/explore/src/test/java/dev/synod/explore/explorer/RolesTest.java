package dev.synod.explore.explorer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.explore.NamingCheck;
import dev.synod.explore.drive.Drive;
import dev.synod.explore.drive.Driver;
import dev.synod.explore.drive.SpecBehaviour;
import dev.synod.explore.explorer.Exploration.Outcome;
import dev.synod.replay.Replayer;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.Action;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Crash;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.Machine;
import dev.synod.runtime.NamingContract;
import dev.synod.runtime.PlantedSend;
import dev.synod.runtime.Sender;
import dev.synod.runtime.Step;
import dev.synod.runtime.Variant;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.system.NetworkKind;
import dev.synod.runtime.system.Options;
import dev.synod.runtime.system.SmallModel;
import dev.synod.runtime.system.Topology;
import dev.synod.runtime.values.InvalidMachineException;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.Sets;
import dev.synod.runtime.values.Stable;
import dev.synod.tlc.ModelRun;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.process.Tlc;
import dev.synod.tlc.result.ProgressListener;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of different roles in one run: a server that counts, and clients that ask it to, with states of their own. */
class RolesTest {
    private static final Path LIB = SpecFolders.near(Path.of("")).folders().get(0).resolve("lib");
    private static final int MOST = 2;

    private static final String MODULE = """
            ---- MODULE Counting ----
            EXTENDS Integers, ReliableNetwork
            CONSTANTS Server, Client, Most, NONE
            VARIABLES
              total,      \\* how often the server was asked
              asked,      \\* how often a client has asked
              answered,   \\* the last answer that it remembers
              chan
            Edges == (Server \\X Client) \\cup (Client \\X Server)

            Init == /\\ total = [s \\in Server |-> 0]
                    /\\ asked = [c \\in Client |-> 0] /\\ answered = [c \\in Client |-> NONE]
                    /\\ chan = NoMessages(Edges)
            Ask(p) == /\\ asked[p] < Most
                      /\\ asked' = [asked EXCEPT ![p] = @ + 1]
                      /\\ chan' = SentToAll(chan, p, Server, [type |-> "Add"])
                      /\\ UNCHANGED <<total, answered>>
            ReceiveAdd(p, q, m) == /\\ m.type = "Add"
                                   /\\ total' = [total EXCEPT ![p] = @ + 1]
                                   /\\ chan' = Sent(Received(chan, q, p, m), p, q, [type |-> "Total", total |-> total[p] + 1])
                                   /\\ UNCHANGED <<asked, answered>>
            ReceiveTotal(p, q, m) == /\\ m.type = "Total"
                                     /\\ answered' = [answered EXCEPT ![p] = m.total]
                                     /\\ chan' = Received(chan, q, p, m)
                                     /\\ UNCHANGED <<total, asked>>
            Forget(p) == /\\ answered' = [answered EXCEPT ![p] = NONE]
                         /\\ UNCHANGED <<total, asked, chan>>
            Next == \\/ \\E p \\in Client :
                         \\/ Ask(p) \\/ Forget(p)
                         \\/ \\E q \\in Server : \\E m \\in Arriving(chan, q, p) : ReceiveTotal(p, q, m)
                    \\/ \\E p \\in Server : \\E q \\in Client : \\E m \\in Arriving(chan, q, p) : ReceiveAdd(p, q, m)
            Spec == Init /\\ [][Next]_<<total, asked, answered, chan>>
            ====
            """;

    @TempDir
    Path folder;

    sealed interface Message {
        record Add() implements Message {}

        record Total(int total) implements Message {}
    }

    private static Map<String, Object> constants(List<NodeId> nodes) {
        return Map.of("Server", Sets.of(nodes.get(0)), "Client", Sets.copyOf(nodes.subList(1, nodes.size())), "Most", MOST);
    }

    /** The server counts. */
    static class Server extends Machine<Server.State, Message> {
        record State(int total) {}

        Server(NodeId self, List<NodeId> nodes) {
            super(self, nodes);
        }

        @Override
        public State initial() {
            return new State(0);
        }

        @Action
        Step<State> receiveAdd(State p, @Sender NodeId q, Message.Add m) {
            return to(new State(p.total() + 1)).send(q, new Message.Total(p.total() + 1));
        }

        @Override
        public Map<String, Object> constants() {
            return RolesTest.constants(nodes());
        }

        @Override
        public String nullConstant() {
            return "NONE";
        }
    }

    /** A client asks, and forgets now and then what it has heard. */
    @Crash("Forget(p)")
    static class Client extends Machine<Client.State, Message> {
        record State(@Stable int asked, Integer answered) {}

        Client(NodeId self, List<NodeId> nodes) {
            super(self, nodes);
        }

        @Override
        public State initial() {
            return new State(0, null);
        }

        @Action
        Step<State> ask(State p) {
            return when(p.asked() < MOST).then(() -> to(new State(p.asked() + 1, p.answered())).broadcast(new Message.Add()));
        }

        @Action
        Step<State> receiveTotal(State p, @Sender NodeId q, Message.Total m) {
            return to(new State(p.asked(), m.total()));
        }

        @Override
        public Map<String, Object> constants() {
            return RolesTest.constants(nodes());
        }

        @Override
        public String nullConstant() {
            return "NONE";
        }
    }

    /** The first node is the server, the others are clients. */
    static class Provider implements AlgorithmProvider<Record, Message> {
        @Override
        public String spec() {
            return "counting/Counting";
        }

        @Override
        public NetworkKind network() {
            return NetworkKind.RELIABLE;
        }

        @Override
        public Machine<Record, Message> machine(NodeId self, List<NodeId> nodes, Options options) {
            return self.equals(nodes.get(0)) ? new Server(self, nodes).inItsRole() : new Client(self, nodes).inItsRole();
        }

        @Override
        public Topology topology(List<NodeId> nodes, Options options) {
            Set<List<NodeId>> edges = new LinkedHashSet<>();
            for (NodeId client : nodes.subList(1, nodes.size())) {
                edges.add(List.of(client, nodes.get(0)));
                edges.add(List.of(nodes.get(0), client));
            }
            return Topology.of(nodes, edges);
        }

        @Override
        public Set<String> optional() {
            return Set.of("Ask");
        }

        @Override
        public boolean done(Collection<Record> states) {
            return states.stream().allMatch(state -> !(state instanceof Client.State c) || c.asked() == MOST);
        }

        @Override
        public SmallModel smallModel() {
            return new SmallModel(3, Map.of(), Map.of(), List.of());
        }
    }

    @BeforeEach
    void specified() throws IOException {
        Path file = folder.resolve("counting/Counting.tla");
        Files.createDirectories(file.getParent());
        Files.writeString(file, MODULE);
        Files.copy(LIB.resolve("ReliableNetwork.tla"), file.resolveSibling("ReliableNetwork.tla"));
    }

    private Exploration explored(AlgorithmProvider<?, ?> algorithm) throws Exception {
        return Explorer.of(algorithm, new SpecFolders(List.of(folder))).run();
    }

    @Tag("sweep")
    @Test
    void serversAndClientsReachTheStatesOfTheirSpecificationAndTlcFindsAsMany() throws Exception {
        Exploration e = explored(new Provider());

        assertThat(e.outcome()).as("%s", ExplorationStory.of(e, null)).isEqualTo(Outcome.EQUAL);
        assertThat(e.tlcStates()).hasValue(e.specStates());
    }

    /** A client that does not remember what it has heard: no message shows that, only its own variable. */
    @Test
    void aVariableOfOneRoleAloneIsCompared() throws Exception {
        Exploration client = explored(Variant.ofRole(new Provider(), Client.class, right -> new Client(right.self(),
                right.nodes()) {
            @Override
            @Action
            Step<State> receiveTotal(State p, @Sender NodeId q, Message.Total m) {
                return to(p);
            }
        }));
        assertThat(client.outcome()).isEqualTo(Outcome.MORE);
        assertThat(String.join("\n", ExplorationStory.of(client, null))).contains("answered");

        Exploration server = explored(Variant.ofRole(new Provider(), Server.class, right -> new Server(right.self(),
                right.nodes()) {
            @Override
            @Action
            Step<State> receiveAdd(State p, @Sender NodeId q, Message.Add m) {
                return to(p).send(q, new Message.Total(p.total() + 1));
            }
        }));
        assertThat(server.outcome()).isEqualTo(Outcome.MORE);
        assertThat(String.join("\n", ExplorationStory.of(server, null))).contains("total");

        Exploration beginning = explored(Variant.beginning(new Provider(), NodeId.of("p3"), state -> new Client.State(0, 7)));
        assertThat(beginning.outcome().exitCode()).isEqualTo(1);
        assertThat(String.join("\n", ExplorationStory.of(beginning, null))).contains("answered");
    }

    @Test
    void aForgottenSendOfAnyRoleIsFound() throws Exception {
        assertThat(explored(new PlantedSend("Ask", "Add", PlantedSend.Mistake.NOT_SENT).in(new Provider())).outcome())
                .isEqualTo(Outcome.DIFFERENT);
        assertThat(explored(new PlantedSend("ReceiveAdd", "Total", PlantedSend.Mistake.TWICE).in(new Provider())).outcome())
                .isEqualTo(Outcome.DIFFERENT);
    }

    private static String recorded(long seed) {
        ByteArrayOutputStream trace = new ByteArrayOutputStream();
        Simulation.of(new Provider()).nodes(4).seed(seed).faults(FaultPlan.parse("delay=1..20,crash=0.01")).steps(60)
                .record(trace);
        return trace.toString(StandardCharsets.UTF_8);
    }

    @Test
    void aTraceLogsOfEachNodeTheVariablesOfItsRoleAndTheReplayHoldsAllToTheSpecification() throws Exception {
        int forgotten = 0;
        try (Replayer replayer = Replayer.of(new SpecFolders(List.of(folder)))) {
            for (long seed = 1; seed <= 20; seed++) {
                String trace = recorded(seed);
                ReplayResult result = replayer.replay(Files.writeString(folder.resolve("trace.ndjson"), trace));
                assertThat(result.verdict()).as("seed %d: %s", seed, result).isInstanceOf(Verdict.Ok.class);
                forgotten += result.actions().get("Forget");
                assertThat(trace.lines().filter(line -> line.contains("\"node\":\"p1\"")))
                        .allMatch(line -> line.contains("ReceiveAdd") && !line.contains("\"asked\""));
                String wrong = trace.replaceFirst("\"answered\":(\\d+)", "\"answered\":7$1");
                assertThat(wrong).isNotEqualTo(trace);
                assertThat(replayer.replay(Files.writeString(folder.resolve("trace.ndjson"), wrong)).verdict())
                        .as("seed %d", seed).isInstanceOf(Verdict.Diverged.class);
            }
        }
        assertThat(forgotten).as("crashes of clients").isPositive();
        assertThat(recorded(1).lines().findFirst().orElseThrow()).contains("\"observed\":[\"total\",\"asked\",\"answered\"]")
                .contains("\"self\":\"p\"");
    }

    @Test
    void namesAreThoseOfAllRoles() {
        NamingContract contract = NamingContract.of(Ensemble.of(new Provider(), 3, Map.of()));
        assertThat(contract.components()).containsExactly("total", "asked", "answered");
        assertThat(contract.stable()).containsExactly("asked");
        try (Replayer replayer = Replayer.of(new SpecFolders(List.of(folder)))) {
            assertThat(NamingCheck.differences(contract, replayer.outline(Simulation.of(new Provider()).header()))).isEmpty();
        }
    }

    /** What TLC finds the server and the clients perform. */
    @Tag("sweep")
    @Test
    void theyAreDriven() throws Exception {
        Path module = Files.writeString(folder.resolve("counting/MC.tla"), "---- MODULE MC ----\nEXTENDS Counting\n"
                + "Never == ~ (answered[\"p2\"] = 1 /\\ answered[\"p3\"] = 3)\n====\n");
        Path config = Files.writeString(folder.resolve("counting/MC.cfg"), "CONSTANTS Server = {\"p1\"} Client = {\"p2\", \"p3\"}"
                + " Most = 2 NONE = NONE\nSPECIFICATION Spec\nINVARIANT Never\nCHECK_DEADLOCK FALSE\n");
        SpecBehaviour behaviour = SpecBehaviour.of(new Tlc(TlaTools.bundled()).run(
                ModelRun.of(module, config).brief(true).timeLimit(Duration.ofMinutes(2)).build(), folder.resolve("log"),
                new ProgressListener() {}));

        Drive drive = Driver.drive(behaviour, Ensemble.of(new Provider(), 3, Map.of()));

        assertThat(drive.complete()).as("%s", drive.story()).isTrue();
        assertThat(drive.notHeld()).isEmpty();
    }

    @Test
    void whatNoRoleReceivesIsReportedBeforehand() {
        assertThatThrownBy(() -> Ensemble.of(new Provider() {
            @Override
            public Machine<Record, Message> machine(NodeId self, List<NodeId> nodes, Options options) {
                return new Server(self, nodes).inItsRole();
            }
        }, 3, Map.of())).isInstanceOf(InvalidMachineException.class).hasMessageContaining("no action that receives a Total");
    }
}
