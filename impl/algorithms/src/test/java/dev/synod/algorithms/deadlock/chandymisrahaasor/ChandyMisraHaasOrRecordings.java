package dev.synod.algorithms.deadlock.chandymisrahaasor;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Runs of processes that one answer frees, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class ChandyMisraHaasOrRecordings extends Recordings {
    public ChandyMisraHaasOrRecordings() {
        super("chandy-misra-haas-or");
    }

    @Override
    protected void record() throws IOException {
        good("everybody-waits", "Four processes ask each other until all are deadlocked; who asks whether it is, is told.",
                s -> s.nodes(4).policy("rash").faults(FaultPlan.parse("delay=1..30")).seed(1).steps(500));
        good("in-order", "Everybody asks only those that come later: nobody is deadlocked, though many ask whether they are.",
                s -> s.nodes(4).policy("ordered").faults(FaultPlan.parse("delay=1..30")).seed(2).steps(500));

        List<ObjectNode> base = events(s -> s.nodes(3).policy("rash").faults(FaultPlan.parse("delay=1..30")).seed(3).steps(500));
        ofReliableNetwork(base, "ReceiveRequest", "ReceiveQuery", m -> m.put("number", m.get("number").asInt() + 1));
        tampered("phantom", base, "A process says that it is deadlocked when it receives the query of another.",
                t -> state(first(t, is("ReceiveQuery"), 0)).put("declared", true));
        tampered("not-told", base, "A process is not told though it has all replies.",
                t -> state(first(t, e -> is("ReceiveReply").test(e) && state(e).has("declared"), 0)).remove("declared"));
        mutant("keepsTheWaitingFlags", "A process that gets an answer goes on as if it had waited all the time.");
        mutant("believesTheFirstReply", "A process believes that it is deadlocked when one of two has replied.");
        mutant("answersWhileItWaits", "A process answers while it waits itself.");
    }
}
