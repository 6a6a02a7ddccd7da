package dev.synod.explore.explorer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.explore.NamingCheck;
import dev.synod.explore.drive.Drive;
import dev.synod.explore.drive.Driver;
import dev.synod.explore.drive.SpecBehaviour;
import dev.synod.explore.explorer.Exploration.Outcome;
import dev.synod.replay.Replayer;
import dev.synod.replay.SpecOutline;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.Action;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.FailedMachineException;
import dev.synod.runtime.In;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Memory;
import dev.synod.runtime.NamingContract;
import dev.synod.runtime.Step;
import dev.synod.runtime.Variant;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.system.NetworkKind;
import dev.synod.runtime.system.Options;
import dev.synod.runtime.system.SmallModel;
import dev.synod.runtime.trace.TraceSink;
import dev.synod.runtime.values.InvalidMachineException;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.Sets;
import dev.synod.tlc.ModelRun;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.process.Tlc;
import dev.synod.tlc.result.CheckResult;
import dev.synod.tlc.result.ProgressListener;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Processes that share variables: actions read and write them at once, in every way to run machines and in TLC. */
class SharedMemoryTest {
    private static final String MODULE = """
            ---- MODULE TwoLocks ----
            EXTENDS SharedMemory
            CONSTANTS Node, Lock, FREE
            VARIABLES holds, tired, owner

            Init == /\\ holds = [p \\in Node |-> {}] /\\ tired = [p \\in Node |-> FALSE]
                    /\\ owner = Registers(Lock, FREE)
            Take(p, r) == /\\ owner[r] = FREE
                          /\\ ~ tired[p]
                          /\\ owner' = Written(owner, r, p)
                          /\\ holds' = [holds EXCEPT ![p] = @ \\cup {r}]
                          /\\ UNCHANGED tired
            Release(p) == /\\ holds[p] = Lock
                          /\\ owner' = Registers(Lock, FREE)
                          /\\ holds' = [holds EXCEPT ![p] = {}]
                          /\\ tired' = [tired EXCEPT ![p] = TRUE]
            Rest(p) == /\\ tired[p]
                       /\\ tired' = [tired EXCEPT ![p] = FALSE]
                       /\\ UNCHANGED <<holds, owner>>
            Next == \\E p \\in Node : Release(p) \\/ Rest(p) \\/ \\E r \\in Lock : Take(p, r)
            Spec == Init /\\ [][Next]_<<holds, tired, owner>>
            NoDeadlock == \\E p \\in Node : holds[p] = Lock \\/ tired[p] \\/ \\E r \\in Lock : owner[r] = FREE
            ====
            """;

    /** Whoever holds both locks releases them. */
    public static class TwoLocks extends Machine<TwoLocks.Worker, TwoLocks.Locks> {
        record Worker(Set<String> holds, boolean tired) {}

        /** A lock without an owner is free. */
        record Locks(Map<String, NodeId> owner) implements Memory {
            Locks with(String lock, NodeId process) {
                Map<String, NodeId> changed = new LinkedHashMap<>(owner);
                changed.put(lock, process);
                return new Locks(changed);
            }
        }

        TwoLocks(NodeId self, List<NodeId> nodes) {
            super(self, nodes);
        }

        @Override
        public Worker initial() {
            return new Worker(Set.of(), false);
        }

        @Override
        public Locks memory() {
            return new Locks(Map.of()).with("a", null).with("b", null);
        }

        @Override
        public Map<String, Object> constants() {
            return Map.of("Node", Sets.copyOf(nodes()), "Lock", Sets.copyOf(locks()));
        }

        @Override
        public String nullConstant() {
            return "FREE";
        }

        List<String> locks() {
            return List.of("a", "b");
        }

        @Action
        Step<Worker> take(Worker p, Locks memory, @In("locks") String r) {
            return when(memory.owner().get(r) == null).and(!p.tired()).then(() -> {
                Set<String> more = new HashSet<>(p.holds());
                more.add(r);
                return to(new Worker(Sets.copyOf(more), false)).write(memory.with(r, self()));
            });
        }

        @Action
        Step<Worker> release(Worker p) {
            return when(p.holds().size() == 2).then(() -> to(new Worker(Set.of(), true)).write(memory()));
        }

        /** Neither reads nor writes what is shared. */
        @Action
        Step<Worker> rest(Worker p) {
            return when(p.tired()).then(() -> to(new Worker(p.holds(), false)));
        }
    }

    private static class Provider implements AlgorithmProvider<TwoLocks.Worker, TwoLocks.Locks> {
        @Override
        public String spec() {
            return "two-locks/TwoLocks";
        }

        @Override
        public NetworkKind network() {
            return NetworkKind.SHARED;
        }

        @Override
        public Machine<TwoLocks.Worker, TwoLocks.Locks> machine(NodeId self, List<NodeId> nodes, Options options) {
            return new TwoLocks(self, nodes);
        }

        @Override
        public SmallModel smallModel() {
            return new SmallModel(2, Map.of(), Map.of(), List.of());
        }
    }

    /** Takes a lock that another process has. */
    private static final AlgorithmProvider<?, ?> STEALS = mutant(right -> new TwoLocks(right.self(), right.nodes()) {
        @Override
        Step<Worker> take(Worker p, Locks memory, String r) {
            return when(!p.holds().contains(r)).and(!p.tired()).then(() -> super.take(p, memory(), r));
        }
    });

    /** Writes what it read a while ago: the other process's lock is lost. */
    private static final AlgorithmProvider<?, ?> OVERWRITES = mutant(right -> new TwoLocks(right.self(), right.nodes()) {
        @Override
        Step<Worker> take(Worker p, Locks memory, String r) {
            Step<Worker> step = super.take(p, memory, r);
            return step.enabled() ? to(step.next()).write(memory().with(r, self())) : step;
        }
    });

    private static AlgorithmProvider<?, ?> mutant(UnaryOperator<TwoLocks> planted) {
        return Variant.of(new Provider(), TwoLocks.class, planted);
    }

    @TempDir
    Path folder;

    private Explorer explorer(AlgorithmProvider<?, ?> algorithm) throws IOException {
        return explorer(algorithm, MODULE);
    }

    private Explorer explorer(AlgorithmProvider<?, ?> algorithm, String module) throws IOException {
        return Explorer.of(algorithm, specs(module));
    }

    private SpecFolders specs(String module) throws IOException {
        Path file = folder.resolve("two-locks/TwoLocks.tla");
        Files.createDirectories(file.getParent());
        Files.writeString(file, module);
        Path lib = SpecFolders.near(Path.of("")).folders().get(0).resolve("lib/SharedMemory.tla");
        Files.writeString(file.resolveSibling("SharedMemory.tla"), Files.readString(lib));
        return new SpecFolders(List.of(folder));
    }

    /** Two locks with three owners each are nine; but for both in one hand, two processes may be tired or not. */
    @Tag("sweep")
    @Test
    void machinesReachTheStatesOfTheirSpecificationAndTlcFindsAsMany() throws Exception {
        for (int nodes = 2; nodes <= 3; nodes++) {
            Exploration e = explorer(new Provider()).model(new SmallModel(nodes, Map.of(), Map.of(), List.of())).workers(2).run();
            assertThat(e.outcome()).as("%s", ExplorationStory.of(e, null)).isEqualTo(Outcome.EQUAL);
            assertThat(e.tlcStates()).hasValue(e.specStates());
            assertThat(e.specStates()).isGreaterThan(9);
        }
    }

    @Test
    void whoTakesWhatIsTakenLeavesTheSpecificationAndTheReplayTellsTheGuard() throws Exception {
        Exploration e = explorer(STEALS).run();
        assertThat(e.outcome()).isEqualTo(Outcome.MORE);
        Verdict.Diverged diverged = (Verdict.Diverged) e.departure().orElseThrow().result().verdict();
        assertThat(diverged.divergence().closest().conjunct()).isEqualTo("owner[r] = FREE");
    }

    @Test
    void whoOverwritesWhatAnotherWroteIsFound() throws Exception {
        Exploration e = explorer(OVERWRITES).run();
        assertThat(e.outcome()).isEqualTo(Outcome.MORE);
        // What is shared is logged, so that it is the write itself that is wrong.
        Verdict.Diverged diverged = (Verdict.Diverged) e.departure().orElseThrow().result().verdict();
        assertThat(diverged.divergence().closest().differences()).anyMatch(d -> d.variable().startsWith("owner"));
    }

    @Test
    void mistakesInWhatIsWrittenAreFoundAndWhatIsNoTwinIsDistinguished() throws Exception {
        PlantedSends sends = explorer(new Provider()).planted(20, 50, 1);
        assertThat(sends.good()).as("%s", sends.story()).isTrue();
        assertThat(sends.results().stream().filter(r -> r.found().isPresent()))
                .extracting(r -> r.planted().toString()).containsExactlyInAnyOrder("Release does not send Locks",
                        "Take does not send Locks");
        assertThatThrownBy(() -> explorer(new Provider(), MODULE.replace("owner", "lord")).run())
                .hasMessageContaining("the header lists owner as shared");
    }

    private static byte[] trace(AlgorithmProvider<?, ?> algorithm, long seed) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Simulation.of(algorithm).nodes(2).seed(seed).steps(60).record(out);
        return out.toByteArray();
    }

    private static ReplayResult replayed(Replayer replayer, byte[] trace) {
        try (TraceReader reader = TraceReader.of(new ByteArrayInputStream(trace), "the trace")) {
            return replayer.replay(reader);
        }
    }

    @Test
    void simulatedRunsKeepToTheSpecificationAndWhatIsSharedIsInTheTrace() throws Exception {
        try (Replayer replayer = Replayer.of(specs(MODULE))) {
            simulatedRunsKeepToTheSpecification(replayer);
        }
    }

    private static void simulatedRunsKeepToTheSpecification(Replayer specs) {
        Set<SimulationResult.Ending> endings = new HashSet<>();
        Simulation.of(new Provider()).nodes(2).steps(8).forEachSeed(30, result -> endings.add(result.ending()));
        // Some go on, some end in the deadlock.
        assertThat(endings).containsExactlyInAnyOrder(SimulationResult.Ending.STEPS, SimulationResult.Ending.QUIET);
        for (int seed = 0; seed < 10; seed++) {
            byte[] trace = trace(new Provider(), seed);
            ReplayResult result = replayed(specs, trace);
            assertThat(result.verdict()).as("seed %d", seed).isInstanceOf(Verdict.Ok.class);
            assertThat(result.complete()).isTrue();
            String text = new String(trace, StandardCharsets.UTF_8);
            // Whoever acts has seen all that was done before, so that the clocks are a line.
            Simulation.of(new Provider()).nodes(2).seed(seed).run(event ->
                    assertThat(Arrays.stream(event.clock().counts()).sum()).isEqualTo(event.n()));
            assertThat(text).contains("\"shared\":[\"owner\"]").doesNotContain("\"memory\"");
            // In the first event a lock goes to somebody whom there is not.
            ReplayResult wrong = replayed(specs, text.replaceFirst("(\n.*\"owner\":.*?)\"p[12]\"", "$1\"p3\"")
                    .getBytes(StandardCharsets.UTF_8));
            assertThat(wrong.verdict()).as("seed %d", seed).isInstanceOf(Verdict.Diverged.class);
        }
        assertThat(replayed(specs, trace(STEALS, 3)).verdict()).isInstanceOf(Verdict.Diverged.class);
    }

    @Test
    void namesAreHeldTogetherAlsoOfWhatIsShared() throws Exception {
        Path module = specs(MODULE).module("two-locks/TwoLocks");
        NamingContract names = NamingContract.of(new TwoLocks(NodeId.of("p1"), NodeId.numbered("p", 2)));
        assertThat(names.components()).containsExactly("holds", "tired", "owner");
        assertThat(NamingCheck.differences(names, outline())).isEmpty();
        Files.writeString(module, MODULE.replace("owner", "lord"));
        assertThat(NamingCheck.differences(names, outline())).singleElement().asString().contains("owner");
    }

    private SpecOutline outline() {
        try (Replayer replayer = Replayer.of(new SpecFolders(List.of(folder)))) {
            return replayer.outline(TraceSink.header(Ensemble.of(new Provider(), 2, Map.of()), Map.of()));
        }
    }

    /** TLC's way into the deadlock, on the machines. */
    @Tag("sweep")
    @Test
    void whatTlcFindsTheMachinesPerform() throws Exception {
        Path module = specs(MODULE).module("two-locks/TwoLocks");
        Path config = Files.writeString(module.resolveSibling("MC.cfg"), "CONSTANTS Node = {\"p1\", \"p2\"} Lock = {\"a\", \"b\"}"
                + " FREE = FREE\nSPECIFICATION Spec\nINVARIANT NoDeadlock\nCHECK_DEADLOCK FALSE\n");
        CheckResult result = checked(module, config);
        Drive drive = Driver.drive(SpecBehaviour.of(result), Ensemble.of(new Provider(), 2, Map.of()));

        assertThat(drive.complete()).as("%s", drive.story()).isTrue();
        assertThat(drive.notHeld()).isEmpty();
        assertThat(drive.performed()).hasSize(2);
        Drive wrong = Driver.drive(SpecBehaviour.of(result), Ensemble.of(OVERWRITES, 2, Map.of()));
        assertThat(wrong.complete()).isFalse();
    }

    private CheckResult checked(Path module, Path config) throws Exception {
        return new Tlc(TlaTools.bundled()).run(ModelRun.of(module, config).brief(true).timeLimit(Duration.ofMinutes(2)).build(),
                folder.resolve("log"), new ProgressListener() {});
    }

    @Test
    void toWriteWhatDoesNotExistIsAnError() throws Exception {
        assertThatThrownBy(() -> explorer(new Provider(), MODULE.replace("Written(owner, r, p)", "Written(owner, \"c\", p)")).run())
                .hasMessageContaining("There is no register");
    }

    @Test
    void aMemoryIsWrittenOnceAndOnlyWhereThereIsOne() {
        AlgorithmProvider<?, ?> twice = mutant(right -> new TwoLocks(right.self(), right.nodes()) {
            @Override
            Step<Worker> release(Worker p) {
                return to(p).write(memory()).write(memory());
            }
        });
        assertThatThrownBy(() -> Simulation.of(twice).nodes(2).run()).isInstanceOf(FailedMachineException.class)
                .hasMessageContaining("once at most");
        assertThatThrownBy(() -> Ensemble.of(new Provider() {
            @Override
            public NetworkKind network() {
                return NetworkKind.FIFO;
            }
        }, 2, Map.of())).isInstanceOf(InvalidMachineException.class).hasMessageContaining("machines is SHARED");
        AlgorithmProvider<?, ?> unlike = mutant(right -> new TwoLocks(right.self(), right.nodes()) {
            @Override
            public Locks memory() {
                return super.memory().with("a", self());
            }
        });
        assertThatThrownBy(() -> Simulation.of(unlike).nodes(2).run()).isInstanceOf(FailedMachineException.class)
                .hasMessageContaining("the same at every node");
    }
}
