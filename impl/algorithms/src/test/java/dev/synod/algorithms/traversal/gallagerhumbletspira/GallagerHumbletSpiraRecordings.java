package dev.synod.algorithms.traversal.gallagerhumbletspira;

import com.google.auto.service.AutoService;
import dev.synod.recordings.Recordings;
import dev.synod.recordings.Script;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** Trees of several graphs, and what was tampered with in one of them. */
@AutoService(Recordings.class)
public final class GallagerHumbletSpiraRecordings extends Recordings {
    public GallagerHumbletSpiraRecordings() {
        super("gallager-humblet-spira");
    }

    @Override
    protected void record() throws IOException {
        write("fragments", GallagerHumbletSpiraLecture.trace(),
                "Fragments merge, one is absorbed, and the heaviest edge of a ring is rejected.");
        good("random", "The minimum spanning tree of a random graph of eight nodes.",
                s -> s.nodes(8).option("graph", "random graph 3").faults(FaultPlan.parse("delay=1..60")).seed(1));
        good("mesh", "Five nodes, each the neighbour of all others.",
                s -> s.nodes(5).option("weights", "7,1,12,9,4,3,8,10,2,5").faults(FaultPlan.parse("delay=1..60")).seed(2));
        good("line", "Six nodes in a line, the weights ascending: one fragment absorbs all others, one after another.",
                s -> s.nodes(6).option("graph", "line").option("weights", "1,2,3,4,5").faults(FaultPlan.parse("delay=1..60"))
                        .seed(3));
        good("pair", "Two nodes.", s -> s.nodes(2).seed(4));

        written("absorbs-when-it-has-reported", "A node has told the core of its lightest edge when it absorbs another, which has nothing to search.",
                absorbed(), s -> s.nodes(5).option("graph", "1-2,1-3,1-4,4-5").option("weights", "1,4,3,2"));

        List<ObjectNode> base = events(s -> s.nodes(5).option("graph", "two-way ring").faults(FaultPlan.parse("delay=1..40"))
                .seed(5));
        ofReliableNetwork(base, "ReceiveInitiate", "ReceiveInitiate", m -> m.put("fragment", 77));
        tampered("forgets-its-edge", base, "A node connects over an edge, and does not take it for one of the tree.",
                t -> state(first(t, is("WakeUp"), 0)).set("branches", JSON.createObjectNode().set("#set", JSON.createArrayNode())));
        tampered("halts-alone", base, "A node says that all is over while its fragment is still growing.",
                t -> state(first(t, is("ReceiveInitiate"), 0)).put("status", "halted"));
        mutant("connectsAtOnce", "A fragment connects to another of its level, which has chosen another edge.");
        mutant("answersTooEarly", "A node says that it is in another fragment, and does not know yet.");
        mutant("decidesTooEarly", "One end of the core decides while its own side is still searching.");
        mutant("forgetsTheAbsorbed", "A node absorbs another while it searches, and does not wait for its report.");
        mutant("testsInAnyOrder", "A node connects over any of its edges.");
        mutant("namesByLevel", "A fragment is named after its level, and so are others.");
    }

    /** A run that is written by hand. */
    private static final class Steps extends Script<Steps> {
        private Steps(List<String> events) {
            super(List.of(), events);
        }

        @Override
        protected Steps of(List<String> all) {
            return new Steps(all);
        }

        /** Two neighbours wake up, connect, and find that their edge is the core of a fragment. */
        private Steps joined(String one, String other, int weight) {
            String connect = "{'type': 'Connect', 'level': 0}";
            String initiate = initiate(1, weight, "find");
            return does(one, "WakeUp").does(other, "WakeUp").receives(one, other, "ReceiveConnect", connect)
                    .receives(other, one, "ReceiveConnect", connect).receives(one, other, "ReceiveInitiate", initiate)
                    .receives(other, one, "ReceiveInitiate", initiate);
        }

        private static String initiate(int level, int fragment, String status) {
            return "{'type': 'Initiate', 'level': %d, 'fragment': %d, 'status': '%s'}".formatted(level, fragment, status);
        }
    }

    /** n3 sleeps until n1 and n2 are a fragment, and have found the edge to that of n4 and n5. */
    private static Steps absorbed() {
        String accept = "{'type': 'Accept'}";
        String nothing = "{'type': 'Report', 'weight': null}";
        String connect = "{'type': 'Connect', 'level': 1}";
        return new Steps(List.of()).joined("n1", "n2", 1).joined("n4", "n5", 2)
                .receives("n4", "n1", "ReceiveTest", "{'type': 'Test', 'level': 1, 'fragment': 1}")
                .receives("n1", "n4", "ReceiveTest", "{'type': 'Test', 'level': 1, 'fragment': 2}")
                .receives("n1", "n4", "ReceiveAccept", accept).receives("n4", "n1", "ReceiveAccept", accept)
                .does("n3", "WakeUp").receives("n1", "n3", "ReceiveConnect", "{'type': 'Connect', 'level': 0}")
                .receives("n3", "n1", "ReceiveInitiate", Steps.initiate(1, 1, "found"))
                .receives("n1", "n2", "ReceiveReport", nothing).receives("n4", "n5", "ReceiveReport", nothing)
                .receives("n1", "n4", "ReceiveConnect", connect).receives("n4", "n1", "ReceiveConnect", connect)
                .receives("n1", "n4", "ReceiveInitiate", Steps.initiate(2, 3, "find"))
                .receives("n3", "n1", "ReceiveInitiate", Steps.initiate(2, 3, "find"));
    }
}
