package dev.synod.algorithms.paxos.multipaxos;

import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Command;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Message;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Replica;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.MachineAction.Transition;
import dev.synod.runtime.MachineTurn;
import dev.synod.runtime.Policy;
import dev.synod.runtime.network.Letter;
import dev.synod.runtime.system.Chance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.IntBinaryOperator;
import java.util.function.IntSupplier;
import org.jspecify.annotations.NullMarked;

/** Measures the policy "stable" in virtual time, on links that a test changes during the run. */
@NullMarked
final class LinkedReplicas {
    private final Ensemble<Replica, Message> ensemble;
    private final List<LinkedReplica> replicas = new ArrayList<>();
    private final TreeMap<Long, List<Runnable>> agenda = new TreeMap<>();
    private final Chance chance;
    private BiPredicate<Integer, Integer> connected = (from, to) -> true;
    private IntBinaryOperator delay;
    private boolean busy = true;
    private long now;

    LinkedReplicas(int size, long seed) {
        ensemble = Ensemble.of(new MultiPaxosProvider(), size, Map.of("clients", "0"));
        chance = new Chance(seed);
        delay(1, 4);
        for (int index = 0; index < size; index++) {
            replicas.add(new LinkedReplica(index));
        }
        replicas.forEach(replica -> replica.policy.start(replica));
    }

    void connect(BiPredicate<Integer, Integer> links) {
        connected = links;
    }

    /** Connects the first majority. Each other link is up while its bit, {@code from * size + to}, is set. */
    void connectAMajority(IntSupplier links) {
        int size = replicas.size();
        connect((from, to) -> Math.max(from, to) <= size / 2 || (links.getAsInt() >> (from * size + to) & 1) == 1);
    }

    void delay(int least, int most) {
        delay((from, to) -> chance.between(least, most));
    }

    void delay(IntBinaryOperator ticksOfLink) {
        delay = ticksOfLink;
    }

    /** Sets whether a client gives the leader a command whenever the last one is decided. */
    void busy(boolean hasClient) {
        busy = hasClient;
    }

    long now() {
        return now;
    }

    int ballot() {
        return replicas.stream().mapToInt(replica -> replica.state.maxBal()).max().orElseThrow();
    }

    int leader() {
        return ensemble.position(((MultiPaxos) ensemble.machines().get(0)).owner(ballot()));
    }

    int longestLog() {
        return replicas.stream().mapToInt(replica -> replica.state.applied()).max().orElseThrow();
    }

    int longestLog(List<Integer> nodes) {
        return nodes.stream().mapToInt(node -> replicas.get(node).state.applied()).max().orElseThrow();
    }

    /** From now on, restarts a node from its stable storage with a period. */
    void restartEvery(int node, long ticks) {
        after(ticks, () -> {
            replicas.get(node).restart();
            restartEvery(node, ticks);
        });
    }

    void run(long ticks) {
        until(() -> false, ticks);
    }

    /** Returns the ticks until a command is applied that has not been proposed yet, or the limit. */
    long untilNewCommand(long limit) {
        int slot = longestLog() + 2;
        return until(() -> longestLog() >= slot, limit);
    }

    /** Returns the ticks until each node of the first majority has applied five more commands, or the limit. */
    long untilTheMajorityApplies(long limit) {
        int slot = longestLog() + 5;
        List<LinkedReplica> majority = replicas.subList(0, replicas.size() / 2 + 1);
        return until(() -> majority.stream().allMatch(replica -> replica.state.applied() >= slot), limit);
    }

    /** Returns the ticks until a condition holds, or the limit. */
    long until(BooleanSupplier condition, long limit) {
        long start = now;
        while (now - start < limit && !condition.getAsBoolean()) {
            now = agenda.firstKey();
            agenda.remove(now).forEach(Runnable::run);
        }
        return Math.min(now - start, limit);
    }

    private void after(long ticks, Runnable task) {
        agenda.computeIfAbsent(now + ticks, time -> new ArrayList<>()).add(task);
    }

    private final class LinkedReplica extends MachineTurn<Replica> {
        private final int index;
        private Policy<Replica> policy;
        private Replica state = Replica.INITIAL;

        LinkedReplica(int index) {
            super(ensemble.machines().get(index));
            this.index = index;
            policy = ensemble.policy("stable", index);
        }

        @Override
        protected void perform(Transition<Replica> transition) {
            state = transition.step().next();
            for (Letter letter : ensemble.letters(index, transition)) {
                if (letter.to() == index || connected.test(index, letter.to())) {
                    after(delay.applyAsInt(index, letter.to()), () -> replicas.get(letter.to()).receive(letter));
                }
            }
        }

        private void restart() {
            perform(ensemble.machines().get(index).crashAction().orElseThrow().attempt(state));
            policy = ensemble.policy("stable", index);
            policy.start(this);
        }

        private void receive(Letter letter) {
            List<Transition<Replica>> ways = ensemble.machines().get(index)
                    .receive(state, ensemble.nodes().get(letter.from()), letter.message());
            if (!ways.isEmpty()) {
                perform(ways.get(0));
                policy.received(this, letter.message());
            }
        }

        @Override
        protected void sleep(long ticks) {
            Policy<Replica> sleeper = policy;
            after(ticks, () -> {
                if (!sleeper.equals(policy)) {
                    return;
                }
                if (busy && state.polls().isEmpty()) {
                    take("Propose", new Command("client", state.next() + 1, "op"));
                }
                policy.timeout(this);
            });
        }

        @Override
        protected boolean isOver() {
            return false;
        }

        @Override
        public Replica state() {
            return state;
        }

        @Override
        public Chance chance() {
            return chance;
        }
    }
}
