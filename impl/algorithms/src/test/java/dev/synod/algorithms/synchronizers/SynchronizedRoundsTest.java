package dev.synod.algorithms.synchronizers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.algorithms.synchronizers.alphasynchronizer.AlphaSynchronizerMutants;
import dev.synod.algorithms.synchronizers.betasynchronizer.BetaSynchronizerMutants;
import dev.synod.algorithms.synchronizers.gammasynchronizer.GammaSynchronizerMutants;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.FailedMachineException;
import dev.synod.runtime.MutantProvider;
import dev.synod.runtime.Synchronizer;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult.Ending;
import dev.synod.runtime.simulation.SynchronizedResult;
import dev.synod.runtime.synchronizer.SynchronizedRounds;
import dev.synod.runtime.trace.StepEvent;
import dev.synod.runtime.values.NodeId;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Every algorithm that goes ahead in rounds, above every synchronizer. */
class SynchronizedRoundsTest {

    private static final int MOST_STEPS = 200_000;

    static Stream<Arguments> pairs() {
        return Algorithms.all().stream().filter(algorithm -> algorithm.network().inRounds())
                .flatMap(algorithm -> synchronizers().map(synchronizer -> Arguments.of(algorithm.name(), synchronizer.name())));
    }

    private static Stream<Synchronizer<?, ?>> synchronizers() {
        return Algorithms.all().stream().filter(Synchronizer.class::isInstance).map(one -> (Synchronizer<?, ?>) one);
    }

    private static Synchronizer<?, ?> synchronizer(String name) {
        return synchronizers().filter(one -> one.name().equals(name)).findFirst().orElseThrow();
    }

    /** What a process does, without the time at which it does it: its action, its arguments, its clock and its next state. */
    private static List<String> steps(List<StepEvent<?>> events, NodeId node) {
        return events.stream().filter(event -> event.node().equals(node))
                .map(event -> event.transition() + " " + Map.copyOf(event.clock()) + " " + event.after()).toList();
    }

    /** Its processes take the same steps as in rounds that nobody has to make, with the same clocks, and then stop. */
    @ParameterizedTest
    @MethodSource("pairs")
    @Tag("sweep")
    void anAlgorithmDoesNotNoticeTheSynchronizer(String algorithm, String synchronizer) {
        for (int nodes = 1; nodes <= 5; nodes++) {
            for (long seed = 1; seed <= 3; seed++) {
                same(Algorithms.named(algorithm), synchronizer(synchronizer), nodes, seed);
            }
        }
    }

    private static <S extends Record, M> void same(
            AlgorithmProvider<S, M> algorithm, Synchronizer<?, ?> synchronizer, int nodes, long seed) {
        Ensemble<S, M> ensemble;
        List<StepEvent<?>> inRounds = new ArrayList<>();
        try {
            ensemble = Ensemble.of(algorithm, nodes, Map.of());
            Simulation.of(algorithm).nodes(nodes).seed(seed).steps(MOST_STEPS).run(inRounds::add);
        } catch (IllegalArgumentException e) {
            // It needs more nodes.
            assertThat(nodes).isLessThan(4);
            return;
        }
        List<StepEvent<?>> above = new ArrayList<>();
        assertThat(run(ensemble, synchronizer, seed, MOST_STEPS, above)).isEqualTo(Ending.QUIET);
        assertThat(above).hasSameSizeAs(inRounds);
        for (NodeId node : ensemble.nodes()) {
            assertThat(steps(above, node)).as("%s of %d nodes, seed %d", node, nodes, seed).isEqualTo(steps(inRounds, node));
        }
    }

    private static <S extends Record, M, T extends Record, N> Ending run(
            Ensemble<S, M> algorithm, Synchronizer<T, N> synchronizer, long seed, int steps, List<StepEvent<?>> events) {
        SynchronizedRounds<S, M, T, N> rounds = new SynchronizedRounds<>(algorithm, synchronizer, events::add);
        return Simulation.of(rounds).nodes(algorithm.nodes().size()).faults(FaultPlan.parse("delay=1..30")).seed(seed)
                .steps(steps).run().ending();
    }

    static Stream<Arguments> broken() {
        return Stream.of(Arguments.of(new AlphaSynchronizerMutants(), "asksNoNeighbour"),
                Arguments.of(new BetaSynchronizerMutants(), "asksNoChild"),
                Arguments.of(new GammaSynchronizerMutants(), "asksNoOtherCluster"));
    }

    /** If nodes go on too soon, a token comes too late, to a node whose time has come meanwhile: two have won. */
    @Tag("sweep")
    @ParameterizedTest
    @MethodSource("broken")
    void aboveABrokenSynchronizerTwoAreElected(MutantProvider mutants, String mutant) {
        AlgorithmProvider<?, ?> planted =
                mutants.mutants().stream().filter(one -> one.name().equals(mutant)).findFirst().orElseThrow().algorithm();
        Synchronizer<?, ?> sound = synchronizer(planted.name());
        Synchronizer<?, ?> broken = (Synchronizer<?, ?>) Proxy.newProxyInstance(getClass().getClassLoader(),
                new Class<?>[] {Synchronizer.class},
                (proxy, method, arguments) -> method.invoke(method.getName().equals("machine") ? planted : sound, arguments));
        assertThat(mostElected(sound)).isOne();
        assertThat(mostElected(broken)).isGreaterThan(1);
    }

    private static long mostElected(Synchronizer<?, ?> synchronizer) {
        Ensemble<?, ?> election = Ensemble.of(Algorithms.named("time-slice"), 5, Map.of());
        return LongStream.rangeClosed(1, 20).map(seed -> {
            List<StepEvent<?>> events = new ArrayList<>();
            try {
                run(election, synchronizer, seed, 2_000, events);
            } catch (FailedMachineException e) {
                // Above a broken synchronizer a process may hear of a neighbour twice in one round.
                assertThat(e).hasStackTraceContaining("Duplicate key");
            }
            return events.stream().filter(event -> event.action().equals("SendToken")).count();
        }).max().orElseThrow();
    }

    @Test
    void nobodyMayCrashAndThereMustBeRounds() {
        Synchronizer<?, ?> alpha = synchronizer("alpha-synchronizer");
        assertThatThrownBy(() -> Simulation.of(Algorithms.named("flood-set")).faults(FaultPlan.parse("crash=0.01"))
                .record(alpha, OutputStream.nullOutputStream(), OutputStream.nullOutputStream()))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("no node may crash");
        assertThatThrownBy(() -> Simulation.of(Algorithms.named("chang-roberts"))
                .record(alpha, OutputStream.nullOutputStream(), OutputStream.nullOutputStream()))
                .isInstanceOf(IllegalArgumentException.class).hasMessageContaining("does not run in rounds");
    }

    @Test
    void floodSetTakesAsManyRoundsAsWithoutASynchronizer() {
        Map<String, Long> rounds = new LinkedHashMap<>();
        synchronizers().forEach(synchronizer -> {
            SynchronizedResult<?> result = Simulation.of(Algorithms.named("flood-set")).nodes(4).seed(1)
                    .record(synchronizer, OutputStream.nullOutputStream(), OutputStream.nullOutputStream());
            assertThat(result.events()).isEqualTo(4 * 4);
            rounds.put(synchronizer.name(), result.rounds());
        });
        // One more than may crash, and nobody does.
        assertThat(rounds.values()).isNotEmpty().containsOnly(3L);
    }
}
