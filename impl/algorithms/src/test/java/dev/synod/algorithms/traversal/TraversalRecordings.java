package dev.synod.algorithms.traversal;

import dev.synod.recordings.Recordings;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** What there is to record of every traversal: graphs of several shapes, and what was tampered with in one of them. */
public abstract class TraversalRecordings extends Recordings {

    /** Recordings of the algorithm of that name. */
    protected TraversalRecordings(String algorithm) {
        super(algorithm);
    }

    @Override
    protected void record() throws IOException {
        good("random", "A connected graph of eight nodes.",
                s -> s.nodes(8).option("graph", "random graph 3").faults(FaultPlan.parse("delay=1..60")).seed(1));
        good("mesh", "Five nodes, each the neighbour of all others.",
                s -> s.nodes(5).option("graph", "mesh").faults(FaultPlan.parse("delay=1..60")).seed(2));
        good("line", "Six nodes in a line: the token goes to its end and back.",
                s -> s.nodes(6).option("graph", "line").seed(3));
        good("alone", "One node, which is the root and has nobody to visit.", s -> s.nodes(1).seed(4));

        List<ObjectNode> base = events(s -> s.nodes(5).option("graph", "two-way ring").faults(FaultPlan.parse("delay=1..40"))
                .seed(5));
        ofReliableNetwork(base, "ReceiveToken", "ReceiveToken", m -> m.put("type", "Nothing"));
        tampered("parent-of-its-own", base, "A node that gets the token for the first time takes itself for its parent.", t -> {
            ObjectNode e = first(t, is("ReceiveToken"), 0);
            state(e).set("parent", e.get("node"));
        });
        tampered("over-too-soon", base, "A node that is not the root says that all is over.",
                t -> state(first(t, is("ReturnToken"), 0)).put("status", "done"));
        tampered("started-twice", base, "The root starts a second time; the clocks are gone, or they would tell.", t -> {
            forgetClocks(t);
            ObjectNode start = first(t, is("Start"), 0);
            t.add(t.indexOf(start) + 1, start.deepCopy());
        });
    }
}
