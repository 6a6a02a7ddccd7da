package dev.synod.algorithms.time.vectorclock;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Clocks that count the events of all, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class VectorClockRecordings extends Recordings {
    public VectorClockRecordings() {
        super("vector-clock");
    }

    @Override
    protected void record() throws IOException {
        write("concurrent", VectorClockLecture.trace(),
                "Timestamps tell concurrent events from ordered ones.");
        good("four-processes", "Four processes tell each other things; later messages overtake earlier ones.",
                s -> s.nodes(4).option("events", "6").faults(FaultPlan.parse("delay=1..60")).seed(1).steps(500));

        List<ObjectNode> base = events(s -> s.nodes(3).option("events", "6").faults(FaultPlan.parse("delay=1..40")).seed(2)
                .steps(500));
        ofReliableNetwork(base, "Receive", "Receive", m -> countsMore((ArrayNode) m.get("time").get("#map")));
        tampered("stands-still", base, "Something happens, and the clock does not count it.",
                t -> state(first(t, is("Internal"), 1)).removeAll());
        mutant("doesNotTickWhenItReceives", "A process takes over the larger counts, and does not count the event.");
    }

    private static void countsMore(ArrayNode clock) {
        ArrayNode entry = (ArrayNode) clock.get(0);
        entry.set(1, entry.numberNode(entry.get(1).asInt() + 1));
    }
}
