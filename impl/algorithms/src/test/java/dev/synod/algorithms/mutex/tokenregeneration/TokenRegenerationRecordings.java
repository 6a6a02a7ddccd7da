package dev.synod.algorithms.mutex.tokenregeneration;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Two tokens around a ring, of which some are lost, and what was tampered with in such runs. */
@AutoService(Recordings.class)
public final class TokenRegenerationRecordings extends Recordings {
    public TokenRegenerationRecordings() {
        super("token-regeneration");
    }

    @Override
    protected void record() throws IOException {
        good("calm", "Three processes enter twice each; no token is lost.",
                s -> s.nodes(3).option("entries", "2").option("loses", "none").seed(1).steps(120));
        good("ping-lost", "Four processes; the privilege is lost again and again, and made anew.",
                s -> s.nodes(4).option("entries", "3").faults(FaultPlan.parse("delay=1..60")).seed(2).steps(400));
        good("pong-lost", "Four processes; the token that watches is lost again and again, and made anew.",
                s -> s.nodes(4).option("entries", "3").option("loses", "pong").seed(3).steps(400));
        good("both-gone", "Either token may be lost; when both are, nobody notices.",
                s -> s.nodes(3).option("loses", "either").option("losses", "any").seed(4).steps(400));
        good("for-ever", "Numbers go on for ever.",
                s -> s.nodes(3).option("modulus", "0").policy("busy").seed(5).steps(300));
        good("alone", "A ring of one process.", s -> s.nodes(1).option("entries", "3").seed(6).steps(60));

        List<ObjectNode> base = events(s -> s.nodes(3).faults(FaultPlan.parse("delay=1..40")).seed(7).steps(150));
        ofReliableNetwork(base, "ReceiveToken", "ReceiveToken",
                m -> m.put("number", m.get("number").asInt() % 3 + (m.get("number").asInt() > 0 ? 1 : -1)));
        tampered("made-anew-too-soon", base, "A process makes the other token anew when one comes for the first time.", t -> {
            ObjectNode e = first(t, is("ReceiveToken").and(step -> held(step).size() == 1), 0);
            int c = held(e).get(0).asInt();
            held(e).removeAll().add(Math.abs(c) % 3 + 1).add(-(Math.abs(c) % 3 + 1));
        });
        tampered("enters-without-ping", base, "A process enters before ping comes; the clocks are gone, or they would tell.",
                t -> {
            forgetClocks(t);
            ObjectNode enter = first(t, is("Enter"), 1);
            int at = t.indexOf(enter);
            int ping = at - 1;
            while (!is("ReceiveToken").test(t.get(ping)) || !t.get(ping).get("node").equals(enter.get("node"))) {
                ping--;
            }
            t.remove(enter);
            t.add(ping, enter);
        });
        tampered("lost-and-received", base, "A token that was sent is told to be lost; the clocks are gone, or they would tell.",
                t -> {
            forgetClocks(t);
            first(t, is("SendToken").and(e -> arg(e).get("c").asInt() > 0), 1).put("action", "LoseToken").remove("sent");
        });
        mutant("startsWithEqualValues", "The first token that comes is believed to have been all around.");
        mutant("looksForALossFirst", "A process asks whether the other is lost before it asks whether it is here.");
        mutant("meetsWithoutCounting", "The tokens meet, and keep their numbers.");
    }

    private static ArrayNode held(ObjectNode event) {
        return (ArrayNode) state(event).get("held").get("#set");
    }
}
