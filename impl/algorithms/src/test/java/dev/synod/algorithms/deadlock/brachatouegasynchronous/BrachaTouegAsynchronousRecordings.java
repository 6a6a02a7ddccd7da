package dev.synod.algorithms.deadlock.brachatouegasynchronous;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Runs in which a process finds out whether it is deadlocked, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class BrachaTouegAsynchronousRecordings extends Recordings {
    public BrachaTouegAsynchronousRecordings() {
        super("bracha-toueg-asynchronous");
    }

    @Override
    protected void record() throws IOException {
        FaultPlan slow = FaultPlan.parse("delay=1..40");
        good("everybody-waits", "Four processes ask each other until all wait; the first is deadlocked, and is told.",
                s -> s.nodes(4).policy("rash").faults(slow).seed(1));
        good("in-order", "Everybody asks only those that come later: the first is free.",
                s -> s.nodes(4).policy("ordered").faults(slow).seed(2));
        good("late-requests", "Two requests come to a process that has granted all others, and a white edge to one that is free.",
                s -> s.nodes(5).policy("calm").option("requests", "2").faults(slow).seed(231));

        List<ObjectNode> base = events(s -> s.nodes(4).policy("rash").faults(slow).seed(1));
        tampered("free-though-deadlocked", base, "The first process, which is deadlocked, says that it is free.",
                t -> state(first(t, e -> e.has("state") && state(e).has("verdict"), 0)).put("verdict", "free"));
        tampered("taken-for-black", base, "The question for the colour of an edge is received as if it were the answer.",
                t -> renamed(first(t, is("ReceiveColor"), 0), "ReceiveBlack"));
        mutant("forgetsTheLate", "A process that has granted all others forgets whose request comes later.");
        mutant("countsAnswersTwice", "A white edge counts as a grant though the answer has come.");
        mutant("answersAfterGrants", "A process answers though the detection has reached it.");
    }
}
