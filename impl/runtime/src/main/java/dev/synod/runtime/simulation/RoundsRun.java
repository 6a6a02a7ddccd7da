package dev.synod.runtime.simulation;

import dev.synod.runtime.Ensemble;
import dev.synod.runtime.FailedMachineException;
import dev.synod.runtime.MachineAction.Transition;
import dev.synod.runtime.Rounds;
import dev.synod.runtime.Traitors;
import dev.synod.runtime.Treason;
import dev.synod.runtime.network.Letter;
import dev.synod.runtime.network.Network;
import dev.synod.runtime.simulation.SimulationResult.Ending;
import dev.synod.runtime.system.Chance;
import dev.synod.runtime.trace.Clocks;
import dev.synod.runtime.trace.EventSink;
import dev.synod.runtime.trace.StepEvent;
import dev.synod.runtime.trace.VectorClock;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.Sets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One run of a {@link Simulation} in synchronous rounds.
 *
 * <p>A node takes its step some time after all that it waits for is there, as long as the fault plan says that messages
 * travel; so within a round the nodes take their steps in any order. A crash that is due at some time strikes in the
 * node's next step. There is nothing for a policy to choose; what the machine leaves open is chosen at random.
 */
final class RoundsRun<S extends Record, M> {

    private record Planned(long time, long order, int node) implements Comparable<Planned> {
        @Override
        public int compareTo(Planned other) {
            int byTime = Long.compare(time, other.time);
            return byTime != 0 ? byTime : Long.compare(order, other.order);
        }
    }

    private final Ensemble<S, M> ensemble;
    private final Rounds<S, M> rounds;
    private final Treason<S, M> treason;
    private final Clocks clocks;
    private final FaultPlan faults;
    private final long seed;
    private final long steps;
    private final boolean untilDone;
    private final EventSink<? super S> sink;
    private final Chance travels;
    private final Chance crashes;
    private final Chance treasons;
    private final List<Chance> choices = new ArrayList<>();
    private final List<S> states = new ArrayList<>();
    private final boolean[] crashed;
    private final boolean[] traitor;
    private final long[] crashAt;
    private final boolean[] planned;
    private final long[] stepsOf;
    private final PriorityQueue<Planned> agenda = new PriorityQueue<>();
    private final Map<String, Long> taken = new LinkedHashMap<>();

    private Network network;
    private Traitors traitors;
    private long now;
    private long plans;
    private long events;
    private long sent;
    private long received;
    /** The messages that were sent and not received, to nodes that have not crashed. */
    private int underWay;
    private int mostAtOnce;
    private boolean over;
    private FailedMachineException failure;

    RoundsRun(Ensemble<S, M> ensemble, FaultPlan faults, long seed, long steps, boolean untilDone,
            EventSink<? super S> sink) {
        faults.checkPossible(ensemble);
        this.ensemble = ensemble;
        this.rounds = new Rounds<>(ensemble);
        this.treason = new Treason<>(ensemble);
        this.traitors = treason.none();
        this.clocks = new Clocks(ensemble);
        this.network = ensemble.start(true);
        this.faults = faults;
        this.seed = seed;
        this.steps = steps;
        this.untilDone = untilDone;
        this.sink = sink;
        Chance chance = new Chance(seed);
        this.travels = chance.split("network");
        this.crashes = chance.split("crashes");
        this.treasons = chance.split("traitors");
        int count = ensemble.nodes().size();
        this.crashed = new boolean[count];
        this.traitor = new boolean[count];
        this.crashAt = new long[count];
        this.planned = new boolean[count];
        this.stepsOf = new long[count];
        for (int i = 0; i < count; i++) {
            choices.add(chance.split("node " + i));
            states.add(ensemble.machines().get(i).initial());
            crashAt[i] = faults.crash() > 0 ? crashes.waiting(1 / faults.crash()) : Long.MAX_VALUE;
        }
        for (int i = 0; i < faults.traitors(); i++) {
            int node = treasons.below(count);
            while (traitor[node] || !ensemble.possibleTraitors().contains(node)) {
                node = (node + 1) % count;
            }
            traitor[node] = true;
        }
        ensemble.actions().forEach(action -> taken.put(action.name(), 0L));
    }

    SimulationResult<S> run() {
        try {
            planReady();
            while (!over && !agenda.isEmpty()) {
                Planned next = agenda.remove();
                now = next.time();
                planned[next.node()] = false;
                if (step(next.node())) {
                    planReady();
                } else {
                    // It has come to its end, and takes no more steps.
                    planned[next.node()] = true;
                }
            }
        } catch (FailedMachineException e) {
            failure = e;
        }
        Map<NodeId, S> last = new LinkedHashMap<>();
        for (int i = 0; i < states.size(); i++) {
            last.put(ensemble.nodes().get(i), states.get(i));
        }
        Ending ending = failure != null ? Ending.FAILED : untilDone && done() ? Ending.DONE : over ? Ending.STEPS : Ending.QUIET;
        // In its first step a node only sends; in every other one it receives the messages of a round.
        long passed = Math.max(0, Arrays.stream(stepsOf).max().orElse(0) - 1);
        return new SimulationResult<>(seed, ending, events, now, passed, last, taken, sent, received, 0,
                sent - received - underWay, network.crashed().size(), mostAtOnce, traitors(), Sets.empty(), Optional.ofNullable(failure));
    }

    private Set<NodeId> traitors() {
        return Sets.copyOf(IntStream.range(0, traitor.length).filter(i -> traitor[i]).mapToObj(ensemble.nodes()::get).toList());
    }

    private void planReady() {
        for (int i = 0; i < states.size(); i++) {
            if (!planned[i] && !offered(i).isEmpty()) {
                planned[i] = true;
                agenda.add(new Planned(now + faults.delay().draw(travels), plans++, i));
            }
        }
    }

    /** Returns whether the processes that are left have reached what the algorithm is for. */
    private boolean done() {
        List<S> left = new ArrayList<>();
        for (int i = 0; i < states.size(); i++) {
            if (!crashed[i] && !traitor[i]) {
                left.add(states.get(i));
            }
        }
        return ensemble.algorithm().done(left);
    }

    /** Returns whether the node took a step. */
    private boolean step(int node) {
        List<Letter> letters = offered(node).get(0);
        Map<NodeId, Record> arriving = rounds.received(letters);
        List<Transition<S>> ways = rounds.steps(node, states.get(node), arriving);
        if (ways.isEmpty()) {
            return false;
        }
        Transition<S> way = ways.get(ways.size() == 1 ? 0 : choices.get(node).below(ways.size()));
        if (traitor[node]) {
            way = treason.any(traitors, node, states.get(node), letters, ways, way, treasons);
        } else if (now >= crashAt[node] && ensemble.machines().get(node).crashAction().isPresent()
                && network.crashed().size() < ensemble.mostCrashes()) {
            crashed[node] = true;
            way = rounds.crash(node, states.get(node), way, reached(rounds.sent(node, way).keySet()));
        }
        Map<NodeId, Record> said = rounds.sent(node, way);
        List<Letter> leaving = ensemble.letters(node, way).stream().filter(letter -> !crashed[letter.to()]).toList();
        network = network.step(node, letters, leaving);
        traitors = treason.after(traitors, node, traitor[node], letters, leaving);
        underWay += messages(leaving.stream()) - messages(letters.stream());
        if (crashed[node]) {
            underWay -= messages(network.underWayTo(node));
            network = network.crashed(node);
        }
        VectorClock clock = clocks.step(node, letters, leaving);
        S before = states.get(node);
        sink.accept(new StepEvent<>(events + 1, now, ensemble.nodes().get(node), clock, way, before));
        events++;
        stepsOf[node]++;
        states.set(node, way.step().next());
        sent += said.size();
        received += arriving.size();
        mostAtOnce = Math.max(mostAtOnce, underWay);
        taken.merge(way.action().name(), 1L, Long::sum);
        over = events >= steps || untilDone && done();
        return true;
    }

    private List<List<Letter>> offered(int node) {
        return network.offered(node, Network.NONE_WAITS);
    }

    private static int messages(Stream<Letter> letters) {
        return (int) letters.filter(letter -> letter.message() != null).count();
    }

    private Set<NodeId> reached(Set<NodeId> all) {
        return Sets.copyOf(all.stream().filter(to -> crashes.oneIn(2)).toList());
    }
}
