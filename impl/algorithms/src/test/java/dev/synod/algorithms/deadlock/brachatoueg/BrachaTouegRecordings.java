package dev.synod.algorithms.deadlock.brachatoueg;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Detections, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class BrachaTouegRecordings extends Recordings {
    public BrachaTouegRecordings() {
        super("bracha-toueg");
    }

    @Override
    protected void record() throws IOException {
        FaultPlan slow = FaultPlan.parse("delay=1..40");
        good("free", "Four processes that go on one after another, the initiator last.",
                s -> s.nodes(4).option("graph", "1>2,1>3,2>3,3>4").faults(slow).seed(1));
        good("deadlocked", "The initiator waits for a process that waits for it, though others go on.",
                s -> s.nodes(4).option("graph", "1>2,1>4,2>3,4>1,4>3").faults(slow).seed(2));
        good("ring", "Five processes, each of which waits for the next one.",
                s -> s.nodes(5).option("graph", "ring").faults(slow).seed(3));
        good("any", "Six processes that wait for each other, and need any reply; nobody goes on.",
                s -> s.nodes(6).option("graph", "mesh; any").faults(slow).seed(4));

        List<ObjectNode> base = events(s -> s.nodes(4).option("graph", "1>2,1>3,2>3,3>4").faults(slow).seed(5));
        tampered("deadlocked-though-free", base, "The initiator, which is free, says that it is deadlocked.",
                t -> state(first(t, e -> e.has("state") && state(e).has("verdict"), 0)).put("verdict", "deadlocked"));
        tampered("told-too-soon", base, "The initiator says that it is deadlocked while a Done is missing.",
                t -> state(first(t, is("ReceiveDone").and(e -> e.get("node").asString().equals("p1")), 0))
                        .put("verdict", "deadlocked"));
        tampered("taken-for-a-grant", base, "Notify is received as if it were a Grant.",
                t -> renamed(first(t, is("ReceiveNotify"), 0), "ReceiveGrant"));
        mutant("grantsAgain", "A process that is free already grants again when it is notified.");
    }
}
