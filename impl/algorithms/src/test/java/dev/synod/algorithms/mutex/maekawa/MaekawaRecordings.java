package dev.synod.algorithms.mutex.maekawa;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Runs of processes that ask quorums, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class MaekawaRecordings extends Recordings {
    public MaekawaRecordings() {
        super("maekawa");
    }

    @Override
    protected void record() throws IOException {
        good("plane", "Seven processes, whose quorums are the lines of a projective plane, enter twice each. One is asked for"
                        + " two grants back at a time.",
                s -> s.nodes(7).option("quorums", "plane").option("entries", "2").policy("busy")
                        .faults(FaultPlan.parse("delay=1..60")).seed(35).steps(1000));
        good("grid", "Four processes in a grid enter twice each.", s -> s.nodes(4).option("entries", "2")
                .faults(FaultPlan.parse("delay=1..60")).seed(2).steps(500));
        good("waits-for-itself", "A process gives a grant back because at itself, as an arbiter, others go first.",
                s -> s.nodes(5).option("quorums", "nested").option("entries", "2").policy("busy")
                        .faults(FaultPlan.parse("delay=1..60")).seed(40).steps(1000));
        good("alone", "One process enters without asking anybody.", s -> s.nodes(1).option("entries", "3").seed(3));

        List<ObjectNode> base = events(s -> s.nodes(4).policy("busy").faults(FaultPlan.parse("delay=1..60")).seed(4)
                .steps(300));
        ofReliableNetwork(base, "ReceiveGrant", "ReceiveRequest", m -> m.put("number", m.get("number").asInt() + 5));
        tampered("exit-missing", base, "An Exit is missing, and with it the releases; the clocks are gone too.",
                t -> {
            forgetClocks(t);
            t.remove(first(t, is("Exit"), 0));
        });
        tampered("taken-for-a-grant", base, "A postponement is received as if it were a grant.", t -> {
            ObjectNode e = first(t, is("ReceivePostpone"), 0);
            renamed(e, "ReceiveGrant");
        });
        mutant("leavesThePreviousHeadWaiting", "Who was to go next is not told that another has come before it.");
        mutant("answersStaleInquiries", "A process gives a grant back that it does not hold.");
        mutant("relinquishesInside", "A process that is inside listens to an inquiry.");
    }
}
