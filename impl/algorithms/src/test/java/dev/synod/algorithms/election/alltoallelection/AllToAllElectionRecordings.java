package dev.synod.algorithms.election.alltoallelection;

import com.google.auto.service.AutoService;
import dev.synod.algorithms.election.ElectionRecordings;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Elections in which all tell all, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class AllToAllElectionRecordings extends ElectionRecordings {
    public AllToAllElectionRecordings() {
        super("all-to-all-election");
    }

    @Override
    protected void record() throws IOException {
        good("at-once", "Five nodes start at once: 20 messages.",
                s -> s.nodes(5).faults(FaultPlan.parse("delay=30..90")).seed(1));
        good("woken", "Five nodes, some of which a message wakes.",
                s -> s.nodes(5).option("identities", "31,7,42,19,3").faults(FaultPlan.parse("delay=1..5")).seed(3));
        good("alone", "One node, which elects itself without a message.", s -> s.nodes(1).seed(4));

        List<ObjectNode> base = events(s -> s.nodes(4).option("identities", "2,3,1,4")
                .faults(FaultPlan.parse("delay=1..60")).seed(5));
        ofReliableNetwork(base, "ReceiveElect", "ReceiveElect", m -> m.put("id", 9));
        twoLeaders(base, "A node that has lost says that it is elected.", "ReceiveElect", "lost", 0);
        startsTwice(base);
        mutant("decidesTooSoon", "A node decides when it has heard from all others but one.");
        mutant("remembersTheLast", "A node remembers the last identity that it has heard, not the largest.");
        mutant("listensAsleep", "A node listens before it has started.");
    }
}
