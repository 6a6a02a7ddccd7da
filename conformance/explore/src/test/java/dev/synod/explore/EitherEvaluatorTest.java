package dev.synod.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.BoundedSpec;
import dev.synod.replay.Replayer;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.TraceRule;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecBounds;
import dev.synod.replay.source.SpecFolders;
import dev.synod.replay.stepping.Stepper;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.Mutant;
import dev.synod.runtime.system.SmallModel;
import dev.synod.runtime.trace.TraceSink;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Whoever evaluates the specification, a trace gets the same verdict: the engine, and the reference evaluator, which
 * shares nothing with it. Asked of all recorded traces, and for each algorithm of simulated runs, of its mutants, and of steps through the
 * model that the explorer visits. Behaviours that TLC is asked about are compared so in {@code OracleTest}.
 */
@Tag("sweep")
class EitherEvaluatorTest {
    private static final SpecFolders SPECS = SpecFolders.near(Path.of(""));
    private static final Path TRACES = Path.of("../../traces");
    private static final int SCHEDULES = 6;
    private static final int STEPS = 100;
    private static final int WALKS = 10;
    private static final int LENGTH = 40;
    private static final long SEED = 23;

    private static final Map<String, Long> FIGURES = new TreeMap<>();

    /** The two ways to judge, each with a specification loaded for itself. */
    private static final class Judges implements AutoCloseable {
        private final Replayer engine = Replayer.of(SPECS);
        private final Replayer second = Replayer.of(SPECS).withSecondOpinion().withRule(TraceRule.NONE);

        /** Asks all, and returns what the first says. */
        ReplayResult agreed(String kind, String name, byte[] trace) {
            ReplayResult first = replayed(engine, name, trace);
            ReplayResult twice = replayed(second, name, trace);
            assertThat(story(twice)).as("%s %s with seed %d: the second evaluator", kind, name, SEED).isEqualTo(story(first));
            FIGURES.merge(kind, 1L, Long::sum);
            FIGURES.merge("verdict " + first.verdict().word(), 1L, Long::sum);
            if (twice.second() != null) {
                FIGURES.merge("questions to the second evaluator", twice.second().judged(), Long::sum);
                FIGURES.merge("questions that it left open", twice.second().open(), Long::sum);
            }
            return first;
        }

        private static ReplayResult replayed(Replayer replayer, String name, byte[] trace) {
            try (TraceReader reader = TraceReader.of(new ByteArrayInputStream(trace), name)) {
                return replayer.replay(reader);
            }
        }

        /** The verdict and how far the trace was explained; an explanation may say which of several values it looked at. */
        private static String story(ReplayResult result) {
            return result.verdict().word() + " after " + result.events() + " events"
                    + (result.verdict() instanceof Verdict.Diverged d ? " at event " + d.divergence().event().n() : "")
                    + (result.verdict() instanceof Verdict.Unknown u ? " because " + u.reason() : "") + ", " + result.actions();
        }

        @Override
        public void close() {
            engine.close();
            second.close();
        }
    }

    static Stream<Path> folders() {
        String one = System.getProperty("synod.algorithm");
        return RecordedTraces.folders(TRACES).stream().filter(folder -> one == null || folder.getFileName().toString().equals(one));
    }

    static List<? extends AlgorithmProvider<?, ?>> algorithms() {
        String one = System.getProperty("synod.algorithm");
        return one == null ? Algorithms.all() : List.of(Algorithms.named(one));
    }

    @ParameterizedTest
    @MethodSource("folders")
    @Tag("deep")
    void recordedTracesGetTheSameVerdict(Path folder) throws IOException {
        try (Judges judges = new Judges()) {
            for (String trace : RecordedTraces.expectations(folder).keySet()) {
                judges.agreed("recorded trace", folder.getFileName() + "/" + trace, Files.readAllBytes(folder.resolve(trace)));
            }
        }
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    @Tag("deep")
    void runsOfAnAlgorithmGetTheSameVerdict(AlgorithmProvider<?, ?> algorithm) {
        allAgree(algorithm, Mutants.of(algorithm.name()));
    }

    /** Every build asks this of one algorithm. */
    @Test
    void runsOfTheSynodGetTheSameVerdict() {
        allAgree(Algorithms.named("synod"), Mutants.of("synod").subList(0, 2));
    }

    private static void allAgree(AlgorithmProvider<?, ?> algorithm, List<Mutant> mutants) {
        try (Judges judges = new Judges()) {
            for (Schedule schedule : Schedule.sweep(algorithm, SCHEDULES, SEED, STEPS)) {
                judges.agreed("simulated run", algorithm.name(), recorded(schedule, algorithm));
            }
            for (Mutant mutant : mutants) {
                assertThat(Mutants.schedules(mutant).stream().map(schedule -> recorded(schedule, mutant.algorithm()))
                        .anyMatch(trace -> judges.agreed("run of a mutant", mutant.name(), trace).verdict() instanceof Verdict.Diverged))
                        .as(mutant.name()).isTrue();
            }
            List<Walk> walks = walks(algorithm);
            assertThat(walks).as("walks that end with a step that is none").anyMatch(Walk::wrong);
            for (Walk walk : walks) {
                assertThat(judges.agreed("walk through the small model", algorithm.name(), walk.trace()).verdict())
                        .isInstanceOf(walk.wrong() ? Verdict.Diverged.class : Verdict.Ok.class);
            }
            System.out.println(algorithm.name() + " and those before: " + FIGURES);
        }
    }

    private static byte[] recorded(Schedule schedule, AlgorithmProvider<?, ?> algorithm) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        schedule.of(algorithm).record(out);
        return out.toByteArray();
    }

    /** @param wrong whether its last event is no step of the specification */
    private record Walk(byte[] trace, boolean wrong) {}

    /** Random walks through the states that the explorer visits, as traces which tell every variable; and each with a wrong end. */
    private static List<Walk> walks(AlgorithmProvider<?, ?> algorithm) {
        SmallModel model = algorithm.smallModel();
        SmallModel first = model.instances().get(0);
        TraceHeader header = TraceSink.header(Ensemble.of(algorithm, first.nodes(), first.options()), Map.of()).withInitial(Map.of());
        SpecBounds bounds = new SpecBounds(model.bounds(), model.without(), Map.of(), model.constraint(), List.of());
        SplittableRandom random = new SplittableRandom(SEED);
        List<Walk> walks = new ArrayList<>();
        try (BoundedSpec spec = new BoundedSpec(SPECS.module(algorithm.spec()), List.of(), header, bounds)) {
            Stepper stepper = spec.stepper();
            List<int[]> initial = stepper.initial().stream().filter(stepper::inModel).toList();
            for (int i = 0; i < WALKS; i++) {
                List<int[]> states = new ArrayList<>(List.of(initial.get(random.nextInt(initial.size()))));
                List<int[]> next = next(stepper, states.get(0));
                List<int[]> there = List.of();
                while (states.size() <= LENGTH && !next.isEmpty()) {
                    there = next;
                    states.add(next.get(random.nextInt(next.size())));
                    next = next(stepper, states.get(states.size() - 1));
                }
                walks.add(new Walk(trace(header, stepper, states, states.get(states.size() - 1)), false));
                List<int[]> possible = there;
                states.stream().filter(state -> possible.stream().noneMatch(n -> Arrays.equals(n, state))).findFirst()
                        .ifPresent(end -> walks.add(new Walk(trace(header, stepper, states, end), true)));
            }
        }
        return walks;
    }

    private static List<int[]> next(Stepper stepper, int[] state) {
        List<int[]> next = new ArrayList<>();
        stepper.successors(state, next::add);
        next.removeIf(n -> !stepper.inModel(n));
        return next;
    }

    /** @param end where the last step leads, as the trace has it */
    private static byte[] trace(TraceHeader header, Stepper stepper, List<int[]> states, int[] end) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        TraceWriter writer = new TraceWriter(out, header.withoutMessages().withSelf(null).withObserved(List.of())
                .withShared(stepper.variables()).withInitial(values(stepper, states.get(0))));
        for (int i = 1; i < states.size(); i++) {
            Stepper.Taken taken = stepper.taken(states.get(i - 1), states.get(i)).orElseThrow();
            writer.write(new TraceEvent(i, "model", null, taken.action(), taken.arguments(),
                    values(stepper, i == states.size() - 1 ? end : states.get(i))));
        }
        writer.finish();
        return out.toByteArray();
    }

    private static Map<String, Value> values(Stepper stepper, int[] state) {
        Map<String, Value> values = new LinkedHashMap<>();
        for (int i = 0; i < stepper.variables().size(); i++) {
            values.put(stepper.variables().get(i), stepper.value(state[i]));
        }
        return values;
    }

    @AfterAll
    static void tell() {
        System.out.println("Either evaluator: " + FIGURES);
    }
}
