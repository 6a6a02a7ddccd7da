package lab.mutex.suzukikasami;

import dev.synod.runtime.Action;
import dev.synod.runtime.In;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Sender;
import dev.synod.runtime.Step;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.Sets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import lab.mutex.Claim;
import lab.mutex.Mode;
import lab.mutex.suzukikasami.SuzukiKasami.Message.Request;
import lab.mutex.suzukikasami.SuzukiKasami.Message.Token;

/**
 * Mutual exclusion by a token for which one asks everybody. Ichiro Suzuki and Tadao Kasami, A Distributed Mutual Exclusion
 * Algorithm, ACM TOCS 3(4), 1985.
 *
 * <p>In short: whoever has the token may enter. Requests are numbered and go to everybody; the token carries, for each
 * process, the number of its last request that was served. Who leaves sends the token to one of those that have asked
 * since: to the first of a queue that the token carries, as in the paper, or to the first around the ring. An entry takes
 * no message or N.
 *
 * <p>This is {@code specs/mutex/suzuki-kasami/SuzukiKasami.tla}, action by action, with the same names.
 */
public abstract class SuzukiKasami extends Machine<SuzukiKasami.Contender, SuzukiKasami.Message> {

    /**
     * The state of one process.
     *
     * @param mode  what it is doing
     * @param asked the highest number in any request of each process of which it knows; for itself, how often it has asked
     * @param token the token; null if it does not have it
     */
    public record Contender(Mode mode, Map<NodeId, Integer> asked, Privilege token) {

        boolean has() {
            return token != null;
        }

        public Contender withMode(Mode mode) {
            return new Contender(mode, asked, token);
        }

        public Contender withAsked(Map<NodeId, Integer> asked) {
            return new Contender(mode, asked, token);
        }

        public Contender withToken(Privilege token) {
            return new Contender(mode, asked, token);
        }
    }

    /**
     * What the token carries.
     *
     * @param served  the number of each process's last request that was served
     * @param waiting those who are next, the first of them first; empty if the token carries no queue
     */
    public record Privilege(Map<NodeId, Integer> served, List<NodeId> waiting) {
    }

    /** The messages between processes. */
    public sealed interface Message {

        /** The sender wants the token, for that many times now. */
        record Request(int number) implements Message {
        }

        /** The token. */
        record Token(Privilege token) implements Message {
        }
    }

    final Set<NodeId> others;
    /** The others around the ring, beginning behind this one. */
    final List<NodeId> around;
    final boolean queued;

    /**
     * Creates process {@code self}, one of {@code processes}, which are the ring; the first of them has the token at first.
     *
     * @param queued whether the token carries the queue of those who are next
     */
    public SuzukiKasami(NodeId self, List<NodeId> processes, boolean queued) {
        super(self, processes);
        others = Sets.minus(Sets.copyOf(processes), Sets.of(self));
        List<NodeId> ring = new ArrayList<>(processes);
        Collections.rotate(ring, -processes.indexOf(self));
        around = List.copyOf(ring.subList(1, ring.size()));
        this.queued = queued;
    }

    /** Creates a copy of a process, for a mutant that differs from it. */
    protected SuzukiKasami(SuzukiKasami process) {
        this(process.self(), process.nodes(), process.queued);
    }

    @Override
    public Contender initial() {
        Map<NodeId, Integer> none = new LinkedHashMap<>();
        nodes().forEach(q -> none.put(q, 0));
        return new Contender(Mode.IDLE, Collections.unmodifiableMap(none),
                rank(self()) == 0 ? new Privilege(Collections.unmodifiableMap(none), List.of()) : null);
    }

    /** Request(p, n): ask all others for the token, unless p has it. */
    @Action
    abstract Step<Contender> request(Contender p, @In("numbers") int n);

    /** ReceiveRequest(p, q, m): note it; send q the token if p does not need it and q has not been served. */
    @Action
    abstract Step<Contender> receiveRequest(Contender p, @Sender NodeId q, Request m);

    /** ReceiveToken(p, q, m): p has got what it asked for. */
    @Action
    abstract Step<Contender> receiveToken(Contender p, @Sender NodeId q, Token m);

    /** Enter(p): with the token. */
    @Action
    abstract Step<Contender> enter(Contender p);

    /** Exit(p): the token goes to the first of those who may be next; p keeps it if there are none. */
    @Action
    abstract Step<Contender> exit(Contender p);

    int rank(NodeId p) {
        return nodes().indexOf(p);
    }

    /** Returns the number with which p may ask, and two that it must refuse. */
    List<Integer> numbers(Contender p) {
        int last = p.asked().get(self());
        return List.of(last, last + 1, last + 2);
    }

    @Override
    public String nullConstant() {
        return "NONE";
    }

    @Override
    public Map<String, Object> constants() {
        Map<String, Object> constants = new LinkedHashMap<>();
        constants.put("Process", Sets.copyOf(nodes()));
        constants.put("Rank", Claim.ranks(nodes()));
        constants.put("Queued", queued);
        return constants;
    }
}
