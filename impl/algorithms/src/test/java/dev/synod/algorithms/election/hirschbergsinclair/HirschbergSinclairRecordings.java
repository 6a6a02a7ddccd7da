package dev.synod.algorithms.election.hirschbergsinclair;

import com.google.auto.service.AutoService;
import dev.synod.algorithms.election.ElectionRecordings;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Elections on a ring on which messages go both ways, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class HirschbergSinclairRecordings extends ElectionRecordings {
    public HirschbergSinclairRecordings() {
        super("hirschberg-sinclair");
    }

    @Override
    protected void record() throws IOException {
        good("halving", "Eight identities of which each phase leaves as many as it can, all start: 88 messages Elect and Ok.",
                s -> s.nodes(8).option("identities", "1,5,3,7,2,6,4,8").faults(FaultPlan.parse("delay=30..90")).seed(1));
        good("overtaking", "Five nodes, some of which a message wakes; messages overtake each other.",
                s -> s.nodes(5).option("identities", "31,7,42,19,3").faults(FaultPlan.parse("delay=1..60")).seed(3));
        good("two", "Two nodes, each of which is on both sides of the other.", s -> s.nodes(2).seed(4));
        good("alone", "A ring of one node, which elects itself.", s -> s.nodes(1).seed(4));

        List<ObjectNode> base = events(s -> s.nodes(4).option("identities", "2,3,1,4")
                .faults(FaultPlan.parse("delay=1..60")).seed(5));
        ofReliableNetwork(base, "ReceiveLeader", "ReceiveElect", m -> m.put("id", 9));
        tampered("two-leaders", base, "A node that has answered a larger identity says that it is elected.",
                t -> state(first(t, is("ReceiveElect").and(e -> arg(e, "m").get("id").asInt() == 4), 0))
                        .put("status", "elected"));
        startsTwice(base);
        tampered("taken-for-an-answer", base, "A question is received as if it were an answer.",
                t -> renamed(first(t, is("ReceiveElect"), 0), "ReceiveOk"));
        tampered("taken-for-a-question", base, "An answer is received as if it were a question.",
                t -> renamed(first(t, is("ReceiveOk"), 0), "ReceiveElect"));
        mutant("goesOnAfterOneAnswer", "A node asks farther with the first of two answers.");
        mutant("answersInsteadOfPassing", "A node answers what it should pass on, and passes on what it should answer.");
        mutant("winsByAnswers", "A node says that it is elected since its neighbours have answered.");
        mutant("neverAsksFarther", "A node asks its neighbours once more with both answers.");
    }
}
