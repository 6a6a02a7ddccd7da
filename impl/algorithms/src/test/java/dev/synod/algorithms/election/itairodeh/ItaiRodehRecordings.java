package dev.synod.algorithms.election.itairodeh;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Elections among nodes that are alike, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class ItaiRodehRecordings extends Recordings {
    public ItaiRodehRecordings() {
        super("itai-rodeh");
    }

    @Override
    protected void record() throws IOException {
        good("ties", "Six nodes toss a coin until one is alone with the larger side.",
                s -> s.nodes(6).option("most", "2").faults(FaultPlan.parse("delay=1..40")).seed(6));
        good("at-once", "Five nodes, of which one draws the largest identity alone.",
                s -> s.nodes(5).option("most", "200").faults(FaultPlan.parse("delay=1..40")).seed(2));
        good("alone", "A ring of one node, which elects itself.", s -> s.nodes(1).seed(4));

        List<ObjectNode> base = events(s -> s.nodes(4).option("most", "2").faults(FaultPlan.parse("delay=1..60")).seed(5));
        tampered("draws-again-unasked", base, "A node draws a second time; the clocks are gone, or they would tell.", t -> {
            forgetClocks(t);
            ObjectNode draw = first(t, is("Draw"), 0);
            t.add(t.indexOf(draw) + 1, draw.deepCopy());
        });
        tampered("never-sent", base, "A message that nobody sent: its count of hops was changed.",
                t -> arg(first(t, is("GiveUp"), 0), "m").put("hops", 4));
        tampered("tie-denied", base, "The remark that another has drawn the same is gone from a message.",
                t -> arg(first(t, e -> e.at("/args/m/unique").isBoolean() && !e.at("/args/m/unique").asBoolean(), 0), "m")
                        .put("unique", true));
        tampered("draws-too-much", base, "A node draws a number that is not among the lots.", t -> {
            ObjectNode draw = first(t, is("Draw"), 1);
            arg(draw).put("i", 3);
            state(draw).put("id", 3);
        });
        mutant("trustsItsIdentity", "A node takes the identity of another, which has drawn the same, for its own.");
    }
}
