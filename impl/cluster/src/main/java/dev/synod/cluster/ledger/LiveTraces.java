package dev.synod.cluster.ledger;

import dev.synod.files.OutputFile;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.values.NodeId;
import dev.synod.trace.TraceHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The traces of nodes that may be running, up to a consistent cut: no event is in them that knew of one which is not. So they can
 * be merged and replayed while the nodes go on.
 */
public final class LiveTraces {

    private LiveTraces() {
    }

    /**
     * Writes a trace for each node that has a ledger, {@code NODE.ndjson}.
     *
     * @param folders has the folder of each node, by its name
     * @return the files, in the order of the nodes
     * @throws LedgerException if a ledger cannot be read
     * @throws IOException     if a trace cannot be written
     */
    public static List<Path> export(Ensemble<?, ?> ensemble, Path folders, TraceHeader header, Path out) throws IOException {
        return export(ensemble, folders, header, out, UnaryOperator.identity());
    }

    /**
     * Returns whether a node has recorded events in an earlier ledger format.
     *
     * @throws LedgerException if a ledger cannot be read
     */
    public static boolean hasEarlierEvents(Ensemble<?, ?> ensemble, Path folders) {
        return ensemble.nodes().stream().anyMatch(node -> Ledger.hasEarlierEvents(folders.resolve(node.name())));
    }

    /** Writes the traces like {@link #export(Ensemble, Path, TraceHeader, Path)}, and translates the events of earlier formats. */
    public static List<Path> export(Ensemble<?, ?> ensemble, Path folders, TraceHeader header, Path out,
            UnaryOperator<EarlierEvent> translate) throws IOException {
        Map<String, Long> cut = new LinkedHashMap<>();
        for (NodeId node : ensemble.nodes()) {
            if (Files.exists(folders.resolve(node.name()).resolve(Ledger.FILE))) {
                cut.put(node.name(), Ledger.lastWithin(folders.resolve(node.name()), node.name(), Long.MAX_VALUE, Map.of()));
            }
        }
        // Each round takes away what knew of an event that is not there, until nothing does.
        for (boolean consistent = false; !consistent;) {
            consistent = true;
            for (Map.Entry<String, Long> end : cut.entrySet()) {
                long last = Ledger.lastWithin(folders.resolve(end.getKey()), end.getKey(), end.getValue(), cut);
                consistent &= last == end.getValue();
                end.setValue(last);
            }
        }
        // The traces are merged, so either all of them have messages or none.
        boolean withSends = cut.keySet().stream().allMatch(node -> Ledger.hasAllSends(folders.resolve(node)));
        boolean isOwnSpec = header.spec().equals(ensemble.algorithm().spec());
        TraceHeader common = withSends && isOwnSpec ? header : header.withoutMessages();
        Files.createDirectories(out);
        List<Path> traces = new ArrayList<>();
        for (Map.Entry<String, Long> end : cut.entrySet()) {
            Path trace = out.resolve(end.getKey() + ".ndjson");
            OutputFile.write(trace,
                    stream -> Ledger.export(folders.resolve(end.getKey()), common, end.getKey(), end.getValue(), stream, translate));
            traces.add(trace);
        }
        return traces;
    }
}
