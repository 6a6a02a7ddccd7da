package dev.synod.algorithms.deadlock.chandymisrahaasand;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Runs of processes that wait for each other, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class ChandyMisraHaasAndRecordings extends Recordings {
    public ChandyMisraHaasAndRecordings() {
        super("chandy-misra-haas-and");
    }

    @Override
    protected void record() throws IOException {
        write("probe", ChandyMisraHaasAndLecture.trace(),
                "A probe goes around a cycle of three waiting processes.");
        good("everybody-waits", "Four processes ask each other until all are deadlocked; who asks whether it is, is told.",
                s -> s.nodes(4).policy("rash").faults(FaultPlan.parse("delay=1..30")).seed(1).steps(500));
        good("in-order", "Everybody asks only those that come later: nobody is deadlocked, though many ask whether they are.",
                s -> s.nodes(4).policy("ordered").faults(FaultPlan.parse("delay=1..30")).seed(2).steps(500));

        List<ObjectNode> base = events(s -> s.nodes(3).policy("rash").faults(FaultPlan.parse("delay=1..30")).seed(3).steps(500));
        ofReliableNetwork(base, "ReceiveRequest", "ReceiveProbe", m -> m.put("number", m.get("number").asInt() + 1));
        tampered("phantom", base, "A process says that it is deadlocked when it receives the probe of another.",
                t -> state(first(t, e -> is("ReceiveProbe").test(e)
                        && !arg(e, "m").get("initiator").equals(e.get("node")), 0)).put("declared", true));
        tampered("not-told", base, "A process is not told though its probe has come back.",
                t -> state(first(t, e -> is("ReceiveProbe").test(e) && state(e).has("declared"), 0)).remove("declared"));
        mutant("trustsEveryProbe", "A probe is passed on though the answer is under way.");
        mutant("passesOnOneProbeOfEach", "A process passes on no second computation of the same initiator.");
        mutant("answersWhileItWaits", "A process answers while it waits itself.");
    }
}
