package dev.synod.junit.simulation;

import dev.synod.junit.simulation.Schedule.Event;
import dev.synod.junit.simulation.Schedule.Kind;
import dev.synod.runtime.simulation.FaultDraws;
import dev.synod.runtime.system.Chance;
import dev.synod.runtime.system.NetworkKind;
import dev.synod.trace.Tracer;
import dev.synod.trace.TracerWatch;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One run: a queue of tasks in virtual time. */
@NullMarked
final class Simulator<M> {
    private static final Instant EPOCH = Instant.parse("2000-01-01T00:00:00Z");
    private static final long MAX_TASKS = 10_000_000;
    /** The milliseconds for a node to answer a request by itself, through a few tasks of its executor. */
    private static final long LOCAL_ANSWER = 10;

    /** The system under test, and what the network guarantees. */
    record Setup<M>(Tracer.Description trace, List<String> nodes, Function<Host<M>, ? extends SimulatedNode<M>> factory,
            FaultDraws draws, NetworkKind network, ProgressOptions progress) {
    }

    /**
     * A finished run.
     *
     * @param schedule repeats it without drawing anything
     * @param times    the time of each step of the trace
     * @param thrown   what ended it early
     * @param stall    the diagnostic, if it had to make progress and did not
     */
    record Run(Schedule schedule, String trace, List<Long> times, @Nullable Throwable thrown, @Nullable String stall) {
        /** Returns the schedule up to a step, counted from 0; all of it if there is no such step. */
        Schedule upToStep(long step) {
            long end = step < times.size() ? times.get((int) step) : schedule.end();
            return new Schedule(schedule.seed(), end, schedule.events());
        }
    }

    private record Task(long time, long number, Runnable work) {
    }

    /** Ends the task of a node that crashes. It is an error, so that the usual handlers of exceptions let it pass. */
    private static final class Crash extends Error {
        private static final long serialVersionUID = 1;

        Crash() {
            super("the simulator crashes this node", null, false, false);
        }
    }

    private final Setup<M> setup;
    private final Schedule given;
    private final RandomFaults random;
    private final Thread thread = Thread.currentThread();
    private final PriorityQueue<Task> queue = new PriorityQueue<>(Comparator.comparingLong(Task::time).thenComparingLong(Task::number));
    private final Map<String, Node> nodes = new LinkedHashMap<>();
    private final List<Event> happened = new ArrayList<>();
    private final List<Event> partitions = new ArrayList<>();
    private final List<Event> oneWay;
    /** Null if the schedule demands no progress. */
    private final @Nullable HealthyPhase phase;
    private final long healthyFrom;
    private final long latest;
    private final SendFaults sendFaults;
    private final Deliveries deliveries;
    private final List<Long> times = new ArrayList<>();
    private final ByteArrayOutputStream trace = new ByteArrayOutputStream();
    private final Tracer tracer;
    private volatile @Nullable RuntimeException misuse;
    private long end;
    private long now;
    private long tasks;
    private int requests;

    Simulator(Setup<M> setup, Schedule given, RandomFaults random) {
        for (Event event : given.events()) {
            if (!setup.nodes().containsAll(event.names())) {
                throw new IllegalArgumentException("The schedule has " + event + ", but the nodes are " + setup.nodes() + ".");
            }
        }
        this.setup = setup;
        this.given = given;
        this.end = given.end();
        this.random = random;
        Event healthy = given.healthy().orElse(null);
        this.phase = healthy == null ? null : new HealthyPhase(healthy, setup.progress(), () -> askOutsiders(healthy));
        this.healthyFrom = healthy == null ? Long.MAX_VALUE : healthy.time();
        this.latest = healthy == null ? given.end() : Math.max(given.end(), healthy.time() + healthy.duration());
        this.oneWay = given.events().stream().filter(event -> event.lasting() != null).toList();
        this.sendFaults = new SendFaults(random, happened);
        this.deliveries = new Deliveries(setup.network(), setup.nodes().size());
        this.tracer = TracerWatch.unwatched(() -> setup.trace().to(trace));
    }

    Run run() {
        Throwable thrown = null;
        try (tracer) {
            setup.nodes().forEach(name -> nodes.put(name, new Node(name)));
            // A node may send when it starts. The other events come after the tasks that it schedules then.
            given.events().stream().filter(SendFaults::awaitsSend).forEach(sendFaults::plan);
            nodes.values().forEach(Node::boot);
            List<Event> events = new ArrayList<>(given.events());
            events.removeIf(SendFaults::awaitsSend);
            events.addAll(random.ofNodes(setup.nodes(), mayStop()));
            events.forEach(this::plan);
            while (!queue.isEmpty() && goesOnAt(queue.element().time()) && misuse == null) {
                Task task = queue.remove();
                now = task.time();
                task.work().run();
            }
        } catch (OutOfMemoryError e) {
            // No schedule repeats this.
            throw e;
        } catch (Exception | Error e) {
            thrown = e;
        }
        List<Event> events = happened.stream().map(sendFaults::shortened).toList();
        Throwable failure = misuse != null ? misuse : thrown;
        return new Run(new Schedule(given.seed(), thrown == null ? given.end() : now, events), trace.toString(StandardCharsets.UTF_8),
                times, failure, phase == null || failure != null ? null : phase.stall(setup.nodes(), given, requests));
    }

    private boolean goesOnAt(long time) {
        return time <= end || (phase != null && phase.waitsAt(time));
    }

    /** Once the quorum has moved on, a deposed leader outside it may answer a read from its old state. So each outsider gets a request. */
    private void askOutsiders(Event healthy) {
        end = Math.max(end, Math.min(now + LOCAL_ANSWER, latest));
        setup.nodes().stream().filter(name -> !healthy.names().contains(name))
                .forEach(name -> at(now + 1, () -> perform(new Event(Kind.REQUEST, List.of(name), now, 0))));
    }

    /** A node that stops for ever must be one that stays down after the faults. */
    private List<String> mayStop() {
        return phase == null ? setup.nodes() : given.events().stream()
                .filter(event -> event.kind() == Kind.CRASH && event.time() == healthyFrom).map(event -> event.names().get(0)).toList();
    }

    /** Returns when a fault ends. The healthy phase ends all that began before it. */
    private long endOf(Event fault) {
        long planned = fault.time() + fault.duration();
        return fault.time() < healthyFrom ? Math.min(planned, healthyFrom) : planned;
    }

    private void at(long time, Runnable work) {
        if (++tasks > MAX_TASKS) {
            throw misused("The run has more than " + MAX_TASKS + " tasks. Shorten it, or look for messages that multiply.");
        }
        queue.add(new Task(time, tasks, work));
    }

    /** Remembers the exception, because libraries often swallow those of their transport. */
    private RuntimeException misused(String message) {
        RuntimeException exception = new IllegalStateException(message);
        misuse = exception;
        return exception;
    }

    private void plan(Event event) {
        at(event.time(), () -> {
            happened.add(event);
            perform(event);
        });
    }

    private void perform(Event event) {
        Node node = Objects.requireNonNull(nodes.get(event.nodes().get(0)));
        if (event.lasting() == LastingEvent.HEALTHY) {
            Objects.requireNonNull(phase).begin(requests, new Chance(given.seed()).split("(requests)"))
                    .forEach(request -> at(request.time(), () -> perform(request)));
        } else if (event.kind() == Kind.PARTITION && event.lasting() == null) {
            partitions.add(event);
            at(endOf(event), () -> partitions.remove(event));
        } else if (event.kind() == Kind.CRASH) {
            node.crash(endOf(event));
        } else if (event.kind() == Kind.REQUEST && node.outages == 0) {
            node.handle(() -> node.adapter().request(++requests));
        }
    }

    /** Returns when a message that is sent now leaves; empty if its direction is cut. */
    private OptionalLong departure(String from, String to) {
        long time = now;
        for (Event fault : oneWay) {
            if (fault.time() <= now && now < endOf(fault) && Objects.requireNonNull(fault.lasting()).affects(fault.names(), from, to)) {
                if (fault.lasting() != LastingEvent.HOLD) {
                    return OptionalLong.empty();
                }
                time = Math.max(time, endOf(fault));
            }
        }
        return OptionalLong.of(time);
    }

    private void transmit(Node from, Node to, M message, long departure) {
        List<String> link = List.of(from.name, to.name);
        Chance chance = new Chance(given.seed()).split(link + "@" + now);
        long planned = setup.draws().delay(chance);
        long usualDelay = now < healthyFrom ? planned : setup.progress().delay(planned, chance);
        List<Event> faults = sendFaults.ofMessage(link, now, usualDelay);
        Runnable delivery = () -> {
            if (to.outages == 0 && partitions.stream().allMatch(cut -> cut.nodes().contains(from.name) == cut.nodes().contains(to.name))) {
                to.handle(() -> to.adapter().receive(from.name, message));
            }
        };
        if (faults.stream().noneMatch(fault -> fault.kind() == Kind.LOSE)) {
            long delay = faults.stream().filter(fault -> fault.kind() == Kind.DELAY).map(Event::duration).findFirst().orElse(usualDelay);
            at(departure + Math.max(1, delay), deliveries.send(setup.nodes().indexOf(from.name), setup.nodes().indexOf(to.name), delivery));
        }
        faults.stream().filter(fault -> fault.kind() == Kind.DUPLICATE)
                .forEach(fault -> at(departure + Math.max(1, fault.duration()), delivery));
    }

    private final class Node implements Host<M> {
        private final String name;
        private final Random generator;
        private @Nullable SimulatedNode<M> adapter;
        private int crashes;
        private int outages;
        private boolean handling;
        /** Whether it has crashed in the current handler. Code that catches the crash goes on, but reaches nobody. */
        private boolean halted;

        Node(String name) {
            this.name = name;
            this.generator = new Random(new Chance(given.seed()).split(name).below(Integer.MAX_VALUE));
        }

        SimulatedNode<M> adapter() {
            return Objects.requireNonNull(adapter);
        }

        void boot() {
            adapter = setup.factory().apply(this);
            handle(adapter()::start);
        }

        /** Runs the node's code, up to a crash. Whatever the code makes of that crash is no failure. */
        void handle(Runnable code) {
            handling = true;
            try {
                code.run();
            } catch (Exception | Error e) {
                if (!halted || e instanceof VirtualMachineError) {
                    throw e;
                }
            } finally {
                handling = false;
                halted = false;
            }
        }

        void crash(long until) {
            crashes++;
            outages++;
            at(until, this::recover);
        }

        void recover() {
            if (--outages == 0) {
                handle(adapter()::start);
            }
        }

        private void requireOwnThread() {
            if (!Thread.currentThread().equals(thread)) {
                throw misused("The thread " + Thread.currentThread().getName() + " uses the host of " + name
                        + ", so the run is not deterministic. Let the code run its tasks through Host.execute and Host.schedule.");
            }
        }

        @Override
        public String name() {
            return name;
        }

        @Override
        public List<String> nodes() {
            return setup.nodes();
        }

        @Override
        public void send(String to, M message) {
            requireOwnThread();
            Node receiver = nodes.get(to);
            if (receiver == null) {
                throw misused(name + " sends to " + to + ", but the nodes are " + setup.nodes() + ".");
            }
            if (halted) {
                throw new Crash();
            }
            if (phase != null) {
                phase.sent(name, now, to, message);
            }
            departure(name, to).ifPresent(time -> transmit(this, receiver, message, time));
            // Only a handler can be interrupted, and not the adapter's constructor.
            Event crash = handling ? sendFaults.crashAfter(name, now).orElse(null) : null;
            if (crash != null) {
                crash(endOf(crash));
                halted = true;
                throw new Crash();
            }
        }

        @Override
        public void schedule(Runnable task, long delay, TimeUnit unit) {
            requireOwnThread();
            if (halted) {
                return;
            }
            int incarnation = crashes;
            at(now + Math.max(1, Math.min(unit.toMillis(delay), latest + 1)), () -> {
                if (incarnation == crashes) {
                    handle(task);
                }
            });
        }

        @Override
        public Clock clock() {
            InstantSource virtual = () -> EPOCH.plusMillis(now);
            return virtual.withZone(ZoneOffset.UTC);
        }

        @Override
        public Random random() {
            return generator;
        }

        @Override
        public Tracer.Step step(String action) {
            requireOwnThread();
            times.add(now);
            Tracer.Step step = tracer.step(action).at(name);
            return phase == null ? step : step.whenLogged(arguments -> phase.logged(name, now, action, arguments));
        }

        @Override
        public void executed(int request) {
            requireOwnThread();
            if (phase != null) {
                phase.executed(name, request);
            }
        }
    }
}
