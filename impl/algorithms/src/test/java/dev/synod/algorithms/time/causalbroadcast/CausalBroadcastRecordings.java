package dev.synod.algorithms.time.causalbroadcast;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Questions and answers, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class CausalBroadcastRecordings extends Recordings {
    public CausalBroadcastRecordings() {
        super("causal-broadcast");
    }

    @Override
    protected void record() throws IOException {
        good("four-processes", "Four processes; messages that come too soon wait.",
                s -> s.nodes(4).option("events", "5").faults(FaultPlan.parse("delay=1..60")).seed(1).steps(500));

        List<ObjectNode> base = events(s -> s.nodes(3).option("events", "5").faults(FaultPlan.parse("delay=1..40")).seed(2)
                .steps(500));
        ofReliableNetwork(base, "Arrive", "Arrive", m -> {
            ArrayNode count = (ArrayNode) m.get("time").get("#map").get(0);
            count.set(1, count.numberNode(count.get(1).asInt() + 1));
        });
        mutant("looksAtTheSenderAlone", "A process delivers an answer before the question.");
        mutant("deliversOnArrival", "A process delivers whatever arrives.");
    }
}
