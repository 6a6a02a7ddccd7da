package dev.synod.kv;

import dev.synod.cluster.processes.ClusterResult.Strike;
import dev.synod.files.Json;
import dev.synod.files.OutputFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import synod.shaded.jackson.databind.ObjectMapper;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * How many calls clients had answered over time, and how long they took, for the report: half a second after the other, and the
 * faults beside it. It stands beside the clients' history, as {@code timeline.json}.
 */
final class Timeline {

    private static final String FILE = "timeline.json";
    private static final int SLICE = 500;
    private static final int DIGITS = 2;

    private final long begin = System.nanoTime();
    private final List<Histogram> slices = new ArrayList<>();

    /** Notes a call that was answered just now. */
    synchronized void answered(long asked) {
        long now = System.nanoTime();
        int slice = (int) (TimeUnit.NANOSECONDS.toMillis(now - begin) / SLICE);
        while (slices.size() <= slice) {
            slices.add(new Histogram(DIGITS));
        }
        slices.get(slice).recordValue(TimeUnit.NANOSECONDS.toMicros(now - asked));
    }

    /** Writes it into the folder of the history. */
    synchronized void write(Path folder, List<Strike> strikes) throws IOException {
        ObjectMapper json = Json.MAPPER;
        ObjectNode all = json.createObjectNode();
        all.put("slice", SLICE);
        ArrayNode calls = all.putArray("calls");
        ArrayNode median = all.putArray("median");
        ArrayNode longest = all.putArray("longest");
        for (Histogram slice : slices) {
            calls.add(slice.getTotalCount());
            median.add(slice.getTotalCount() == 0 ? 0 : slice.getValueAtPercentile(50));
            longest.add(slice.getMaxValue());
        }
        ArrayNode faults = all.putArray("faults");
        strikes.forEach(s -> faults.addObject().put("at", s.at()).put("length", s.length()).put("what", s.what()));
        OutputFile.writeString(folder.resolve(FILE), json.writeValueAsString(all));
    }
}
