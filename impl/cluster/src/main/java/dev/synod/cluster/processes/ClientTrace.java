package dev.synod.cluster.processes;

import dev.synod.runtime.Ensemble;
import dev.synod.runtime.trace.EventSink;
import dev.synod.runtime.trace.StepEvent;
import dev.synod.runtime.trace.TraceSink;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import java.nio.file.Path;
import java.util.Map;

/**
 * The trace of a process that is the client of a synchronizer, in a file beside the ledger of the synchronizer's node. The ledger
 * has no part of it: above a synchronizer nobody crashes, so that nobody goes on from there.
 */
final class ClientTrace implements EventSink<Record> {

    /** The name of the file, in the node's folder. */
    static final String FILE = "rounds.ndjson";

    private final Path folder;
    private TraceSink sink;
    private TraceWriter writer;

    /** Creates the trace of a process whose node has that folder; the file is made when the trace is {@link #begin begun}. */
    ClientTrace(Path folder) {
        this.folder = folder;
    }

    /** Writes the header of a trace of those machines, the same for all of them. */
    void begin(Ensemble<?, ?> algorithm, Map<String, Value> source) {
        writer = TraceWriter.to(folder.resolve(FILE), TraceSink.header(algorithm, source));
        sink = TraceSink.to(algorithm, writer);
    }

    @Override
    public void accept(StepEvent<?> event) {
        sink.accept(event);
    }

    /** Writes the footer; the node has ended in peace. */
    void finish() {
        writer.finish();
        writer.close();
    }
}
