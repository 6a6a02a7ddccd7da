package dev.synod.algorithms.election.timeslice;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Elections by silence, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class TimeSliceRecordings extends Recordings {
    public TimeSliceRecordings() {
        super("time-slice");
    }

    @Override
    protected void record() throws IOException {
        good("at-once", "Seven nodes, one of which has the identity 1: seven rounds.", s -> s.nodes(7).seed(1));
        good("late", "Three nodes, the smallest identity is 9: three messages after 24 rounds of silence.",
                s -> s.nodes(3).option("identities", "300,9,40000").faults(FaultPlan.parse("delay=1..40")).seed(2));
        good("alone", "A ring of one node, which elects itself.", s -> s.nodes(1).seed(4));

        List<ObjectNode> base = events(s -> s.nodes(4).option("identities", "4,2,5,3").faults(FaultPlan.parse("delay=1..10"))
                .seed(3));
        tampered("not-heard", base, "A node does not hear the token that was sent to it.", t -> {
            ObjectNode e = first(t, is("ReceiveToken"), 0);
            inbox(e).remove(0);
            int round = state(e).get("round").asInt();
            renamed(e, "Listen").put("round", round);
        });
        tampered("misheard", base, "A node hears another identity than was sent.",
                t -> ((ObjectNode) inbox(first(t, is("ReceiveToken"), 1)).get(0).get(1)).put("id", 3));
        tampered("speaks-too-soon", base, "A node sends its token before its time.",
                t -> first(t, is("Listen"), 9).put("action", "SendToken"));
        tampered("misses-its-time", base, "A node is silent when its time comes.",
                t -> first(t, is("SendToken"), 0).put("action", "Listen"));
        mutant("phaseTooShort", "A phase is two rounds too short.");
    }
}
