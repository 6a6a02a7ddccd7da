package replication;

import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.Sets;
import dev.synod.runtime.values.Stable;
import java.util.List;
import java.util.Set;

/** The state of one node; the specification explains each component. The stable ones survive a crash. This file is given. */
public record Replica(@Stable int maxBal, @Stable Set<Vote> votes, @Stable Set<Decision> chosen, @Stable List<String> log,
        Status status, Set<NodeId> promised, Set<Vote> reported, int next, Set<Ack> acks) {

    /** Returns this node in a new role, without what it noted in the old one. */
    public Replica become(Status role) {
        return new Replica(maxBal, votes, chosen, log, role, Sets.empty(), Sets.empty(), 0, Sets.empty());
    }

    public Replica withMaxBal(int value) {
        return new Replica(value, votes, chosen, log, status, promised, reported, next, acks);
    }

    public Replica withVotes(Set<Vote> value) {
        return new Replica(maxBal, Sets.copyOf(value), chosen, log, status, promised, reported, next, acks);
    }

    public Replica withChosen(Set<Decision> value) {
        return new Replica(maxBal, votes, Sets.copyOf(value), log, status, promised, reported, next, acks);
    }

    public Replica withLog(List<String> value) {
        return new Replica(maxBal, votes, chosen, List.copyOf(value), status, promised, reported, next, acks);
    }

    public Replica withPromised(Set<NodeId> value) {
        return new Replica(maxBal, votes, chosen, log, status, Sets.copyOf(value), reported, next, acks);
    }

    public Replica withReported(Set<Vote> value) {
        return new Replica(maxBal, votes, chosen, log, status, promised, Sets.copyOf(value), next, acks);
    }

    public Replica withNext(int value) {
        return new Replica(maxBal, votes, chosen, log, status, promised, reported, value, acks);
    }

    public Replica withAcks(Set<Ack> value) {
        return new Replica(maxBal, votes, chosen, log, status, promised, reported, next, Sets.copyOf(value));
    }
}
