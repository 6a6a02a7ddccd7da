package dev.synod.algorithms.mutex.suzukikasami;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Runs of processes that ask for a token, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class SuzukiKasamiRecordings extends Recordings {
    public SuzukiKasamiRecordings() {
        super("suzuki-kasami");
    }

    @Override
    protected void record() throws IOException {
        good("calm", "Three processes enter three times each; no message overtakes another.",
                s -> s.nodes(3).option("entries", "3").seed(1).steps(500));
        good("overtaking", "Five processes; requests arrive when they have long been served.",
                s -> s.nodes(5).option("entries", "3").faults(FaultPlan.parse("delay=1..300")).seed(2).steps(500));
        good("queue", "Four processes, all of which want the token all the time; it carries the paper's queue.",
                s -> s.nodes(4).option("entries", "3").option("next", "queue").policy("busy")
                        .faults(FaultPlan.parse("delay=1..60")).seed(3).steps(500));
        good("bursts", "Who has the token enters several times in a row, for nothing.",
                s -> s.nodes(3).option("entries", "6").policy("bursty").seed(4).steps(500));
        good("alone", "One process, which has the token all the time.", s -> s.nodes(1).option("entries", "3").seed(5));

        List<ObjectNode> base = events(s -> s.nodes(3).faults(FaultPlan.parse("delay=1..40")).seed(6).steps(150));
        ofReliableNetwork(base, "ReceiveToken", "ReceiveRequest", m -> m.put("number", m.get("number").asInt() + 5));
        tampered("enters-without-the-token", base, "A process enters before the token comes; the clocks are gone, or they would"
                + " tell.", t -> {
            forgetClocks(t);
            ObjectNode token = first(t, is("ReceiveToken"), 0);
            ObjectNode enter = first(t.subList(t.indexOf(token), t.size()),
                    is("Enter").and(e -> e.get("node").equals(token.get("node"))), 0);
            t.remove(enter);
            t.add(t.indexOf(token), enter);
        });
        tampered("exit-missing", base, "An Exit is missing, and with it the token that it sends; the clocks are gone too.", t -> {
            forgetClocks(t);
            t.remove(first(t, is("Exit"), 1));
        });
        tampered("keeps-and-sends", base, "A process sends the token and says that it has it still.",
                t -> state(first(t, is("Exit").and(e -> state(e).path("token").isNull()), 0)).remove("token"));
        mutant("forgetsThatItWasServed", "A process that was served leaves its number out of the token.");
        mutant("sendsTheTokenFromInside", "A process that is inside sends the token on.");
        mutant("scansFromTheFirst", "Who leaves looks for the next from the first process on, always.");
    }
}
