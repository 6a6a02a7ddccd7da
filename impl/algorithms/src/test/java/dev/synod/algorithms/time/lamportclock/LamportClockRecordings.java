package dev.synod.algorithms.time.lamportclock;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Clocks that count, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class LamportClockRecordings extends Recordings {
    public LamportClockRecordings() {
        super("lamport-clock");
    }

    @Override
    protected void record() throws IOException {
        good("four-processes", "Four processes tell each other things; later messages overtake earlier ones.",
                s -> s.nodes(4).option("events", "6").faults(FaultPlan.parse("delay=1..60")).seed(1).steps(500));

        List<ObjectNode> base = events(s -> s.nodes(3).option("events", "6").faults(FaultPlan.parse("delay=1..40")).seed(2)
                .steps(500));
        ofReliableNetwork(base, "Receive", "Receive", m -> m.put("time", m.get("time").asInt() + 1));
        tampered("stands-still", base, "Something happens, and the clock does not count it.",
                t -> state(first(t, is("Internal"), 1)).removeAll());
        mutant("doesNotTickWhenItReceives", "A process takes over a larger number as it is.");
    }
}
