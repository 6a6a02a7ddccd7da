package dev.synod.algorithms.synchronizers.betasynchronizer;

import com.google.auto.service.AutoService;
import dev.synod.algorithms.NetworkLecture;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Pulses of the synchronizer beta, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class BetaSynchronizerRecordings extends Recordings {
    public BetaSynchronizerRecordings() {
        super("beta-synchronizer");
    }

    @Override
    protected void record() throws IOException {
        write("pulse", NetworkLecture.pulse(),
                "One pulse on the tree that the elected leader has built.");
        good("tree", "Seven nodes, each with two children or none, five pulses.", s -> s.nodes(7).option("graph", "tree")
                .option("pulses", "5").faults(FaultPlan.parse("delay=1..60")).seed(1));
        good("mesh", "Five nodes, each with an edge to each, of which four are in the tree; everybody speaks to everybody.",
                s -> s.nodes(5).option("graph", "mesh").option("talk", "all").option("pulses", "3")
                        .faults(FaultPlan.parse("delay=1..40")).seed(2));
        good("silence", "A line in which clients say nothing.", s -> s.nodes(4).option("graph", "line")
                .option("talk", "none").option("pulses", "5").faults(FaultPlan.parse("delay=1..40")).seed(3));

        List<ObjectNode> base = events(s -> s.nodes(4).option("graph", "two-way ring").option("pulses", "5")
                .faults(FaultPlan.parse("delay=1..60")).seed(5));
        ofReliableNetwork(base, "ReceiveAck", "ReceivePayload", m -> m.put("content", "another"));
        tampered("begins-uncalled", base, "A node begins a pulse though nobody has called it.", t -> {
            forgetClocks(t);
            ObjectNode called = first(t, is("ReceivePulse"), 2);
            t.remove(called);
        });
        mutant("leavesNeedNotBeSafe", "A leaf says that it is safe though it waits for an acknowledgement.");
        mutant("asksNoChild", "A node says that its branch is safe before its children have.");
        mutant("mixesUpPulses", "A client hears in one pulse what is said in the next.");
        mutant("waitsForAllNeighbours", "A node waits for its parent to say that it is safe.");
    }
}
