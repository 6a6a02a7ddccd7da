package dev.synod.junit.simulation;

import dev.synod.junit.simulation.RunJudge.Judged;
import dev.synod.junit.simulation.Schedule.Event;
import dev.synod.junit.simulation.Simulator.Aimed;
import dev.synod.junit.support.Reruns;
import dev.synod.junit.support.SpecPaths;
import dev.synod.replay.Replayer;
import dev.synod.replay.result.Coverage;
import dev.synod.runtime.simulation.FaultDraws;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.system.NetworkKind;
import dev.synod.spec.text.Words;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Tracer;
import dev.synod.trace.TracerWatch;
import dev.synod.trace.Value;
import dev.synod.trace.reader.TraceReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.opentest4j.AssertionFailedError;
import synod.shaded.jackson.databind.node.ObjectNode;

/**
 * Simulates a system under random faults, and validates the trace of each run. It is a mutable builder, for one thread.
 *
 * @param <M> the messages
 */
@NullMarked
public final class SimulationTest<M> implements AutoCloseable {
    /** Long enough for an election with time-outs of up to about 200 ms, and for a command after it. */
    private static final Duration TYPICAL_ISOLATION = Duration.ofMillis(900);
    /** Runs of epochs find other bugs than the rest, and fewer of those that need a steady leader. */
    private static final double TYPICAL_SHARE_OF_EPOCHS = 0.25;
    /** A check makes up to so many more runs while a fault has not happened, so that it does not fail by chance. */
    private static final int MOST_EXTRA_RUNS = 100;

    private final Replayer replayer;
    private final Tracer.Description description;
    private final List<String> nodes;
    private final Function<Host<M>, ? extends SimulatedNode<M>> factory;
    private final RunJudge judge;
    private final FaultSettings settings;
    private Function<? super M, ?> messageKinds = message -> message == null ? Void.class : message.getClass();
    private boolean steered;
    private boolean repeatsRuns = true;
    private @Nullable TraceHeader describedHeader;
    /** The last run that has collected its details for a failure. */
    private @Nullable Run detailed;
    private Set<String> unseen = Set.of();
    /** The header of the last trace that has passed. */
    private @Nullable TraceHeader validatedHeader;

    /**
     * What a search has done.
     *
     * @param runs     the number of runs, including the failing one. If none fails, those that a busy machine has starved are left out
     * @param steps    the number of validated steps
     * @param coverage the branches of the specification that passing runs took while there were faults; null if none passed
     * @param faults   how often each requested fault happened in passing runs, by the name of its setting
     * @param actions  how often passing runs logged each action while there were faults
     */
    public record Result(long seed, int runs, long steps, @Nullable Coverage coverage, Optional<Finding> finding,
            Map<String, Long> faults, Map<String, Long> actions) {
        private String summary() {
            return "from seed " + seed + ": " + Words.of(runs, "run") + ", " + Words.of(steps, "step") + (coverage == null ? ""
                    : ", " + coverage.taken() + " of " + coverage.places().size() + " coverage points")
                    + finding.map(found -> ", " + found.reason()).orElse("");
        }

        @Override
        public String toString() {
            return summary() + ResultRows.of(faults, actions);
        }
    }

    private SimulationTest(Replayer replayer, Tracer.Description description, List<String> nodes,
            Function<Host<M>, ? extends SimulatedNode<M>> factory) {
        if (nodes.isEmpty() || Set.copyOf(nodes).size() < nodes.size() || !nodes.stream().allMatch(name -> name.matches("[^\\s(),]+"))) {
            throw new IllegalArgumentException("Nodes need distinct names without spaces, commas or parentheses; found " + nodes + ".");
        }
        this.replayer = replayer.withCoverage();
        this.judge = new RunJudge(this.replayer);
        this.description = description;
        this.nodes = List.copyOf(nodes);
        this.factory = factory;
        this.settings = new FaultSettings(this.nodes);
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

    /** Makes the test fail also on what its runs do not log, such as a variable or an argument, unless that is accepted. */
    public SimulationTest<M> strict() {
        judge.amend(List.of(), true);
        return this;
    }

    /** Accepts findings, each as {@code "ID NAME: REASON"}. A failure prints the id and the name. */
    public SimulationTest<M> accept(String... acceptances) {
        judge.amend(List.of(acceptances), false);
        return this;
    }

    /** Sets the faults and the latency. A tick is a millisecond. */
    public SimulationTest<M> faults(FaultPlan plan) {
        if (plan.traitors() > 0 || plan.stops() > nodes.size()) {
            throw new IllegalArgumentException("Expected no traitors and at most " + nodes.size() + " stops; found " + plan + ".");
        }
        settings.faults = new FaultDraws(plan);
        if (settings.isolationIsTypical && plan.partition() == 0) {
            settings.isolation = 0;
        }
        if (settings.epochs.isTypical() && plan.partition() == 0) {
            settings.epochs = settings.epochs.withShare(0, false);
        }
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
        settings.sendCrash = probability;
        return this;
    }

    /**
     * Cuts or holds one direction of some links from time to time. A cut loses messages; a hold delivers them when it ends.
     *
     * @param mean    the mean time between two such faults
     * @param longest the longest duration of one
     */
    public SimulationTest<M> cutsAndHolds(Duration mean, Duration longest) {
        settings.oneWay = new OneWayFaults(Schedule.milliseconds(mean), (int) Schedule.milliseconds(longest));
        return this;
    }

    /**
     * Aims a partition at the leader, in one of four runs. It cuts off the node that has just proposed,
     * executed or answered, sends requests to the others, and as soon as they have served one, to the node that is cut
     * off. That reveals a leader which answers reads from its own state. It needs {@link #requestsEvery} and at least
     * three nodes.
     *
     * @param time how long the node is cut off, which must be longer than an election; zero for no such fault
     */
    public SimulationTest<M> isolateLeader(Duration time) {
        if (!time.isZero() && nodes.size() < 3) {
            throw new IllegalArgumentException("isolateLeader needs at least three nodes; found " + nodes + ".");
        }
        settings.isolation = time.isZero() ? 0 : Schedule.milliseconds(time);
        settings.isolationIsTypical = false;
        return this;
    }

    /**
     * Lets a partition follow the leadership, and repeats old messages to a node that tries to lead again. That
     * reveals a vote, an acknowledgement or an entry of an earlier term that is counted. It needs virtual time and at
     * least three nodes.
     *
     * @param longest the longest time for which a node is cut off; zero for no such fault
     */
    public SimulationTest<M> chaseLeaders(Duration longest) {
        if (!longest.isZero() && nodes.size() < 3) {
            throw new IllegalArgumentException("chaseLeaders needs at least three nodes; found " + nodes + ".");
        }
        settings.chase = longest.isZero() ? 0 : Schedule.milliseconds(longest);
        return this;
    }

    /**
     * Makes a share of the runs consist of short epochs, in each of which only a bare majority communicates. Rival leaders
     * take turns, their quorums barely overlap, and each is cut off as it takes over, replicates or executes. Old messages
     * and restarts are added as far as the other settings have them. It needs virtual time and at least three nodes.
     *
     * @param share from 0, for no such runs, to 1
     */
    public SimulationTest<M> quorumEpochs(double share) {
        if (!(share >= 0 && share <= 1)) {
            throw new IllegalArgumentException("Expected a share from 0 to 1; found " + share + ".");
        } else if (share > 0 && nodes.size() < 3) {
            throw new IllegalArgumentException("quorumEpochs needs at least three nodes; found " + nodes + ".");
        }
        settings.epochs = settings.epochs.withShare(share, false);
        return this;
    }

    /**
     * Says that safety depends neither on timers nor on the age of a message. In the runs of {@link #quorumEpochs}, only
     * the timers of the node that is to lead then fire, seconds pass between two epochs, and messages of any age arrive.
     * That finds bugs much sooner. Such a run is not bound by the {@link #duration}, and only one in 16 checks {@link #progress()}.
     */
    public SimulationTest<M> lateTimers() {
        settings.epochs = new EpochOptions(settings.epochs.share(), settings.epochs.isTypical(), true);
        return this;
    }

    /**
     * Tells {@link #quorumEpochs} which messages are of one kind, so that a node gets old answers to its kind of question.
     * By default, those of one class are.
     */
    public SimulationTest<M> messageKinds(Function<? super M, ?> kindOf) {
        messageKinds = kindOf;
        return this;
    }

    /**
     * Lets one node of each run keep restarting while there are faults, with a millisecond of downtime. It then still
     * answers the others, which reveals a vote or a promise that is not on its disk. It is refused {@link #withoutRestarts}.
     *
     * @param mean the mean time between two restarts; zero for no such fault
     */
    public SimulationTest<M> flapping(Duration mean) {
        settings.flapping = mean.isZero() ? 0 : Schedule.milliseconds(mean);
        return this;
    }

    /**
     * Sets {@link #faults}, {@link #crashAfterSend}, {@link #lateDuplicates}, {@link #cutsAndHolds}, {@link #isolateLeader} and
     * {@link #quorumEpochs} to values that suit time-outs of up to about 200 ms. Later calls replace them; a fault plan without
     * partitions also ends the isolation and the epochs.
     */
    public SimulationTest<M> typicalFaults() {
        faults(FaultPlan.parse("loss=0.1,duplication=0.05,delay=1..30,crash=0.001,partition=0.001")).crashAfterSend(0.005)
                .lateDuplicates(Duration.ofMillis(500)).cutsAndHolds(Duration.ofMillis(500), Duration.ofMillis(300));
        settings.isolation = TYPICAL_ISOLATION.toMillis();
        settings.isolationIsTypical = true;
        settings.latenessIsTypical = true;
        settings.epochs = settings.epochs.withShare(nodes.size() < 3 ? 0 : TYPICAL_SHARE_OF_EPOCHS, true);
        return this;
    }

    /**
     * Says that a node never comes back after a crash, as in a protocol without a disk. Only a minority crashes then, or
     * with {@link #progress()} only the nodes outside the quorum. The steps {@code Restart}, {@code Recover} and
     * {@code Load} of the bundled rules need not occur.
     */
    public SimulationTest<M> withoutRestarts() {
        settings.restarts = false;
        return this;
    }

    /**
     * Runs the test in real time, for code that keeps its own threads and timers. The faults, requests, rules and the
     * check of progress stay the same, and any thread may use the {@link Host}. An adapter that implements
     * {@link ThreadedNode} is told of crashes. An exception that ends a thread of a running node fails the run.
     *
     * <p>Each run takes its {@link #duration}, and cannot be repeated or shrunk.
     */
    public SimulationTest<M> realTime() {
        settings.realTime = true;
        return this;
    }

    /**
     * Demands progress after the faults. A random majority is then healthy and gets new requests, while each other node stays down,
     * deaf or mute. Each healthy node must execute one of these requests. The adapter shows that by the steps {@code Request(c)} and
     * {@code Execute(a, c)}, or by {@link Host#executed}. A run that logs replies or reads must also answer.
     */
    public SimulationTest<M> progress() {
        return progress(ProgressOptions.DEFAULT);
    }

    /** Demands {@link #progress()} under other conditions. */
    public SimulationTest<M> progress(ProgressOptions options) {
        settings.progress = options.forNodes(nodes, learners(), describedHeader().shared());
        return this;
    }

    private List<String> learners() {
        if (constants().get("Learner") instanceof Value.SetOf set) {
            return nodes.stream().filter(node -> set.elements().contains(new Value.Str(node))).toList();
        }
        return List.of();
    }

    /** Returns the first slot of the bundled rules of Paxos or Raft. */
    private long firstSlot() {
        Value first = constants().getOrDefault("FirstSlot", constants().get("FirstIndex"));
        return first instanceof Value.Int slot ? slot.value() : 1;
    }

    private Map<String, Value> constants() {
        return describedHeader().constants();
    }

    /** A description shows its header only in a trace. */
    private TraceHeader describedHeader() {
        if (describedHeader == null) {
            ByteArrayOutputStream empty = new ByteArrayOutputStream();
            TracerWatch.unwatched(() -> description.to(empty)).close();
            try (TraceReader reader = TraceReader.of(new ByteArrayInputStream(empty.toByteArray()), RunJudge.TRACE)) {
                describedHeader = reader.header();
            }
        }
        return describedHeader;
    }

    /** Sets the time of a run, without the wait for progress; ten seconds by default. */
    public SimulationTest<M> duration(Duration time) {
        settings.duration = Schedule.milliseconds(time);
        return this;
    }

    /** Sends clients' requests to random nodes, with this mean interval. */
    public SimulationTest<M> requestsEvery(Duration mean) {
        settings.requestRate = 1.0 / Schedule.milliseconds(mean);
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
        settings.network = kind;
        return this;
    }

    /** Delays half of the duplicates by up to this time, in place of the fault plan's delay, so that they can outlive a crash. */
    public SimulationTest<M> lateDuplicates(Duration longest) {
        settings.lateness = (int) Schedule.milliseconds(longest);
        settings.latenessIsTypical = false;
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

    /**
     * Makes each run of a search only once, unless it fails. It is for nodes that are deterministic by construction, where
     * the second run that {@link #search} makes can show nothing.
     */
    public SimulationTest<M> assumeDeterministic() {
        repeatsRuns = false;
        return this;
    }

    /** Names actions, and faults by their settings, that {@link #check} does not require to occur. */
    public SimulationTest<M> unseen(String... actions) {
        unseen = Set.copyOf(Arrays.asList(actions));
        return this;
    }

    /**
     * Makes runs with consecutive seeds, and prints the result if it has left something out, has a rare action, or has
     * run in real time. While a requested fault has not happened, or no run has demanded the requested progress, it makes
     * up to 100 more runs.
     *
     * @throws AssertionFailedError with a shrunk schedule if a run fails; or if some action never occurs under faults, or
     *                              a requested fault never happens
     */
    public Result check(long seed, int runs) {
        Reruns.refuseHere();
        ActionCoverage coverage = newCoverage();
        Result result = search(seed, runs, settings.realTime ? Math.min(runs, MOST_EXTRA_RUNS) : MOST_EXTRA_RUNS, coverage);
        if (result.finding().isPresent()) {
            throw failure(shrink(result.finding().get()), "run " + result.runs() + " from seed " + seed);
        }
        List<String> gaps = new ArrayList<>();
        List<String> missing = missingActions(coverage);
        if (!missing.isEmpty()) {
            gaps.add(coverage.explain(missing, result.summary(), settings.duration, settings.requestRate > 0));
        }
        for (Fault fault : missingFaults(result.faults())) {
            gaps.add("No run has the fault " + fault.setting() + " (" + result.summary() + "). " + settings.adviceOn(fault)
                    + " To do without it, remove it, or list \"" + fault.setting() + "\" in unseen.");
        }
        if (!gaps.isEmpty()) {
            throw new AssertionFailedError(String.join("\n", gaps));
        }
        String limits = settings.progress == null ? "; progress was not checked (see progress)" : "";
        if (settings.sendCrash == 0 && settings.faults.plan().crash() > 0) {
            limits = "; not simulated: a crash directly after a send (see crashAfterSend)" + limits;
        }
        if (settings.realTime) {
            limits += "; in real time, so the runs cannot be repeated or shrunk";
        }
        if (result.runs() < runs) {
            limits += "; not counted, because the machine was busy: " + Words.of(runs - result.runs(), "run");
        }
        if (!limits.isEmpty() || !ResultRows.rareActions(result.actions()).isEmpty() || result.faults().containsValue(0L)) {
            System.out.println(result.summary() + limits + ResultRows.of(result.faults(), result.actions()));
        }
        return result;
    }

    private List<String> missingActions(ActionCoverage coverage) {
        return coverage.missing(action -> isUnseen(action) || !settings.restarts && coverage.isBundledRestart(action));
    }

    private List<Fault> missingFaults(Map<String, Long> counts) {
        return settings.requested().stream().filter(fault -> counts.getOrDefault(fault.setting(), 0L) == 0)
                .filter(fault -> !unseen.contains(fault.setting()) && !settings.isOptional(fault)).toList();
    }

    private ActionCoverage newCoverage() {
        return new ActionCoverage(trace -> judge.validate(trace).coverage());
    }

    private boolean isUnseen(String action) {
        if (unseen.contains(action)) {
            return true;
        }
        TraceHeader header = Objects.requireNonNull(validatedHeader);
        return unseen.stream().anyMatch(name -> replayer.actionsNamed(header, name).contains(action));
    }

    /**
     * Makes the run of a schedule, as a failure prints it.
     *
     * @throws AssertionFailedError if it fails
     */
    public void check(String schedule) {
        Reruns.refuseHere();
        Optional<Finding> finding = run(Schedule.parse(schedule));
        if (finding.isPresent()) {
            throw failure(finding.get(), "the given schedule");
        }
    }

    /** Makes the run of a schedule, and returns why it fails, if it does. */
    public Optional<Finding> run(Schedule schedule) {
        Supplier<JudgedRun> once = () -> judged(simulateInDetail(schedule, RandomFaults.none(), Aimed.NONE));
        // A schedule that demands progress lasts until its work is done, however slow the machine is.
        boolean endsByTheClock = schedule.healthy().isEmpty();
        JudgedRun outcome = endsByTheClock ? JudgedRun.unstarved(once) : once.get();
        if (endsByTheClock && outcome.isStarved()) {
            return Optional.of(outcome.starvation("the run"));
        }
        return difference(outcome.run()).or(() -> Optional.ofNullable(outcome.judged().finding()));
    }

    private JudgedRun judged(Run run) {
        return new JudgedRun(run, judge(run));
    }

    /**
     * Makes runs with consecutive seeds until one fails. In virtual time, each is repeated from its schedule, and must give
     * the same trace.
     */
    public Result search(long seed, int runs) {
        return search(seed, runs, 0, newCoverage());
    }

    private Result search(long seed, int runs, int extraRuns, ActionCoverage coverage) {
        if (runs < 1) {
            throw new IllegalArgumentException("Expected at least one run; found " + runs + ".");
        } else if (steered && settings.realTime) {
            throw new IllegalStateException("steered() repeats runs, which realTime() cannot. Remove one of the two calls.");
        }
        settings.refuseContradictions();
        Steering steering = new Steering(schedule -> judge(simulate(schedule)).replay().coverage());
        Tally tally = new Tally();
        long steps = 0;
        int starvedRuns = 0;
        int made = 0;
        ProgressChecks progressChecks = new ProgressChecks();
        Optional<Finding> finding = Optional.empty();
        // The preset's epochs must not cost a check the only run that takes some action. So it makes up for these runs.
        Queue<Long> displaced = new ArrayDeque<>();
        int seeds = 0;
        while (finding.isEmpty()) {
            boolean lacksProgress = settings.progress != null && !progressChecks.anyDemanded();
            boolean lacksARun = made >= runs && (lacksProgress || !missingFaults(tally.faults(settings.requested())).isEmpty());
            boolean makesUp = made >= runs && !displaced.isEmpty() && (lacksARun || steps == 0 || !missingActions(coverage).isEmpty());
            if (made >= runs && !makesUp && !(lacksARun && seeds - extraRuns < runs)) {
                break;
            }
            long seedOfRun = makesUp ? displaced.remove() : seed + seeds++;
            Schedule prefix = steered && !makesUp && made % 2 == 1 ? steering.prefix().orElse(null) : null;
            boolean mayHaveEpochs = prefix == null && !settings.realTime && (made < runs || !settings.epochs.isTypical());
            boolean hasEpochs = mayHaveEpochs && settings.epochs.selects(seedOfRun);
            if (hasEpochs && settings.epochs.isTypical() && extraRuns > 0) {
                displaced.add(seedOfRun);
            }
            JudgedRun outcome = JudgedRun.unstarved(() -> judged(simulate(hasEpochs ? settings.drawEpochs(seedOfRun)
                    : settings.draw(seedOfRun, prefix))));
            Run run = outcome.run();
            Judged judged = outcome.judged();
            made++;
            progressChecks.made(run, hasEpochs);
            if (outcome.isStarved()) {
                starvedRuns++;
                if (starvedRuns > Math.max(runs, made) / 2 || made == runs && steps == 0) {
                    finding = Optional.of(outcome.starvation(starvedRuns + " of " + Words.of(Math.max(runs, made), "run")));
                }
                continue;
            }
            steps += judged.replay().events();
            // Faults may keep a run from taking any step. That fails the search only if no run takes one.
            boolean excused = outcome.isEmpty() && (steps > 0 || made < runs || !displaced.isEmpty());
            Optional<Finding> ofRun = Optional.ofNullable(excused ? null : judged.finding());
            finding = repeatsRuns || ofRun.isPresent() ? difference(run).or(() -> ofRun) : ofRun;
            if (finding.isEmpty() && !excused) {
                validatedHeader = judged.replay().header();
                tally.add(run.tally());
                Coverage taken = coverage.add(run, Objects.requireNonNull(judged.replay().coverage()), steered);
                progressChecks.passed(run, hasEpochs);
                // Epochs cannot be continued with other faults.
                if (!hasEpochs) {
                    steering.add(run.schedule().beforeHealthy(), taken, prefix == null);
                }
            }
        }
        int counted = finding.isPresent() ? made : made - starvedRuns;
        finding = finding.or(() -> progressChecks.finding(counted));
        return new Result(seed, counted, steps, coverage.underFaults(), finding, tally.faults(settings.requested()), tally.actions());
    }

    private Run simulate(FaultSettings.Drawn drawn) {
        if (settings.realTime) {
            return simulateInDetail(drawn.schedule(), drawn.random(), drawn.aimed());
        }
        // A run in virtual time is made again for its details, if it fails.
        return new Simulator<>(setup(), drawn.schedule(), drawn.random(), drawn.aimed(), null).run();
    }

    /**
     * Removes events from a schedule for as long as its run fails for the same reason, in at most 500 runs, and in fewer if
     * they are long stalls. The conditions under which progress is demanded stay as they are. The details say if it was cut
     * short. In real time, it returns the finding as it is.
     */
    public Finding shrink(Finding finding) {
        return shrink(finding, () -> true);
    }

    /**
     * Shrinks a finding as {@link #shrink(Finding)} does, within a budget of the caller.
     *
     * @param mayGoOn is asked before each attempt
     */
    public Finding shrink(Finding finding, BooleanSupplier mayGoOn) {
        if (settings.realTime || finding.reason().equals(Finding.NONDETERMINISTIC) || finding.reason().equals(Finding.UNDECIDED)) {
            return finding;
        }
        Shrinker shrinker = new Shrinker(finding, this::simulate, run -> judge(run).finding(), mayGoOn);
        Finding smallest = shrinker.shrink();
        return shrinker.noted(run(smallest.schedule()).orElse(smallest));
    }

    /**
     * Returns the trace of a finding as {@link #check} keeps it, for a report that draws the messages and faults. It has
     * these if the finding is the last that {@link #run} or {@link #shrink} has returned.
     */
    public String traceForReport(Finding finding) {
        try {
            return FailureReport.traceToKeep(finding, simulationOf(finding));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Setup<M> setup() {
        ProgressOptions options = Objects.requireNonNullElse(settings.progress, ProgressOptions.DEFAULT);
        return new Setup<>(description, nodes, factory, settings.faults, settings.network, options, firstSlot(), settings.restarts,
                settings.realTime, !describedHeader().networks().isEmpty(), messageKinds);
    }

    private Run simulate(Schedule schedule) {
        return new Simulator<>(setup(), schedule, RandomFaults.none(), Aimed.NONE, null).run();
    }

    private Run simulateInDetail(Schedule schedule, RandomFaults random, Aimed aimed) {
        Run run = new Simulator<>(setup(), schedule, random, aimed, new RunDetails()).run();
        detailed = run;
        return run;
    }

    private Judged judge(Run run) {
        return judge.judge(run, !settings.realTime);
    }

    private Optional<Finding> difference(Run run) {
        if (settings.realTime) {
            return Optional.empty();
        }
        String again = simulate(run.schedule()).trace();
        if (again.equals(run.trace())) {
            return Optional.empty();
        }
        String[] first = (run.trace() + "(the end)").split("\n");
        String[] second = (again + "(the end)").split("\n");
        int line = Arrays.mismatch(first, second);
        return Optional.of(new Finding(Finding.NONDETERMINISTIC, run.schedule(), "  line      " + (line + 1)
                + "\n  first     " + first[line] + "\n  second    " + second[line]
                + "\n  fix       look for threads, the system clock, unseeded generators, static state and identity hash codes."
                + "\n            If your code must keep its threads or its clock, call realTime() on the test",
                run.trace(), run.thrown()));
    }

    /** Many protocols are not designed for a node that sends but does not hear, so a stall says if it depends on one. */
    private String noteOnDeafNodes(Finding finding) {
        if (!finding.reason().equals(Finding.NO_PROGRESS)) {
            return "";
        }
        Schedule stalled = finding.schedule();
        long healthyFrom = stalled.healthy().orElseThrow().time();
        List<Event> events = ProgressOptions.silenced(stalled.events(), healthyFrom);
        if (stalled.events().containsAll(events)) {
            return "";
        }
        String evidence = "a deaf node still sends in this run";
        if (!settings.realTime) {
            Run silent = simulate(new Schedule(stalled.seed(), stalled.end(), events));
            if (silent.stall() != null || silent.thrown() != null) {
                return "";
            }
            evidence = "this run makes progress if deaf nodes are also mute";
        }
        return "\n  note      " + evidence + ". If your protocol is not meant to cope with a node"
                + "\n            that sends but does not hear, use progress(ProgressOptions.DEFAULT.silentOutsiders())";
    }

    private AssertionFailedError failure(Finding finding, String origin) {
        boolean blamesTheMachine = List.of(RunJudge.TOO_BUSY, RunJudge.STARVED).contains(finding.reason());
        // A finding has no component for the rule. A stalled run breaks none, and is long.
        boolean hasNoRule = blamesTheMachine || List.of(Finding.UNDECIDED, Finding.NO_PROGRESS).contains(finding.reason());
        String rule = hasNoRule ? "" : judge.validate(finding.trace()).rule();
        AssertionFailedError failure =
                new FailureReport(finding, simulationOf(finding)).failure(rule, noteOnDeafNodes(finding), origin, !settings.realTime);
        if (!blamesTheMachine) {
            Reruns.failedHere(failure);
        }
        return failure;
    }

    /** Returns the messages, times and faults of a finding's run; null if that has not collected them. */
    private @Nullable ObjectNode simulationOf(Finding finding) {
        Run run = detailed;
        if (run == null || run.details() == null || !run.trace().equals(finding.trace())) {
            return null;
        }
        return run.details().json(nodes, run.schedule(), run.times(), run.end(), settings.restarts);
    }

    /** Releases the specification. */
    @Override
    public void close() {
        replayer.close();
    }
}
