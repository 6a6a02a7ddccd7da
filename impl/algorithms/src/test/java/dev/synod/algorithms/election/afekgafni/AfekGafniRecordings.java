package dev.synod.algorithms.election.afekgafni;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import java.io.IOException;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Elections where everybody can send to everybody, and what was tampered with in them. */
@AutoService(Recordings.class)
public final class AfekGafniRecordings extends Recordings {
    private static final Predicate<ObjectNode> LATE_CONCESSION = is("ReceiveConcede").and(e -> state(e).isEmpty());

    public AfekGafniRecordings() {
        super("afek-gafni");
    }

    @Override
    protected void record() throws IOException {
        good("all-start", "Seven nodes, all of which start before any message arrives.",
                s -> s.nodes(7).faults(FaultPlan.parse("delay=30..90")).seed(1));
        good("some-start", "Five nodes, some of which are captured before they start; messages overtake each other.",
                s -> s.nodes(5).option("identities", "31,7,42,19,3").faults(FaultPlan.parse("delay=1..40")).seed(3));
        UnaryOperator<Simulation<?, ?>> late = s -> s.nodes(4).faults(FaultPlan.parse("delay=1..60")).seed(79);
        good("late-concession", "An owner concedes a node for a claim that a larger one has beaten meanwhile.", late);
        good("alone", "One node, which has captured everybody when it has captured itself.", s -> s.nodes(1).seed(4));

        List<ObjectNode> base = events(s -> s.nodes(4).option("identities", "descending")
                .faults(FaultPlan.parse("delay=1..60")).seed(5));
        ofReliableNetwork(base, "ReceiveLeader", "ReceiveCapture", m -> ((ObjectNode) m.get("claim")).put("level", 4));
        tampered("wins-too-soon", base, "A candidate wins before it asks the last node.", t -> {
            forgetClocks(t);
            ObjectNode win = first(t, is("Win"), 0);
            List<ObjectNode> asked = t.subList(0, t.indexOf(win)).stream()
                    .filter(is("Ask").and(e -> e.get("node").equals(win.get("node")))).toList();
            t.remove(win);
            t.add(t.indexOf(asked.get(asked.size() - 1)), win);
        });
        tampered("asks-twice", base, "A candidate asks once more before it has an answer; the clocks are gone, or they would"
                + " tell.", t -> {
            forgetClocks(t);
            ObjectNode ask = first(t, is("Ask"), 0);
            t.add(t.indexOf(ask) + 1, ask.deepCopy());
        });
        tampered("follows-a-late-concession", events(late), "A node goes over to one whose claim another has beaten.",
                t -> state(first(t, LATE_CONCESSION, 0)).put("owner", "n4"));
        tampered("late-concession-twice", events(late), "A concession that comes too late is received once more; the clocks are"
                + " gone, or they would tell.", t -> {
            forgetClocks(t);
            ObjectNode concession = first(t, LATE_CONCESSION, 0);
            t.add(t.indexOf(concession) + 1, concession.deepCopy());
        });
        tampered("taken-for-a-challenge", base, "A Capture is received as if it were a Challenge.",
                t -> renamed(first(t, is("ReceiveCapture"), 0), "ReceiveChallenge"));
        mutant("goesOnWhenCaptured", "A candidate goes on although it was captured itself.");
        mutant("echoesWhenPassive", "Who has given up takes its last grant for another's claim, and concedes.");
    }
}
