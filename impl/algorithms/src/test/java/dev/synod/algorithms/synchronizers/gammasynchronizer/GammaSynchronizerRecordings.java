package dev.synod.algorithms.synchronizers.gammasynchronizer;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Pulses of the synchronizer gamma, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class GammaSynchronizerRecordings extends Recordings {
    public GammaSynchronizerRecordings() {
        super("gamma-synchronizer");
    }

    @Override
    protected void record() throws IOException {
        good("ring", "Eight nodes around a ring, in clusters of two.", s -> s.nodes(8).option("graph", "two-way ring")
                .option("pulses", "4").faults(FaultPlan.parse("delay=1..60")).seed(1));
        good("one-cluster", "Five nodes in one cluster: that is beta, with more messages.", s -> s.nodes(5)
                .option("graph", "random graph 3").option("k", "1").option("pulses", "3").faults(FaultPlan.parse("delay=1..40"))
                .seed(2));
        good("each-a-cluster", "Four nodes, each a cluster of its own: that is alpha.", s -> s.nodes(4)
                .option("graph", "two-way ring").option("k", "9").option("talk", "all").option("pulses", "3")
                .faults(FaultPlan.parse("delay=1..40")).seed(3));

        List<ObjectNode> base = events(s -> s.nodes(4).option("graph", "two-way ring").option("pulses", "5")
                .faults(FaultPlan.parse("delay=1..60")).seed(5));
        ofReliableNetwork(base, "ReceiveAck", "ReceiveOurSafe", m -> m.put("pulse", 9));
        tampered("begins-uncalled", base, "A node begins a pulse though nobody has called it.", t -> {
            forgetClocks(t);
            t.remove(first(t, is("ReceivePulse"), 2));
        });
        mutant("asksNoOtherCluster", "A cluster goes on though a neighbouring one may not be safe.");
        mutant("asksNoChild", "A node says that its branch is ready before its children have.");
        mutant("tellsSafeTooSoon", "A node says that it is safe though it waits for an acknowledgement.");
        mutant("forgetsWhoIsAhead", "A node passes over that a neighbouring cluster is safe in the next pulse already.");
    }
}
