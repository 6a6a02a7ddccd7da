package dev.synod.algorithms.mutex.generalizedmutex;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Runs with several information structures, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class GeneralizedMutexRecordings extends Recordings {
    public GeneralizedMutexRecordings() {
        super("generalized-mutex");
    }

    @Override
    protected void record() throws IOException {
        good("ask-all", "Three processes ask all and inform nobody: Ricart and Agrawala's structure.",
                s -> s.nodes(3).option("structure", "ricart-agrawala").option("yields", "at-once")
                        .option("entries", "2").policy("busy")
                        .faults(FaultPlan.parse("delay=1..60")).seed(1).steps(500));
        good("grid", "Nine processes in a grid, with Maekawa's structure. One is asked for two grants back at a time.",
                s -> s.nodes(9).option("structure", "maekawa").option("entries", "2").policy("busy")
                        .faults(FaultPlan.parse("delay=1..60")).seed(14).steps(800));
        good("mixed", "Three processes have a lock in common, and the fourth and they permit each other to enter.",
                s -> s.nodes(4).option("structure", "mixed").option("entries", "2").policy("busy")
                        .faults(FaultPlan.parse("delay=1..60")).seed(3).steps(800));
        good("alone", "One process enters without asking anybody.", s -> s.nodes(1).option("entries", "3").seed(3));

        List<ObjectNode> base = events(s -> s.nodes(3).policy("busy").faults(FaultPlan.parse("delay=1..60")).seed(4)
                .steps(300));
        ofReliableNetwork(base, "ReceiveGrant", "ReceiveRequest", m -> m.put("number", m.get("number").asInt() + 5));
        tampered("exit-missing", base, "An Exit is missing, and with it the releases; the clocks are gone too.", t -> {
            forgetClocks(t);
            t.remove(first(t, is("Exit"), 0));
        });
        mutant("neverYields", "An arbiter that is asked by one who goes first does not ask for its grant back.");
        mutant("asksItselfLater", "A process asks others before it has noted its own claim.");
        mutant("countsItsOwnOnly", "A process takes no notice of the numbers under which it is asked.");
    }
}
