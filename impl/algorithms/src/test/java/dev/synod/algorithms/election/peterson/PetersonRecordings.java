package dev.synod.algorithms.election.peterson;

import com.google.auto.service.AutoService;
import dev.synod.algorithms.election.ElectionRecordings;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Elections on a ring that keeps the order of messages, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class PetersonRecordings extends ElectionRecordings {
    public PetersonRecordings() {
        super("peterson");
    }

    @Override
    protected void record() throws IOException {
        good("halving", "Eight identities of which each phase leaves half, all start: 46 messages Elect.",
                s -> s.nodes(8).option("identities", "1,5,3,7,2,6,4,8").faults(FaultPlan.parse("delay=30..90")).seed(1));
        good("ascending", "Seven identities of which the first phase leaves one, all start: 20 messages Elect.",
                s -> s.nodes(7).option("identities", "ascending").faults(FaultPlan.parse("delay=30..90")).seed(2));
        good("woken", "Five nodes, some of which a message wakes.",
                s -> s.nodes(5).option("identities", "31,7,42,19,3").faults(FaultPlan.parse("delay=1..5")).seed(3));
        good("alone", "A ring of one node, which elects itself.", s -> s.nodes(1).seed(4));

        List<ObjectNode> base = events(s -> s.nodes(4).option("identities", "2,3,1,4")
                .faults(FaultPlan.parse("delay=1..60")).seed(5));
        ofReliableNetwork(base, "ReceiveLeader", "ReceiveFirst", m -> m.put("id", 9));
        tampered("overtaking", base, "The second message of a phase is received before the first; the clocks are gone, or"
                + " they would tell.", t -> {
            forgetClocks(t);
            ObjectNode second = first(t, is("ReceiveSecond").and(e -> arg(e, "m").get("id").asInt() == 4), 0);
            ObjectNode first = first(t, is("ReceiveFirst").and(e -> e.get("node").equals(second.get("node"))), 0);
            arg(first, "m").put("id", 4);
            state(first).put("ntid", 4);
        });
        twoLeaders(base, "A node that has given up says that it is elected.", "ReceiveSecond", "relay", 0);
        startsTwice(base);
        tampered("first-for-second", base, "A node takes the first message of a phase for the second.",
                t -> renamed(first(t, is("ReceiveFirst"), 0), "ReceiveSecond").put("status", "relay"));
        tampered("second-for-first", base, "A node takes the second message of a phase for the first.",
                t -> renamed(first(t, is("ReceiveSecond"), 0), "ReceiveFirst"));
        tampered("relays-too-soon", base, "An active node passes a message on as if it had given up.",
                t -> renamed(first(t, is("ReceiveFirst"), 0), "Relay"));
        mutant("givesUpWhenEqual", "A node gives up though the identity is the largest that it has heard.");
        mutant("repeatsItsOwn", "A node sends its own identity twice.");
        mutant("passesItselfOn", "A relay passes its own identity on.");
    }
}
