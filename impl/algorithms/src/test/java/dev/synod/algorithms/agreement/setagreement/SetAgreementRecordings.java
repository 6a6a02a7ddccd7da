package dev.synod.algorithms.agreement.setagreement;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Runs in which some do not wait for all, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class SetAgreementRecordings extends Recordings {
    public SetAgreementRecordings() {
        super("set-agreement");
    }

    @Override
    protected void record() throws IOException {
        good("two-decisions", "Three processes wait for two inputs, and do not decide the same: no consensus.",
                s -> s.nodes(3).faults(FaultPlan.parse("delay=1..60")).seed(2));
        good("waits-for-all", "Five processes wait for all, and decide the same.",
                s -> s.nodes(5).option("f", "0").option("inputs", "7,3,3,9,40000").faults(FaultPlan.parse("delay=1..40")).seed(2));
        good("alone", "One process, which decides its own input.", s -> s.nodes(1).option("f", "0").seed(3));

        List<ObjectNode> base = events(s -> s.nodes(4).option("inputs", "4,2,1,3").faults(FaultPlan.parse("delay=1..60")).seed(4));
        ofReliableNetwork(base, "ReceiveInput", "ReceiveInput", m -> m.put("value", 9));
        tampered("starts-twice", base, "A process begins a second time; the clocks are gone, or they would tell.", t -> {
            forgetClocks(t);
            ObjectNode start = first(t, is("Start"), 0);
            t.add(t.indexOf(start) + 1, start.deepCopy());
        });
        tampered("decides-nobodys-input", base, "A process decides what nobody proposed.",
                t -> state(first(t, is("ReceiveInput").and(e -> state(e).has("decision")), 0)).put("decision", 0));
        mutant("decidesTooSoon", "A process decides with one input less than it should wait for.");
        mutant("decidesTheLatest", "A process decides the last input that it has heard, not the least.");
        mutant("changesItsMind", "A process takes notice of what it hears after it has decided.");
        mutant("listensBeforeItBegins", "A process listens before it has begun.");
    }
}
