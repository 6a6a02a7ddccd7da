package replication;

import dev.synod.runtime.Step;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.Sets;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The solution. */
public class MultiPaxos extends Server {

    public MultiPaxos(NodeId self, List<NodeId> nodes, int slots) {
        super(self, nodes, slots);
    }

    @Override
    protected Step<Replica> prepare(Replica p, int b) {
        return when(owner(b).equals(self()))
                .and(b > p.maxBal())
                .then(() -> to(p.become(Status.CANDIDATE).withMaxBal(b).withPromised(Sets.of(self())).withReported(p.votes()))
                        .broadcast(new Message.Prepare(b)));
    }

    @Override
    protected Step<Replica> receivePrepare(Replica p, Message.Prepare m) {
        return when(m.bal() > p.maxBal())
                .then(() -> to(p.become(Status.FOLLOWER).withMaxBal(m.bal()))
                        .send(owner(m.bal()), new Message.Promise(m.bal(), self(), p.votes())));
    }

    @Override
    protected Step<Replica> receivePromise(Replica p, Message.Promise m) {
        Set<Vote> reported = new HashSet<>(p.reported());
        reported.addAll(m.votes());
        return when(p.status() == Status.CANDIDATE && m.bal() == p.maxBal())
                .then(() -> to(p.withPromised(Sets.plus(p.promised(), m.node())).withReported(reported)));
    }

    @Override
    protected Step<Replica> becomeLeader(Replica p) {
        if (p.status() != Status.CANDIDATE || !isMajority(p.promised())) {
            return disabled();
        }
        int last = p.reported().stream().mapToInt(Vote::slot).max().orElse(0);
        List<Vote> own = IntStream.rangeClosed(1, last).mapToObj(slot -> new Vote(slot, p.maxBal(), adopted(p, slot))).toList();
        Set<Vote> votes = new HashSet<>(p.votes());
        votes.addAll(own);
        Step<Replica> step = to(p.become(Status.LEADER).withVotes(votes).withNext(last + 1));
        for (Vote vote : own) {
            step = step.broadcast(new Message.Accept(vote));
        }
        return step;
    }

    private static String adopted(Replica p, int slot) {
        return p.reported().stream().filter(v -> v.slot() == slot).max(Comparator.comparingInt(Vote::bal)).map(Vote::cmd).orElse(NO_OP);
    }

    @Override
    protected Step<Replica> propose(Replica p, String c) {
        Vote vote = new Vote(p.next(), p.maxBal(), c);
        return when(p.status() == Status.LEADER && p.next() <= slots())
                .then(() -> to(p.withVotes(Sets.plus(p.votes(), vote)).withNext(p.next() + 1)).broadcast(new Message.Accept(vote)));
    }

    @Override
    protected Step<Replica> receiveAccept(Replica p, Message.Accept m) {
        Vote vote = m.vote();
        return when(!owner(vote.bal()).equals(self()))
                .and(vote.bal() >= p.maxBal())
                .then(() -> to(p.become(Status.FOLLOWER).withMaxBal(vote.bal()).withVotes(Sets.plus(p.votes(), vote)))
                        .send(owner(vote.bal()), new Message.Accepted(vote.bal(), vote.slot(), self())));
    }

    @Override
    protected Step<Replica> receiveAccepted(Replica p, Message.Accepted m) {
        return when(p.status() == Status.LEADER && m.bal() == p.maxBal())
                .then(() -> to(p.withAcks(Sets.plus(p.acks(), new Ack(m.slot(), m.node())))));
    }

    @Override
    protected Step<Replica> decide(Replica p, Vote v) {
        Set<NodeId> voters = p.acks().stream().filter(ack -> ack.slot() == v.slot()).map(Ack::node).collect(Collectors.toSet());
        Decision decision = new Decision(v.slot(), v.cmd());
        return when(p.status() == Status.LEADER && v.bal() == p.maxBal())
                .and(isMajority(Sets.plus(voters, self())))
                .and(!p.chosen().contains(decision))
                .then(() -> to(p.withChosen(Sets.plus(p.chosen(), decision))).broadcast(new Message.Decide(decision)));
    }

    @Override
    protected Step<Replica> receiveDecide(Replica p, Message.Decide m) {
        return to(p.withChosen(Sets.plus(p.chosen(), m.decision())));
    }

    @Override
    protected Step<Replica> apply(Replica p, Decision d) {
        return when(d.slot() == p.log().size() + 1)
                .then(() -> to(p.withLog(Stream.concat(p.log().stream(), Stream.of(d.cmd())).toList())));
    }
}
