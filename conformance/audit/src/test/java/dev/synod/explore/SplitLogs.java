package dev.synod.explore;

import dev.synod.replay.Replayer;
import dev.synod.replay.TraceFormats;
import dev.synod.replay.result.ReplayResult;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.trace.SplitWriter;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.reader.ForwardingTrace;
import dev.synod.trace.reader.TraceReader;
import dev.synod.trace.reader.TraceSource;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Takes runs apart into one log for each node, and replays these as logs that nothing but their clocks ties together.
 *
 * @param replayer replays them and stays open
 * @param folder   where the logs are written
 */
record SplitLogs(Replayer replayer, Path folder) {

    /** The trace of a run. */
    static byte[] record(Simulation<?, ?> simulation, String faults, long seed, int steps) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        simulation.faults(FaultPlan.parse(faults, simulation.ensemble())).seed(seed).steps(steps).record(out);
        return out.toByteArray();
    }

    /** How many events a trace has: all lines but header and footer. */
    static long events(byte[] trace) {
        return new String(trace, StandardCharsets.UTF_8).lines().count() - 2;
    }

    /** What the replay says of the trace in one piece. */
    ReplayResult whole(byte[] trace) {
        try (TraceReader reader = TraceReader.of(new ByteArrayInputStream(trace), "trace")) {
            return replayer.replay(reader);
        }
    }

    /** What the replay says of the trace in one piece, if its messages are not checked. */
    ReplayResult withoutMessages(byte[] trace) {
        try (TraceSource unchecked = new ForwardingTrace(TraceReader.of(new ByteArrayInputStream(trace), "trace")) {
            @Override
            public TraceHeader header() {
                return source.header().withoutMessages();
            }

            @Override
            public TraceEvent next() {
                TraceEvent event = source.next();
                return event == null ? null : event.withoutMessages();
            }
        }) {
            return replayer.replay(unchecked);
        }
    }

    /** What the replay says of the logs. */
    ReplayResult merged(byte[] trace) throws IOException {
        return merged(trace, UnaryOperator.identity());
    }

    /** What the replay says of the logs, where each event is changed so. */
    ReplayResult merged(byte[] trace, UnaryOperator<TraceEvent> change) throws IOException {
        Path logs = Files.createTempDirectory(folder, "logs");
        try (TraceReader reader = TraceReader.of(new ByteArrayInputStream(trace), "trace");
                SplitWriter writer = new SplitWriter(logs, reader.header())) {
            for (TraceEvent event = reader.next(); event != null; event = reader.next()) {
                writer.write(event.logsMessages() ? change.apply(event).withSent(event.sent()) : change.apply(event));
            }
            writer.finish();
        }
        try (Stream<Path> files = Files.list(logs)) {
            return replayer.replayMerged(files.sorted().toList(), TraceFormats.OWN);
        }
    }
}
