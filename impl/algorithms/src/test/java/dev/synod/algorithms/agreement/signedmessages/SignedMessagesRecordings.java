package dev.synod.algorithms.agreement.signedmessages;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.ArrayNode;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Generals with and without traitors, and what not even a traitor can do. */
@AutoService(Recordings.class)
public final class SignedMessagesRecordings extends Recordings {
    public SignedMessagesRecordings() {
        super("signed-messages");
    }

    @Override
    protected void record() throws IOException {
        good("loyal", "Four generals, all of them loyal: nine messages.",
                s -> s.nodes(4).option("order", "attack").seed(1));
        good("traitorous-commander", "The commander is the traitor; his lieutenants agree all the same.",
                s -> s.nodes(4).faults(FaultPlan.parse("delay=1..9,traitors=1")).seed(seedWith("traitors=1", 4, "p1")));
        good("three", "Among three generals a traitor is not too many: a lieutenant cannot lie about the order.",
                s -> s.nodes(3).option("order", "attack").faults(FaultPlan.parse("traitors=1"))
                        .seed(seedWith("traitors=1", 3, "p3")));
        good("three-of-five", "Three of five generals are traitors, and there are three orders.",
                s -> s.nodes(5).option("f", "3").option("orders", "3")
                        .faults(FaultPlan.parse("delay=1..9,traitors=3")).seed(2));

        List<ObjectNode> loyal = events(s -> s.nodes(4).option("order", "attack").seed(5));
        List<ObjectNode> base = events(s -> s.nodes(4).option("order", "attack")
                .faults(FaultPlan.parse("delay=1..9,traitors=1")).seed(seedWith("traitors=1", 4, "p3")));
        Predicate<ObjectNode> hears = is("Round").and(Recordings::hears);
        Predicate<ObjectNode> lies = is("Betray").and(e -> !e.get("args").get("said").get("#map").isEmpty());
        tampered("pretends-silence", loyal, "A lieutenant pretends not to have heard another; what it notes fits.", t ->
                inbox(first(t, hears.and(x -> inbox(x).size() > 1), 0)).remove(0));
        tampered("never-shown", loyal, "A lieutenant saw what nobody showed: the order in it was changed.", t ->
                innermost((ObjectNode) inbox(first(t, hears, 3)).get(0).get(1).get("orders").get("#tup").get(0))
                        .put("order", "retreat"));
        tampered("forged", base, "A traitor passes on the commander's order, and changes it.", t ->
                innermost(shown(first(t, lies.and(e -> shown(e).toString().contains("\"by\":\"p1\"")), 0)))
                        .put("order", "retreat"));
        tampered("forged-last", base, "A traitor signs for a loyal lieutenant.", t ->
                shown(first(t, lies, 0)).put("by", "p2"));
        tampered("no-such-order", base, "A traitor shows what no message can hold: an order that there is not.", t ->
                innermost(shown(first(t, lies, 0))).put("order", "wait"));
        tampered("two-traitors", base, "A second general commits treason, where one may be a traitor.", t -> {
            ObjectNode event = first(t, is("Round").and(e -> !e.get("node").asString().equals("p3")), 4);
            event.put("action", "Betray");
            arg(event).remove("received");
            arg(event).putObject("said").putArray("#map");
        });
        tampered("notes-a-third", events(s -> s.nodes(5).option("f", "3").option("orders", "3")
                .faults(FaultPlan.parse("delay=1..9,traitors=3")).seed(2)), "A lieutenant notes a third order.", t -> {
            ObjectNode e = first(t, is("Round").and(x -> state(x).has("orders") && state(x).get("orders").get("#set").size() == 2), 0);
            ((ArrayNode) state(e).get("orders").get("#set")).removeAll().add("attack").add("retreat").add("wait");
        });
        tampered("decides-otherwise", base, "A lieutenant does not do what it was ordered.", t -> {
            ObjectNode e = first(t, is("Round").and(x -> state(x).has("decision")), 1);
            state(e).put("decision", state(e).get("decision").asString().equals("attack") ? "retreat" : "attack");
        });
        mutant("takesShortChainsLate", "A lieutenant takes an order in the second round that one general has signed.");
        mutant("countsASignatureTwice", "A lieutenant counts a traitor who has signed twice for two.");
    }

    /** The first seed with which that node is the only traitor. */
    private long seedWith(String faults, int nodes, String traitor) {
        for (long seed = 1; seed < 100; seed++) {
            if (simulation().nodes(nodes).faults(FaultPlan.parse(faults)).seed(seed).run()
                    .traitors().toString().equals("[" + traitor + "]")) {
                return seed;
            }
        }
        throw new IllegalStateException(traitor + " is a traitor with none of 100 seeds");
    }

    /** The first statement that a traitor shows. */
    private static ObjectNode shown(ObjectNode event) {
        return (ObjectNode) event.get("args").get("said").get("#map").get(0).get(1).get("orders").get("#tup").get(0);
    }

    /** What the commander has signed. */
    private static ObjectNode innermost(ObjectNode statement) {
        JsonNode says = statement.get("says");
        return says.has("copy") ? innermost((ObjectNode) says.get("copy")) : (ObjectNode) says;
    }
}
