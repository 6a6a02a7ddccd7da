package dev.synod.algorithms.mutex.raymond;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Runs of processes that want to enter, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class RaymondRecordings extends Recordings {
    public RaymondRecordings() {
        super("raymond");
    }

    @Override
    protected void record() throws IOException {
        good("calm", "Three processes enter twice each; no message overtakes another.",
                s -> s.nodes(3).option("entries", "2").seed(1).steps(500));
        good("overtaking", "Seven processes in a balanced tree; requests overtake the privilege that they follow.",
                s -> s.nodes(7).option("entries", "2").policy("busy").faults(FaultPlan.parse("delay=1..80")).seed(2)
                        .steps(500));
        good("line", "Five processes in a line, and the privilege is at one end of it.",
                s -> s.nodes(5).option("entries", "2").option("graph", "line").seed(3).steps(500));
        good("star", "Five processes, one of which is the neighbour of all others, and the privilege is at another.",
                s -> s.nodes(5).option("entries", "2").option("graph", "star").option("privileged", "p3").seed(4).steps(500));
        good("alone", "One process enters without asking anybody.", s -> s.nodes(1).option("entries", "3").seed(5));

        List<ObjectNode> base = events(s -> s.nodes(5).faults(FaultPlan.parse("delay=1..40")).seed(6).steps(150));
        ofReliableNetwork(base, "ReceivePrivilege", "ReceiveRequest", m -> m.put("type", "Privilege"));
        tampered("exit-missing", base, "An Exit is missing, and with it the privilege that it passes on; the clocks are gone"
                + " too.", t -> {
            forgetClocks(t);
            t.remove(first(t, e -> is("Exit").test(e) && e.path("state").has("holder"), 0));
        });
        tampered("taken-for-the-privilege", base, "A request is received as if it were the privilege.", t -> {
            ObjectNode e = first(t, e1 -> is("ReceiveRequest").test(e1) && e1.path("state").has("asked"), 0);
            renamed(e, "ReceivePrivilege").put("holder", e.get("node").asString());
        });
        mutant("doesNotAskForItBack", "Who passes the privilege on does not ask for it back, though somebody is left in its"
                + " queue.");
        mutant("passesItOnFromInside", "Who is inside passes the privilege on as soon as it is asked.");
        mutant("servesTheLastFirst", "The last that asked is the first to get the privilege.");
    }
}
