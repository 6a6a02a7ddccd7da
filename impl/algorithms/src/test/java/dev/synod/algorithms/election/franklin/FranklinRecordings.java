package dev.synod.algorithms.election.franklin;

import com.google.auto.service.AutoService;
import dev.synod.algorithms.election.ElectionRecordings;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Elections on a ring on which messages go both ways, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class FranklinRecordings extends ElectionRecordings {
    public FranklinRecordings() {
        super("franklin");
    }

    @Override
    protected void record() throws IOException {
        good("halving", "Eight identities of which each round leaves half, all start: 64 messages Elect.",
                s -> s.nodes(8).option("identities", "1,5,3,7,2,6,4,8").faults(FaultPlan.parse("delay=30..90")).seed(1));
        good("ascending", "Seven identities of which the first round leaves one, all start: 28 messages Elect.",
                s -> s.nodes(7).option("identities", "ascending").faults(FaultPlan.parse("delay=30..90")).seed(2));
        good("woken", "Five nodes, some of which a message wakes.",
                s -> s.nodes(5).option("identities", "31,7,42,19,3").faults(FaultPlan.parse("delay=1..5")).seed(3));
        good("two", "Two nodes, each of which is on both sides of the other.", s -> s.nodes(2).seed(4));
        good("alone", "A ring of one node, which elects itself.", s -> s.nodes(1).seed(4));

        List<ObjectNode> base = events(s -> s.nodes(4).option("identities", "2,3,1,4")
                .faults(FaultPlan.parse("delay=1..60")).seed(5));
        ofReliableNetwork(base, "ReceiveLeader", "ReceiveFirst", m -> m.put("id", 9));
        twoLeaders(base, "A node that has given up says that it is elected.", "ReceiveSecond", "relay", 0);
        startsTwice(base);
        tampered("first-for-second", base, "A node takes the first message of a round for the second.",
                t -> renamed(first(t, is("ReceiveFirst"), 0), "ReceiveSecond").put("status", "relay"));
        tampered("second-for-first", base, "A node takes the second message of a round for the first.", t -> {
            ObjectNode e = first(t, is("ReceiveSecond"), 0);
            renamed(e, "ReceiveFirst").set("first", arg(e, "m"));
        });
        tampered("relays-too-soon", base, "An active node passes a message on as if it had given up.",
                t -> renamed(first(t, is("ReceiveFirst"), 0), "Relay"));
        mutant("goesOnBesideALarger", "A node goes on although one of its neighbours is larger.");
        mutant("takesTwoFromOneSide", "A node takes two messages from the same side in a round.");
        mutant("winsAsALocalMaximum", "A node says that it is elected since its neighbours are smaller.");
    }
}
