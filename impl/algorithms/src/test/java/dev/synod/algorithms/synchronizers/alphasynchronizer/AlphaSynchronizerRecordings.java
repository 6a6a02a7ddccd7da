package dev.synod.algorithms.synchronizers.alphasynchronizer;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Pulses of the synchronizer alpha, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class AlphaSynchronizerRecordings extends Recordings {
    public AlphaSynchronizerRecordings() {
        super("alpha-synchronizer");
    }

    @Override
    protected void record() throws IOException {
        good("ring", "Five nodes around a ring, six pulses.", s -> s.nodes(5).option("graph", "two-way ring")
                .option("pulses", "6").faults(FaultPlan.parse("delay=1..60")).seed(1));
        good("mesh", "Four nodes, each with an edge to each; everybody speaks to everybody.", s -> s.nodes(4)
                .option("graph", "mesh").option("talk", "all").option("pulses", "4").faults(FaultPlan.parse("delay=1..40")).seed(2));
        good("silence", "A tree in which clients say nothing: a message each way over each edge is a pulse.", s -> s.nodes(6)
                .option("graph", "tree").option("talk", "none").option("pulses", "5").faults(FaultPlan.parse("delay=1..40"))
                .seed(3));
        good("alone", "A node without neighbours, whom nobody holds back.", s -> s.nodes(1).option("pulses", "5").seed(4));

        List<ObjectNode> base = events(s -> s.nodes(4).option("graph", "two-way ring").option("pulses", "5")
                .faults(FaultPlan.parse("delay=1..60")).seed(5));
        ofReliableNetwork(base, "ReceiveAck", "ReceiveSafe", m -> m.put("pulse", 9));
        tampered("skips-a-pulse", base, "A node begins the pulse after the next.", t -> {
            ObjectNode e = first(t, is("BeginPulse"), 5);
            int r = arg(e).get("r").asInt() + 1;
            arg(e).put("r", r);
            state(e).put("pulse", r);
        });
        tampered("says-it-to-a-stranger", base, "A client speaks to a node with which its own has no edge.", t -> {
            ObjectNode e = first(t, is("BeginPulse").and(one -> one.get("node").asString().equals("n1")), 1);
            ObjectNode saying = JSON.createObjectNode().put("node", "n3").put("content", "word");
            ((ObjectNode) arg(e).get("said")).withArray("#set").removeAll().add(saying);
            state(e).putObject("awaiting").putArray("#set").add("n3");
        });
        mutant("tellsSafeTooSoon", "A node says that it is safe though it waits for an acknowledgement.");
        mutant("asksNoNeighbour", "A node begins a pulse though a neighbour may not be safe.");
        mutant("asksOnlyNeighbours", "A node begins a pulse though it is not safe itself.");
        mutant("mixesUpPulses", "A client hears in one pulse what is said in the next.");
        mutant("forgetsWhoIsAhead", "A node passes over that a neighbour is safe in the next pulse already.");
    }
}
