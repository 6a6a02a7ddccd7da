package dev.synod.junit.simulation;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.synod.files.OutputFile;
import dev.synod.junit.TraceReplay;
import dev.synod.junit.simulation.Schedule.Event;
import dev.synod.junit.simulation.Simulator.Run;
import dev.synod.junit.support.FailureFrames;
import dev.synod.junit.support.SpecPaths;
import dev.synod.replay.ReplayListener;
import dev.synod.replay.Replayer;
import dev.synod.replay.result.Attempt;
import dev.synod.replay.result.Coverage;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.run.OptionNames;
import dev.synod.replay.validated.TraceText;
import dev.synod.replay.validated.ValidatedTrace;
import dev.synod.runtime.simulation.FaultDraws;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.system.Chance;
import dev.synod.runtime.system.NetworkKind;
import dev.synod.tlc.Words;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Tracer;
import dev.synod.trace.TracerWatch;
import dev.synod.trace.Value;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;

/**
 * Simulates a system under random faults, and validates the trace of each run. It is a mutable builder, for one thread.
 *
 * @param <M> the messages
 */
@NullMarked
public final class SimulationTest<M> implements AutoCloseable {
    private static final String TRACE = "run.ndjson";
    private static final int MAX_SHRINKS = 500;

    private final Replayer replayer;
    private final Tracer.Description description;
    private final List<String> nodes;
    private final Function<Host<M>, ? extends SimulatedNode<M>> factory;
    private final Set<String> printedWarnings = new HashSet<>();
    private FaultDraws faults = new FaultDraws(FaultPlan.NONE);
    private NetworkKind network = NetworkKind.LOSSY;
    private long duration = 10_000;
    private double requestRate;
    private int lateness;
    private double sendCrash;
    private OneWayFaults oneWay = OneWayFaults.NONE;
    private @Nullable ProgressOptions progress;
    private boolean steered;
    private Set<String> unseen = Set.of();

    /**
     * What a search has done.
     *
     * @param runs     the number of runs, including the failing one
     * @param steps    the number of validated steps
     * @param coverage the branches of the specification that passing runs took; null if none passed
     */
    public record Result(long seed, int runs, long steps, @Nullable Coverage coverage, Optional<Finding> finding) {
        @Override
        public String toString() {
            return "from seed " + seed + ": " + Words.of(runs, "run") + ", " + Words.of(steps, "step") + (coverage == null ? ""
                    : ", " + coverage.taken() + " of " + coverage.places().size() + " coverage points")
                    + finding.map(found -> ", " + found.reason()).orElse("");
        }
    }

    private record Judged(ReplayResult replay, @Nullable Finding finding) {
    }

    private SimulationTest(Replayer replayer, Tracer.Description description, List<String> nodes,
            Function<Host<M>, ? extends SimulatedNode<M>> factory) {
        if (nodes.isEmpty() || Set.copyOf(nodes).size() < nodes.size() || !nodes.stream().allMatch(name -> name.matches("[^\\s(),]+"))) {
            throw new IllegalArgumentException("Nodes need distinct names without spaces, commas or parentheses; found " + nodes + ".");
        }
        this.replayer = replayer.withCoverage();
        this.description = description;
        this.nodes = List.copyOf(nodes);
        this.factory = factory;
    }

    /**
     * Returns a test without faults or requests.
     *
     * @param replayer    validates the traces
     * @param description the header of the traces
     * @param factory     creates the adapter of a node, once in each run
     */
    public static <M> SimulationTest<M> of(Replayer replayer, Tracer.Description description, List<String> nodes,
            Function<Host<M>, ? extends SimulatedNode<M>> factory) {
        return new SimulationTest<>(replayer, description, nodes, factory);
    }

    /**
     * Returns a test against the specification that the description names. It is looked for as by {@code @Conforms}: in
     * directories named {@code specs}, on the class path, and among those that Synod brings.
     */
    public static <M> SimulationTest<M> of(Tracer.Description description, List<String> nodes,
            Function<Host<M>, ? extends SimulatedNode<M>> factory) {
        return of(Replayer.of(SpecPaths.folders("")), description, nodes, factory);
    }

    /** Sets the faults and the latency. A tick is a millisecond. */
    public SimulationTest<M> faults(FaultPlan plan) {
        if (plan.traitors() > 0 || plan.stops() > nodes.size()) {
            throw new IllegalArgumentException("Expected no traitors and at most " + nodes.size() + " stops; found " + plan + ".");
        }
        faults = new FaultDraws(plan);
        return this;
    }

    /**
     * Lets a node crash directly after a send, in the middle of its handler, which reveals a reply that is sent before
     * the disk is written. {@link Host#send} then throws an error. The node is down for the fault plan's downtime. It is
     * off by default, because it needs an adapter that logs each step before it sends the step's messages.
     *
     * @param probability for each send, from 0 to below 1
     */
    public SimulationTest<M> crashAfterSend(double probability) {
        if (!(probability >= 0 && probability < 1)) {
            throw new IllegalArgumentException("Expected a probability from 0 to below 1; found " + probability + ".");
        }
        sendCrash = probability;
        return this;
    }

    /**
     * Cuts or holds one direction of some links from time to time. A cut loses messages; a hold delivers them when it ends.
     *
     * @param mean    the mean time between two such faults
     * @param longest the longest duration of one
     */
    public SimulationTest<M> cutsAndHolds(Duration mean, Duration longest) {
        oneWay = new OneWayFaults(Schedule.milliseconds(mean), (int) Schedule.milliseconds(longest));
        return this;
    }

    /**
     * Sets {@link #faults}, {@link #crashAfterSend}, {@link #lateDuplicates} and {@link #cutsAndHolds} to values that suit
     * time-outs of up to about 200 ms. Later calls replace them.
     */
    public SimulationTest<M> typicalFaults() {
        return faults(FaultPlan.parse("loss=0.1,duplication=0.05,delay=1..30,crash=0.001,partition=0.001")).crashAfterSend(0.005)
                .lateDuplicates(Duration.ofMillis(500)).cutsAndHolds(Duration.ofMillis(500), Duration.ofMillis(300));
    }

    /**
     * Demands progress after the faults. A random majority is then healthy and gets new requests, while each other node stays down,
     * deaf or mute. Each healthy node must execute one of these requests. The adapter shows that by the steps {@code Request(c)} and
     * {@code Execute(a, c)}, or by {@link Host#executed}.
     */
    public SimulationTest<M> progress() {
        return progress(ProgressOptions.DEFAULT);
    }

    /** Demands {@link #progress()} under other conditions. */
    public SimulationTest<M> progress(ProgressOptions options) {
        progress = options.forNodes(nodes, learners());
        return this;
    }

    /** A description shows its constants only in a trace. */
    private List<String> learners() {
        ByteArrayOutputStream empty = new ByteArrayOutputStream();
        TracerWatch.unwatched(() -> description.to(empty)).close();
        try (TraceReader reader = TraceReader.of(new ByteArrayInputStream(empty.toByteArray()), TRACE)) {
            return reader.header().constants().get("Learner") instanceof Value.SetOf set
                    ? nodes.stream().filter(node -> set.elements().contains(new Value.Str(node))).toList() : List.of();
        }
    }

    /** Sets the virtual time of a run, without the wait for progress; ten seconds by default. */
    public SimulationTest<M> duration(Duration time) {
        duration = Schedule.milliseconds(time);
        return this;
    }

    /** Sends clients' requests to random nodes, with this mean interval. */
    public SimulationTest<M> requestsEvery(Duration mean) {
        requestRate = 1.0 / Schedule.milliseconds(mean);
        return this;
    }

    /**
     * Sets the network that orders the messages which are not lost; by default they arrive in any order. Duplicates are not ordered.
     *
     * @throws IllegalArgumentException for synchronous rounds and shared memory, which need machines
     */
    public SimulationTest<M> network(NetworkKind kind) {
        if (kind.inRounds() || kind.isShared()) {
            throw new IllegalArgumentException("Expected a network of asynchronous messages, such as FIFO or CAUSAL; found " + kind + ".");
        }
        network = kind;
        return this;
    }

    /** Delays half of the duplicates by up to this time, in place of the fault plan's delay, so that they can outlive a crash. */
    public SimulationTest<M> lateDuplicates(Duration longest) {
        lateness = (int) Schedule.milliseconds(longest);
        return this;
    }

    /**
     * Spends up to half of the runs on continuing a run that has just taken a rare branch of the specification, with new faults and for
     * another {@link #duration}.
     */
    public SimulationTest<M> steered() {
        steered = true;
        return this;
    }

    /** Names actions that {@link #check} does not require to occur. */
    public SimulationTest<M> unseen(String... actions) {
        unseen = Set.copyOf(Arrays.asList(actions));
        return this;
    }

    /**
     * Makes runs with consecutive seeds, and prints the result if it has left out progress or crashes after sends.
     *
     * @throws AssertionFailedError with a shrunk schedule if a run fails, or if some action never occurs
     */
    public Result check(long seed, int runs) {
        Result result = search(seed, runs);
        if (result.finding().isPresent()) {
            throw failure(shrink(result.finding().get()), "run " + result.runs() + " from seed " + seed);
        }
        List<String> never = Objects.requireNonNull(result.coverage()).never().stream()
                .filter(place -> place.kind() == Coverage.Kind.ACTION && !unseen.contains(place.action())).map(Coverage.Place::action)
                .distinct().toList();
        if (!never.isEmpty() && !unseen.isEmpty()) {
            TraceHeader header = Objects.requireNonNull(judge(simulate(new Schedule(seed, duration, List.of()), RandomFaults.none()))
                    .replay().header());
            never = never.stream()
                    .filter(action -> unseen.stream().noneMatch(name -> replayer.actionsNamed(header, name).contains(action))).toList();
        }
        if (!never.isEmpty()) {
            throw new AssertionFailedError("No run takes " + String.join(", ", never) + " (" + result
                    + "). Add faults, requests or runs, or list the actions in unseen.");
        }
        String limits = progress == null ? "; progress was not checked (see progress)" : "";
        if (sendCrash == 0 && faults.plan().crash() > 0) {
            limits = "; not simulated: a crash directly after a send (see crashAfterSend)" + limits;
        }
        if (!limits.isEmpty()) {
            System.out.println(result + limits);
        }
        return result;
    }

    /**
     * Makes the run of a schedule, as a failure prints it.
     *
     * @throws AssertionFailedError if it fails
     */
    public void check(String schedule) {
        Optional<Finding> finding = run(Schedule.parse(schedule));
        if (finding.isPresent()) {
            throw failure(finding.get(), "the given schedule");
        }
    }

    /** Makes the run of a schedule, and returns why it fails, if it does. */
    public Optional<Finding> run(Schedule schedule) {
        Run run = simulate(schedule, RandomFaults.none());
        return difference(run).or(() -> Optional.ofNullable(judge(run).finding()));
    }

    /** Makes runs with consecutive seeds until one fails. Each is repeated from its schedule, and must give the same trace. */
    public Result search(long seed, int runs) {
        if (runs < 1) {
            throw new IllegalArgumentException("Expected at least one run; found " + runs + ".");
        }
        Steering steering = new Steering(schedule -> judge(simulate(schedule, RandomFaults.none())).replay().coverage());
        Coverage coverage = null;
        long steps = 0;
        for (int i = 0; i < runs; i++) {
            Schedule prefix = steered && i % 2 == 1 ? steering.prefix().orElse(null) : null;
            Run run = randomRun(seed + i, prefix);
            Judged judged = judge(run);
            steps += judged.replay().events();
            // Faults may keep a run from taking any step. That fails the search only if no run takes one.
            boolean excused = judged.replay().saysNothing() && run.thrown() == null && run.stall() == null && (steps > 0 || i + 1 < runs);
            Optional<Finding> finding = difference(run).or(() -> Optional.ofNullable(excused ? null : judged.finding()));
            if (finding.isPresent()) {
                return new Result(seed, i + 1, steps, coverage, finding);
            } else if (excused) {
                continue;
            }
            Coverage taken = Objects.requireNonNull(judged.replay().coverage());
            steering.add(run.schedule().beforeHealthy(), taken, prefix == null);
            coverage = coverage == null ? taken : coverage.plus(taken);
        }
        return new Result(seed, runs, steps, coverage, Optional.empty());
    }

    private Run randomRun(long seed, @Nullable Schedule prefix) {
        Chance chance = new Chance(seed);
        long start = prefix == null ? 0 : prefix.end() + 1;
        long end = prefix == null ? duration : prefix.end() + duration;
        RandomFaults random = new RandomFaults(faults, requestRate, lateness, sendCrash, chance.split("faults"), start,
                progress == null ? end : end - 1);
        List<Event> events = new ArrayList<>(prefix == null ? List.of() : prefix.events());
        events.addAll(oneWay.draw(nodes, start, end, chance.split("(one way)")));
        if (progress != null) {
            events.addAll(progress.draw(nodes, faults.plan().stops(), end, duration, chance.split("(healthy)")));
        }
        return simulate(new Schedule(prefix == null ? seed : prefix.seed(), end, events), random);
    }

    /**
     * Removes events from a schedule for as long as its run fails for the same reason, in at most 500 runs. The conditions under which
     * progress is demanded stay as they are.
     */
    public Finding shrink(Finding finding) {
        if (finding.reason().equals(Finding.NONDETERMINISTIC) || finding.reason().equals(Finding.UNDECIDED)) {
            return finding;
        }
        Finding smallest = finding;
        int attempts = 0;
        for (int block = finding.schedule().events().size(); block > 0 && attempts < MAX_SHRINKS;) {
            Finding before = smallest;
            // Late events go first, because removing them leaves the earlier part of the run as it is.
            for (int to = smallest.schedule().beforeHealthy().events().size(); to > 0 && attempts++ < MAX_SHRINKS;
                    to = Math.min(to - block, smallest.schedule().beforeHealthy().events().size())) {
                List<Event> rest = new ArrayList<>(smallest.schedule().events());
                rest.subList(Math.max(0, to - block), to).clear();
                Schedule shorter = new Schedule(finding.schedule().seed(), finding.schedule().end(), rest);
                Run run = simulate(shorter, RandomFaults.none());
                // A stall shows without validating its long trace. That of the result is validated below.
                Finding found = finding.reason().equals(Finding.NO_PROGRESS) ? stall(run) : judge(run).finding();
                smallest = found != null && found.reason().equals(finding.reason()) ? found : smallest;
            }
            block = block > 1 ? (block + 1) / 2 : smallest.equals(before) ? 0 : 1;
        }
        return run(smallest.schedule()).orElse(smallest);
    }

    private Run simulate(Schedule schedule, RandomFaults random) {
        ProgressOptions options = Objects.requireNonNullElse(progress, ProgressOptions.DEFAULT);
        return new Simulator<>(new Simulator.Setup<>(description, nodes, factory, faults, network, options), schedule, random).run();
    }

    private static @Nullable Finding stall(Run run) {
        return run.stall() == null ? null : new Finding(Finding.NO_PROGRESS, run.schedule(), run.stall(), run.trace(), null);
    }

    private Optional<Finding> difference(Run run) {
        String again = simulate(run.schedule(), RandomFaults.none()).trace();
        if (again.equals(run.trace())) {
            return Optional.empty();
        }
        String[] first = (run.trace() + "(the end)").split("\n");
        String[] second = (again + "(the end)").split("\n");
        int line = Arrays.mismatch(first, second);
        return Optional.of(new Finding(Finding.NONDETERMINISTIC, run.schedule(), "  line      " + (line + 1)
                + "\n  first     " + first[line] + "\n  second    " + second[line]
                + "\n  fix       look for threads, the system clock, unseeded generators, static state and identity hash codes",
                run.trace(), run.thrown()));
    }

    private ValidatedTrace validate(String trace) {
        byte[] bytes = trace.getBytes(StandardCharsets.UTF_8);
        return replayer.validate(TraceReader.of(new ByteArrayInputStream(bytes), TRACE), ReplayListener.NONE);
    }

    private Judged judge(Run run) {
        ValidatedTrace validated = validate(run.trace());
        ReplayResult result = validated.result();
        Schedule schedule = run.schedule();
        Throwable thrown = run.thrown();
        String reason;
        if (result.verdict() instanceof Verdict.Diverged diverged) {
            Attempt closest = diverged.divergence().closest();
            reason = closest.action() + ": " + closest.conjunct();
            schedule = run.upToStep(result.events());
        } else if (result.verdict() instanceof Verdict.Violated violated) {
            reason = violated.violations().get(0).property() + " is violated";
        } else if (thrown != null) {
            return new Judged(result, new Finding(thrown.getClass().getName(), schedule, "  threw     " + thrown, run.trace(), thrown));
        } else if (run.stall() != null && result.verdict().exitCode() == 0) {
            return new Judged(result, stall(run));
        } else if (result.exitCode() != 0 || !result.complete()) {
            reason = Finding.UNDECIDED;
            schedule = result.verdict() instanceof Verdict.Unknown ? run.upToStep(result.events()) : schedule;
        } else {
            // What an adapter leaves out is not checked: an EndRead without its state is never stale.
            result.gaps().stream().map(gap -> gap.labelled()).filter(printedWarnings::add)
                    .forEach(warning -> System.out.println(TRACE + ": ok, " + warning));
            return new Judged(result, null);
        }
        String details = OptionNames.REPLAYER.in(String.join("\n", TraceText.of(validated, "synod replay " + TRACE, false)));
        return new Judged(result, new Finding(reason, schedule, details, run.trace(), null));
    }

    /** The events of a stalled run break no rule, so its header says what is wrong, for the pages that show it. */
    private static String traceToKeep(Finding finding) throws IOException {
        if (!finding.reason().equals(Finding.NO_PROGRESS)) {
            return finding.trace();
        }
        int end = finding.trace().indexOf('\n');
        ObjectNode header = (ObjectNode) new ObjectMapper().readTree(finding.trace().substring(0, end));
        ObjectNode source = header.get("source") instanceof ObjectNode present ? present : header.putObject("source");
        source.put("failure", finding.reason() + "\n" + finding.details());
        return header + finding.trace().substring(end);
    }

    /** Many protocols are not designed for a node that sends but does not hear, so a stall says if it depends on one. */
    private String noteOnDeafNodes(Finding finding) {
        if (!finding.reason().equals(Finding.NO_PROGRESS)) {
            return "";
        }
        Schedule stalled = finding.schedule();
        List<Event> events = ProgressOptions.silenced(stalled.events(), stalled.healthy().orElseThrow().time());
        Run silent = simulate(new Schedule(stalled.seed(), stalled.end(), events), RandomFaults.none());
        return silent.stall() != null || silent.thrown() != null ? ""
                : "\n  note      this run makes progress if deaf nodes are also mute. If your protocol is not meant to cope with a node"
                + "\n            that sends but does not hear, use progress(ProgressOptions.DEFAULT.silentOutsiders())";
    }

    private AssertionFailedError failure(Finding finding, String origin) {
        Path file = TraceReplay.traces().resolve("simulation-" + Integer.toHexString(finding.trace().hashCode()) + ".ndjson");
        String kept;
        try {
            kept = Words.path(OutputFile.writeString(file, traceToKeep(finding)));
        } catch (IOException e) {
            kept = "not written: " + Words.why(e);
        }
        String details = finding.details().replace("replay " + TRACE, "replay " + Words.shell(Words.path(file)))
                .replace(TRACE + ":", Words.path(file) + ":");
        // A finding has no component for the rule.
        String rule = finding.reason().equals(Finding.UNDECIDED) ? "" : validate(finding.trace()).rule();
        return FailureFrames.failure((rule.isEmpty() ? "" : rule + "\n") + finding.reason() + "\n" + details + noteOnDeafNodes(finding)
                + "\n  found by  " + origin + "\n  trace     " + kept + "\n  repeat    check(\"" + finding.schedule() + "\")",
                finding.thrown());
    }

    /** Releases the specification. */
    @Override
    public void close() {
        replayer.close();
    }
}
