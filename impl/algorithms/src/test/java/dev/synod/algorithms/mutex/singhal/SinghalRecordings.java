package dev.synod.algorithms.mutex.singhal;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Runs of processes that want to enter, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class SinghalRecordings extends Recordings {
    public SinghalRecordings() {
        super("singhal");
    }

    @Override
    protected void record() throws IOException {
        good("calm", "Three processes enter twice each, mostly one after another.",
                s -> s.nodes(3).option("entries", "2").policy("quiet").seed(1).steps(500));
        good("busy", "Five processes that all want to enter all the time.",
                s -> s.nodes(5).option("entries", "3").policy("busy").faults(FaultPlan.parse("delay=1..80")).seed(2)
                        .steps(500));
        good("old-request", "A request comes of which its receiver knows already, by the token.",
                s -> s.nodes(3).option("entries", "3").policy("busy").faults(FaultPlan.parse("delay=1..60")).seed(38)
                        .steps(500));
        good("alone", "One process enters without asking anybody.", s -> s.nodes(1).option("entries", "3").seed(3));

        List<ObjectNode> base = events(s -> s.nodes(4).faults(FaultPlan.parse("delay=1..40")).seed(4).steps(150));
        ofReliableNetwork(base, "ReceiveToken", "ReceiveRequest", m -> m.put("number", m.get("number").asInt() + 5));
        tampered("exit-missing", base, "An Exit is missing, and with it the token that it passes on; the clocks are gone too.",
                t -> {
            forgetClocks(t);
            t.remove(first(t, is("Exit"), 0));
        });
        tampered("enters-too-soon", base, "A process enters before the token has come; the clocks are gone, or they would"
                + " tell.", t -> {
            forgetClocks(t);
            ObjectNode token = first(t, is("ReceiveToken"), 0);
            ObjectNode enter = first(t, e -> is("Enter").test(e) && t.indexOf(e) > t.indexOf(token), 0);
            t.remove(enter);
            t.add(t.indexOf(token), enter);
        });
        mutant("doesNotAskBack", "A process that waits does not ask one back that it did not ask itself.");
        mutant("passesItOnFromInside", "Who is inside passes the token on as soon as it is asked.");
        mutant("trustsItselfMore", "Of two that know of the same request the process counts, not the token.");
    }
}
