package dev.synod.algorithms.mutex;

import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.CostCase;
import dev.synod.runtime.Inputs;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Policy;
import dev.synod.runtime.RandomPolicy;
import dev.synod.runtime.Workload;
import dev.synod.runtime.system.Bound;
import dev.synod.runtime.system.Bound.Cost;
import dev.synod.runtime.system.Bound.Extreme;
import dev.synod.runtime.system.Chance;
import dev.synod.runtime.system.NetworkKind;
import dev.synod.runtime.system.Options;
import dev.synod.runtime.system.Options.Option;
import dev.synod.runtime.system.Topology;
import dev.synod.runtime.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;

/**
 * An algorithm of mutual exclusion, for the runtimes to find: how often a process enters is an option, how eagerly a policy.
 *
 * <p>The policies differ in how long an idle process rests before it takes {@code Request}: {@code random} takes it as it
 * takes any other action; {@code busy} leaves the critical section and asks again at once, so that everybody waits all the
 * time; {@code quiet} rests so long that mostly nobody else wants to enter; {@code bursty} rests long, then asks several times
 * in a row.
 *
 * @param <S> the state record of a process
 * @param <M> the type of its messages
 */
public abstract class MutexProvider<S extends Record, M> implements AlgorithmProvider<S, M> {

    /** The action by which an idle process begins to want to enter. */
    public static final String REQUEST = "Request";

    /** Pauses of a policy, of which one lasts about ten ticks: longer than an entry takes with delays up to 50. */
    private static final int PAUSES_BETWEEN_ENTRIES = 40;
    /** Entries of a burst, in the mean. */
    private static final int BURST = 4;

    private final String spec;
    private final NetworkKind network;
    private final List<Option> options;

    /**
     * Creates the provider of an algorithm.
     *
     * @param spec    its specification, as a trace's header names it: {@code folder/Module}
     * @param network the kind of network that it is made for
     * @param options what can be set of it besides how often each process enters
     */
    protected MutexProvider(String spec, NetworkKind network, Option... options) {
        this.spec = spec;
        this.network = network;
        this.options = Stream.concat(
                Stream.of(new Option("entries", "any", "how often each process enters, at most; or \"any\" number")),
                Stream.of(options)).toList();
    }

    @Override
    public final String spec() {
        return spec;
    }

    @Override
    public final NetworkKind network() {
        return network;
    }

    @Override
    public final List<Option> options() {
        return options;
    }

    /** Returns settings in which processes enter a limited number of times, after which the run must end as well. */
    @Override
    public List<Map<String, String>> settings(List<NodeId> nodes) {
        return List.of(Map.of("entries", "1"), Map.of("entries", "5"));
    }

    /** Returns inputs with which each process enters once, since a run that is measured must end. */
    @Override
    public Inputs inputs(List<NodeId> nodes, int most, long seed) {
        return new Inputs(List.of(Map.of("entries", "1")), true);
    }

    /** Returns heavy load, in which all ask at once, and light load, in which N entries follow one another. */
    @Override
    public List<CostCase> costCases() {
        return List.of(costCase("heavy load"), CostCase.scripted("light load", lightLoadBounds(), MutexProvider::lightLoad));
    }

    /** Returns the bounds of N entries under light load; the upper ones of heavy load unless overridden. */
    protected List<Bound> lightLoadBounds() {
        return bounds().stream().filter(bound -> bound.extreme() == Extreme.MOST).toList();
    }

    /** Returns N entries. Each is that of a random process other than the last one, which may still hold a token. */
    private static List<Workload> lightLoad(List<NodeId> nodes, long seed) {
        if (nodes.size() < 2) {
            throw new IllegalArgumentException("taking turns needs two processes");
        }
        Chance chance = new Chance(seed);
        List<Workload> entries = new ArrayList<>();
        int process = 0;
        while (entries.size() < nodes.size()) {
            process = (process + chance.between(1, nodes.size() - 1)) % nodes.size();
            List<NodeId> one = List.of(nodes.get(process));
            entries.add(new Workload(Map.of(), List.of(), Workload.calls(one, REQUEST), Workload.calls(one, "Enter", "Exit")));
        }
        return entries;
    }

    /** Returns how many messages it takes, neither more nor less, until each of N processes has entered once. */
    protected static List<Bound> exactly(String formula, IntToDoubleFunction of, String source) {
        return Stream.of(Extreme.LEAST, Extreme.MOST).map(extreme -> new Bound(Cost.MESSAGES, extreme, formula, of, source)).toList();
    }

    /** Returns how many messages it takes at most until each of N processes has entered once. */
    protected static List<Bound> atMost(String formula, IntToDoubleFunction of, String source) {
        return List.of(new Bound(Cost.MESSAGES, Extreme.MOST, formula, of, source));
    }

    /** Returns the complete graph: every process can send to every other. */
    @Override
    public Topology topology(List<NodeId> nodes, Options options) {
        return Topology.mesh(nodes);
    }

    /** Returns the actions that may stay undone: nobody need want to enter. */
    @Override
    public Set<String> optional() {
        return Set.of(REQUEST);
    }

    @Override
    public final List<String> policies() {
        return List.of("random", "busy", "quiet", "bursty");
    }

    @Override
    public Optional<Set<String>> livelocking() {
        return Optional.of(Set.of());
    }

    @Override
    public final Policy<S> policy(String name, Machine<S, M> machine, Options options) {
        RandomPolicy<S> policy = restrained(new RandomPolicy<>(machine).atMost(options, "entries", REQUEST), options);
        int longest = 2 * PAUSES_BETWEEN_ENTRIES * machine.nodes().size();
        return switch (name) {
            case "random" -> policy;
            case "busy" -> policy.rests(REQUEST, chance -> 0);
            case "quiet" -> policy.rests(REQUEST, chance -> chance.between(1, longest));
            case "bursty" -> policy.rests(REQUEST, chance -> burst(chance, longest));
            default -> throw new IllegalArgumentException("Unknown policy " + name + ".");
        };
    }

    /** Returns that policy, restrained in actions that only this algorithm has; as it is, unless overridden. */
    protected RandomPolicy<S> restrained(RandomPolicy<S> policy, Options options) {
        return policy;
    }

    private static int burst(Chance chance, int longest) {
        return chance.below(BURST) == 0 ? chance.between(1, BURST * longest) : 0;
    }
}
