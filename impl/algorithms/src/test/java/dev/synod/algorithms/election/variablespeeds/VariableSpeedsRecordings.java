package dev.synod.algorithms.election.variablespeeds;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Elections in which the smaller is the faster, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class VariableSpeedsRecordings extends Recordings {
    public VariableSpeedsRecordings() {
        super("variable-speeds");
    }

    @Override
    protected void record() throws IOException {
        good("overtaken", "Seven nodes; the smallest identity overtakes the others.",
                s -> s.nodes(7).option("identities", "1,7,2,6,3,5,4").seed(1));
        good("slow", "Three nodes, the smallest identity is 4: sixteen rounds for each step.",
                s -> s.nodes(3).option("identities", "300,4,40000").faults(FaultPlan.parse("delay=1..40")).seed(2));
        good("alone", "A ring of one node, which elects itself.", s -> s.nodes(1).seed(4));

        List<ObjectNode> base = events(s -> s.nodes(4).option("identities", "4,1,3,2").faults(FaultPlan.parse("delay=1..10"))
                .seed(3));
        Predicate<ObjectNode> hears = Recordings::hears;
        tampered("not-heard", base, "A node does not hear the token that was sent to it.",
                t -> inbox(first(t, is("Carry").and(hears), 0)).remove(0));
        tampered("misheard", base, "A node hears another identity than was sent.",
                t -> ((ObjectNode) inbox(first(t, is("Carry").and(hears), 1)).get(0).get(1)).put("id", 9));
        tampered("too-slow", base, "A node keeps a token longer than its identity says.", t -> {
            ObjectNode e = first(t, is("Carry").and(x -> x.path("state").path("held").isNull()), 0);
            state(e).put("held", 2);
        });
        tampered("wins-with-another", base, "A node wins with the token of another.",
                t -> renamed(first(t, is("Carry").and(hears), 0), "Win").put("status", "elected"));
        mutant("sameSpeed", "All tokens are as fast.");
    }
}
