package dev.synod.algorithms.deadlock.brachatouegasynchronous;

import static dev.synod.runtime.values.Sets.minus;
import static dev.synod.runtime.values.Sets.plus;

import dev.synod.algorithms.Subsets;
import dev.synod.algorithms.deadlock.Finding;
import dev.synod.algorithms.deadlock.Reducing;
import dev.synod.algorithms.deadlock.Reduction;
import dev.synod.algorithms.deadlock.Waiter;
import dev.synod.algorithms.deadlock.brachatouegasynchronous.BrachaTouegAsynchronous.Message.Ack;
import dev.synod.algorithms.deadlock.brachatouegasynchronous.BrachaTouegAsynchronous.Message.Answer;
import dev.synod.algorithms.deadlock.brachatouegasynchronous.BrachaTouegAsynchronous.Message.Black;
import dev.synod.algorithms.deadlock.brachatouegasynchronous.BrachaTouegAsynchronous.Message.Color;
import dev.synod.algorithms.deadlock.brachatouegasynchronous.BrachaTouegAsynchronous.Message.Done;
import dev.synod.algorithms.deadlock.brachatouegasynchronous.BrachaTouegAsynchronous.Message.Grant;
import dev.synod.algorithms.deadlock.brachatouegasynchronous.BrachaTouegAsynchronous.Message.Notify;
import dev.synod.algorithms.deadlock.brachatouegasynchronous.BrachaTouegAsynchronous.Message.Request;
import dev.synod.algorithms.deadlock.brachatouegasynchronous.BrachaTouegAsynchronous.Message.White;
import dev.synod.runtime.Action;
import dev.synod.runtime.In;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Sender;
import dev.synod.runtime.Step;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.Sets;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A process that has waited for long finds out whether it waits for ever, though requests and answers may be under way while it
 * does. Gabriel Bracha and Sam Toueg, Distributed Deadlock Detection, Distributed Computing 2(3), 1987: the algorithm for a
 * static system whose messages take time.
 *
 * <p>In short: a process that is notified asks all for whom it waits for the colour of the edge between them. Black: I owe you an
 * answer. White: you need not wait for me. Over the black edges the graph is reduced.
 *
 * <p>This is {@code specs/deadlock/bracha-toueg-asynchronous/BrachaTouegAsynchronous.tla}, action by action, with the same names.
 */
public class BrachaTouegAsynchronous extends Machine<BrachaTouegAsynchronous.Process, BrachaTouegAsynchronous.Message>
        implements Reduction<BrachaTouegAsynchronous.Process> {

    /**
     * The state of one process.
     *
     * @param need     how many answers it still waits for; while it is 0, it runs
     * @param awaits   those that it has asked and from which it has no answer yet
     * @param owes     those whose requests it has received and not answered yet
     * @param grants   how many grants it has counted, until it was free
     * @param notifier whose Notify came first, or null; the initiator is its own
     * @param granter  whose Grant freed it, or null; the process itself, if no Grant did
     * @param undone   those from whom it still awaits Done
     * @param unacked  those from whom it still awaits Ack
     * @param verdict  what the initiator has found out, or null
     * @param late     those whose requests came when it was free, and had granted all others
     */
    @RecordBuilder
    public record Process(int need, Set<NodeId> awaits, Set<NodeId> owes, int grants, NodeId notifier, NodeId granter,
            Set<NodeId> undone, Set<NodeId> unacked, Finding verdict, Set<NodeId> late)
            implements Waiter<Process>, Reducing<Process>, ProcessBuilder.With {

        @Override
        public Process waiting(int answers, Set<NodeId> asked, Set<NodeId> asking) {
            return new Process(answers, asked, asking, grants, notifier, granter, undone, unacked, verdict, late);
        }

        @Override
        public Process reducing(int counted, NodeId by, NodeId freedBy, Set<NodeId> notDone, Set<NodeId> notAcked,
                Finding found) {
            return new Process(need, awaits, owes, counted, by, freedBy, notDone, notAcked, found, late);
        }
    }

    /** The messages between processes. */
    public sealed interface Message {

        /** The sender needs an answer. */
        record Request() implements Message {
        }

        /** Here it is. */
        record Answer() implements Message {
        }

        /** Which colour has the edge between us? */
        record Color() implements Message {
        }

        /** The sender owes the receiver an answer. */
        record Black() implements Message {
        }

        /** The receiver need not wait for the sender. */
        record White() implements Message {
        }

        /** Find out who of those for whom you wait is free. */
        record Notify() implements Message {
        }

        /** The answer to Notify. */
        record Done() implements Message {
        }

        /** The sender is free, and the receiver would have its answer. */
        record Grant() implements Message {
        }

        /** The answer to Grant. */
        record Ack() implements Message {
        }
    }

    /** Creates process {@code self}, one of {@code processes}, of which the first is the initiator. */
    public BrachaTouegAsynchronous(NodeId self, List<NodeId> processes) {
        super(self, processes);
    }

    /** Creates a copy of a process, for a mutant that differs from it. */
    protected BrachaTouegAsynchronous(BrachaTouegAsynchronous process) {
        this(process.self(), process.nodes());
    }

    @Override
    public Process initial() {
        return new Process(0, Sets.empty(), Sets.empty(), 0, null, null, Sets.empty(), Sets.empty(), null, Sets.empty());
    }

    @Override
    public Grant grant() {
        return new Grant();
    }

    @Override
    public Done done() {
        return new Done();
    }

    @Override
    public Ack ack() {
        return new Ack();
    }

    /** IsReached(p): whether the detection has reached p, which stands still from now on. */
    boolean isReached(Process p) {
        return p.notifier() != null || p.granter() != null;
    }

    /** Request(p, Q, n): ask all of Q, and wait for n of their answers. */
    @Action
    Step<Process> request(Process p, @In("others") Set<NodeId> Q, @In("numbers") int n) {
        return when(!isReached(p))
                .and(p.need() == 0)
                .and(p.awaits().isEmpty())
                .and(n >= 1 && n <= Q.size())
                .then(() -> to(p.asks(Q, n)).send(Q, new Request()));
    }

    /** ReceiveRequest(p, q, m): p is asked by q. */
    @Action
    Step<Process> receiveRequest(Process p, @Sender NodeId q, Request m) {
        Process asked = p.isAsked(q);
        return to(p.granter() == null ? asked : asked.withLate(plus(p.late(), q)));
    }

    /** Answer(p, q): p runs and answers q. */
    @Action
    Step<Process> answer(Process p, @In("nodes") NodeId q) {
        return when(!isReached(p))
                .and(p.need() == 0)
                .and(p.owes().contains(q))
                .then(() -> to(p.answers(q)).send(q, new Answer()));
    }

    /** ReceiveAnswer(p, q, m): p has the answer of q. */
    @Action
    Step<Process> receiveAnswer(Process p, @Sender NodeId q, Answer m) {
        return to(p.isAnswered(q));
    }

    /** IsNotified(p, q, c): q notifies p for the first time; unless p is free, it asks for the colours of its edges. */
    final Step<Process> isNotified(Process p, NodeId q) {
        Set<NodeId> asked = suffice(p, p.grants()) ? Sets.empty() : p.awaits();
        return settles(p, to(p.notifiedBy(q, asked)).send(asked, new Color()));
    }

    /** Initiate(p): begin while p waits, once. */
    @Action
    Step<Process> initiate(Process p) {
        return when(isInitiator())
                .and(p.need() > 0)
                .and(p.notifier() == null)
                .then(() -> isNotified(p, self()));
    }

    /** ReceiveColor(p, q, m): q asks for the colour of its edge to p. */
    @Action
    Step<Process> receiveColor(Process p, @Sender NodeId q, Color m) {
        return to(p).send(q, minus(p.owes(), p.late()).contains(q) ? new Black() : new White());
    }

    /** ReceiveBlack(p, q, m): p waits for q, and notifies it. */
    @Action
    Step<Process> receiveBlack(Process p, @Sender NodeId q, Black m) {
        return to(p).send(q, new Notify());
    }

    /** ReceiveWhite(p, q, m): p need not wait for q; if q has not answered, it is free, and p counts that. */
    @Action
    Step<Process> receiveWhite(Process p, @Sender NodeId q, White m) {
        Process done = p.withDone(q);
        return settles(p, to(p.granter() == null && p.awaits().contains(q) ? done.granted() : done));
    }

    /** ReceiveNotify(p, q, m): p is notified; who has been already has nothing to add. */
    @Action
    Step<Process> receiveNotify(Process p, @Sender NodeId q, Notify m) {
        return p.notifier() == null ? isNotified(p, q) : to(p).send(q, new Done());
    }

    /** ReceiveGrant(p, q, m): count it; the last one that p needs makes it free, and is answered when that is over. */
    @Action
    Step<Process> receiveGrant(Process p, @Sender NodeId q, Grant m) {
        return countsGrant(p, q);
    }

    /** ReceiveDone(p, q, m): q, which p has notified, is done. */
    @Action
    Step<Process> receiveDone(Process p, @Sender NodeId q, Done m) {
        return countsDone(p, q);
    }

    /** ReceiveAck(p, q, m): all that p's Grant has caused at q is over. */
    @Action
    Step<Process> receiveAck(Process p, @Sender NodeId q, Ack m) {
        return countsAck(p, q);
    }

    /** Returns the sets of processes that p may ask at a time. */
    Iterable<Set<NodeId>> others() {
        return Subsets.smallest(minus(Sets.copyOf(nodes()), Sets.of(self())), 1);
    }

    /** Returns how many answers p may need. */
    List<Integer> numbers() {
        return IntStream.range(1, nodes().size()).boxed().toList();
    }

    @Override
    public Map<String, Object> constants() {
        return Map.of("Process", Sets.copyOf(nodes()), "Initiator", nodes().get(0));
    }

    @Override
    public String nullConstant() {
        return "NONE";
    }
}
