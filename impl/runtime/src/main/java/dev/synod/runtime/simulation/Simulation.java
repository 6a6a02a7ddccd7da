package dev.synod.runtime.simulation;

import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.FailedMachineException;
import dev.synod.runtime.Synchronizer;
import dev.synod.runtime.synchronizer.SynchronizedRounds;
import dev.synod.runtime.trace.EventSink;
import dev.synod.runtime.trace.TraceSink;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.Sets;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceWriter;
import dev.synod.trace.Value;
import java.io.OutputStream;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Runs the machines of an algorithm in one thread, in simulated time, under seeded faults.
 *
 * <p>The same settings give the same run, step for step, and the same trace, byte for byte, on every JDK. Memory does
 * not grow with the length of the run.
 *
 * <pre>{@code
 * Simulation.of(algorithm).nodes(3).seed(42).faults(FaultPlan.ALL).steps(1000).run();
 * }</pre>
 *
 * <p>Time goes in ticks. A message takes as long as the fault plan says; steps take no time. A crash strikes between
 * two turns of a node or between two steps of one turn; in synchronous rounds, while the node sends.
 *
 * @param <S> the state record of a process
 * @param <M> the type of the messages
 */
public final class Simulation<S extends Record, M> {

    private final AlgorithmProvider<S, M> algorithm;
    private final Map<String, String> options = new TreeMap<>();
    private int nodes = 3;
    private String policy;
    private FaultPlan faults = FaultPlan.NONE;
    private long seed;
    private long steps = 1000;
    private boolean untilDone;
    private long faultsEnd = Long.MAX_VALUE;
    private Map<NodeId, Long> down = Map.of();
    private Map<String, Value> constants = Map.of();
    private final Map<String, String> notes = new LinkedHashMap<>();

    private Simulation(AlgorithmProvider<S, M> algorithm) {
        this.algorithm = algorithm;
        this.policy = algorithm.policies().get(0);
    }

    /** Returns a simulation of a given algorithm: 3 nodes, its default policy, no faults, seed 0, 1000 steps. */
    public static <S extends Record, M> Simulation<S, M> of(AlgorithmProvider<S, M> algorithm) {
        return new Simulation<>(Objects.requireNonNull(algorithm, "algorithm"));
    }

    /** Runs a given number of nodes. */
    public Simulation<S, M> nodes(int count) {
        nodes = count;
        return this;
    }

    /** Sets an option of the algorithm. */
    public Simulation<S, M> option(String name, String value) {
        options.put(name, value);
        return this;
    }

    /** Sets the policy by its name. */
    public Simulation<S, M> policy(String name) {
        policy = name;
        return this;
    }

    /** Injects the faults of a plan. */
    public Simulation<S, M> faults(FaultPlan plan) {
        faults = Objects.requireNonNull(plan, "plan");
        return this;
    }

    /** Ends loss, duplication, crashes and partitions at a time, in ticks; delays and traitors stay. No effect in synchronous rounds. */
    public Simulation<S, M> faultsEndAt(long time) {
        faultsEnd = time;
        return note("faults end", Long.toString(time));
    }

    /** Keeps some nodes down from the start; {@link #untilDone} does not wait for them. No effect in synchronous rounds. */
    public Simulation<S, M> down(Set<NodeId> those) {
        down = those.stream().collect(Collectors.toMap(node -> node, node -> 0L));
        return note("down", Sets.copyOf(those).toString());
    }

    /** Stops each of some nodes for good after its number of the run's steps. {@link #untilDone} waits for the last stop. */
    public Simulation<S, M> downAfter(Map<NodeId, Long> stepsBefore) {
        down = new TreeMap<>(stepsBefore);
        return note("down", down.toString());
    }

    /** Draws everything random from a given seed. */
    public Simulation<S, M> seed(long value) {
        seed = value;
        return this;
    }

    /** Stops after a given number of steps, at least one. */
    public Simulation<S, M> steps(long count) {
        if (count < 1) {
            throw new IllegalArgumentException("A run takes at least one step; found " + count + ".");
        }
        steps = count;
        return this;
    }

    /** Stops as soon as the run has reached what the algorithm is for. */
    public Simulation<S, M> untilDone() {
        untilDone = true;
        return this;
    }

    /** Adds a note on the origin of the trace to its header, for people to read. */
    public Simulation<S, M> note(String name, String value) {
        notes.put(name, value);
        return this;
    }

    /**
     * Sets the constants in the trace's header, instead of the machines' own. So the runs of several instances can have the
     * constants of a model that has them all.
     */
    public Simulation<S, M> constants(Map<String, Value> common) {
        constants = Collections.unmodifiableMap(new LinkedHashMap<>(common));
        return this;
    }

    /**
     * Returns the machines that would run.
     *
     * @throws IllegalArgumentException if the nodes or the options are not usable; the message says what is
     */
    public Ensemble<S, M> ensemble() {
        return Ensemble.of(algorithm, nodes, options);
    }

    /** Returns the header of the run's trace. */
    public TraceHeader header() {
        return header(ensemble(), faults, notes);
    }

    private TraceHeader header(Ensemble<S, M> ensemble, FaultPlan plan, Map<String, String> more) {
        Map<String, Value> source = new LinkedHashMap<>();
        source.put("runtime", Value.of("simulation"));
        source.put("seed", Value.of(seed));
        source.put("faults", Value.of(plan.toString()));
        if (!plan.outsideModel(ensemble).isEmpty()) {
            source.put("outsideModel", Value.of(plan.outsideModel(ensemble)));
        }
        source.put("policy", Value.of(policy));
        source.put("nodes", Value.of(nodes));
        source.put("steps", Value.of(steps));
        source.put("until", Value.of(untilDone ? "done" : "steps"));
        if (!options.isEmpty()) {
            Map<String, Value> chosen = new LinkedHashMap<>();
            options.forEach((name, value) -> chosen.put(name, Value.of(value)));
            source.put("options", Value.rec(chosen));
        }
        more.forEach((name, value) -> source.put(name, Value.of(value)));
        TraceHeader header = TraceSink.header(ensemble, source);
        return constants.isEmpty() ? header : header.withConstants(constants);
    }

    /**
     * Runs it, and hands every step to the sink.
     *
     * @throws FailedMachineException if a machine fails
     */
    public SimulationResult<S> run(EventSink<? super S> sink) {
        SimulationResult<S> result = record(sink);
        result.failure().ifPresent(failure -> {
            throw failure;
        });
        return result;
    }

    /** Runs it, and hands every step to the sink. If a machine fails, the result tells. */
    public SimulationResult<S> record(EventSink<? super S> sink) {
        Ensemble<S, M> ensemble = ensemble();
        if (ensemble.network().inRounds()) {
            // It chooses nothing, but must be known.
            ensemble.policy(policy, 0);
            return new RoundsRun<>(ensemble, faults, seed, steps, untilDone, sink).run();
        }
        return new Run<>(ensemble, policy, faults, seed, steps, untilDone, sink).run(faultsEnd, down);
    }

    /** Runs the simulation. */
    public SimulationResult<S> run() {
        return run(event -> { });
    }

    /**
     * Runs the simulation several times, each time with the next seed, and hands each result to a consumer. What the test throws
     * says with which seed.
     *
     * @param times how many seeds, from the one that was set on
     */
    public void forEachSeed(int times, Consumer<SimulationResult<S>> test) {
        long first = seed;
        for (int i = 0; i < times; i++) {
            SimulationResult<S> result = seed(first + i).run();
            try {
                test.accept(result);
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("with seed " + result.seed() + ": " + e.getMessage(), e);
            }
        }
        seed = first;
    }

    /**
     * Runs it, and writes its trace, complete with its footer; the stream stays open. If a machine fails, the trace is that of
     * what it did before, the footer tells of the failure, and so does the result.
     */
    public SimulationResult<S> record(OutputStream out) {
        Ensemble<S, M> ensemble = ensemble();
        // Not closed: the stream is the caller's.
        TraceWriter writer = new TraceWriter(out, header(ensemble, faults, notes));
        SimulationResult<S> result = record(TraceSink.to(ensemble, writer));
        writer.finish(result.traceEnding());
        return result;
    }

    /**
     * Returns the faults of this simulation when it runs above a synchronizer, which all must be possible there: messages may
     * take long.
     *
     * @throws IllegalArgumentException if the algorithm does not go ahead in rounds, or a fault is named that cannot happen there
     */
    public <T extends Record, N> FaultPlan faultsAbove(Synchronizer<T, N> synchronizer) {
        Ensemble<T, N> network = Ensemble.of(new SynchronizedRounds<>(ensemble(), synchronizer, event -> { }), nodes, Map.of());
        if (faults.equals(FaultPlan.ALL)) {
            return faults.possible(network);
        } else if (faults.crash() > 0 || faults.stops() > 0 || faults.traitors() > 0) {
            throw new IllegalArgumentException("Above a synchronizer no node may "
                    + (faults.crash() > 0 || faults.stops() > 0 ? "crash" : "lie")
                    + ": its neighbours would wait for it forever, since on an asynchronous network a crashed node looks like"
                    + " a slow one. Run " + algorithm.name() + " without a synchronizer, in rounds in which a missing message is"
                    + " noticed.");
        }
        faults.checkPossible(network);
        if (!faults.outsideModel(network).isEmpty()) {
            throw new IllegalArgumentException("A synchronizer is made for a network that is reliable; run it without the faults"
                    + " loss and duplication.");
        }
        return faults;
    }

    /**
     * Runs the algorithm above a synchronizer on an asynchronous network, and writes a complete trace of each of the two. The
     * streams stay open.
     *
     * @throws IllegalArgumentException as {@link #faultsAbove}, before anything is written
     */
    public <T extends Record, N> SynchronizedResult<S> record(
            Synchronizer<T, N> synchronizer, OutputStream out, OutputStream synchronizersOut) {
        FaultPlan possible = faultsAbove(synchronizer);
        Map<String, String> more = new LinkedHashMap<>(notes);
        more.put("synchronizer", synchronizer.name());
        Ensemble<S, M> ensemble = ensemble();
        TraceWriter writer = new TraceWriter(out, header(ensemble, possible, more));
        SynchronizedRounds<S, M, T, N> rounds =
                new SynchronizedRounds<>(ensemble, synchronizer, TraceSink.to(ensemble, writer));
        Simulation<T, N> beneath = Simulation.of(rounds).nodes(nodes).faults(possible).seed(seed).steps(steps)
                .note("clients", algorithm.name());
        beneath.untilDone = untilDone;
        SimulationResult<T> result = beneath.record(synchronizersOut);
        writer.finish(result.traceEnding());
        return new SynchronizedResult<>(result, rounds.states(), rounds.events(), rounds.rounds());
    }
}
