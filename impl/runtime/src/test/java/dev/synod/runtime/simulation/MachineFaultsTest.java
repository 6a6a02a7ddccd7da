package dev.synod.runtime.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.runtime.Action;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Crash;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Policy;
import dev.synod.runtime.Sender;
import dev.synod.runtime.Step;
import dev.synod.runtime.Turn;
import dev.synod.runtime.system.NetworkKind;
import dev.synod.runtime.system.Options;
import dev.synod.runtime.trace.StepEvent;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.Stable;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each fault and each network of asynchronous messages reveals a bug that those before it leave hidden. */
class MachineFaultsTest {
    /** What wrong code takes for granted. */
    private enum Bug {
        NO_NOTICE_WITHOUT_ENTRY, ENTRY_BEFORE_NOTICE, ARRIVES_ONCE, KEEPS_ITS_MEMORY, RUNNING_PEER_IS_HEARD,
        PEER_COMES_BACK, CAUSE_BEFORE_EFFECT
    }

    /** In each beat it sends the others an entry and then its notice. */
    @Crash("Forget(p)")
    static class Beating extends Machine<Beating.Beats, Beating.Part> {
        /** Of n1's beats, it knows the last one that it has heard. */
        record Beats(@Stable int count, int sinceStart, @Stable int knows) {
        }

        record Part(int beat, boolean notice, int knows) {
        }

        private final boolean defers;

        Beating(NodeId self, List<NodeId> nodes, boolean defers) {
            super(self, nodes);
            this.defers = defers;
        }

        @Override
        public Beats initial() {
            return new Beats(0, 0, 0);
        }

        @Override
        public Map<String, Object> constants() {
            return Map.of();
        }

        @Action
        Step<Beats> beat(Beats p) {
            List<NodeId> others = nodes().stream().filter(node -> !node.equals(self())).toList();
            int beat = p.count() + 1;
            return to(new Beats(beat, p.sinceStart() + 1, p.knows()))
                    .send(others, new Part(beat, false, p.knows())).send(others, new Part(beat, true, p.knows()));
        }

        @Action
        Step<Beats> hear(Beats p, @Sender NodeId q, Part m) {
            if (defers && !m.notice() && p.count() % 3 == 0) {
                return disabled();
            }
            int knows = q.equals(nodes().get(0)) ? Math.max(p.knows(), m.beat()) : p.knows();
            return to(new Beats(p.count(), p.sinceStart(), knows));
        }
    }

    private record Provider(NetworkKind network) implements AlgorithmProvider<Beating.Beats, Beating.Part> {
        @Override
        public String name() {
            return "beating";
        }

        @Override
        public String spec() {
            return "beating/Beating";
        }

        @Override
        public List<NodeId> nodes(int count) {
            return NodeId.numbered("n", count);
        }

        @Override
        public Machine<Beating.Beats, Beating.Part> machine(NodeId self, List<NodeId> nodes, Options options) {
            return new Beating(self, nodes, network == NetworkKind.DEFERRING);
        }

        @Override
        public Policy<Beating.Beats> policy(String name, Machine<Beating.Beats, Beating.Part> machine,
                Options options) {
            return new Policy<>() {
                @Override
                public void start(Turn<Beating.Beats> turn) {
                    turn.wakeAfter(10);
                }

                @Override
                public void received(Turn<Beating.Beats> turn, Record message) {
                    // It beats by its timer alone.
                }

                @Override
                public void timeout(Turn<Beating.Beats> turn) {
                    turn.take("Beat");
                    turn.wakeAfter(10);
                }
            };
        }
    }

    /** Watches one run, and notes each assumption that turns out wrong. */
    private static final class Observer {
        private record Arrival(NodeId from, NodeId to, int beat, boolean notice) {
        }

        private final Set<Bug> revealed;
        private final Map<Arrival, Long> times = new HashMap<>();
        private final Map<List<NodeId>, Long> lastHeard = new HashMap<>();
        private final Map<NodeId, Long> lastStep = new HashMap<>();
        private boolean crashed;
        private long now;

        Observer(Set<Bug> revealed) {
            this.revealed = revealed;
        }

        private void assume(Bug bug, boolean holds) {
            if (!holds) {
                revealed.add(bug);
            }
        }

        void see(StepEvent<? extends Beating.Beats> event) {
            now = event.time();
            lastStep.put(event.node(), now);
            crashed |= event.action().equals("Forget");
            assume(Bug.KEEPS_ITS_MEMORY, event.after().count() == event.after().sinceStart());
            if (event.action().equals("Hear")) {
                List<Object> arguments = event.transition().arguments();
                hear((NodeId) arguments.get(1), event.node(), (Beating.Part) arguments.get(2), event.before());
            }
        }

        private void hear(NodeId from, NodeId to, Beating.Part part, Beating.Beats before) {
            boolean isNew = times.putIfAbsent(new Arrival(from, to, part.beat(), part.notice()), now) == null;
            assume(Bug.ARRIVES_ONCE, isNew);
            assume(Bug.ENTRY_BEFORE_NOTICE,
                    !isNew || part.notice() || !times.containsKey(new Arrival(from, to, part.beat(), true)));
            Long last = lastHeard.put(List.of(from, to), now);
            assume(Bug.RUNNING_PEER_IS_HEARD, crashed || last == null || now - last < 150);
            assume(Bug.CAUSE_BEFORE_EFFECT, to.name().equals("n1") || part.knows() <= before.knows());
        }

        void end() {
            assume(Bug.PEER_COMES_BACK, lastStep.values().stream().allMatch(time -> now - time < 500));
            times.forEach((arrival, time) -> assume(Bug.NO_NOTICE_WITHOUT_ENTRY, !arrival.notice() || now - time < 100
                    || times.containsKey(new Arrival(arrival.from(), arrival.to(), arrival.beat(), false))));
        }
    }

    private static Set<Bug> revealedBy(NetworkKind network, String faults) {
        Set<Bug> revealed = EnumSet.noneOf(Bug.class);
        for (long seed = 1; seed <= 3; seed++) {
            Observer observer = new Observer(revealed);
            Simulation.of(new Provider(network)).faults(FaultPlan.parse(faults)).seed(seed).steps(3_000)
                    .run(observer::see);
            observer.end();
        }
        return revealed;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            none                        |
            loss=0.1                    | NO_NOTICE_WITHOUT_ENTRY
            delay=1..9                  | ENTRY_BEFORE_NOTICE
            duplication=0.1             | ARRIVES_ONCE
            crash=0.001                 | KEEPS_ITS_MEMORY
            partition=0.002,healing=200 | RUNNING_PEER_IS_HEARD
            stops=1                     | PEER_COMES_BACK
            """)
    void aFaultRevealsItsOwnBug(String faults, String bug) {
        Set<Bug> revealed = revealedBy(NetworkKind.LOSSY, faults);
        // Whatever loses a message also lets an effect arrive without its cause.
        revealed.remove(Bug.CAUSE_BEFORE_EFFECT);
        assertThat(revealed).isEqualTo(bug == null ? Set.of() : Set.of(Bug.valueOf(bug)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CAUSAL    | delay=1..40 |
            FIFO      | delay=1..40 | CAUSE_BEFORE_EFFECT
            RELIABLE  | delay=1..40 | CAUSE_BEFORE_EFFECT ENTRY_BEFORE_NOTICE
            RELIABLE  | none        |
            DEFERRING | none        | ENTRY_BEFORE_NOTICE
            """)
    void aNetworkRevealsWhatAStricterOneHides(NetworkKind network, String faults, String bugs) {
        assertThat(revealedBy(network, faults)).map(Bug::name)
                .containsExactlyInAnyOrderElementsOf(bugs == null ? List.of() : Arrays.asList(bugs.split(" ")));
    }
}
