package dev.synod.algorithms.paxos.multipaxos;

import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Command;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Decision;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Accept;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Accepted;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Ask;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Decide;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Heartbeat;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.InstallSnapshot;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Nack;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Prepare;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message.Promise;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Replica;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Status;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Vote;
import dev.synod.runtime.Policy;
import dev.synod.runtime.Turn;
import dev.synod.runtime.values.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A leader stays as long as it is heard of: it says now and then that it is there, and asks again for the votes that it
 * waits for. A follower that hears of no leader for a random time becomes a candidate, above all ballots that it has heard
 * of; so does a candidate that fails, and a leader that gets no votes. Each then waits longer: see {@link LeaderTimeout}.
 * A node that is behind asks whoever it has
 * last heard of as a leader for what it lacks, and if there is no answer the others, in pages that double as long as they are
 * answered; where a snapshot has taken the place of that, it gets the snapshot.
 *
 * <p>While nothing is proposed, followers keep asking the leader for the next slot. So an idle leader also notices that it is deaf.
 *
 * <p>A node that is recovering must lead a ballot before it can vote, and replaces the leader by that. So it first catches up,
 * and if not all others answer it waits for longer and longer, since each attempt interrupts them.
 *
 * <p>If it is restless, it also is careless, at random: it takes a ballot that is too low, outs a leader for nothing, be it
 * itself, leaves what it could do for later, takes snapshots of a short log, forgets all that it had on stable storage. All of
 * that the protocol allows, and a test should see it.
 */
final class StableLeader implements Policy<Replica> {

    /** Ticks between two looks at what is to be done. */
    private static final int BEAT = 16;
    /** Beats that a leader waits for votes, beyond twice its time-out: a vote has to be written to a disk. */
    private static final int GRACE = 16;
    /** Beats between two questions of a node without a leader to all others. */
    private static final int PROBE_BEATS = 16;
    /** The same for a follower's questions to an idle leader. */
    private static final int IDLE_BEATS = 4;
    /** Doublings of a recovering node's pause, at most; and at most if a promise shows that the pause was long enough. */
    private static final int MOST_ATTEMPTS = 8;
    private static final int MOST_ANSWERED_ATTEMPTS = 4;
    /** Elections of one candidate in a row for which a node waits anew. A duel on slow links takes a few. */
    private static final int MOST_ELECTIONS = 4;
    /** Slots in the first page that is asked for. */
    private static final int AT_ONCE = 16;
    /** Proposals urged at once. */
    private static final int URGED = 128;
    /** Beats between two times that a leader asks again for the same votes, at most. */
    private static final int LONGEST_URGE = 16;
    /** Slots in a page, at most. */
    private static final int LARGEST_PAGE = 512;
    /** Beats between two snapshots to the same node, at least: it asks for many slots at once, and a large one takes its time. */
    private static final int SNAPSHOT_BEATS = 16;
    private static final int MOST_SNAPSHOT_BEATS = 1 << 12;

    /** A snapshot was sent in that beat; the next one is not before so many more. */
    private record Sent(int beat, int pause) {
    }

    private final MultiPaxos machine;
    private final List<String> clients;
    private final int commands;
    private final int window;
    private final boolean restless;
    /** For each client the number of the last command proposed here. */
    private final Map<String, Integer> issued = new HashMap<>();
    private int highest = MultiPaxos.NO_BALLOT;
    private int silence;
    private final LeaderTimeout timeout = new LeaderTimeout();
    /** The last ballot whose leader this node has heard. */
    private int followed = Integer.MIN_VALUE;
    /** For each candidate, its elections since this node last heard a leader or stood itself. */
    private final Map<NodeId, Integer> elections = new HashMap<>();
    /** The nodes that have not been heard as leaders since they last stood. */
    private final Set<NodeId> notLeading = new HashSet<>();
    /** The beat in which this node began its last ballot. */
    private int stoodAt;
    /** As leader: the slot that is being timed, since which beat, and how long the one before took. */
    private int timedSlot;
    private int timedSince;
    private int roundTrip;
    /** Who has asked: as leader, since a majority last had; without a leader, since this node last asked all. */
    private final Set<NodeId> askers = new HashSet<>();
    /** As follower: the beats since the last proposal. */
    private int idle;
    private int patience;
    /** Who may know more than this node, and how much at least. */
    private NodeId ahead;
    private int known;
    /** As much of it as was known a beat ago: the rest may still be under way. */
    private int overdue;
    /** The last slot asked for, while there is no answer; 0 if there is none. */
    private int asked;
    private int page = AT_ONCE;
    /** For each node when it was sent a snapshot for which it has not thanked by asking for what follows. */
    private final Map<NodeId, Sent> sent = new HashMap<>();
    private int beats;
    /** While recovering: how often it has tried to lead, and how many beats are left until it tries again. */
    private int attempts;
    private int rest = LeaderTimeout.SHORTEST;
    /** As leader: what was proposed for slots below this one was so a beat ago; the votes for the rest may be under way. */
    private int urgent;
    /** The beat in which it asks again for votes, how long it waited for that, and the first slot that it asked about. */
    private int urgeAt;
    private int urgePause = 1;
    private int stuck;

    /**
     * Creates the policy.
     *
     * @param clients  whose commands a leader thinks of by itself; none, and it proposes nothing by itself
     * @param commands how many of each at most; 0 for as many as there are numbers
     * @param window   for how many slots it then has proposals under way
     */
    StableLeader(MultiPaxos machine, List<String> clients, int commands, int window, boolean restless) {
        this.machine = machine;
        this.clients = clients;
        this.commands = commands;
        this.window = window;
        this.restless = restless;
    }

    @Override
    public void start(Turn<Replica> turn) {
        waitAnew(turn);
        turn.wakeAfter(turn.chance().between(1, BEAT));
    }

    private void waitAnew(Turn<Replica> turn) {
        silence = 0;
        patience = turn.chance().between(timeout.beats(), 2 * timeout.beats());
    }

    @Override
    public void received(Turn<Replica> turn, Record message) {
        if (message instanceof Promise m) {
            attempts = Math.min(attempts, MOST_ANSWERED_ATTEMPTS);
            know(m.applied(), m.node());
            if (!(restless && turn.chance().oneIn(4)) && !leads(turn) && turn.state().applied() < m.applied()) {
                overdue = Math.max(overdue, m.applied());
                ask(turn);
            }
        } else if (message instanceof Accepted m) {
            if (!(restless && turn.chance().oneIn(8))) {
                decide(turn, m.slot());
            }
        } else if (message instanceof Decide m) {
            know(m.slot(), ahead);
            caughtUp(turn);
            if (m.slot() == asked) {
                page = Math.min(2 * page, LARGEST_PAGE);
                ask(turn);
            }
        } else if (message instanceof InstallSnapshot) {
            caughtUp(turn);
            ask(turn);
        } else if (message instanceof Accept m) {
            idle = m.bal() == turn.state().maxBal() ? 0 : idle;
            heardOf(turn, m.bal());
            know(m.slot() - 1, machine.owner(m.bal()));
        } else if (message instanceof Heartbeat m) {
            heardOf(turn, m.bal());
            know(m.applied(), machine.owner(m.bal()));
        } else if (message instanceof Prepare m) {
            // Who would like to lead does not lead yet: of two that outbid each other each waits longer and longer.
            highest = Math.max(highest, m.bal());
            if (m.bal() == turn.state().maxBal() && yieldsTo(machine.owner(m.bal()))) {
                waitAnew(turn);
                hurryIfItFailedBefore(machine.owner(m.bal()));
            }
            know(m.from() - 1, machine.owner(m.bal()));
        } else if (message instanceof Nack m) {
            highest = Math.max(highest, m.higher());
            waitAnew(turn);
        } else if (message instanceof Ask m) {
            answer(turn, m);
            askers.add(m.node());
            if (isLeaderless(turn.state()) && timeout.resetFor(m.node())) {
                waitAnew(turn);
            }
        }
    }

    /** Returns whether to wait for one more election of a candidate. One that keeps failing must not hold up the others. */
    private boolean yieldsTo(NodeId candidate) {
        return elections.merge(candidate, 1, Integer::sum) <= MOST_ELECTIONS;
    }

    /** Halves the wait for a candidate that did not win last time, while the links are quick: it is probably deaf. */
    private void hurryIfItFailedBefore(NodeId candidate) {
        boolean failedBefore = !candidate.equals(machine.self()) && !notLeading.add(candidate);
        if (failedBefore && timeout.beats() == LeaderTimeout.SHORTEST) {
            patience /= 2;
        }
    }

    private void answer(Turn<Replica> turn, Ask m) {
        Decision d = turn.state().decision(m.slot());
        if (d != null) {
            turn.take("SendDecide", m.node(), d);
            sent.remove(m.node());
        } else if (m.slot() <= turn.state().snapshot().slot()) {
            Sent last = sent.get(m.node());
            if (last == null || beats - last.beat() >= last.pause()) {
                turn.take("SendSnapshot", m.node());
                sent.put(m.node(), new Sent(beats, last == null ? SNAPSHOT_BEATS : Math.min(2 * last.pause(), MOST_SNAPSHOT_BEATS)));
            }
        }
    }

    /** Applies what is chosen; a candidate that has waited for it begins to wait anew. */
    private void caughtUp(Turn<Replica> turn) {
        int before = turn.state().applied();
        apply(turn);
        if (turn.state().status() == Status.CANDIDATE && !leads(turn) && turn.state().applied() > before) {
            silence = 0;
        }
    }

    private boolean leads(Turn<Replica> turn) {
        if (!turn.take("BecomeLeader")) {
            return false;
        }
        urgent = 0;
        roundTrip = silence;
        timeout.elected(beats - stoodAt);
        timedSlot = turn.state().next();
        timedSince = beats;
        silence = 0;
        lead(turn);
        return true;
    }

    private void heardOf(Turn<Replica> turn, int bal) {
        highest = Math.max(highest, bal);
        if (bal == turn.state().maxBal()) {
            followed = bal;
            notLeading.remove(machine.owner(bal));
            elections.clear();
            waitAnew(turn);
        }
    }

    private void know(int slot, NodeId who) {
        if (slot >= known) {
            known = slot;
            // While a question is open the others are asked in turn: the leader may be unable to hear this node.
            ahead = asked == 0 ? who : ahead;
        }
    }

    @Override
    public void timeout(Turn<Replica> turn) {
        apply(turn);
        if (restless && mayForget() && turn.chance().oneIn(128)) {
            turn.take("Forget", turn.state().nonce() + turn.chance().between(1, 3));
        }
        if (turn.state().recovering()) {
            recover(turn);
        } else {
            beat(turn);
        }
        if (restless && turn.chance().oneIn(16)) {
            turn.takeFirst("Compact");
        }
        if (asked > turn.state().applied()) {
            // Who was asked is gone, or does not know it either: it may have proposed more than it has seen chosen.
            page = AT_ONCE;
            List<NodeId> others = machine.others();
            ahead = others.get((others.indexOf(ahead) + 1) % others.size());
        }
        ask(turn);
        overdue = known;
        beats++;
        turn.wakeAfter(BEAT);
    }

    /** Returns whether this node may lose its memory. Only one may: of two that have lost theirs neither comes back. */
    private boolean mayForget() {
        return machine.self().equals(machine.nodes().get(machine.nodes().size() - 1)) && machine.nodes().size() > 1;
    }

    private void recover(Turn<Replica> turn) {
        if (!turn.take("BecomeLeader") && --rest <= 0 && turn.state().applied() >= overdue) {
            prepare(turn, false);
            attempts = Math.min(attempts + 1, MOST_ATTEMPTS);
            rest = turn.chance().between(LeaderTimeout.SHORTEST, LeaderTimeout.SHORTEST << attempts);
        }
    }

    private void beat(Turn<Replica> turn) {
        switch (turn.state().status()) {
            case LEADER -> {
                timeVotes(turn.state());
                if (silence > GRACE + 2 * timeout.beats()) {
                    // Its heartbeats would keep the others from leading. As a candidate it waits longer than they do.
                    timeout.expired(silence);
                    startBallot(turn);
                } else if (restless && turn.chance().oneIn(16)) {
                    startBallot(turn);
                } else {
                    lead(turn);
                }
            }
            case CANDIDATE -> {
                leads(turn);
                silence++;
                if (silence > patience && turn.state().status() == Status.CANDIDATE) {
                    timeout.expired(0);
                    prepare(turn, false);
                    waitAnew(turn);
                }
            }
            case FOLLOWER -> {
                if (!isLeaderless(turn.state())) {
                    timeout.ledBy(followed, silence);
                    if (++idle % IDLE_BEATS == 0) {
                        turn.take("SendAsk", machine.owner(followed), turn.state().applied() + 1);
                    }
                }
                silence++;
                if (silence > patience) {
                    timeout.expired(0);
                    startBallot(turn);
                } else if (restless && turn.chance().oneIn(64)) {
                    startBallot(turn);
                }
            }
        }
        if (isLeaderless(turn.state()) && silence > 0 && silence % PROBE_BEATS == 0) {
            // Unlike a Prepare, a question shows that a cut has healed without interrupting an election.
            machine.others().forEach(other -> turn.take("SendAsk", other, turn.state().applied() + 1));
            askers.add(machine.self());
            if (timeout.resetAfterRound(machine.isMajority(askers))) {
                waitAnew(turn);
            }
            askers.clear();
        }
    }

    private boolean isLeaderless(Replica p) {
        return p.status() != Status.LEADER && followed != p.maxBal();
    }

    /** Times one proposal after another. The gaps between decisions would hide the delay if proposals overlap. */
    private void timeVotes(Replica p) {
        if (!p.polls().containsKey(timedSlot)) {
            if (timedSlot < p.next()) {
                roundTrip = beats - timedSince;
            }
            timedSlot = p.next();
            timedSince = beats;
        }
        timeout.ledBy(p.maxBal(), Math.max(roundTrip, silence));
        silence++;
        askers.add(machine.self());
        if (p.polls().isEmpty() && machine.isMajority(askers)) {
            // An idle leader measures nothing, so an old round trip would keep its time-out long for ever.
            roundTrip = 0;
            silence = 0;
            askers.clear();
        }
    }

    private void startBallot(Turn<Replica> turn) {
        elections.clear();
        boolean careless = restless && turn.chance().oneIn(4);
        prepare(turn, careless);
        waitAnew(turn);
    }

    private void prepare(Turn<Replica> turn, boolean careless) {
        if (turn.takeFirst("Prepare", t -> careless || ballot(t.arguments()) > highest)) {
            stoodAt = beats;
        }
    }

    private static int ballot(List<Object> arguments) {
        return (int) arguments.get(1);
    }

    private void lead(Turn<Replica> turn) {
        turn.take("SendHeartbeat");
        int urged = 0;
        boolean urges = restless || beats >= urgeAt;
        if (urges && !turn.state().polls().isEmpty()) {
            // Large commands that are slow to arrive must not be held up by themselves.
            int first = turn.state().polls().keySet().iterator().next();
            urgePause = first == stuck ? Math.min(2 * urgePause, LONGEST_URGE) : 1;
            urgeAt = beats + urgePause;
            stuck = first;
        }
        for (int slot : turn.state().polls().keySet()) {
            if (slot >= urgent || urged++ == URGED) {
                break;
            }
            Vote v = turn.state().vote(slot);
            if (v != null && turn.take("Decide", v)) {
                silence = 0;
            } else if (v != null && urges) {
                turn.take("SendAccept", v);
            }
        }
        urgent = turn.state().next();
        apply(turn);
        propose(turn);
    }

    private void decide(Turn<Replica> turn, int slot) {
        Vote v = turn.state().vote(slot);
        if (v != null && turn.take("Decide", v)) {
            silence = 0;
            apply(turn);
            propose(turn);
        }
    }

    private static void apply(Turn<Replica> turn) {
        while (turn.takeFirst("Apply")) {
            // One slot after the other.
        }
    }

    /** Plays the clients: commands in order, and now and then one a second time, as if its answer had been lost. */
    private void propose(Turn<Replica> turn) {
        while (!clients.isEmpty() && turn.state().polls().size() < window) {
            String client = clients.get(turn.chance().below(clients.size()));
            int last = Math.max(issued.getOrDefault(client, 0), turn.state().lastSeq(client));
            boolean all = commands > 0 && last >= commands;
            boolean again = last > 0 && turn.chance().oneIn(8);
            if (all && !again) {
                return;
            }
            int seq = again ? Math.max(1, last - turn.chance().below(2)) : last + 1;
            int least = turn.state().next() - machine.lifetime();
            if (seq < least && !again && !(restless && turn.chance().oneIn(4))) {
                // Whoever has not asked for long goes on where the log is.
                seq = least;
            }
            if (!turn.take("Propose", new Command(client, seq, "op" + seq))) {
                return;
            }
            issued.put(client, Math.max(last, seq));
        }
    }

    private void ask(Turn<Replica> turn) {
        Replica p = turn.state();
        asked = 0;
        if (ahead == null || ahead.equals(machine.self())) {
            return;
        }
        int count = 0;
        for (int slot = p.applied() + 1; slot <= overdue && count < page; slot++) {
            if (p.decision(slot) == null && turn.take("SendAsk", ahead, slot)) {
                asked = slot;
                count++;
            }
        }
    }
}
