package replication;

import dev.synod.runtime.Step;
import dev.synod.runtime.values.NodeId;
import java.util.List;

/** Your solution. The handout describes each part. */
public class MultiPaxos extends Server {

    public MultiPaxos(NodeId self, List<NodeId> nodes, int slots) {
        super(self, nodes, slots);
    }

    @Override
    protected Step<Replica> prepare(Replica p, int b) {
        // Part 1
        return disabled();
    }

    @Override
    protected Step<Replica> receivePrepare(Replica p, Message.Prepare m) {
        // Part 1
        return disabled();
    }

    @Override
    protected Step<Replica> receivePromise(Replica p, Message.Promise m) {
        // Part 2
        return disabled();
    }

    @Override
    protected Step<Replica> becomeLeader(Replica p) {
        // Part 2
        return disabled();
    }

    @Override
    protected Step<Replica> propose(Replica p, String c) {
        // Part 3
        return disabled();
    }

    @Override
    protected Step<Replica> receiveAccept(Replica p, Message.Accept m) {
        // Part 3
        return disabled();
    }

    @Override
    protected Step<Replica> receiveAccepted(Replica p, Message.Accepted m) {
        // Part 4
        return disabled();
    }

    @Override
    protected Step<Replica> decide(Replica p, Vote v) {
        // Part 4
        return disabled();
    }

    @Override
    protected Step<Replica> receiveDecide(Replica p, Message.Decide m) {
        // Part 5
        return disabled();
    }

    @Override
    protected Step<Replica> apply(Replica p, Decision d) {
        // Part 5
        return disabled();
    }
}
