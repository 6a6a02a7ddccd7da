package dev.synod.junit.simulation;

import dev.synod.junit.simulation.RunDetails.Fate;
import dev.synod.junit.simulation.Schedule.Event;
import dev.synod.junit.simulation.Schedule.Kind;
import dev.synod.runtime.system.Chance;
import dev.synod.trace.SimulatedTracing;
import dev.synod.trace.Tracer;
import dev.synod.trace.TracerWatch;
import dev.synod.trace.Value;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One run: the nodes, the network between them, and the agenda of what happens next.
 *
 * <p>In virtual time it takes one task after another. In real time it takes each when it is due, and the nodes' threads
 * call it meanwhile. Its monitor guards all of its state, and no code of a node runs in real time while that is held.
 *
 * @param <M> the messages
 */
@NullMarked
final class Simulator<M> implements Environment<M> {
    private static final long MAX_TASKS = 10_000_000;
    /** The milliseconds for a node to answer a request by itself, through a few tasks of its executor. */
    private static final long LOCAL_ANSWER = 10;
    private static final long LOCAL_ANSWER_IN_REAL_TIME = 100;
    /** The clock waits so long for the nodes' first start, which loads classes. A start may also wait for a peer. */
    private static final long LONGEST_BOOT = 5_000;

    private final Setup<M> setup;
    private final Schedule given;
    private final RandomFaults random;
    private final @Nullable LeaderIsolation isolation;
    private final @Nullable LeaderChase chase;
    private final LeaderChase.Faults ofChase = new ChaseFaults();
    private final @Nullable EpochLimits limitsOfEpochs;
    /** Null if the run has no epochs. */
    private final @Nullable EpochRun<M> inEpochs;
    private final @Nullable RunDetails details;
    private final Agenda agenda = new Agenda();
    private final RealClock realClock = new RealClock();
    private final Map<String, NodeHost<M>> nodes = new LinkedHashMap<>();
    private final List<Event> happened = new ArrayList<>();
    private final Tally tally = new Tally();
    private final LinkFaults links;
    private final StepHistory history = new StepHistory();
    /** Null if the schedule demands no progress. */
    private final @Nullable HealthyPhase phase;
    private final long latest;
    private final SendFaults sendFaults;
    private final Deliveries deliveries;
    private final EventTimes times;
    private final List<String> notes = new ArrayList<>();
    private final ByteArrayOutputStream trace = new ByteArrayOutputStream();
    private final Tracer tracer;
    private final StepLog<M> steps;
    private volatile @Nullable Throwable failure;
    private long end;
    private long now;
    private long lostUnderFaults;
    private int requests;

    /** The faults that a run draws from what its nodes do. It has epochs only without the others. */
    record Aimed(@Nullable LeaderIsolation isolation, @Nullable LeaderChase chase, @Nullable EpochLimits epochs) {
        static final Aimed NONE = new Aimed(null, null, null);
    }

    Simulator(Setup<M> setup, Schedule given, RandomFaults random, Aimed aimed, @Nullable RunDetails details) {
        for (Event event : given.events()) {
            if (!setup.nodes().containsAll(event.names())) {
                throw new IllegalArgumentException(
                        "The schedule has " + event + ", but the nodes are " + setup.nodes() + ".");
            }
        }
        if (setup.realTime() && given.hasEpochs()) {
            throw new IllegalArgumentException("The schedule has epochs, which need virtual time. Remove realTime().");
        }
        this.setup = setup;
        this.given = given;
        this.end = given.end();
        this.random = random;
        this.isolation = aimed.isolation();
        this.chase = aimed.chase();
        this.limitsOfEpochs = aimed.epochs();
        this.details = details;
        Event healthy = given.healthy().orElse(null);
        this.phase = healthy == null ? null : new HealthyPhase(setup, given, healthy, () -> askOutsiders(healthy));
        this.latest = healthy == null ? given.end() : Math.max(given.end(), healthy.time() + healthy.duration());
        this.links = new LinkFaults(given, setup.realTime());
        this.sendFaults = new SendFaults(random, happened, tally, setup.realTime());
        this.deliveries = new Deliveries(setup.network(), setup.nodes());
        this.times = new EventTimes(this::now, details);
        this.tracer = TracerWatch.unwatched(() -> setup.trace().to(trace), times);
        this.steps = new StepLog<>(tracer, setup.logsMessages(), this::logged, details == null ? null : details.sites());
        boolean tasksWait = limitsOfEpochs == null ? given.hasLateTimers() : limitsOfEpochs.lateTimers();
        this.inEpochs = limitsOfEpochs == null && !given.hasEpochs() ? null : new EpochRun<>(setup, new EpochNodes(), agenda,
                sendFaults, happened, new Epochs(agenda, tasksWait, healthy == null ? Long.MAX_VALUE : healthy.time()));
    }

    Run run() {
        Throwable thrown = null;
        try (tracer) {
            if (setup.realTime()) {
                runInRealTime();
            } else {
                runInVirtualTime();
            }
        } catch (OutOfMemoryError e) {
            // No schedule repeats this.
            throw e;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("The test was interrupted.", e);
        } catch (Exception | Error e) {
            thrown = e;
        }
        return result(thrown);
    }

    private synchronized Run result(@Nullable Throwable thrown) {
        List<Event> events = happened.stream().map(sendFaults::shortened).toList();
        Throwable reason = failure != null ? failure : thrown;
        Schedule schedule = new Schedule(given.seed(), thrown == null || setup.realTime() ? given.end() : now, events);
        Run.Stall stall = phase == null || reason != null ? null : phase.stall(history, requests);
        if (phase != null && reason == null && phase.isExcused()) {
            tally.excuse();
        }
        return new Run(schedule, trace.toString(StandardCharsets.UTF_8), times.all(), reason, stall, history,
                notes, agenda.added(), now, details, lostUnderFaults * 2 > given.end(), tally);
    }

    private void runInVirtualTime() throws InterruptedException {
        stopIfInterrupted();
        setup.nodes().forEach(name -> nodes.put(name, new VirtualHost<>(this, name, seedOf(name))));
        try {
            boot();
            while (agenda.nextTime() != Long.MAX_VALUE && goesOnAt(agenda.nextTime()) && failure == null) {
                Agenda.Task task = agenda.remove();
                now = task.time();
                task.work().run();
                if (inEpochs != null && agenda.nextTime() > now) {
                    inEpochs.passed(now);
                }
                stopIfInterrupted();
            }
        } finally {
            stopNodes();
        }
    }

    /** Nothing waits in virtual time, so nothing else would notice a test's time-out. */
    private static void stopIfInterrupted() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    private void runInRealTime() throws InterruptedException {
        List<RealTimeHost<M>> hosts = setup.nodes().stream()
                .map(name -> new RealTimeHost<>(this, this, name, seedOf(name))).toList();
        try {
            pace(hosts);
        } finally {
            stopNodes();
            close(hosts);
        }
        hosts.forEach(host -> notes.addAll(host.notes()));
    }

    private void close(List<RealTimeHost<M>> hosts) throws InterruptedException {
        try {
            for (RealTimeHost<M> host : hosts) {
                host.close();
            }
        } finally {
            hosts.forEach(RealTimeHost::detach);
        }
    }

    /** Takes each task when it is due. Waiting releases the monitor for the nodes' threads. */
    private synchronized void pace(List<RealTimeHost<M>> hosts) throws InterruptedException {
        hosts.forEach(host -> nodes.put(host.name(), host));
        boot();
        long bootDeadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(LONGEST_BOOT);
        while (!hosts.stream().allMatch(RealTimeHost::isBooted) && bootDeadline - System.nanoTime() > 0) {
            wait(1);
        }
        realClock.start();
        while (failure == null) {
            // A pause that begins under faults counts, also if it ends after them.
            boolean wasUnderFaults = realClock.lastTick() < given.end();
            realClock.tick();
            if (wasUnderFaults) {
                lostUnderFaults = realClock.lost();
            }
            if (agenda.nextTime() <= now()) {
                agenda.remove().work().run();
            } else if (goesOnAt(now) || waitsAgain()) {
                wait(1);
            } else {
                return;
            }
        }
    }

    /** Time that a busy machine has taken must not count against the nodes. */
    private boolean waitsAgain() {
        if (phase == null || !phase.deservesAnotherWait(realClock.lost())) {
            return false;
        }
        phase.waitFrom(now, realClock.lost()).forEach(event -> planHealthy(phase, event));
        return true;
    }

    private void planHealthy(HealthyPhase healthy, Event event) {
        at(event.time(), () -> {
            for (int left = healthy.repetitions(event); left > 0; left--) {
                perform(event);
            }
        });
    }

    private long seedOf(String node) {
        return new Chance(given.seed()).split(node).below(Integer.MAX_VALUE);
    }

    private void boot() {
        // A node may send when it starts. The other events come after the tasks that it schedules then.
        given.events().stream().filter(SendFaults::awaitsSend).forEach(sendFaults::plan);
        nodes.values().forEach(node -> node.boot(setup.factory()));
        agenda.booted();
        List<Event> events = new ArrayList<>(given.events());
        events.removeIf(SendFaults::awaitsSend);
        events.forEach(event -> agenda.addEvent(event.time(), () -> {
            countGiven(event);
            happen(event);
        }));
        if (inEpochs != null && limitsOfEpochs != null) {
            inEpochs.drawWith(new EpochSearch(setup.nodes(), limitsOfEpochs, random.chance().split("(terms)"), inEpochs, tally));
            return;
        }
        Set<Event> stops = new HashSet<>();
        random.ofNodes(setup.nodes(), mayStop(), stops::add).forEach(event -> agenda.addEvent(event.time(), () -> {
            if (event.kind() == Kind.REQUEST) {
                happen(event);
            } else if (!isIsolating()) {
                Fault crash = stops.contains(event) ? Fault.STOP : Fault.CRASH;
                tally.count(event.kind() == Kind.PARTITION ? Fault.PARTITION : crash);
                happen(event);
            }
        }));
    }

    /** Counts the faults that a search draws before the run. What a continued run repeats has been counted. */
    private void countGiven(Event event) {
        if (event.time() < random.start() || !isUnderFaults(event.time())) {
            return;
        }
        if (event.kind() == Kind.CRASH) {
            tally.count(Fault.FLAPPING);
        } else if (event.kind() == Kind.CUT || event.kind() == Kind.HOLD) {
            tally.count(Fault.ONE_WAY);
        }
    }

    private boolean isUnderFaults(long time) {
        return phase == null || time < phase.start();
    }

    private synchronized void stopNodes() {
        nodes.values().stream().filter(NodeHost::isUp).forEach(NodeHost::stop);
    }

    private boolean goesOnAt(long time) {
        return time <= end || (phase != null && phase.waitsAt(time));
    }

    /** Once the quorum has moved on, a deposed leader outside it may answer a read from its old state. */
    private void askOutsiders(Event healthy) {
        end = Math.max(end, Math.min(now + (setup.realTime() ? LOCAL_ANSWER_IN_REAL_TIME : LOCAL_ANSWER), latest));
        setup.nodes().stream().filter(name -> !healthy.names().contains(name))
                .forEach(name -> at(now + 1, () -> perform(new Event(Kind.REQUEST, List.of(name), now, 0))));
    }

    /** A node that stops for ever must be one that stays down after the faults. */
    private List<String> mayStop() {
        if (phase == null) {
            return setup.nodes();
        }
        return given.events().stream().filter(event -> event.kind() == Kind.CRASH && event.time() == phase.start())
                .map(event -> event.names().get(0)).toList();
    }

    private void at(long time, Runnable work) {
        // After a failure no task runs, and the nodes must still be able to stop.
        if (agenda.added() >= MAX_TASKS && failure == null) {
            throw misused("The run has more than " + MAX_TASKS
                    + " tasks. Shorten it, or look for messages that multiply.");
        }
        agenda.add(time, work);
    }

    private void plan(Event event) {
        agenda.addEvent(event.time(), () -> happen(event));
    }

    private void planAimed(LeaderIsolation aimed, List<Event> events) {
        events.forEach(event -> agenda.addEvent(event.time(), () -> {
            if (event.kind() == Kind.PARTITION) {
                tally.count(Fault.ISOLATION);
            }
            if (aimed.stillNeeds(event)) {
                happen(event);
            }
        }));
    }

    /** Records the faults of a chase so that they have the same places in the agenda when the run is repeated. */
    private final class ChaseFaults implements LeaderChase.Faults {
        private Agenda.@Nullable Place ofHealing;

        @Override
        public void plan(Event event) {
            Simulator.this.plan(event);
        }

        @Override
        public void split(Event partition) {
            agenda.addEvent(partition.time(), () -> {
                // Without executions the partition hardly moves, and is no chase.
                if (Objects.requireNonNull(chase).sawAnExecution()) {
                    tally.count(Fault.CHASE);
                }
                happen(partition);
                ofHealing = agenda.reserve();
            });
        }

        @Override
        public void heal(Event partition, long time) {
            happened.set(happened.lastIndexOf(partition),
                    new Event(Kind.PARTITION, partition.nodes(), partition.time(), time - partition.time()));
            Objects.requireNonNull(ofHealing).add(time, () -> links.heal(partition));
        }
    }

    /** What a run of epochs uses of this one. */
    private final class EpochNodes implements EpochRun.Nodes<M> {
        @Override
        public long now() {
            return now;
        }

        @Override
        public void happen(Event event) {
            Simulator.this.happen(event);
        }

        @Override
        public Runnable inOrder(String from, String to, Runnable delivery) {
            return deliveries.send(from, to, delivery);
        }

        @Override
        public RunDetails.@Nullable Copy copy(List<String> link, M message, boolean isDuplicate) {
            return Simulator.this.copy(link, message, isDuplicate);
        }

        @Override
        public void deliver(String from, String to, M message, RunDetails.@Nullable Copy copy) {
            Simulator.this.deliver(from, to, message, copy);
        }
    }

    private void happen(Event event) {
        happened.add(event);
        perform(event);
    }

    private boolean isIsolating() {
        return isolation != null && isolation.isUnderWay(now);
    }

    private NodeHost<M> host(String name) {
        return Objects.requireNonNull(nodes.get(name));
    }

    private void perform(Event event) {
        NodeHost<M> node = host(event.nodes().get(0));
        if (event.kind() == Kind.HEALTHY) {
            HealthyPhase healthy = Objects.requireNonNull(phase);
            healthy.begin(now, requests, realClock.lost()).forEach(next -> planHealthy(healthy, next));
            if (inEpochs != null) {
                inEpochs.epochs().resume(now);
            }
        } else if (inEpochs != null && event.isEpoch()) {
            inEpochs.epochs().begin(event);
        } else if (event.kind() == Kind.PARTITION) {
            links.split(event);
            at(links.endOf(event), () -> links.heal(event));
        } else if (event.kind() == Kind.CRASH) {
            node.crash(links.endOf(event));
        } else if (event.kind() == Kind.REQUEST && node.isUp()) {
            int number = ++requests;
            stirred(node.name());
            node.handle(adapter -> adapter.request(number));
        }
    }

    private void stirred(String node) {
        if (inEpochs != null) {
            inEpochs.stirred(node);
        }
    }

    private void transmit(String from, String to, M message, long departure) {
        List<String> link = List.of(from, to);
        Chance chance = new Chance(given.seed()).split("[" + from + ", " + to + "]@" + now);
        long planned = setup.draws().delay(chance);
        long usualDelay = phase == null || now < phase.start() ? planned : phase.delay(from, to, planned, chance);
        boolean hurries = isIsolating() && !from.equals(to) && links.connects(from, to);
        List<Event> faults = hurries ? sendFaults.hurried(link, now) : sendFaults.ofMessage(link, now, usualDelay);
        RunDetails.Copy original = copy(link, message, false);
        if (SendFaults.first(Kind.LOSE, faults) == null) {
            Event delayed = SendFaults.first(Kind.DELAY, faults);
            long delay = delayed == null ? usualDelay : delayed.duration();
            Runnable delivery = chase == null || from.equals(to) ? () -> deliver(from, to, message, original)
                    : chasedDelivery(chase, from, to, message, departure);
            at(departure + Math.max(1, delay), deliveries.send(from, to, delivery));
        } else if (original != null) {
            original.ends(Fate.LOST);
        }
        for (Event fault : faults) {
            if (fault.kind() == Kind.DUPLICATE) {
                RunDetails.Copy duplicate = copy(link, message, true);
                at(departure + Math.max(1, fault.duration()), () -> deliver(from, to, message, duplicate));
            }
        }
    }

    /** Returns the delivery of a message that has just been sent, which lets a chase duplicate it later. */
    private Runnable chasedDelivery(LeaderChase aimed, String from, String to, M message, long departure) {
        List<String> link = List.of(from, to);
        long sent = now;
        int number = sendFaults.count(link, sent);
        Agenda.Place place = agenda.reserve();
        Runnable duplicate = () -> {
            happened.add(new Event(Kind.DUPLICATE, link, sent, now + 1 - departure).forSend(number));
            place.add(now + 1, () -> deliver(from, to, message, null));
        };
        return () -> {
            if (links.connects(from, to) && host(to).isUp()) {
                aimed.received(from, to, now, duplicate);
            }
            deliver(from, to, message, null);
        };
    }

    private RunDetails.@Nullable Copy copy(List<String> link, M message, boolean isDuplicate) {
        return details == null ? null : details.sent(link.get(0), link.get(1), message, now, sendFaults.count(link, now), isDuplicate);
    }

    private void deliver(String from, String to, M message, RunDetails.@Nullable Copy copy) {
        Fate fate = Fate.DELIVERED;
        if (!links.connects(from, to)) {
            fate = Fate.CUT;
        } else if (!host(to).isUp()) {
            fate = Fate.DOWN;
        }
        if (copy != null) {
            copy.arrives(fate, now);
        }
        if (fate == Fate.DELIVERED) {
            host(to).handle(adapter -> adapter.receive(from, message));
        }
    }

    // -- what the hosts call -----------------------------------------------------------------------------------------

    @Override
    public List<String> nodes() {
        return setup.nodes();
    }

    @Override
    public synchronized long now() {
        if (setup.realTime()) {
            now = realClock.now();
        }
        return now;
    }

    @Override
    public synchronized void after(String node, long delay, Runnable task) {
        // In virtual time, any delay beyond the end of the run is as good as another. In real time that end can move.
        long longest = setup.realTime() ? Integer.MAX_VALUE : latest + 1;
        at(now() + Math.max(1, Math.min(delay, longest)), inEpochs == null ? task : inEpochs.whenDue(node, delay, task));
    }

    @Override
    public synchronized OptionalLong send(String from, String to, M message, boolean mayCrash) {
        if (!nodes.containsKey(to)) {
            throw misused(from + " sends to " + to + ", but the nodes are " + setup.nodes() + ".");
        }
        history.sent(from, now(), to, message);
        steps.sent(from, to, message);
        OptionalLong departure = links.departure(from, to, now);
        if (departure.isPresent() && inEpochs != null && inEpochs.epochs().governs(now)) {
            inEpochs.transmit(from, to, message, departure.getAsLong());
        } else if (departure.isPresent()) {
            transmit(from, to, message, departure.getAsLong());
        } else if (details != null) {
            details.sent(from, to, message, now, 0, false).ends(Fate.CUT);
        }
        if (chase != null && !from.equals(to)) {
            chase.sent(from, to, now, ofChase);
        }
        Event crash = mayCrash ? sendFaults.crashAfter(from, now, isIsolating()).orElse(null) : null;
        if (crash == null) {
            return OptionalLong.empty();
        }
        steps.interrupted(from);
        return OptionalLong.of(links.endOf(crash));
    }

    @Override
    public void dropped(String from) {
        steps.interrupted(from);
    }

    @Override
    public void inHandler(String node, Runnable handler) {
        steps.inHandler(node, handler);
    }

    @Override
    public synchronized void restartAt(long time, String node) {
        if (setup.restarts()) {
            at(time, () -> {
                if (host(node).recover()) {
                    history.restarted(node, now);
                    stirred(node);
                    host(node).restart();
                }
            });
        }
    }

    @Override
    public Tracer.Step step(String node, String action) {
        return steps.step(node, action);
    }

    @Override
    public Tracer tracer(Host<M> node, BooleanSupplier isUp) {
        return steps.tracer(node, isUp);
    }

    private synchronized void logged(String node, String action, Map<String, Value> arguments, Tracer.Step logged) {
        StepHistory.Step step = new StepHistory.Step(node, now(), action, arguments);
        history.logged(step);
        if (isUnderFaults(step.time()) && !action.equals(StepLog.RETRANSMISSION)) {
            tally.countStep(action);
        }
        if (phase != null) {
            phase.noteMembers(variable -> SimulatedTracing.valueOf(logged, variable));
            phase.logged(step);
        }
        if (isolation != null) {
            planAimed(isolation, isolation.logged(step, requests));
        }
        if (inEpochs != null) {
            inEpochs.logged(step);
        }
        Object execution = chase == null && limitsOfEpochs == null ? null : step.execution();
        if (execution != null) {
            aimAtExecution(node, execution, step.time());
        }
    }

    private void aimAtExecution(String node, Object command, long time) {
        if (chase != null) {
            chase.executed(node, command, time, ofChase);
        }
        if (inEpochs != null) {
            inEpochs.executed(command);
        }
    }

    @Override
    public Tracer.Step ignoredStep() {
        return tracer.ignoredStep();
    }

    @Override
    public synchronized void executed(String node, int request) {
        long time = now();
        if (phase != null) {
            phase.executed(node, request);
        }
        if (isolation != null) {
            planAimed(isolation, isolation.executed(node, time, request, requests));
        }
        aimAtExecution(node, request, time);
    }

    @Override
    public synchronized void fail(Throwable thrown) {
        if (failure == null) {
            failure = thrown;
        }
    }
}
