package dev.synod.cluster;

import dev.synod.cluster.ledger.Ledger;
import dev.synod.cluster.ledger.LedgerException;
import dev.synod.cluster.ledger.Peers;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.Machine;
import dev.synod.runtime.MachineAction.Transition;
import dev.synod.runtime.MachineTurn;
import dev.synod.runtime.Policy;
import dev.synod.runtime.Traitors;
import dev.synod.runtime.Treason;
import dev.synod.runtime.Turn;
import dev.synod.runtime.network.Letter;
import dev.synod.runtime.network.Network;
import dev.synod.runtime.synchronizer.Seal;
import dev.synod.runtime.synchronizer.SynchronizedRounds;
import dev.synod.runtime.system.Chance;
import dev.synod.runtime.trace.StepEvent;
import dev.synod.runtime.trace.TraceSink;
import dev.synod.runtime.trace.ValueDecoder;
import dev.synod.runtime.trace.ValueEncoder;
import dev.synod.runtime.trace.VectorClock;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.RecordShape;
import dev.synod.trace.Printable;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.Value;
import dev.synod.trace.ValueJson;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node of a cluster: its machine, driven by its policy, by timers and by what arrives, with a durable ledger.
 *
 * <p>One thread takes all steps. It takes what has arrived, and lets the machine take as many steps as that gives; then it
 * commits all of them to the ledger at once, and only then lets their messages leave, completes the futures of
 * {@link #submit} and tells the {@link CommitListener}s. While it commits, more arrives, so that under load one commit
 * carries many steps. Steps of which nobody hears at once wait for a moment, and are committed with those that follow.
 *
 * <p>A node that starts on a ledger that it has used before has crashed in between, whatever the reason: it takes the crash
 * action that its machine names, with the stable state from the ledger, and goes on. A node that begins a ledger in the place of
 * one that was lost takes the action that its algorithm has for that, before anything else.
 *
 * @param <S> the state record of a process
 * @param <M> the type of the messages
 */
public final class ClusterNode<S extends Record, M> implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterNode.class);

    /** Arrivals and tasks in one batch, at most; and arrivals that wait, above which the oldest is lost if it may be. */
    private static final int LARGEST_BATCH = 512;
    private static final int MOST_ARRIVALS = 1 << 13;
    private static final int LONGEST_MESSAGE = 300;
    /** Nanoseconds that steps wait at most for others to be committed with. */
    private static final long LONGEST_WAIT = 4_000_000;
    /** Ticks until a traitor's first treason, at most, and from one to the next. */
    private static final int LONGEST_FIDELITY = 200;
    private static final int LONGEST_PAUSE = 50;
    /** Messages of a reliable network that no action wants yet, at most. */
    private static final int MOST_UNWANTED = 1 << 16;
    /** The first second of 2020: from then on the seconds are counted that number a loss. */
    private static final long FIRST_SECOND = 1_577_836_800;

    private final NodeSettings<S, M> settings;
    private final Ensemble<S, M> ensemble;
    private final Machine<S, M> machine;
    private final int index;
    private final ValueEncoder encoder;
    private final TraceSink trace;
    private final Ledger ledger;
    private final Transport transport;
    /** Null where nothing is signed. */
    private final Signatures signatures;
    private final Treason<S, M> treason;
    private final Counters counters = new Counters();
    private final Chance chance;
    private final Map<NodeId, Outlet> outlets = new HashMap<>();
    private final List<CommitListener<S>> listeners = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final AtomicReference<Throwable> failure = new AtomicReference<>();
    private final Thread thread;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition something = lock.newCondition();
    private final Deque<Arrival> arrivals = new ArrayDeque<>();
    private final Deque<Task<S, ?>> tasks = new ArrayDeque<>();
    private boolean stopping;
    private volatile boolean killed;
    private volatile Duration slowness = Duration.ZERO;
    private volatile Duration clockAhead = Duration.ZERO;

    // From here on, the node's own thread's.
    private final OwnTurn turn;
    private Policy<S> policy;
    private S state;
    private S committed;
    private VectorClock clock;
    private long lastEvent;
    private boolean timerSet;
    private long timer;
    /** Whether its machine is a traitor's; if it runs a synchronizer, only the process above that may be one. */
    private final boolean traitor;
    /** What this node knows of traitors: whether it is one, and what others have signed. */
    private Traitors traitors;
    private long nextTreason;
    private boolean crashed;
    private boolean forgetful;
    private volatile boolean recovering;
    private final List<Task<S, ?>> submitted = new ArrayList<>();
    private final List<StepEvent<S>> steps = new ArrayList<>();
    private final List<TraceEvent> events = new ArrayList<>();
    private final List<Outgoing> outgoing = new ArrayList<>();
    /** Whether there are steps that wait to be committed, and until when. */
    private boolean waiting;
    private long waitsUntil;
    private final Map<NodeId, Long> taken = new LinkedHashMap<>();
    /** What a reliable network has brought and no action has wanted yet, in this order; and the same as a network. */
    private final List<Arrival> unwanted = new ArrayList<>();
    private Network inbox;
    /** Null where the order of messages is not causal. */
    private final CausalOrder order;

    /** What a step sends, as JSON in UTF-8; null where it is for this node alone. */
    private record Parcel(List<NodeId> to, Record message, byte[] json) {
    }

    /** A message that leaves with the batch, and what was known when it was sent. */
    private record Outgoing(Parcel parcel, VectorClock clock, long[] known) {
    }

    /** Something to do on the node's thread, and who waits for it. */
    private static final class Task<S extends Record, T> {
        private final Function<Turn<S>, T> body;
        private final CompletableFuture<T> future = new CompletableFuture<>();
        private T result;
        private RuntimeException failure;

        Task(Function<Turn<S>, T> body) {
            this.body = body;
        }

        void run(Turn<S> turn) {
            try {
                result = body.apply(turn);
            } catch (RuntimeException e) {
                failure = e;
            }
        }

        void complete() {
            if (failure == null) {
                future.complete(result);
            } else {
                future.completeExceptionally(failure);
            }
        }
    }

    private ClusterNode(NodeSettings<S, M> settings) throws IOException {
        this.settings = settings;
        this.ensemble = settings.ensemble();
        Transport.check(ensemble.network());
        Ensemble<?, ?> speaking = SynchronizedRounds.above(ensemble);
        this.traitor = settings.traitor() && speaking == ensemble;
        if (speaking.signs() && settings.keys() == null) {
            throw new IllegalArgumentException(speaking.algorithm().name() + " signs its messages; give its nodes keys"
                    + " (SigningKeys.make).");
        }
        this.index = ensemble.nodes().indexOf(settings.self());
        this.inbox = ensemble.start(true);
        this.order = ensemble.network().isCausal() ? new CausalOrder(ensemble.nodes().size(), index) : null;
        this.machine = ensemble.machines().get(index);
        this.turn = new OwnTurn();
        this.encoder = new ValueEncoder(machine.messageType());
        this.trace = new TraceSink(ensemble, event -> { });
        this.signatures = ensemble.signs()
                ? new Signatures(settings.self(), settings.cluster(), settings.keys(), encoder) : null;
        this.treason = new Treason<>(ensemble);
        this.traitors = treason.none();
        ValueDecoder decoder = new ValueDecoder(machine);
        policy = ensemble.policy(settings.policy(), index);
        if (ensemble.algorithm() instanceof SynchronizedRounds<?, ?, ?, ?> rounds) {
            rounds.speak(settings.self(), speaking.signs() ? new SignedTexts(new Signatures(settings.self(), settings.cluster(),
                    settings.keys(), new ValueEncoder(speaking.machines().get(index).messageType())), counters) : Seal.NONE,
                    settings.traitor());
        }
        ledger = Ledger.open(settings.folder(), new Ledger.Owner(settings.cluster(), ensemble.algorithm().spec(),
                settings.self().name(), ensemble.nodes().toString(), ensemble.options().toString()), settings.durability(),
                settings.rejoining());
        try {
            forgetful = ledger.isReplacement() && ledger.isBlank();
            crashed = ledger.starts() > 1 && !forgetful;
            if (crashed) {
                checkRestart(settings);
            }
            chance = new Chance(settings.seed()).split("node " + settings.self() + " start " + ledger.starts());
            S initial = machine.initial();
            ledger.begins(TraceSink.values(initial, encoder));
            state = ledger.state(initial, decoder);
            committed = crashed ? state : null;
            recovering = forgetful || ensemble.algorithm().recovering(state);
            lastEvent = ledger.lastEvent();
            Map<String, Long> counts = ledger.lastClock();
            clock = VectorClock.of(ensemble.nodes(), ensemble.nodes().stream()
                    .mapToLong(node -> counts.getOrDefault(node.name(), 0L)).toArray());
            transport = new Transport(settings, decoder, counters, chance, ledger, signatures, this::arrive, this::fail);
        } catch (IOException | RuntimeException e) {
            ledger.close();
            throw e;
        }
        Disturbance disturbance = settings.disturbance().possible(ensemble.network());
        for (NodeId to : ensemble.topology().successors(settings.self())) {
            Chance way = chance.split("disturbance of messages to " + to);
            outlets.put(to, new Outlet(disturbance, way, transport::schedule, counters,
                    to.equals(settings.self()) ? this::arriveHere : envelope -> transport.send(to, envelope)));
        }
        thread = new Thread(this::run, "node-" + settings.self());
    }

    /** Checks that a node of such a run can start again after a crash. */
    private static void checkRestart(NodeSettings<?, ?> settings) throws LedgerException {
        Ensemble<?, ?> ensemble = settings.ensemble();
        if (!ensemble.crashes()) {
            throw new LedgerException("Node " + settings.self() + " has run before, and " + ensemble.algorithm().name()
                    + " names no action for a crash: its nodes cannot start again. Give the run a new directory.");
        }
        if (ensemble.signs() || settings.traitor() || ensemble.network().isCausal()) {
            throw new LedgerException("Node " + settings.self() + " has run before, and "
                    + (ensemble.signs() ? "the signatures that it has received are in no ledger"
                            : settings.traitor() ? "a traitor does not start again"
                            : "its record of messages in transit is not in the ledger") + ". Give the run a new directory.");
        }
    }

    /**
     * Starts a node: it opens its ledger, listens, and takes steps; to whom it can send it knows from {@link #peers} on.
     *
     * @throws LedgerException          if there is a ledger in its folder that cannot be used; it is left as it is
     * @throws IOException              if it cannot listen where it is to listen
     * @throws IllegalArgumentException if the algorithm cannot run like this; the message says why
     */
    public static <S extends Record, M> ClusterNode<S, M> start(NodeSettings<S, M> settings) throws IOException {
        ClusterNode<S, M> node = new ClusterNode<>(settings);
        node.thread.start();
        LOG.info("{} listens at {}", node.self(), node.address());
        return node;
    }

    /** Returns the name of the cluster whose node has its ledger in that folder; empty if there is no ledger. */
    public static Optional<String> clusterIn(Path folder) {
        return Ledger.cluster(folder);
    }

    /** Returns whether the node whose ledger is in that folder has met the other one; false if that cannot be read. */
    public static boolean remembers(Path folder, NodeId other) {
        return Peers.remembers(folder, other);
    }

    /** Returns which node it is. */
    public NodeId self() {
        return settings.self();
    }

    /** Returns the name of its cluster. */
    public String cluster() {
        return settings.cluster();
    }

    /** Returns the machine that it runs. */
    public Machine<S, M> machine() {
        return machine;
    }

    /** Returns where it listens. */
    public InetSocketAddress address() {
        return transport.address();
    }

    /** Sets where other nodes listen; may be called again when they have moved. Those not named stay where they were. */
    public void peers(Map<NodeId, InetSocketAddress> addresses) {
        transport.peers(addresses);
    }

    /**
     * Runs something on the node's own thread, between two messages. What it takes is committed with the rest of the batch.
     *
     * @param task gets a turn, as a policy does; it must not wait for anything
     * @return what it returns or throws, complete when its steps have been committed and before their messages leave;
     *         completed exceptionally with an IllegalStateException if the node has ended
     */
    public <T> CompletableFuture<T> submit(Function<Turn<S>, T> task) {
        Task<S, T> submitted = new Task<>(task);
        lock.lock();
        try {
            if (stopping) {
                submitted.future.completeExceptionally(new IllegalStateException("Node " + self() + " has ended."));
            } else {
                tasks.add(submitted);
                something.signal();
            }
        } finally {
            lock.unlock();
        }
        return submitted.future;
    }

    /** Sets the listener that receives the steps that are committed from now on. */
    public void onCommit(CommitListener<S> listener) {
        listeners.add(listener);
    }

    /** Returns how large a message may be, as JSON in UTF-8, in bytes. */
    public int largestMessage() {
        return ensemble.network().isReliable() ? transport.largestInOne()
                : settings.largestMessage() - Envelope.overhead(ensemble.network(), ensemble.nodes().size());
    }

    /** Returns what it has done so far. */
    public NodeStatus status() {
        return counters.status();
    }

    /** Returns whether it has lost its ledger and does not take part in full yet. */
    public boolean isRecovering() {
        return recovering;
    }

    /** Cuts the network between this node and those, and heals it everywhere else: none for a network that is whole. */
    public void cut(Set<NodeId> nodes) {
        transport.cut(nodes, nodes);
    }

    /**
     * Cuts the network in one direction or the other, and heals it everywhere else.
     *
     * @param to   nodes that hear nothing of this one
     * @param from nodes of which this one hears nothing
     */
    public void cut(Set<NodeId> to, Set<NodeId> from) {
        transport.cut(to, from);
    }

    /** Delays each commit by a duration, as a slow disk does; zero ends that. */
    public void slowDisk(Duration more) {
        slowness = more;
    }

    /** Moves the time of day that the node sees by a duration, forwards or back. */
    public void setClock(Duration ahead) {
        clockAhead = ahead;
    }

    private long timeOfDay() {
        return System.currentTimeMillis() + clockAhead.toMillis();
    }

    /** Breaks its connections to other nodes; it connects again. */
    public void resetConnections() {
        transport.reset();
    }

    /** Returns a future that completes when the node has ended: exceptionally, with the reason, if it could not go on. */
    public CompletableFuture<Void> ended() {
        return ended.copy();
    }

    /** Stops after the batch at hand, commits it, and closes the ledger. */
    @Override
    public void close() {
        stop();
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ends the node as a crash does: what is not committed is gone, and no message leaves any more. */
    public void kill() {
        killed = true;
        close();
    }

    private void stop() {
        lock.lock();
        try {
            stopping = true;
            something.signal();
        } finally {
            lock.unlock();
        }
    }

    private void fail(String why) {
        if (failure.compareAndSet(null, new IllegalStateException(why))) {
            LOG.error("{}: the node ends: {}", self(), why);
        }
        stop();
    }

    // -- on the network's thread --------------------------------------------------------------------------------------

    private void arrive(Arrival arrival) {
        lock.lock();
        try {
            if (!ensemble.network().isReliable() && arrivals.size() >= MOST_ARRIVALS) {
                arrivals.removeFirst();
                counters.lost.increment();
            }
            arrivals.add(arrival);
            something.signal();
        } finally {
            lock.unlock();
        }
    }

    private void arriveHere(Envelope envelope) {
        arrive(new Arrival(self(), 0, VectorClock.of(ensemble.nodes(), envelope.clock()), envelope.known(),
                envelope.message()));
    }

    // -- on the node's thread -----------------------------------------------------------------------------------------

    private void run() {
        try {
            if (forgetful) {
                forget();
            } else if (crashed) {
                restart();
            }
            policy.start(turn);
            endBatch();
            nextTreason = later(LONGEST_FIDELITY);
            List<Arrival> arrived = new ArrayList<>();
            while (await(arrived)) {
                for (Arrival arrival : arrived) {
                    take(arrival);
                }
                for (Task<S, ?> task : submitted) {
                    task.run(turn);
                }
                if (timerSet && timer - System.nanoTime() <= 0) {
                    timerSet = false;
                    policy.timeout(turn);
                }
                receiveUnwanted();
                if (traitor && nextTreason - System.nanoTime() <= 0) {
                    betray();
                }
                if (!mayWait()) {
                    endBatch();
                }
                arrived.clear();
            }
            endBatch();
        } catch (RuntimeException | Error e) {
            LOG.error("{}: the node ends: {}", self(), e.getMessage(), e instanceof LedgerException ? null : e);
            failure.compareAndSet(null, e);
        } finally {
            end();
        }
    }

    private void end() {
        List<Task<S, ?>> left = new ArrayList<>(submitted);
        lock.lock();
        try {
            stopping = true;
            left.addAll(tasks);
            tasks.clear();
        } finally {
            lock.unlock();
        }
        left.forEach(task -> task.future.completeExceptionally(new IllegalStateException("Node " + self() + " has ended.")));
        transport.close();
        ledger.close();
        if (failure.get() == null) {
            ended.complete(null);
        } else {
            ended.completeExceptionally(failure.get());
        }
    }

    /** Waits for something to do; false if the node is to stop. */
    private boolean await(List<Arrival> arrived) {
        lock.lock();
        try {
            while (!stopping && arrivals.isEmpty() && tasks.isEmpty()) {
                long left = timerSet ? timer - System.nanoTime() : Long.MAX_VALUE;
                if (traitor) {
                    left = Math.min(left, nextTreason - System.nanoTime());
                }
                if (waiting) {
                    left = Math.min(left, waitsUntil - System.nanoTime());
                }
                if (left <= 0) {
                    break;
                }
                something.awaitNanos(left);
            }
            if (stopping) {
                return false;
            }
            for (int i = 0; i < LARGEST_BATCH && !arrivals.isEmpty(); i++) {
                arrived.add(arrivals.removeFirst());
            }
            for (int i = 0; i < LARGEST_BATCH && !tasks.isEmpty(); i++) {
                submitted.add(tasks.removeFirst());
            }
            return true;
        } catch (InterruptedException e) {
            return false;
        } finally {
            lock.unlock();
        }
    }

    private void restart() {
        Transition<S> crash = machine.crash(state).orElseThrow();
        step(crash, clock.tick(index));
        // What was volatile is not known any more, and what the ledger holds is to be judged.
        tellAll();
        LOG.info("{} resumes after a crash, at start {}, after {} events", self(), ledger.starts(), lastEvent - 1);
    }

    /**
     * Takes the step by which the environment makes this node forget. It comes before anything else: until then the node would
     * take part as if it had never promised anything.
     */
    private void forget() {
        String action = ensemble.algorithm().forgetting().orElseThrow();
        if (!turn.take(action, (int) (timeOfDay() / 1000 - FIRST_SECOND))) {
            throw new IllegalStateException("The action " + action + " is disabled in the initial state.");
        }
        tellAll();
        LOG.info("{} has lost its ledger, and starts to rejoin", self());
    }

    /** Makes the last event carry the whole state, and not only what has changed. */
    private void tellAll() {
        if (settings.tracing()) {
            events.add(events.remove(events.size() - 1).withState(whole(state)));
        }
    }

    private Map<String, Value> whole(S value) {
        RecordShape shape = RecordShape.of(value.getClass());
        Map<String, Value> all = new LinkedHashMap<>();
        for (int i = 0; i < shape.size(); i++) {
            all.put(shape.names().get(i), encoder.encode(shape.value(value, i)));
        }
        return all;
    }

    private long later(int mostTicks) {
        return System.nanoTime() + settings.tick().toNanos() * chance.between(1, mostTicks);
    }

    private boolean hasBetrayed() {
        return traitors.contains(index);
    }

    /** Makes this node a traitor: it says what it likes, and takes no honest step from then on. */
    private void betray() {
        Transition<S> lie = treason.any(traitors, index, state, List.of(), List.of(), null, chance);
        traitors = treason.after(traitors, index, true, List.of(), List.of());
        timerSet = false;
        step(lie, clock.tick(index));
        nextTreason = later(LONGEST_PAUSE);
    }

    /** Notes what a traitor hears: it takes no step when something arrives, but knows of it. */
    private void hear(Arrival arrival) {
        if (ensemble.network().isReliable() && !arrival.from().equals(self())) {
            taken.put(arrival.from(), arrival.seq());
        }
        clock = clock.learn(arrival.clock());
        counters.received.increment();
    }

    private void take(Arrival arrival) {
        if (traitor) {
            traitors = treason.after(traitors, ensemble.position(arrival.from()), false, List.of(), List.of(letter(arrival)));
        }
        if (hasBetrayed()) {
            hear(arrival);
            return;
        }
        if (!ensemble.network().isReliable()) {
            if (!receive(arrival)) {
                counters.refused.increment();
            }
            return;
        }
        if (!arrival.from().equals(self())) {
            taken.put(arrival.from(), arrival.seq());
        }
        unwanted.add(arrival);
        inbox = inbox.step(ensemble.position(arrival.from()), List.of(), List.of(letter(arrival)));
        if (unwanted.size() > MOST_UNWANTED) {
            throw new IllegalStateException("More than " + MOST_UNWANTED + " messages have arrived at " + self()
                    + " that no action accepts.");
        }
        receiveUnwanted();
    }

    private Letter letter(Arrival arrival) {
        return new Letter(ensemble.position(arrival.from()), index, arrival.message());
    }

    /** Receives what no action has wanted so far, as far as one wants it now and the network brings it next. */
    private void receiveUnwanted() {
        for (int i = 0; i < unwanted.size() && !hasBetrayed();) {
            Arrival next = unwanted.get(i);
            if (inbox.mayArrive(letter(next), this::waits) && isNext(next) && receive(next)) {
                unwanted.remove(i);
                inbox = inbox.step(index, List.of(letter(next)), List.of());
                // What was not wanted before may be wanted now.
                i = 0;
            } else {
                i++;
            }
        }
    }

    /** Returns whether nothing is still to come of which the sender knew. */
    private boolean isNext(Arrival arrival) {
        return order == null || order.mayArrive(ensemble.position(arrival.from()), arrival.known());
    }

    private boolean waits(Letter letter) {
        return machine.receive(state, ensemble.nodes().get(letter.from()), letter.message()).isEmpty();
    }

    /** Returns whether an action received it. */
    private boolean receive(Arrival arrival) {
        List<Transition<S>> ways;
        try {
            ways = machine.receive(state, arrival.from(), arrival.message());
        } catch (RuntimeException e) {
            if (ensemble.network().isReliable()) {
                throw e;
            }
            // Nothing has changed. A message that no machine would have sent must not end a node.
            LOG.warn("{}: message {} from {} is dropped: {}", self(), Printable.line(arrival.message().toString(), LONGEST_MESSAGE),
                    arrival.from(), Printable.line(e.toString()));
            counters.rejected.increment();
            return true;
        }
        if (ways.isEmpty()) {
            return false;
        }
        Transition<S> way = ways.get(ways.size() == 1 ? 0 : chance.below(ways.size()));
        List<Parcel> answers = parcels(way);
        Optional<Parcel> tooLarge = ensemble.network().isReliable() ? Optional.empty()
                : answers.stream().filter(answer -> size(answer) > largestMessage()).findFirst();
        if (tooLarge.isPresent()) {
            // The network may lose messages, and it loses this one before anything is promised that no message could say.
            LOG.warn("{}: a {} from {} is lost: {}", self(), arrival.message().getClass().getSimpleName(), arrival.from(),
                    tooLarge(tooLarge.get(), size(tooLarge.get())));
            counters.lost.increment();
            return true;
        }
        counters.received.increment();
        if (order != null) {
            order.takes(ensemble.position(arrival.from()), arrival.known());
        }
        step(way, answers, clock.tick(index, arrival.clock()));
        policy.received(turn, arrival.message());
        return true;
    }

    private List<Parcel> parcels(Transition<S> transition) {
        return transition.step().sends().stream().map(send -> {
            List<NodeId> to = List.copyOf(ensemble.destinations(self(), send));
            boolean leaves = to.stream().anyMatch(node -> !node.equals(self()));
            return new Parcel(to, send.message(),
                    leaves ? ValueJson.bytes(encoder.encode(send.message())) : null);
        }).toList();
    }

    private static int size(Parcel parcel) {
        return parcel.json() == null ? 0 : parcel.json().length;
    }

    private void step(Transition<S> transition, VectorClock next) {
        step(transition, parcels(transition), next);
    }

    private void step(Transition<S> transition, List<Parcel> parcels, VectorClock next) {
        S before = state;
        state = transition.step().next();
        clock = settings.tracing() ? next : clock;
        StepEvent<S> step = new StepEvent<>(settings.tracing() ? ++lastEvent : steps.size() + 1, timeOfDay(),
                self(), clock, transition, before);
        steps.add(step);
        if (settings.tracing()) {
            events.add(trace.encode(step));
        }
        long[] known = order == null || parcels.isEmpty() ? CausalOrder.NOTHING
                : order.sending(parcels.stream().flatMap(parcel -> parcel.to().stream()).map(ensemble::position).toList());
        parcels.forEach(parcel -> outgoing.add(new Outgoing(parcel, clock, known)));
    }

    /** Reports the steps, and returns whether they can be committed with those that follow: nobody waits for them. */
    private boolean mayWait() {
        if (steps.isEmpty()) {
            return false;
        }
        listeners.forEach(listener -> listener.taken(committed, state));
        if (!submitted.isEmpty() || !taken.isEmpty() || steps.size() >= LARGEST_BATCH
                || !outgoing.stream().allMatch(out -> ensemble.algorithm().mayLinger(out.parcel().message()))) {
            return false;
        }
        long now = System.nanoTime();
        waitsUntil = waiting ? waitsUntil : now + LONGEST_WAIT;
        waiting = waitsUntil - now > 0;
        return waiting;
    }

    /** Commits the steps of the batch, and lets out what depends on them. */
    private void endBatch() {
        waiting = false;
        if (killed) {
            return;
        }
        // Before anything is written: what cannot be sent must not have been promised.
        List<Envelope> envelopes = outgoing.stream().map(this::envelope).toList();
        if (!steps.isEmpty()) {
            if (!events.isEmpty() || committed != state) {
                ledger.commit(events, committed, state, encoder);
                delay();
                counters.commits.increment();
            }
            committed = state;
            tellRecovery();
            counters.steps.add(steps.size());
            List<StepEvent<S>> done = List.copyOf(steps);
            listeners.forEach(listener -> listener.committed(done, state));
        }
        submitted.forEach(Task::complete);
        submitted.clear();
        release(envelopes);
        steps.clear();
        events.clear();
        outgoing.clear();
        taken.clear();
    }

    private void delay() {
        if (!slowness.isZero()) {
            try {
                Thread.sleep(slowness.toMillis());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void tellRecovery() {
        boolean now = ensemble.algorithm().recovering(state);
        if (recovering && !now) {
            LOG.info("{} has recovered, and takes part again", self());
        }
        recovering = now;
    }

    private void release(List<Envelope> envelopes) {
        if (!outgoing.isEmpty()) {
            List<Outgoing> leaving = List.copyOf(outgoing);
            transport.execute(() -> {
                for (int i = 0; i < leaving.size(); i++) {
                    for (NodeId to : leaving.get(i).parcel().to()) {
                        Envelope envelope = envelopes.get(i);
                        if (envelope.json() == null && !to.equals(self())) {
                            counters.lost.increment();
                            continue;
                        }
                        counters.sent.increment();
                        outlets.get(to).send(envelope);
                    }
                }
            });
        }
        taken.forEach(transport::taken);
    }

    private Envelope envelope(Outgoing out) {
        Record message = out.parcel().message();
        byte[] json = out.parcel().json();
        if (json != null && signatures != null) {
            json = signatures.sealed(message, json);
        }
        if (json != null && json.length > largestMessage()) {
            if (ensemble.network().isReliable()) {
                throw new IllegalStateException(tooLarge(out.parcel(), json.length));
            }
            // What a policy says by itself is lost like that, and no node ends by it.
            LOG.warn("{}: a message to {} is lost: {}", self(), out.parcel().to(), tooLarge(out.parcel(), json.length));
            json = null;
        }
        return new Envelope(0, out.clock().counts(), out.known(), message, json);
    }

    private String tooLarge(Parcel parcel, int size) {
        return "A " + parcel.message().getClass().getSimpleName() + " has " + size + " bytes, more than the "
                + largestMessage() + " that a message may have. Allow larger ones at all nodes, or send smaller messages.";
    }

    /** The node as its policy and its tasks see it. */
    private final class OwnTurn extends MachineTurn<S> {

        OwnTurn() {
            super(machine);
        }

        @Override
        public S state() {
            return state;
        }

        @Override
        protected boolean isOver() {
            return hasBetrayed();
        }

        @Override
        protected void perform(Transition<S> transition) {
            step(transition, clock.tick(index));
        }

        @Override
        protected void sleep(long ticks) {
            timerSet = true;
            timer = System.nanoTime() + settings.tick().toNanos() * ticks;
        }

        @Override
        public Chance chance() {
            return chance;
        }
    }
}
