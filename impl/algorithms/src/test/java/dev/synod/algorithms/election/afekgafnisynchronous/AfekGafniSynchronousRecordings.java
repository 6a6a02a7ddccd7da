package dev.synod.algorithms.election.afekgafnisynchronous;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Elections in rounds where everybody can send to everybody, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class AfekGafniSynchronousRecordings extends Recordings {
    public AfekGafniSynchronousRecordings() {
        super("afek-gafni-synchronous");
    }

    @Override
    protected void record() throws IOException {
        good("together", "Seven nodes start together: the largest identity wins after six rounds.",
                s -> s.nodes(7).option("start", "together").seed(1));
        good("staggered", "Five nodes start when they like; within a round each takes its step when it likes.",
                s -> s.nodes(5).option("identities", "31,7,42,19,3").faults(FaultPlan.parse("delay=1..40")).seed(3));
        good("alone", "One node, which has nobody to ask.", s -> s.nodes(1).seed(4));

        List<ObjectNode> base = events(s -> s.nodes(4).option("identities", "descending").option("start", "together")
                .option("links", "same").faults(FaultPlan.parse("delay=1..10")).seed(5));
        Predicate<ObjectNode> hears = Recordings::hears;
        tampered("not-heard", base, "A node does not hear from one that asks it.",
                t -> inbox(first(t, is("Join"), 0)).remove(0));
        tampered("misheard", base, "A node hears another identity than was sent.",
                t -> ((ObjectNode) inbox(first(t, is("Rest").and(hears), 0)).get(0).get(1)).put("id", 9));
        tampered("does-not-give-up", base, "A candidate that was refused goes on.",
                t -> state(first(t, is("GiveUp"), 0)).remove("status"));
        tampered("wins-too-soon", base, "A candidate wins before it has asked everybody.", t -> {
            ObjectNode ask = first(t, is("Ask"), 0);
            int level = state(ask).get("level").asInt();
            renamed(ask, "Win").put("status", "elected").put("leader", 4).put("level", level);
        });
        mutant("goesOnWhenCaptured", "A candidate goes on although it was captured itself.");
    }
}
