package dev.synod.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.replay.Replayer;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.trace.TraceSink;
import dev.synod.trace.SentMessage;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A recorded run of machines has its messages, unless its header gives them up. */
@NullMarked
@Tag("sweep")
class TraceSinkTest {
    private final Simulation<?, ?> simulation = Simulation.of(Algorithms.named("synod")).seed(1).steps(10);
    private final Ensemble<?, ?> ensemble = simulation.ensemble();

    @TempDir
    Path folder;

    private int status(TraceHeader header, Function<TraceWriter, TraceSink> sink, Replayer replayer) {
        Path file = folder.resolve("run.ndjson");
        try (TraceWriter writer = TraceWriter.to(file, header)) {
            simulation.record(sink.apply(writer));
            writer.finish();
        }
        return replayer.replay(file).exitCode();
    }

    @Test
    void aWrongMessageIsFoundUnlessTheCheckIsGivenUp() {
        List<SentMessage> forged = List.of(new SentMessage(List.of(), Value.rec(Map.of("type", Value.of("Forged")))));
        Function<TraceWriter, TraceSink> forging =
                writer -> new TraceSink(ensemble, event -> writer.write(event.sent().isEmpty() ? event : event.withSent(forged)));
        Function<TraceWriter, TraceSink> honest = writer -> TraceSink.to(ensemble, writer);

        try (Replayer replayer = Replayer.of(SpecFolders.near(Path.of("")))) {
            assertThat(status(simulation.header(), honest, replayer)).isZero();
            assertThat(status(simulation.header(), forging, replayer)).isEqualTo(1);
            assertThat(status(simulation.header().withoutMessages(), forging, replayer)).isEqualTo(2);
            assertThat(status(simulation.header().withoutMessages(), honest, replayer)).isZero();
        }
    }
}
