package dev.synod.kv;

import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Status;
import dev.synod.runtime.values.NodeId;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;

/** Finds who leads a store. On a busy machine that may be nobody for a while, and another one soon after. */
final class Leader {
    private static final int MOST_TRIES = 30_000;
    /** What a node answers that does not lead, or does no longer. */
    static final Set<String> ASK_AGAIN = Set.of("307", "503", "504");

    private Leader() {}

    /** A request at a place. */
    interface Request {
        /** The status of the answer. */
        String at(URI place) throws Exception;
    }

    /** The node that leads, once one does. */
    static StoreNode of(KvServer server) throws InterruptedException {
        return of(server.nodes());
    }

    private static StoreNode of(List<StoreNode> nodes) throws InterruptedException {
        for (int i = 0; i < MOST_TRIES; i++) {
            Optional<StoreNode> leader = nodes.stream().filter(node -> node.state().leads()).findFirst();
            if (leader.isPresent()) {
                return leader.get();
            }
            Thread.sleep(10);
        }
        throw new AssertionError("waited in vain for a leader");
    }

    /** Where a node listens. */
    static URI place(KvServer server, StoreNode node) {
        return server.places().get(server.nodes().indexOf(node));
    }

    /** The status that a request gets from the node that leads while it is answered. */
    static String asked(KvServer server, Request request) throws Exception {
        String status = request.at(place(server, of(server)));
        for (int i = 0; i < MOST_TRIES && ASK_AGAIN.contains(status); i++) {
            status = request.at(place(server, of(server)));
        }
        return status;
    }

    /** The result of an operation of a client that numbers its own: it may ask again whenever a leader is replaced. */
    static Result execute(KvServer server, String client, int seq, Operation operation) throws Exception {
        return execute(server.nodes(), client, seq, operation);
    }

    /** The same, at some of the nodes. */
    static Result execute(List<StoreNode> nodes, String client, int seq, Operation operation) throws Exception {
        for (int i = 0; ; i++) {
            try {
                return of(nodes).execute(client, seq, operation, 10_000).get();
            } catch (ExecutionException e) {
                boolean replaced = e.getCause() instanceof StoreNode.NotLeaderException
                        || e.getCause() instanceof IllegalStateException || e.getCause() instanceof TimeoutException;
                if (!replaced || i == MOST_TRIES) {
                    throw e;
                }
            }
        }
    }

    /** Cuts the node that leads off from the others, and stops its timer, so that it leads until {@link #reconnect}. */
    static StoreNode cutOff(KvServer server) throws InterruptedException {
        while (true) {
            StoreNode leader = of(server);
            server.nodes().forEach(node -> node.node().cut(node == leader ? server.nodes().stream().filter(n -> n != leader)
                    .map(n -> n.node().self()).collect(Collectors.toSet()) : Set.<NodeId>of(leader.node().self())));
            wakeAfter(leader, Integer.MAX_VALUE);
            // What was under way before the cut is received before this is asked.
            if (leader.node().submit(turn -> turn.state().status()).join() == Status.LEADER) {
                return leader;
            }
            reconnect(server);
        }
    }

    static void reconnect(KvServer server) {
        server.nodes().forEach(node -> node.node().cut(Set.of()));
        server.nodes().forEach(node -> wakeAfter(node, 1));
    }

    private static void wakeAfter(StoreNode node, long ticks) {
        node.node().submit(turn -> {
            turn.wakeAfter(ticks);
            return null;
        }).join();
    }
}
