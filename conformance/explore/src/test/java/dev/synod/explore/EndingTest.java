package dev.synod.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.explore.explorer.Exploration;
import dev.synod.explore.explorer.Exploration.Outcome;
import dev.synod.explore.explorer.Explorer;
import dev.synod.explore.explorer.Tally;
import dev.synod.replay.Replayer;
import dev.synod.replay.report.TraceJson;
import dev.synod.replay.report.TraceText;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.trace.TraceEnding;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A trace says how its run ended, and the replay holds that to the specification. */
class EndingTest {
    private static final String NEXT = "\\E p \\in Node : Step(p) \\/ Reset(p)";

    @TempDir
    Path folder;

    private SpecFolders specs() throws IOException {
        return new SpecFolders(List.of(Tally.specs(folder, NEXT)));
    }

    private static ReplayResult replay(Replayer replayer, byte[] trace) {
        return replayer.replay(TraceReader.of(new ByteArrayInputStream(trace), "t.ndjson"));
    }

    private ReplayResult replay(byte[] trace) throws IOException {
        try (Replayer replayer = Replayer.of(specs())) {
            return replay(replayer, trace);
        }
    }

    private static byte[] recorded(AlgorithmProvider<?, ?> algorithm) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Simulation.of(algorithm).nodes(2).steps(1_000).record(out);
        return out.toByteArray();
    }

    @Test
    void aRunThatEndsBecauseNothingMoreCanHappenSaysSoAndIsOk() throws IOException {
        byte[] trace = recorded(new Tally.Provider());

        assertThat(new String(trace, StandardCharsets.UTF_8)).contains("\"ended\":\"quiet\"}").contains("\"optional\":[\"Reset\"]");
        ReplayResult result = replay(trace);
        assertThat(result.verdict()).isInstanceOf(Verdict.Ok.class);
        assertThat(result.events()).isEqualTo(8);
    }

    /** The code stops at 3, where the specification goes on to 4. */
    @Test
    void aRunThatStopsWhereTheSpecificationGoesOnDiverges() throws IOException {
        ReplayResult result = replay(recorded(Tally.stoppingAt(3)));

        assertThat(result.events()).isEqualTo(6);
        assertThat(result.verdict()).isInstanceOfSatisfying(Verdict.Diverged.class, diverged -> {
            assertThat(diverged.divergence().atEnd()).isTrue();
            assertThat(diverged.divergence().event().n()).isEqualTo(7);
            assertThat(diverged.divergence().closest().action()).isEqualTo("Step");
        });
        assertThat(String.join("\n", TraceText.of(result, "synod replay t.ndjson")))
                .contains("event     7: (the end)")
                .contains("the specification can continue with Step(p = \"n1\")");
    }

    /** Where the trace leaves a variable out, those of the states that explain it are left in which nothing can happen. */
    @Test
    void ofSeveralStatesThoseAreLeftInWhichNothingCanHappen() throws IOException {
        Files.createDirectories(folder.resolve("open"));
        Files.writeString(folder.resolve("open/Open.tla"), """
                ---- MODULE Open ----
                EXTENDS Naturals
                VARIABLES x, y
                Init == x = 0 /\\ y \\in 0..2
                Draw == x = 0 /\\ x' = 1 /\\ y' = y
                Fall == x = 1 /\\ y > 0 /\\ y' = y - 1 /\\ x' = x
                Idle == x = 1 /\\ UNCHANGED <<x, y>>
                Leap == y = 7 /\\ x' = x /\\ y' = 0
                Next == Draw \\/ Fall \\/ Idle \\/ Leap
                ====
                """);
        assertThat(open(List.of(), Map.of()).verdict()).as("y may have been 0").isInstanceOf(Verdict.Ok.class);
        assertThat(open(List.of(), Map.of("y", Value.of(2))).verdict()).as("2 falls")
                .isInstanceOfSatisfying(Verdict.Diverged.class, d ->
                        assertThat(d.divergence().closest().action()).isEqualTo("Fall"));
        assertThat(open(List.of("Fall"), Map.of("y", Value.of(2))).verdict()).as("it need not")
                .isInstanceOf(Verdict.Ok.class);
        assertThat(open(List.of("Fly"), Map.of()).verdict()).isInstanceOf(Verdict.Malformed.class);
    }

    private ReplayResult open(List<String> optional, Map<String, Value> initial) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        TraceHeader header = TraceHeader.of("open/Open").withShared(List.of("x")).withOptional(optional)
                .withInitial(initial);
        try (TraceWriter writer = new TraceWriter(out, header)) {
            writer.write(new TraceEvent(1, "a", null, "Draw", null, Map.of("x", Value.of(1))));
            writer.finish(new TraceEnding(TraceEnding.How.QUIET));
        }
        try (Replayer replayer = Replayer.of(new SpecFolders(List.of(folder)))) {
            return replay(replayer, out.toByteArray());
        }
    }

    @Test
    void aMachineThatThrowsIsAVerdictWithTheTraceUpToThere() throws IOException, InterruptedException {
        AlgorithmProvider<?, ?> throwing = Tally.throwingAt(3);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        SimulationResult<?> run = Simulation.of(throwing).nodes(2).steps(1_000).record(out);

        assertThat(run.ending()).isEqualTo(SimulationResult.Ending.FAILED);
        ReplayResult result = replay(out.toByteArray());
        assertThat(result.complete()).isTrue();
        assertThat(result.events()).isEqualTo(run.events()).isBetween(3L, 6L);
        assertThat(result.verdict()).isInstanceOfSatisfying(Verdict.Failed.class, failed -> {
            assertThat(failed.exitCode()).isEqualTo(1);
            assertThat(failed.failure().action()).startsWith("Step(p = n");
            assertThat(failed.failure().reason()).contains("ArithmeticException: three").contains("Tally");
        });
        assertThat(String.join("\n", TraceText.of(result, "again")))
                .contains("the code failed after " + run.events() + " events")
                .contains("because   java.lang.ArithmeticException: three");
        assertThat(TraceJson.of(result, false).path("failure").path("action").asString()).startsWith("Step(");

        Conformance.Report report = new Conformance(throwing, specs())
                .check(List.of(new Schedule(2, FaultPlan.NONE, "counts", 1, 100)), done -> {});
        assertThat(report.failures()).singleElement().satisfies(failure -> {
            assertThat(failure.result().verdict()).isInstanceOf(Verdict.Failed.class);
            assertThat(failure.trace()).isNotEmpty();
        });

        Exploration e = Explorer.of(throwing, specs()).tlc(false).run();
        assertThat(e.outcome()).isEqualTo(Outcome.FAILED);
        assertThat(e.outcome().exitCode()).isEqualTo(1);
        assertThat(e.reason()).contains("ArithmeticException");
        assertThat(e.departure().orElseThrow().result().verdict()).isInstanceOf(Verdict.Failed.class);
        assertThat(e.departure().get().result().events()).as("the shortest way").isEqualTo(3);
    }
}
