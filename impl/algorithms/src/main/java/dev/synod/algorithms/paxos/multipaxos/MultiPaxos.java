package dev.synod.algorithms.paxos.multipaxos;

import static dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Status.CANDIDATE;
import static dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Status.FOLLOWER;
import static dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Status.LEADER;
import static dev.synod.runtime.values.Sets.empty;
import static dev.synod.runtime.values.Sets.plus;

import dev.synod.algorithms.paxos.Ballots;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Accept;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Accepted;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Ask;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Decide;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Heartbeat;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.InstallSnapshot;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Nack;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Prepare;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Promise;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Request;
import dev.synod.runtime.Action;
import dev.synod.runtime.Crash;
import dev.synod.runtime.Guard;
import dev.synod.runtime.In;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Step;
import dev.synod.runtime.values.GrowingSet;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.PersistentMap;
import dev.synod.runtime.values.Sets;
import dev.synod.runtime.values.Stable;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Multi-Paxos: nodes that crash and come back, and a network that loses and repeats, agree on one log of commands, and
 * each applies it in order. Leslie Lamport, The Part-Time Parliament, ACM TOCS 16(2), 1998, section 3; Paxos Made Simple,
 * 2001, section 3; Robbert van Renesse and Deniz Altinbuken, Paxos Made Moderately Complex, ACM Computing Surveys 47(3),
 * 2015.
 *
 * <p>In short: a node that wants to lead prepares a ballot, once for all slots (Prepare). Whoever takes part promises to
 * vote in no lower one, and reports its votes (Promise). With a majority the candidate leads: it first finishes what the
 * reports say may have been begun, and then gives each new command the next slot (Accept). What a majority has voted for
 * (Accepted) is chosen, and everyone learns it (Decide). A snapshot takes the place of what a node has applied, and goes to those
 * that are behind it (InstallSnapshot). Clients number their commands by the log: one whose number is far behind its slot comes too
 * late, so that clients can be forgotten.
 *
 * <p>This is {@code specs/paxos/multi-paxos/MultiPaxos.tla}, action by action, with the same names. When to become a candidate,
 * what to propose, and when to send what again stays open.
 */
@Crash("Crash(p)")
public class MultiPaxos extends Machine<MultiPaxos.Replica, MultiPaxos.Message> {

    /**
     * The state of one node.
     *
     * @param maxBal   the highest ballot that it has promised to take part in; it votes in none below
     * @param votes    all votes that it cast behind its snapshot
     * @param chosen   the decisions that it knows of there
     * @param applied  the last slot that it has applied, 0 while there is none; it has applied all below
     * @param table    the client table: for each client of which it has applied a command, the number of the last one
     * @param snapshot what stands for the beginning of the log
     * @param recovering whether it has lost what it had on stable storage, and does not vote yet
     * @param nonce    the number that it drew when it lost that; 0 if it never did
     * @param status   what it is in ballot {@code maxBal}
     * @param promised while a candidate, those that promised to take part
     * @param settled  while a candidate, the last slot that one of them had applied
     * @param reported while a candidate, the votes that they reported
     * @param next     while leading, the first slot that is free
     * @param polls    while leading, for each slot proposed and not seen chosen, those known to have voted
     */
    @RecordBuilder
    public record Replica(
            @Stable int maxBal,
            @Stable GrowingSet<Vote> votes,
            @Stable GrowingSet<Decision> chosen,
            @Stable int applied,
            @Stable Map<String, Integer> table,
            @Stable Snapshot snapshot,
            @Stable boolean recovering,
            @Stable int nonce,
            Status status,
            Set<NodeId> promised,
            int settled,
            GrowingSet<Vote> reported,
            int next,
            Map<Integer, Set<NodeId>> polls) implements ReplicaBuilder.With {

        /** A node that has not heard of anything. */
        public static final Replica INITIAL = new Replica(
                MultiPaxos.NO_BALLOT, GrowingSet.empty(), GrowingSet.empty(), 0, Map.of(), Snapshot.NONE, false, 0,
                Status.FOLLOWER, Sets.empty(), 0, GrowingSet.empty(), 0, Map.of());

        /** Returns the number of the client's last command applied; 0 if there is none. */
        public int lastSeq(String client) {
            return table.getOrDefault(client, 0);
        }

        /** Returns its vote in that slot in the ballot that it has promised, or null. */
        public Vote vote(int slot) {
            for (Vote v : votes.from(new Vote(slot, maxBal, null))) {
                return v.slot() == slot && v.bal() == maxBal ? v : null;
            }
            return null;
        }

        /** Returns what is known to be chosen for that slot, or null. */
        public Decision decision(int slot) {
            for (Decision d : chosen.from(new Decision(slot, null))) {
                return d.slot() == slot ? d : null;
            }
            return null;
        }
    }

    /**
     * What a client asks the replicated state machine to do. Where a command may be absent, null is the one that does
     * nothing.
     *
     * @param client the client, a session of its own
     * @param seq    the command's number among those of the client, from 1
     * @param op     what is to be done, in the state machine's own language
     */
    public record Command(String client, int seq, String op) {

        /** Refuses what the specification has no command for. */
        public Command {
            Objects.requireNonNull(client, "client");
            Objects.requireNonNull(op, "op");
            if (seq < 1) {
                throw new IllegalArgumentException("A client numbers its commands from 1; found " + seq + ".");
            }
        }
    }

    /**
     * A command that is chosen for a slot of the log.
     *
     * @param slot the slot, from 1
     * @param cmd  the command, or null for the one that does nothing
     */
    public record Decision(int slot, Command cmd) {
    }

    /**
     * What the slots up to one have come to, in their place. Tushar Chandra, Robert Griesemer and Joshua Redstone, Paxos Made
     * Live, PODC 2007, section 5.5.
     *
     * @param slot  the last of these slots; 0 if there is none
     * @param table the client table after it
     * @param image the replicated state after it, in the state machine's own language
     */
    public record Snapshot(int slot, Map<String, Integer> table, String image) {

        /** That of a log of which nothing is gone. */
        public static final Snapshot NONE = new Snapshot(0, Map.of(), "");
    }

    /** What a node is in the ballot that it has promised. */
    public enum Status {
        /** It follows whoever owns the ballot. */
        FOLLOWER,
        /** The ballot is its own, and it collects promises. */
        CANDIDATE,
        /** The ballot is its own, and a majority has promised to take part. */
        LEADER
    }

    /**
     * A vote.
     *
     * @param slot the slot of the log, from 1
     * @param bal  the ballot
     * @param cmd  the command, or null for the one that does nothing
     */
    public record Vote(int slot, int bal, Command cmd) {

        /** Returns what is known when a majority has cast this vote. */
        public Decision decision() {
            return new Decision(slot, cmd);
        }
    }

    /** The messages between nodes. */
    public sealed interface Message {

        /** What asks an acceptor for something in a ballot, and may be refused. */
        sealed interface Request extends Message {
            /** Returns the ballot. */
            int bal();
        }

        /**
         * Phase 1a: asks everyone to take part in ballot {@code bal}, for all slots not below {@code from}. A node that comes
         * back without its stable storage tells its promises by the {@code nonce} from those to its lost self.
         */
        record Prepare(int bal, int from, int nonce) implements Request {
        }

        /**
         * Phase 1b: {@code node} promises to take part in ballot {@code bal}. It has applied the slots up to {@code applied}, and
         * reports its votes behind them.
         */
        record Promise(int bal, NodeId node, int applied, Set<Vote> votes, int nonce) implements Message {
        }

        /** Phase 2a: asks everyone to vote for command {@code cmd}, or null for none, in that slot and ballot. */
        record Accept(int bal, int slot, Command cmd) implements Request {
        }

        /** Phase 2b: tells the owner of ballot {@code bal} that {@code node} has voted in that slot. */
        record Accepted(int bal, int slot, NodeId node) implements Message {
        }

        /** Tells the owner of ballot {@code bal} that somebody has promised a higher one. */
        record Nack(int bal, int higher) implements Message {
        }

        /** Announces that command {@code cmd}, or null for none, is chosen for that slot. */
        record Decide(int slot, Command cmd) implements Message {
        }

        /** The leader of ballot {@code bal} is there, and has applied the slots up to {@code applied}. */
        record Heartbeat(int bal, int applied) implements Message {
        }

        /** {@code node} asks {@code to} which command is chosen for that slot. */
        record Ask(NodeId to, NodeId node, int slot) implements Message {
        }

        /** Brings a node that is behind to where the snapshot was taken. */
        record InstallSnapshot(NodeId to, Snapshot snapshot) implements Message {
        }
    }

    /** The ballot number below all others. */
    public static final int NO_BALLOT = Ballots.NONE;

    private final Ballots ballots = new Ballots(nodes());
    private final List<String> clients;
    private final int commands;
    private final int lifetime;

    /**
     * Creates node {@code self}, one of {@code nodes}; their order decides who owns which ballot.
     *
     * @param clients  the clients whose commands it can think of by itself, for simulated runs
     * @param commands how many of each; 0 for as many as there are numbers
     * @param lifetime how far a command's number may be behind its slot
     */
    public MultiPaxos(NodeId self, List<NodeId> nodes, List<String> clients, int commands, int lifetime) {
        super(self, nodes);
        this.clients = List.copyOf(clients);
        // Without clients, an endless series of numbers would never yield a candidate.
        this.commands = clients.isEmpty() ? 1 : commands;
        this.lifetime = lifetime;
    }

    /** Creates a copy of a node, for a mutant that differs from it. */
    protected MultiPaxos(MultiPaxos node) {
        this(node.self(), node.nodes(), node.clients, node.commands, node.lifetime);
    }

    @Override
    public Replica initial() {
        return Replica.INITIAL;
    }

    /** Prepare(p, b): become the candidate of ballot b, a number of p's own above its promise. */
    @Action
    Step<Replica> prepare(Replica p, @In("ballots") int b) {
        return when(owner(b).equals(self()))
                .and(b > p.maxBal())
                .then(() -> to(follow(p).withMaxBal(b).withStatus(CANDIDATE)
                        .withPromised(p.recovering() ? empty() : Sets.of(self()))
                        .withReported(GrowingSet.copyOf(unsettled(p, p.votes()))))
                        .broadcast(new Prepare(b, p.applied() + 1, p.nonce())));
    }

    /**
     * ReceivePrepare(p, m): promise to take part in ballot m.bal and in no lower one, and report p's last vote in each
     * slot behind those that it has applied.
     */
    @Action
    Step<Replica> receivePrepare(Replica p, Prepare m) {
        return when(m.bal() > p.maxBal())
                .and(!p.recovering())
                .then(() -> to(follow(p).withMaxBal(m.bal())).send(owner(m.bal()),
                        new Promise(m.bal(), self(), p.applied(),
                                Sets.copyOf(highestOfEach(from(Math.max(m.from(), p.applied() + 1), p.votes()))), m.nonce())));
    }

    /** ReceivePromise(p, m): note the promise and the votes, if they are for the ballot of which p is the candidate. */
    @Action
    Step<Replica> receivePromise(Replica p, Promise m) {
        return when(m.bal() == p.maxBal())
                .and(m.nonce() == p.nonce())
                .and(p.status() == CANDIDATE)
                .then(() -> to(p.withPromised(plus(p.promised(), m.node()))
                        .withSettled(Math.max(p.settled(), m.applied()))
                        .withReported(p.reported().plusAll(m.votes()))));
    }

    /**
     * BecomeLeader(p): a majority has promised, or all the others, if p is recovering, and p has applied what one of them had.
     * In each further slot up to the last one for which a vote was reported, propose and vote for the command of the highest
     * vote, or for none where there is no vote. By that p has recovered.
     */
    @Action
    Step<Replica> becomeLeader(Replica p) {
        return when(p.status() == CANDIDATE)
                .and(isEnough(p))
                .and(p.applied() >= p.settled())
                .then(() -> leading(p));
    }

    private Step<Replica> leading(Replica p) {
        Map<Integer, Vote> highest = new TreeMap<>();
        for (Vote v : unsettled(p, p.reported())) {
            highest.merge(v.slot(), v, this::higher);
        }
        int last = highest.keySet().stream().reduce(p.applied(), Math::max);
        List<Vote> own = new ArrayList<>();
        Map<Integer, Set<NodeId>> polls = new TreeMap<>();
        for (int slot = p.applied() + 1; slot <= last; slot++) {
            own.add(new Vote(slot, p.maxBal(), adopted(highest.get(slot))));
            polls.put(slot, Sets.of(self()));
        }
        Step<Replica> step = to(follow(p).withStatus(LEADER).withVotes(p.votes().plusAll(own))
                .withNext(last + 1).withPolls(PersistentMap.copyOf(polls)).withRecovering(false));
        for (Vote v : own) {
            step = step.broadcast(accept(v));
        }
        return step;
    }

    /** Propose(p, c): propose command c for the next free slot, and vote for it. */
    @Action
    Step<Replica> propose(Replica p, @In("commands") Command c) {
        Vote v = new Vote(p.next(), p.maxBal(), c);
        return when(c != null)
                .and(p.status() == LEADER)
                .then(() -> to(p.withVotes(p.votes().plus(v)).withNext(p.next() + 1)
                        .withPolls(polls(p).with(v.slot(), Sets.of(self()))))
                        .broadcast(accept(v)));
    }

    /** SendAccept(p, v): ask again for votes for what p proposed with its vote v and has not seen chosen. */
    @Action
    Step<Replica> sendAccept(Replica p, @In("proposals") Vote v) {
        return whenOpen(p, v)
                .then(() -> to(p).broadcast(accept(v)));
    }

    /** ReceiveAccept(p, m): vote, if p has promised nothing higher; to vote is to promise, too. */
    @Action
    Step<Replica> receiveAccept(Replica p, Accept m) {
        return when(!owner(m.bal()).equals(self()))
                .and(m.bal() >= p.maxBal())
                .and(!p.recovering())
                .then(() -> to(follow(p).withMaxBal(m.bal())
                        .withVotes(p.votes().plus(new Vote(m.slot(), m.bal(), m.cmd()))))
                        .send(owner(m.bal()), new Accepted(m.bal(), m.slot(), self())));
    }

    /** ReceiveAccepted(p, m): note who has voted for what p proposed. */
    @Action
    Step<Replica> receiveAccepted(Replica p, Accepted m) {
        return when(m.bal() == p.maxBal())
                .and(p.status() == LEADER)
                .and(p.polls().containsKey(m.slot()))
                .then(() -> to(p.withPolls(polls(p).with(m.slot(), plus(p.polls().get(m.slot()), m.node())))));
    }

    /** Decide(p, v): a majority has voted for what p proposed with its vote v; it is chosen, and p says so to everyone. */
    @Action
    Step<Replica> decide(Replica p, @In("proposals") Vote v) {
        return whenOpen(p, v)
                .and(() -> isMajority(p.polls().get(v.slot())))
                .then(() -> to(p.withChosen(p.chosen().plus(v.decision())).withPolls(polls(p).without(v.slot())))
                        .broadcast(new Decide(v.slot(), v.cmd())));
    }

    /** ReceiveDecide(p, m): note a decision that p did not know of. */
    @Action
    Step<Replica> receiveDecide(Replica p, Decide m) {
        Decision d = new Decision(m.slot(), m.cmd());
        return when(m.slot() > p.applied())
                .and(!p.chosen().contains(d))
                .then(() -> to(p.withChosen(p.chosen().plus(d))));
    }

    /** Apply(p, d): apply the decision for the slot after the last one applied. */
    @Action
    Step<Replica> apply(Replica p, @In("applicable") Decision d) {
        return when(p.chosen().contains(d))
                .and(d.slot() == p.applied() + 1)
                .then(() -> {
                    Replica further = p.withApplied(d.slot());
                    return to(isNew(p, d.cmd())
                            ? further.withTable(PersistentMap.copyOf(p.table()).with(d.cmd().client(), d.cmd().seq())) : further);
                });
    }

    /**
     * Compact(p, i): put a snapshot in the place of all that p has applied, and forget the clients that p need not know any more;
     * i is the image of its state.
     */
    @Action
    Step<Replica> compact(Replica p, @In("images") String i) {
        return when(p.applied() > p.snapshot().slot())
                .then(() -> {
                    Map<String, Integer> table = remembered(p);
                    return to(behind(p, p.applied()).withSnapshot(new Snapshot(p.applied(), table, i)).withTable(table));
                });
    }

    /** SendSnapshot(p, q): send q the snapshot. */
    @Action
    Step<Replica> sendSnapshot(Replica p, @In("nodes") NodeId q) {
        return when(!q.equals(self()))
                .and(p.snapshot().slot() > 0)
                .then(() -> to(p).send(q, new InstallSnapshot(q, p.snapshot())));
    }

    /** InstallSnapshot(p, m): take over a snapshot that has come further than p. */
    @Action
    Step<Replica> installSnapshot(Replica p, InstallSnapshot m) {
        return when(m.to().equals(self()))
                .and(m.snapshot().slot() > p.applied())
                .then(() -> to(behind(p, m.snapshot().slot()).withSnapshot(m.snapshot()).withApplied(m.snapshot().slot())
                        .withTable(m.snapshot().table())));
    }

    /** Refuse(p, m): tell the owner of m's ballot that p has promised a higher one. */
    @Action
    Step<Replica> refuse(Replica p, Request m) {
        return when(m.bal() < p.maxBal())
                .then(() -> to(p).send(owner(m.bal()), new Nack(m.bal(), p.maxBal())));
    }

    /** ReceiveNack(p, m): give up the ballot. */
    @Action
    Step<Replica> receiveNack(Replica p, Nack m) {
        return when(m.bal() == p.maxBal())
                .and(p.status() != FOLLOWER)
                .then(() -> to(follow(p)));
    }

    /** SendHeartbeat(p): say that p leads, and how far it has come. */
    @Action
    Step<Replica> sendHeartbeat(Replica p) {
        return when(p.status() == LEADER)
                .then(() -> to(p).broadcast(new Heartbeat(p.maxBal(), p.applied())));
    }

    /** ReceiveHeartbeat(p, m): take the leader of a ballot that is not below p's promise for its leader. */
    @Action
    Step<Replica> receiveHeartbeat(Replica p, Heartbeat m) {
        return when(!owner(m.bal()).equals(self()))
                .and(m.bal() >= p.maxBal())
                .then(() -> to(follow(p).withMaxBal(m.bal())));
    }

    /** SendAsk(p, q, s): ask q which command is chosen for a slot s that p has not applied. */
    @Action
    Step<Replica> sendAsk(Replica p, @In("others") NodeId q, @In("slots") int s) {
        return when(!q.equals(self()))
                .and(s > p.applied())
                .then(() -> to(p).send(q, new Ask(q, self(), s)));
    }

    /** ReceiveAsk(p, m): take note of what p is asked; SendDecide answers it. */
    @Action
    Step<Replica> receiveAsk(Replica p, Ask m) {
        return when(m.to().equals(self()))
                .then(() -> to(p));
    }

    /** SendDecide(p, q, d): tell q of a decision. */
    @Action
    Step<Replica> sendDecide(Replica p, @In("nodes") NodeId q, @In("decisions") Decision d) {
        return when(p.chosen().contains(d))
                .and(!q.equals(self()))
                .then(() -> to(p).send(q, new Decide(d.slot(), d.cmd())));
    }

    /** Forget(p, n): all that p had on stable storage is lost. It knows that, and draws a number n higher than any it had. */
    @Action
    Step<Replica> forget(Replica p, @In("nonces") int n) {
        return when(n > p.nonce())
                .then(() -> to(Replica.INITIAL.withRecovering(true).withNonce(n)));
    }

    /** Returns the node to which ballot b belongs: the number's low-order part is a seat. */
    public NodeId owner(int b) {
        return ballots.owner(b);
    }

    /** Returns how far a command's number may be behind its slot. */
    public int lifetime() {
        return lifetime;
    }

    /** Returns whether a command with that number comes too late in that slot, as do all with lower numbers and in later slots. */
    public boolean isLate(int number, int slot) {
        return (long) number + lifetime() < slot;
    }

    /** Returns whether that command, or null, does something when p applies it next: neither late nor applied before. */
    boolean isNew(Replica p, Command c) {
        return c != null && c.seq() > p.lastSeq(c.client()) && !isLate(c.seq(), p.applied() + 1);
    }

    /** Returns what of the client table still counts: whoever else asks again does so too late. */
    private Map<String, Integer> remembered(Replica p) {
        PersistentMap<String, Integer> table = PersistentMap.copyOf(p.table());
        for (Map.Entry<String, Integer> last : p.table().entrySet()) {
            if (isLate(last.getValue(), p.applied() + 1)) {
                table = table.without(last.getKey());
            }
        }
        return table;
    }

    /** Returns whether these are a majority, so that any two such sets meet. */
    boolean isMajority(Set<NodeId> some) {
        return ballots.isMajority(some.size());
    }

    /** Returns whether p can lead with the promises that it has: a majority's, or while it is recovering those of all others. */
    boolean isEnough(Replica p) {
        return p.recovering() ? nodes().size() > 1 && p.promised().equals(Sets.copyOf(others())) : isMajority(p.promised());
    }

    /** Returns the vote in the higher ballot, of two in one slot. */
    Vote higher(Vote v, Vote w) {
        return v.bal() >= w.bal() ? v : w;
    }

    /** Returns what a leader must propose in a slot in which that is the highest vote reported, or null if there is none. */
    Command adopted(Vote highest) {
        return highest == null ? null : highest.cmd();
    }

    /** Returns the process without what it had written as a candidate or a leader. */
    static Replica follow(Replica p) {
        return p.withStatus(FOLLOWER).withPromised(empty()).withSettled(0).withReported(GrowingSet.empty())
                .withNext(0).withPolls(Map.of());
    }

    /** Returns the process with what its log has behind that slot. */
    static Replica behind(Replica p, int slot) {
        return p.withVotes(GrowingSet.copyOf(from(slot + 1, p.votes())))
                .withChosen(GrowingSet.copyOf(p.chosen().from(new Decision(slot + 1, null))))
                .withPolls(PersistentMap.copyOf(new TreeMap<>(p.polls()).tailMap(slot, false)));
    }

    /** Returns a guard that is true if v is p's own proposal in its ballot, and p has not seen it chosen. */
    private Guard whenOpen(Replica p, Vote v) {
        return when(p.votes().contains(v))
                .and(p.status() == LEADER)
                .and(v.bal() == p.maxBal())
                .and(p.polls().containsKey(v.slot()));
    }

    private static Collection<Vote> unsettled(Replica p, GrowingSet<Vote> votes) {
        return from(p.applied() + 1, votes);
    }

    private static Collection<Vote> from(int slot, GrowingSet<Vote> votes) {
        return votes.from(new Vote(slot, NO_BALLOT, null));
    }

    private static Collection<Vote> highestOfEach(Collection<Vote> votes) {
        Map<Integer, Vote> highest = new TreeMap<>();
        votes.forEach(v -> highest.merge(v.slot(), v, BinaryOperator.maxBy(Comparator.comparingInt(Vote::bal))));
        return highest.values();
    }

    private static Accept accept(Vote v) {
        return new Accept(v.bal(), v.slot(), v.cmd());
    }

    private static PersistentMap<Integer, Set<NodeId>> polls(Replica p) {
        return PersistentMap.copyOf(p.polls());
    }

    /** Returns the ballots that p owns, above its promise, ascending; they end where the numbers do. */
    IntStream ballots(Replica p) {
        return ballots.above(p.maxBal(), self());
    }

    /** Returns the numbers that p has not drawn yet. */
    IntStream nonces(Replica p) {
        return IntStream.iterate(p.nonce() + 1, n -> n > 0, n -> n + 1);
    }

    /** Commands of the clients, by their numbers, for who leads. */
    Stream<Command> commands(Replica p) {
        return p.status() != LEADER ? Stream.empty() : IntStream.iterate(1, n -> n > 0 && (commands == 0 || n <= commands), n -> n + 1).boxed()
                .flatMap(n -> clients.stream().map(client -> new Command(client, n, "op" + n)));
    }

    /** Returns what p has proposed in its ballot and not seen chosen, by its votes. */
    Iterable<Vote> proposals(Replica p) {
        return p.polls().keySet().stream().map(p::vote).filter(Objects::nonNull).toList();
    }

    /** Returns the decision for the slot after the last one applied, if it is known. */
    Iterable<Decision> applicable(Replica p) {
        Decision d = p.decision(p.applied() + 1);
        return d == null ? List.of() : List.of(d);
    }

    /** Returns the decisions that p knows of. */
    Iterable<Decision> decisions(Replica p) {
        return p.chosen();
    }

    /** Returns what the replicated state looks like, for simulated runs: there it is nothing. */
    Stream<String> images() {
        return Stream.of("image");
    }

    /** Returns all nodes but this one. */
    List<NodeId> others() {
        return nodes().stream().filter(node -> !node.equals(self())).toList();
    }

    /** Returns the slots that p has not applied. */
    IntStream slots(Replica p) {
        return IntStream.iterate(p.applied() + 1, s -> s > 0, s -> s + 1);
    }

    @Override
    public Map<String, Object> constants() {
        Map<String, Object> constants = new LinkedHashMap<>();
        constants.put("Node", Sets.copyOf(nodes()));
        constants.put("Seat", ballots.seats());
        constants.put("Lifetime", lifetime());
        return constants;
    }

    @Override
    public String nullConstant() {
        return "NoOp";
    }
}
