package replication;

import dev.synod.runtime.values.NodeId;

/** A node that has voted in a slot, in the leader's ballot. This file is given. */
public record Ack(int slot, NodeId node) {
}
