package dev.synod.algorithms.election;

import dev.synod.recordings.Recordings;
import java.io.IOException;
import java.util.List;
import synod.shaded.jackson.databind.node.ObjectNode;

/** What can be tampered with in any election that begins with the action Start and tells of each node its status. */
public abstract class ElectionRecordings extends Recordings {

    /** The recordings of that algorithm. */
    protected ElectionRecordings(String algorithm) {
        super(algorithm);
    }

    /** A node that has lost says that it is elected: the first but {@code skip} to which that action gave that status. */
    protected final void twoLeaders(List<ObjectNode> base, String about, String action, String status, int skip)
            throws IOException {
        tampered("two-leaders", base, about,
                t -> state(first(t, is(action).and(e -> state(e).path("status").asString().equals(status)), skip))
                        .put("status", "elected"));
    }

    /** A node starts a second time. */
    protected final void startsTwice(List<ObjectNode> base) throws IOException {
        tampered("starts-twice", base, "A node starts a second time; the clocks are gone, or they would tell.", t -> {
            forgetClocks(t);
            ObjectNode start = first(t, is("Start"), 0);
            t.add(t.indexOf(start) + 1, start.deepCopy());
        });
    }
}
