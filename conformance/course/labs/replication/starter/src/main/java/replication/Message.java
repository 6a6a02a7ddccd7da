package replication;

import dev.synod.runtime.values.NodeId;
import java.util.Set;

/** The messages between nodes. This file is given. */
public sealed interface Message {

    /** Asks all nodes for a promise. */
    record Prepare(int bal) implements Message {
    }

    /** A node's promise and its votes, to the ballot's owner. */
    record Promise(int bal, NodeId node, Set<Vote> votes) implements Message {
    }

    /** Asks all nodes to cast a vote. */
    record Accept(Vote vote) implements Message {
    }

    /** Tells the ballot's owner that a node has voted. */
    record Accepted(int bal, int slot, NodeId node) implements Message {
    }

    /** Announces a decision to all nodes. */
    record Decide(Decision decision) implements Message {
    }
}
