package dev.synod.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.Replayer;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.Machine;
import dev.synod.runtime.MachineAction;
import dev.synod.runtime.Policy;
import dev.synod.runtime.Turn;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs that end for good, of machines that go on without timers: what such a run leaves undone must be optional. Each action is
 * withheld in turn, as by a machine that does not send what it should, or does not do what it should.
 */
class QuietEndTest {
    private static final SpecFolders SPECS = SpecFolders.near(Path.of(""));
    private static final String NOTHING = "nothing";
    /** By which a run begins, each once and at the first node only. */
    private static final Map<String, Set<String>> BEGINNINGS = Map.of("synod", Set.of("TryNewBallot"),
            "paxos", Set.of("Prepare"), "multi-paxos", Set.of("Prepare", "Propose"));

    /** Of which there is no end: a node may ask for any slot, and lose its ledger again and again. */
    private static final Set<String> ENDLESS = Set.of("SendAsk", "Forget");

    static Stream<Arguments> actions() {
        return BEGINNINGS.keySet().stream().sorted().map(Algorithms::named).flatMap(algorithm -> Stream.concat(
                Stream.of(NOTHING), Simulation.of(algorithm).nodes(3).ensemble().machines().get(0).actions().stream()
                        .filter(action -> !action.receives() && !action.isEnvironment()).map(MachineAction::name))
                .map(action -> Arguments.of(algorithm.name(), action)));
    }

    @ParameterizedTest
    @MethodSource("actions")
    @Tag("sweep")
    void whatIsDueIsMissedAtTheQuietEnd(String name, String withheld) {
        AlgorithmProvider<?, ?> algorithm = Algorithms.named(name);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        SimulationResult<?> run = Simulation.of(once(algorithm, withheld)).nodes(3).steps(1_000).record(out);

        assertThat(run.ending()).isEqualTo(SimulationResult.Ending.QUIET);
        ReplayResult result = replay(out.toByteArray());
        boolean optional = withheld.equals(NOTHING)
                || Ensemble.of(algorithm, 3, Map.of()).optional().contains(withheld);
        if (optional) {
            assertThat(result.verdict()).isInstanceOf(Verdict.Ok.class);
        } else {
            assertThat(result.verdict()).isInstanceOfSatisfying(Verdict.Diverged.class, diverged -> {
                assertThat(diverged.divergence().atEnd()).isTrue();
                assertThat(diverged.divergence().closest().action()).isEqualTo(withheld);
            });
        }
        if (withheld.equals(NOTHING)) {
            assertThat(run.actions().entrySet()).as("something happens").filteredOn(e -> e.getValue() > 0).hasSizeGreaterThan(5);
        }
    }

    private static ReplayResult replay(byte[] trace) {
        try (Replayer replayer = Replayer.of(SPECS);
                TraceReader reader = TraceReader.of(new ByteArrayInputStream(trace), "t.ndjson")) {
            return replayer.replay(reader);
        }
    }

    /** The algorithm, under a policy that takes every action once with the same arguments, and never the one that is withheld. */
    @SuppressWarnings("unchecked")
    private static <S extends Record, M> AlgorithmProvider<S, M> once(AlgorithmProvider<S, M> algorithm, String withheld) {
        return (AlgorithmProvider<S, M>) Proxy.newProxyInstance(QuietEndTest.class.getClassLoader(),
                new Class<?>[] {AlgorithmProvider.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("policy")) {
                        return new Once<>((Machine<S, M>) arguments[1], BEGINNINGS.get(algorithm.name()), withheld);
                    }
                    try {
                        return method.invoke(algorithm, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                });
    }

    private static final class Once<S extends Record> implements Policy<S> {
        private final List<MachineAction<S>> due;
        private final boolean begins;
        private final Set<String> beginnings;
        private final Set<String> taken = new HashSet<>();

        Once(Machine<S, ?> machine, Set<String> beginnings, String withheld) {
            this.due = machine.actions().stream().filter(action -> !action.receives() && !action.isEnvironment()
                    && !action.name().equals(withheld) && !ENDLESS.contains(action.name())).toList();
            this.begins = machine.self().equals(machine.nodes().get(0));
            this.beginnings = beginnings;
        }

        @Override
        public void start(Turn<S> turn) {
            go(turn);
        }

        @Override
        public void received(Turn<S> turn, Record message) {
            go(turn);
        }

        @Override
        public void timeout(Turn<S> turn) {
            go(turn);
        }

        private void go(Turn<S> turn) {
            boolean more = true;
            while (more) {
                more = false;
                for (MachineAction<S> action : due) {
                    boolean beginning = beginnings.contains(action.name());
                    if (beginning && (!begins || taken.contains(action.name()))) {
                        continue;
                    }
                    if (turn.takeFirst(action.name(), transition -> taken.add(transition.toString()))) {
                        taken.add(action.name());
                        more = true;
                    }
                }
            }
        }
    }
}
