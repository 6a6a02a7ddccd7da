package dev.synod.cluster.processes;

import dev.synod.cluster.Handshake;
import dev.synod.cluster.NodeStatus;
import dev.synod.cluster.SigningKeys;
import dev.synod.cluster.ledger.BadDisk;
import dev.synod.cluster.ledger.Ledger;
import dev.synod.cluster.ledger.LedgerException;
import dev.synod.cluster.ledger.Peers;
import dev.synod.cluster.processes.Nemesis.Act;
import dev.synod.files.OutputFile;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.synchronizer.SynchronizedRounds;
import dev.synod.runtime.system.Chance;
import dev.synod.runtime.values.NodeId;
import dev.synod.trace.TraceHeader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a cluster of processes on this machine, strikes it with a {@link Nemesis}, and collects the nodes' traces.
 *
 * <p>In the folder for what comes of it each node has a folder with its ledger and its log, {@code traces} has the nodes'
 * traces, and {@code nemesis.log} what was done to them. No process outlives the run, nor this process.
 */
public final class ClusterRun {

    private static final int STEP = 20;
    private static final int REPORT_EVERY = 500;
    private static final int RETRY = 100;
    private static final int LONGEST_START = 180_000;
    /** From so many starts on an archive of classes costs less than it saves. */
    private static final int MANY_STARTS = 10;
    /** Milliseconds in which a node that was wiped is refused, and in which it has come back. */
    private static final int LONGEST_REFUSAL = 120_000;
    /** Milliseconds in which a ledger that was damaged is found to be so, as a rule; until then no other node loses its own. */
    private static final int LONGEST_DOUBT = 5_000;
    private static final int LONGEST_RECOVERY = 120_000;
    /** Milliseconds from which on a run is long enough for all compilers. */
    private static final int LONG_RUN = 10_000;
    /** Seconds by which a clock jumps, at most. */
    private static final int FURTHEST_JUMP = 3_600;
    /** Milliseconds between the last fault and the end. */
    private static final int SETTLING = 500;

    /** How a run is getting on. */
    public record Progress(long millis, long steps, int faults) {
    }

    private record Due(long at, Runnable task) {
    }

    /** What was in a node's ledger, whether that is lost for sure, and until when it is to show. */
    private record Doubt(Ledger.Copy copy, boolean sure, long until) {
    }

    private final ClusterPlan plan;
    private final Ensemble<?, ?> ensemble;
    private final List<Act> acts;
    private final Launcher launcher;
    private final Consumer<Progress> progress;
    private final ClusterUser user;
    private final String cluster;
    private final String secret;
    private final Set<NodeId> traitors;
    private final Map<NodeId, SigningKeys> keys;
    private final Map<NodeId, NodeHandle> nodes = new LinkedHashMap<>();
    private final PriorityQueue<Due> agenda = new PriorityQueue<>((a, b) -> Long.compare(a.at, b.at));
    private final Map<NodeId, String> words = new LinkedHashMap<>();
    private final Map<String, Integer> struck = new LinkedHashMap<>();
    private int missed;
    /** Whose ledger is lost, or perhaps is. */
    private final Map<NodeId, Doubt> doubts = new LinkedHashMap<>();
    private final Chance disk;
    private Set<NodeId> side = Set.of();
    private boolean oneWay;
    private final List<ClusterResult.Strike> strikes = new ArrayList<>();
    private PrintWriter done;
    private long start;

    private ClusterRun(ClusterPlan plan, Consumer<Progress> progress, ClusterUser user) throws IOException {
        this.plan = plan;
        this.progress = progress;
        this.user = user;
        this.ensemble = plan.ensemble();
        this.acts = plan.nemesis().plan(ensemble.nodes(), plan.length(), new Chance(plan.seed()).split("nemesis"));
        checkEmpty(plan.out());
        this.launcher = new Launcher(plan.out(),
                acts.stream().noneMatch(Act::restarts) && plan.length().toMillis() >= LONG_RUN);
        this.cluster = plan.algorithm() + " " + plan.seed() + " " + Handshake.nonce();
        this.secret = Handshake.nonce() + Handshake.nonce();
        this.disk = new Chance(plan.seed()).split("disk");
        this.traitors = plan.nemesis().traitors(ensemble, new Chance(plan.seed()).split("traitors"));
        this.keys = SynchronizedRounds.above(ensemble).signs() ? SigningKeys.make(ensemble.nodes()) : Map.of();
        for (NodeId self : ensemble.nodes()) {
            nodes.put(self, new NodeHandle(assignment(self, folder(self)), launcher::start, this::listening, this::said));
        }
    }

    private Assignment assignment(NodeId self, Path folder) {
        return new Assignment(plan.algorithm(), plan.mutant(), plan.nodes(), plan.options(), plan.synchronizer(),
                self.name(), cluster, secret, folder, plan.policyOf(ensemble), plan.seed(), plan.tick(), plan.durability(), plan.tracing(),
                plan.nemesis().disturbance(), plan.service(), traitors.contains(self), keys.get(self));
    }

    /**
     * Runs it to its end; this takes as long as the plan says, and a little longer.
     *
     * @param progress called about twice a second, on this thread
     * @throws IllegalArgumentException if the plan cannot be run; the message says why
     * @throws LedgerException          if a ledger cannot be read at the end
     * @throws IOException              if a process cannot be started, or the folder cannot be written
     */
    public static ClusterResult run(ClusterPlan plan, Consumer<Progress> progress) throws IOException, InterruptedException {
        return run(plan, progress, ClusterUser.NONE);
    }

    /**
     * Returns the same, with somebody who uses the cluster meanwhile, by what the {@link NodeService} on each node offers.
     */
    public static ClusterResult run(ClusterPlan plan, Consumer<Progress> progress, ClusterUser user)
            throws IOException, InterruptedException {
        ClusterRun run = new ClusterRun(plan, progress, user);
        Thread end = new Thread(run::endAll, "end of the cluster");
        Runtime.getRuntime().addShutdownHook(end);
        try {
            return run.run();
        } finally {
            run.endAll();
            try {
                Runtime.getRuntime().removeShutdownHook(end);
            } catch (IllegalStateException e) {
                // It is running: this process ends.
            }
        }
    }

    private static void checkEmpty(Path out) throws IOException {
        Files.createDirectories(out);
        try (Stream<Path> there = Files.list(out)) {
            if (there.findAny().isPresent()) {
                throw new IllegalArgumentException("Directory " + out + " is not empty. A run needs a directory of its own, since"
                        + " ledgers are never overwritten: name another one, or remove this one.");
            }
        }
    }

    private Path folder(NodeId node) {
        return plan.out().resolve(node.name());
    }

    private ClusterResult run() throws IOException, InterruptedException {
        try (PrintWriter writer = new PrintWriter(OutputFile.textLog(plan.out().resolve("nemesis.log")), true)) {
            done = writer;
            if (plan.nodes() + acts.stream().filter(Act::restarts).count() >= MANY_STARTS) {
                launcher.archiveClasses(ensemble.nodes().stream().limit(2)
                        .map(node -> assignment(node, plan.out().resolve("classes-" + node.name()))).toList());
            }
            for (NodeHandle node : nodes.values()) {
                node.start();
            }
            for (NodeHandle node : nodes.values()) {
                node.awaitListening(LONGEST_START);
            }
            if (acts.stream().anyMatch(act -> act.fault() == Nemesis.Fault.WIPE)) {
                awaitAcquaintance();
            }
            start = System.nanoTime();
            traitors.forEach(node -> note(node + " is a traitor"));
            traitors.forEach(node -> struck.merge(Nemesis.Fault.TREASON.label(), 1, Integer::sum));
            user.started();
            for (Act act : acts) {
                agenda.add(new Due(act.at(), () -> strike(act)));
            }
            pass(plan.length().toMillis());
            calm();
            user.calm();
            for (NodeHandle node : nodes.values()) {
                node.stop();
            }
            endAll();
        }
        return collect();
    }

    /** Waits until every node has met every other one, or has had time enough. */
    private void awaitAcquaintance() throws InterruptedException {
        long last = System.nanoTime() + LONGEST_START * 1_000_000L;
        while (System.nanoTime() < last && failures().isEmpty()
                && !nodes.values().stream().allMatch(node -> canBeStruck(node, Nemesis.Fault.WIPE))) {
            Thread.sleep(STEP);
        }
    }

    private long now() {
        return (System.nanoTime() - start) / 1_000_000;
    }

    /** Waits until a time, and does meanwhile what is due. */
    private void pass(long until) throws InterruptedException {
        long reported = now();
        while (now() < until && failures().isEmpty()) {
            while (!agenda.isEmpty() && agenda.peek().at <= now()) {
                agenda.remove().task.run();
            }
            lookAfterTheLost();
            if (now() - reported >= REPORT_EVERY) {
                reported = now();
                progress.accept(new Progress(reported, nodes.values().stream().mapToLong(n -> n.total().steps()).sum(),
                        struck.values().stream().mapToInt(Integer::intValue).sum()));
            }
            Thread.sleep(STEP);
        }
    }

    /** Ends all faults, and starts the nodes that were to be started again, so that every crash is in the traces. */
    private void calm() throws InterruptedException {
        while (!agenda.isEmpty() && failures().isEmpty()) {
            Due due = agenda.remove();
            while (now() < due.at) {
                Thread.sleep(STEP);
            }
            due.task.run();
        }
        long last = now() + LONGEST_RECOVERY;
        while (isSomebodyAway() && failures().isEmpty()) {
            if (now() > last + LONGEST_REFUSAL) {
                nodes.values().stream().filter(node -> node.isRecovering() || isInDoubt(node)).forEach(node -> node.fail(
                        "has lost its ledger and has not come back in " + (LONGEST_RECOVERY + LONGEST_REFUSAL) / 1000 + " s"));
            }
            lookAfterTheLost();
            Thread.sleep(STEP);
        }
        for (NodeHandle node : nodes.values()) {
            if (failures().isEmpty()) {
                node.awaitListening(LONGEST_START);
            }
        }
        pass(now() + SETTLING);
    }

    private void strike(Act act) {
        NodeHandle victim = nodes.get(act.nodes().get(0));
        if (act.restarts() && traitors.contains(victim.self())) {
            missed(act, "a traitor does not start again");
            return;
        }
        if (!act.cuts() && !canBeStruck(victim, act.fault())) {
            insteadOf(act);
            return;
        }
        try {
            if (!happens(act, victim)) {
                return;
            }
            struck.merge(act.fault().label(), 1, Integer::sum);
            strikes.add(new ClusterResult.Strike(now(), act.length(), act.fault().label() + " "
                    + act.nodes().stream().map(NodeId::name).collect(Collectors.joining(" "))));
        } catch (IOException e) {
            missed(act, e.getMessage());
        }
    }

    /** Does to the cluster what the plan says; returns whether it could be done. */
    private boolean happens(Act act, NodeHandle victim) throws IOException {
        switch (act.fault()) {
            case KILL, POWER -> kill(act, victim);
            case WIPE, CORRUPT -> {
                if (isSomebodyAway()) {
                    missed(act, "a node has lost its ledger and is not back yet");
                    return false;
                }
                hurt(act, victim);
            }
            case PAUSE -> {
                victim.pause(act.length());
                note(act.toString());
                // No end of the run before it goes on.
                agenda.add(new Due(now() + act.length(), () -> { }));
            }
            case PARTITION, ONE_WAY -> {
                note(act.toString());
                cut(new HashSet<>(act.nodes()), act.fault() == Nemesis.Fault.ONE_WAY);
                agenda.add(new Due(act.at() + act.length(), () -> {
                    note("heal");
                    cut(Set.of(), false);
                }));
            }
            case SLOW_DISK -> {
                note(act.toString());
                victim.tell("disk " + disk.between(20, 200));
                agenda.add(new Due(now() + act.length(), () -> victim.tell("disk 0")));
            }
            case CLOCK -> {
                int seconds = disk.between(-FURTHEST_JUMP, FURTHEST_JUMP);
                note(act + ": by " + seconds + " s");
                victim.tell("clock " + seconds);
            }
            case RESET -> {
                note(act.toString());
                victim.tell("reset");
            }
            default -> throw new IllegalStateException(act.toString());
        }
        return true;
    }

    private void missed(Act act, String why) {
        missed++;
        note(act + ": not done, " + why);
    }

    /** Strikes another node than was planned, since that one has not started yet; or a little later, if no node has. */
    private void insteadOf(Act act) {
        List<NodeId> up = ensemble.nodes().stream().filter(node -> canBeStruck(nodes.get(node), act.fault())).toList();
        long later = now();
        if (!up.isEmpty()) {
            strike(new Act(later, act.fault(), List.of(up.get((int) (act.at() % up.size()))), act.length()));
        } else if (later + RETRY < plan.length().toMillis()) {
            agenda.add(new Due(later + RETRY, () -> strike(act)));
        } else {
            missed(act, "no node is up and known to the others");
        }
    }

    /**
     * Returns whether it is up, and it is not just to be seen what becomes of it. A node loses its ledger only when all others
     * know that: before, it has said nothing to them, and they would rightly take it for a new one.
     */
    private boolean canBeStruck(NodeHandle node, Nemesis.Fault fault) {
        return node.isUp() && !isInDoubt(node) && (fault != Nemesis.Fault.WIPE || ensemble.nodes().stream()
                .allMatch(other -> other.equals(node.self()) || Peers.remembers(folder(other), node.self())));
    }

    private void kill(Act act, NodeHandle victim) throws IOException {
        victim.kill();
        note(act.toString());
        agenda.add(new Due(now() + act.length(), () -> {
            try {
                if (act.fault() == Nemesis.Fault.POWER) {
                    note(victim.self() + " has lost " + Ledger.cutPower(folder(victim.self())) + " bytes that were not synced");
                }
                victim.start();
                note(victim.self() + " is started again");
            } catch (IOException | LedgerException e) {
                victim.fail(e.getMessage());
            }
        }));
    }

    /** Returns whether a node has lost its ledger, or perhaps has: it needs all the others to come back. */
    private boolean isSomebodyAway() {
        return nodes.values().stream().anyMatch(node -> node.isRecovering() || isInDoubt(node));
    }

    private boolean isInDoubt(NodeHandle node) {
        Doubt doubt = doubts.get(node.self());
        return doubt != null && (!node.isUp() || now() <= doubt.until);
    }

    /** Deletes a node's ledger, or damages it as a bad disk does. */
    private void hurt(Act act, NodeHandle victim) throws IOException {
        victim.kill();
        Ledger.Copy copy;
        try {
            copy = Ledger.copy(victim.folder());
        } catch (LedgerException e) {
            victim.fail(e.getMessage());
            return;
        }
        boolean wiped = act.fault() == Nemesis.Fault.WIPE;
        doubts.put(victim.self(), new Doubt(copy, wiped, Long.MAX_VALUE));
        if (wiped) {
            Ledger.replace(victim.folder(), copy, false);
            note(act.toString());
        } else {
            List<NodeId> others = ensemble.nodes().stream().filter(node -> !node.equals(victim.self())).toList();
            Path other = folder(others.get(disk.below(others.size())));
            note(act + ": " + BadDisk.strikeTheNode(victim.folder(), copy, other, disk));
        }
        agenda.add(new Due(now() + act.length(), () -> {
            try {
                victim.startInDoubt();
                doubts.put(victim.self(), new Doubt(copy, wiped, now() + (wiped ? LONGEST_REFUSAL : LONGEST_DOUBT)));
            } catch (IOException e) {
                victim.fail(e.getMessage());
            }
        }));
    }

    /** Starts the nodes again whose ledgers have been found to be lost. */
    private void lookAfterTheLost() {
        for (Map.Entry<NodeId, Doubt> entry : List.copyOf(doubts.entrySet())) {
            NodeHandle node = nodes.get(entry.getKey());
            Doubt doubt = entry.getValue();
            String refusal = node.refusal();
            if (refusal == null) {
                if (doubt.sure && now() > doubt.until) {
                    node.fail("had lost its ledger, and the others did not refuse it");
                }
                continue;
            }
            try {
                note(node.self() + " has lost its ledger: " + refusal);
                Ledger.replace(node.folder(), refusal.contains(Peers.REFUSED) ? doubt.copy : latest(node, doubt.copy), true);
                node.rejoin();
                doubts.remove(node.self());
                note(node.self() + " is started to come back");
            } catch (IOException | LedgerException e) {
                node.fail(e.getMessage());
            }
        }
    }

    /** Returns what can still be read of the ledger of a node that has found the damage late, after it had taken part. */
    private static Ledger.Copy latest(NodeHandle node, Ledger.Copy before) {
        try {
            Ledger.Copy now = Ledger.copy(node.folder());
            int known = before.events().size();
            // What lies there may be another node's.
            boolean goesOn = now.events().size() > known && now.events().subList(0, known).equals(before.events());
            return goesOn ? now : before;
        } catch (LedgerException e) {
            return before;
        }
    }

    private void cut(Set<NodeId> apart, boolean onlyToThem) {
        oneWay = onlyToThem;
        side = apart;
        nodes.values().forEach(this::tellCut);
    }

    private void tellCut(NodeHandle node) {
        // In one direction those on that side hear nothing.
        StringBuilder command = new StringBuilder(!oneWay ? "cut" : side.contains(node.self()) ? "deaf" : "mute");
        for (NodeId other : ensemble.nodes()) {
            if (!side.isEmpty() && side.contains(other) != side.contains(node.self())) {
                command.append(' ').append(other);
            }
        }
        node.tell(command.toString());
    }

    /** Informs all nodes that a process has said where it listens. Called on a thread of the process's handle. */
    private synchronized void listening(NodeHandle which) {
        String peers = NodeHandle.peers(nodes.values());
        tellCut(which);
        nodes.values().forEach(node -> node.tell(peers));
        words.forEach((from, word) -> which.tell("service " + from + " " + word));
    }

    /** Passes what a service has said on to all services. Called on a thread of the process's handle. */
    private synchronized void said(NodeId from, String word) {
        words.put(from, word);
        nodes.values().stream().filter(NodeHandle::isUp).forEach(node -> node.tell("service " + from + " " + word));
        user.said(from, word);
    }

    private synchronized void note(String what) {
        done.printf(Locale.ROOT, "%.3f %s%n", now() / 1e3, what);
    }

    private List<String> failures() {
        return nodes.values().stream().map(NodeHandle::failure).filter(Objects::nonNull).toList();
    }

    private void endAll() {
        nodes.values().forEach(NodeHandle::end);
        nodes.values().forEach(NodeHandle::awaitEnd);
        launcher.close();
    }

    private ClusterResult collect() throws IOException {
        TraceHeader header = plan.header(ensemble, acts);
        List<Path> logs = new ArrayList<>();
        long events = 0;
        Path traces = Files.createDirectories(plan.out().resolve("traces"));
        for (NodeId node : plan.tracing() ? nodes.keySet() : Set.<NodeId>of()) {
            if (!Files.exists(folder(node).resolve(Ledger.FILE))) {
                continue;
            }
            Path log = traces.resolve(node.name() + ".ndjson");
            try (OutputFile out = OutputFile.open(log)) {
                events += Ledger.export(folder(node), header, node.name(), out.stream());
                out.commit();
            }
            logs.add(log);
        }
        NodeStatus total = nodes.values().stream().map(NodeHandle::total).reduce(NodeStatus.NONE, NodeStatus::plus);
        return new ClusterResult(logs, clients(), events, Map.copyOf(struck), missed, total, List.copyOf(strikes), failures());
    }

    /** Returns the traces of the algorithm above a synchronizer, in a folder of their own. */
    private List<Path> clients() throws IOException {
        List<Path> clients = new ArrayList<>();
        if (plan.synchronizer() != null) {
            Path rounds = Files.createDirectories(plan.out().resolve("rounds"));
            for (NodeId node : nodes.keySet()) {
                Path trace = folder(node).resolve(ClientTrace.FILE);
                if (Files.exists(trace)) {
                    clients.add(OutputFile.copy(trace, rounds.resolve(node.name() + ".ndjson")));
                }
            }
        }
        return clients;
    }
}
