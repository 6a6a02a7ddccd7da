package dev.synod.algorithms.byzantine.zyzzyva;

import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.Sets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The replicas and clients of a run, which all nodes know.
 *
 * @param replicas     the replicas, in the order in which they are primaries
 * @param clients      the clients
 * @param mostRequests how many requests a client has
 * @param interval     how many requests lie between two checkpoints
 */
record Group(List<NodeId> replicas, List<NodeId> clients, int mostRequests, int interval) {

    List<NodeId> nodes() {
        return Stream.concat(replicas.stream(), clients.stream()).toList();
    }

    /** Returns F, the greatest number of replicas that may be traitors. */
    int mostTraitors() {
        return (replicas.size() - 1) / 3;
    }

    int quorum() {
        return 2 * mostTraitors() + 1;
    }

    NodeId primary(int view) {
        return replicas.get(view % replicas.size());
    }

    Map<String, Object> constants() {
        Map<String, Object> constants = new LinkedHashMap<>();
        constants.put("Ring", replicas);
        constants.put("Client", Sets.copyOf(clients));
        constants.put("F", mostTraitors());
        constants.put("Most", mostRequests);
        constants.put("Interval", interval);
        return constants;
    }
}
