package dev.synod.algorithms.deadlock.chandymisrahaasand;

import dev.synod.algorithms.Subsets;
import dev.synod.algorithms.deadlock.Maps;
import dev.synod.algorithms.deadlock.Waiter;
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

/**
 * Deadlock detection by probes that chase edges, for processes that wait for all whom they have asked. K. Mani Chandy, Jayadev
 * Misra and Laura M. Haas, Distributed Deadlock Detection, ACM TOCS 1(2), 1983, the resource model.
 *
 * <p>In short: who waits sends a probe to all whom it waits for. Who receives one, waits itself and has not answered its sender,
 * passes it on, once. If it comes back to its initiator it has gone around a cycle of processes that wait for each other.
 *
 * <p>This is {@code specs/deadlock/chandy-misra-haas-and/ChandyMisraHaasAnd.tla}, action by action, with the same names.
 */
public class ChandyMisraHaasAnd extends Machine<ChandyMisraHaasAnd.Process, ChandyMisraHaasAnd.Message> {

    /**
     * The state of one process.
     *
     * @param need     how many answers it still waits for; while it is 0, it runs
     * @param awaits   those that it has asked and from which it has no answer yet
     * @param owes     those whose requests it has received and not answered yet
     * @param latest   the number of each initiator's last computation that it has taken part in; of its own, of the last that it
     *                 has begun
     * @param declared whether it knows that it is deadlocked
     */
    @RecordBuilder
    public record Process(int need, Set<NodeId> awaits, Set<NodeId> owes, Map<NodeId, Integer> latest, boolean declared)
            implements Waiter<Process>, ProcessBuilder.With {

        @Override
        public Process waiting(int answers, Set<NodeId> asked, Set<NodeId> asking) {
            return new Process(answers, asked, asking, latest, declared);
        }

        /** Returns this process after it has taken part in the computation of that number. */
        Process takingPart(NodeId initiator, int number) {
            return withLatest(Maps.except(latest, initiator, number));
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

        /** Is there a cycle through the initiator? Asked with its computation of that number. */
        record Probe(NodeId initiator, int number) implements Message {
        }
    }

    private final Set<NodeId> initiators;

    /** Creates process {@code self}, one of {@code processes}, of which the initiators look for deadlocks. */
    public ChandyMisraHaasAnd(NodeId self, List<NodeId> processes, Set<NodeId> initiators) {
        super(self, processes);
        this.initiators = initiators;
    }

    /** Creates a copy of a process, for a mutant that differs from it. */
    protected ChandyMisraHaasAnd(ChandyMisraHaasAnd process) {
        this(process.self(), process.nodes(), process.initiators);
    }

    @Override
    public Process initial() {
        return new Process(0, Sets.empty(), Sets.empty(), Maps.constant(nodes(), 0), false);
    }

    /** Request(p, Q): ask all of Q, and wait for all of them. */
    @Action
    Step<Process> request(Process p, @In("others") Set<NodeId> Q) {
        return when(p.need() == 0)
                .and(p.awaits().isEmpty())
                .then(() -> to(p.asks(Q, Q.size())).send(Q, new Message.Request()));
    }

    /** ReceiveRequest(p, q, m): p is asked by q. */
    @Action
    Step<Process> receiveRequest(Process p, @Sender NodeId q, Message.Request m) {
        return to(p.isAsked(q));
    }

    /** Answer(p, q): p runs and answers q. */
    @Action
    Step<Process> answer(Process p, @In("nodes") NodeId q) {
        return when(p.need() == 0)
                .and(p.owes().contains(q))
                .then(() -> to(p.answers(q)).send(q, new Message.Answer()));
    }

    /** ReceiveAnswer(p, q, m): p has the answer of q. */
    @Action
    Step<Process> receiveAnswer(Process p, @Sender NodeId q, Message.Answer m) {
        return to(p.isAnswered(q));
    }

    /** Initiate(p, n): ask with the n-th computation whether p is on a cycle. */
    @Action
    Step<Process> initiate(Process p, @In("computations") int n) {
        return when(initiators.contains(self()))
                .and(p.need() > 0)
                .and(n == p.latest().get(self()) + 1)
                .then(() -> to(p.takingPart(self(), n)).send(p.awaits(), new Message.Probe(self(), n)));
    }

    /** ReceiveProbe(p, q, m): p's own has gone around a cycle; another's is passed on once. */
    @Action
    Step<Process> receiveProbe(Process p, @Sender NodeId q, Message.Probe m) {
        if (isMeaningful(p, q) && m.initiator().equals(self())) {
            return to(p.withDeclared(true));
        }
        return isMeaningful(p, q) && isNew(p, m)
                ? to(p.takingPart(m.initiator(), m.number())).send(p.awaits(), m) : to(p);
    }

    /** Returns whether a probe from q means something to p: q waits for p, which waits itself. */
    boolean isMeaningful(Process p, NodeId q) {
        return p.need() > 0 && p.owes().contains(q);
    }

    /** Returns whether p has not taken part in this computation, nor in a later one of the same initiator. */
    boolean isNew(Process p, Message.Probe m) {
        return m.number() > p.latest().get(m.initiator());
    }

    /** Returns the sets of processes that p may ask at a time. */
    Iterable<Set<NodeId>> others() {
        return Subsets.smallest(Sets.minus(Sets.copyOf(nodes()), Sets.of(self())), 1);
    }

    /** Returns the one number that p's next computation may have. */
    List<Integer> computations(Process p) {
        return List.of(p.latest().get(self()) + 1);
    }

    @Override
    public Map<String, Object> constants() {
        return Map.of("Process", Sets.copyOf(nodes()), "Initiator", initiators);
    }
}
