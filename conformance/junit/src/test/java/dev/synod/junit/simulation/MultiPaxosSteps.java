package dev.synod.junit.simulation;

import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Replica;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Vote;
import dev.synod.trace.Tracer;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** Logs how an action changes a replica of the bundled Multi-Paxos, as steps of the rules for any Paxos. */
@NullMarked
record MultiPaxosSteps(String node, Function<String, Tracer.Step> steps) {
    void log(String action, Replica before, Replica after) {
        if (after.maxBal() != before.maxBal() && !action.equals("ReceiveAccept")) {
            step("Promise").arg("b", after.maxBal()).log();
        }
        for (Vote vote : after.votes()) {
            if (!before.votes().contains(vote)) {
                vote(vote, !action.equals("ReceiveAccept"));
            }
        }
        switch (action) {
            case "Apply" -> step("Apply").arg("s", after.applied())
                    .arg("v", String.valueOf(after.decision(after.applied()).cmd())).log();
            case "InstallSnapshot" -> step("Install").arg("s", after.applied()).log();
            case "Crash" -> restart(after);
            default -> { }
        }
    }

    private void vote(Vote vote, boolean leads) {
        String value = String.valueOf(vote.cmd());
        if (leads) {
            steps.apply("Propose").arg("b", vote.bal()).arg("s", vote.slot()).arg("v", value).log();
        }
        step("Accept").arg("b", vote.bal()).arg("s", vote.slot()).arg("v", value).log();
    }

    private void restart(Replica replica) {
        Map<Integer, Object> disk = new TreeMap<>();
        // The votes of a slot are in the order of their ballots.
        replica.votes().forEach(vote -> disk.put(vote.slot(), List.of(vote.bal(), String.valueOf(vote.cmd()))));
        step("Restart").arg("b", replica.maxBal()).arg("s", replica.applied()).log();
        step("Recover").arg("disk", disk).log();
    }

    private Tracer.Step step(String action) {
        return steps.apply(action).arg("a", node);
    }
}
