package replication;

import dev.synod.runtime.Action;
import dev.synod.runtime.Crash;
import dev.synod.runtime.In;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Step;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.Sets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The actions that you write, and what they have in common. This file is given: grading takes its own copy. */
@Crash("Crash(p)")
public abstract class Server extends Machine<Replica, Message> {

    /** The command that does nothing. */
    protected static final String NO_OP = "noop";

    private final int slots;

    protected Server(NodeId self, List<NodeId> nodes, int slots) {
        super(self, nodes);
        this.slots = slots;
    }

    /** Prepare(p, b): become the candidate of ballot b. */
    @Action
    protected abstract Step<Replica> prepare(Replica p, @In("ballots") int b);

    /** ReceivePrepare(p, m): promise, and report all votes. */
    @Action
    protected abstract Step<Replica> receivePrepare(Replica p, Message.Prepare m);

    /** ReceivePromise(p, m): note a promise and its votes. */
    @Action
    protected abstract Step<Replica> receivePromise(Replica p, Message.Promise m);

    /** BecomeLeader(p): lead, and propose again what earlier leaders may have begun. */
    @Action
    protected abstract Step<Replica> becomeLeader(Replica p);

    /** Propose(p, c): propose c for the first free slot. */
    @Action
    protected abstract Step<Replica> propose(Replica p, @In("commands") String c);

    /** ReceiveAccept(p, m): vote. */
    @Action
    protected abstract Step<Replica> receiveAccept(Replica p, Message.Accept m);

    /** ReceiveAccepted(p, m): note who has voted. */
    @Action
    protected abstract Step<Replica> receiveAccepted(Replica p, Message.Accepted m);

    /** Decide(p, v): announce that a majority has cast the vote v. */
    @Action
    protected abstract Step<Replica> decide(Replica p, @In("votes") Vote v);

    /** ReceiveDecide(p, m): learn a decision. */
    @Action
    protected abstract Step<Replica> receiveDecide(Replica p, Message.Decide m);

    /** Apply(p, d): append the command of the next slot to the log. */
    @Action
    protected abstract Step<Replica> apply(Replica p, @In("decisions") Decision d);

    @Override
    public Replica initial() {
        return new Replica(-1, Sets.empty(), Sets.empty(), List.of(), Status.FOLLOWER, Sets.empty(), Sets.empty(), 0, Sets.empty());
    }

    /** Returns the length of a full log. */
    protected final int slots() {
        return slots;
    }

    /** Returns the node to which a ballot belongs. */
    protected final NodeId owner(int ballot) {
        return nodes().get(Math.floorMod(ballot, nodes().size()));
    }

    /** Returns whether these are more than half of the nodes. */
    protected final boolean isMajority(Set<NodeId> some) {
        return 2 * some.size() > nodes().size();
    }

    /** What is tried for b: the next ballot of p, and some that it must refuse. */
    final IntStream ballots(Replica p) {
        return IntStream.rangeClosed(Math.max(0, p.maxBal() - 1), p.maxBal() + nodes().size());
    }

    /** What is tried for c. */
    final List<String> commands() {
        return List.of("inc", "double");
    }

    /** What is tried for v: all votes of p, also those of earlier ballots. */
    final Set<Vote> votes(Replica p) {
        return p.votes();
    }

    /** What is tried for d: all decisions that p knows. */
    final Set<Decision> decisions(Replica p) {
        return p.chosen();
    }

    @Override
    public Map<String, Object> constants() {
        Map<NodeId, Integer> seats = nodes().stream().collect(Collectors.toMap(node -> node, nodes()::indexOf));
        return Map.of("Node", Sets.copyOf(nodes()), "Seat", seats, "Command", Sets.copyOf(commands()), "Slots", slots);
    }
}
