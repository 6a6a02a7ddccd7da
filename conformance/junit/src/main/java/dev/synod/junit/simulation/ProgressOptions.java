package dev.synod.junit.simulation;

import dev.synod.junit.simulation.Schedule.Event;
import dev.synod.junit.simulation.Schedule.Kind;
import dev.synod.runtime.simulation.Ticks;
import dev.synod.runtime.system.Chance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The conditions under which a simulated system must make progress. Each method returns a changed copy. */
@NullMarked
public final class ProgressOptions {
    /** A majority, whose messages take at most 10 ms, and a patience of 15 times the run's duration. */
    public static final ProgressOptions DEFAULT =
            new ProgressOptions(0, null, 0, List.of(), List.of(), Set.of(), null, null);

    private static final int DURATIONS = 15;
    private static final int LONGEST_LATENCY = 10;

    private enum OutsiderOption { SILENT, ERRATIC }

    // Zero and null stand for the defaults, which depend on the test.
    private final long patience;
    private final @Nullable Ticks latency;
    private final int quorum;
    private final List<String> alwaysHealthy;
    private final List<String> witnesses;
    private final Set<OutsiderOption> outsiders;
    private final @Nullable List<String> awaited;
    private final @Nullable String members;

    private ProgressOptions(long patience, @Nullable Ticks latency, int quorum, List<String> alwaysHealthy,
            List<String> witnesses, Set<OutsiderOption> outsiders, @Nullable List<String> awaited, @Nullable String members) {
        this.patience = patience;
        this.latency = latency;
        this.quorum = quorum;
        this.alwaysHealthy = alwaysHealthy;
        this.witnesses = witnesses;
        this.outsiders = outsiders;
        this.awaited = awaited;
        this.members = members;
    }

    /** Sets how long a run waits after the faults before it fails. Its new requests are spread over that time. */
    public ProgressOptions patience(Duration time) {
        long wait = Schedule.milliseconds(time);
        return new ProgressOptions(wait, latency, quorum, alwaysHealthy, witnesses, outsiders, awaited, members);
    }

    /** Sets how long messages take after the faults. */
    public ProgressOptions latency(Duration least, Duration most) {
        Ticks range = new Ticks((int) Schedule.milliseconds(least), (int) Schedule.milliseconds(most));
        return new ProgressOptions(patience, range, quorum, alwaysHealthy, witnesses, outsiders, awaited, members);
    }

    /** Sets how many nodes are drawn to be healthy. */
    public ProgressOptions quorum(int size) {
        if (size < 1) {
            throw new IllegalArgumentException("Expected a quorum of at least one node; found " + size + ".");
        }
        return new ProgressOptions(patience, latency, size, alwaysHealthy, witnesses, outsiders, awaited, members);
    }

    /**
     * Names nodes that are healthy besides the quorum, which is drawn from the others. The nodes in the trace's
     * constant {@code Learner} are so in any case.
     */
    public ProgressOptions alwaysHealthy(String... nodes) {
        return new ProgressOptions(patience, latency, quorum, List.of(nodes), witnesses, outsiders, awaited, members);
    }

    /** Names nodes that have no state machine, and so need not execute anything. */
    public ProgressOptions witnesses(String... nodes) {
        return new ProgressOptions(patience, latency, quorum, alwaysHealthy, List.of(nodes), outsiders, awaited, members);
    }

    /**
     * Makes each deaf node also mute, so that the healthy nodes hear no other. A protocol needs this if a leader that
     * hears nobody stays in office, as in Raft without a check of the quorum.
     */
    public ProgressOptions silentOutsiders() {
        return with(OutsiderOption.SILENT);
    }

    /**
     * Lets a node outside the quorum also be slow, or keep restarting, with delays and periods from 100 ms to 3.2 s. It
     * may restart while it is deaf or mute, as under a supervisor that restarts what does not answer.
     */
    public ProgressOptions erraticOutsiders() {
        return with(OutsiderOption.ERRATIC);
    }

    private ProgressOptions with(OutsiderOption option) {
        Set<OutsiderOption> more = EnumSet.of(option);
        more.addAll(outsiders);
        return new ProgressOptions(patience, latency, quorum, alwaysHealthy, witnesses, more, awaited, members);
    }

    boolean hasErraticOutsiders() {
        return outsiders.contains(OutsiderOption.ERRATIC);
    }

    /**
     * Demands that some healthy node logs each of these steps after the faults. This replaces the default, by which a
     * run that logs {@code Reply} or {@code BeginRead} must also answer a new command or read.
     */
    public ProgressOptions awaiting(String... actions) {
        List<String> steps = Stream.of(actions).distinct().toList();
        return new ProgressOptions(patience, latency, quorum, alwaysHealthy, witnesses, outsiders, steps, members);
    }

    /**
     * Takes the members from a shared variable, for a system that evicts nodes. Only the healthy nodes in its last logged value must
     * make progress, and none must if they are no majority of it. The test fails if that excuses most runs.
     */
    public ProgressOptions members(String variable) {
        Objects.requireNonNull(variable, "variable");
        return new ProgressOptions(patience, latency, quorum, alwaysHealthy, witnesses, outsiders, awaited, variable);
    }

    @Nullable String members() {
        return members;
    }

    List<String> awaited() {
        return awaited == null ? List.of() : awaited;
    }

    /** Returns the answers that one run awaits if it logs them. */
    List<Answers> newAnswers() {
        if (awaited != null) {
            return List.of();
        }
        return List.of(Answers.toCommands(), Answers.toReads());
    }

    /** Returns these options for a system's nodes, some of which are learners, and for the variables that its trace shares. */
    ProgressOptions forNodes(List<String> nodes, List<String> learners, List<String> shared) {
        if (members != null && !shared.contains(members)) {
            throw new IllegalArgumentException("members() names " + members + ", which the description does not share().");
        }
        List<String> named = Stream.concat(alwaysHealthy.stream(), witnesses.stream()).toList();
        if (!nodes.containsAll(named)) {
            throw new IllegalArgumentException("The options name " + named + ", but the nodes are " + nodes + ".");
        }
        List<String> always = Stream.concat(alwaysHealthy.stream(), learners.stream()).toList();
        return new ProgressOptions(patience, latency, quorum, always, witnesses, outsiders, awaited, members);
    }

    /** Returns whether every node is healthy in every run. */
    boolean needsAll(List<String> nodes) {
        int voters = (int) nodes.stream().filter(node -> !alwaysHealthy.contains(node)).count();
        return quorumOf(voters) >= voters;
    }

    private int quorumOf(int voters) {
        return quorum > 0 ? quorum : Math.min(voters, voters / 2 + 1);
    }

    /** Returns the healthy nodes that must execute a request. */
    List<String> executors(List<String> healthy) {
        if (witnesses.containsAll(healthy)) {
            throw new IllegalArgumentException("The healthy nodes " + healthy + " are all witnesses, so none can show "
                    + "progress. Name a node that executes requests in alwaysHealthy.");
        }
        return healthy.stream().filter(node -> !witnesses.contains(node)).toList();
    }

    /** Returns the latency of a message after the faults. By default it is never above that of the fault plan. */
    long delay(long planned, Chance chance) {
        return latency == null ? Math.min(planned, chance.between(1, LONGEST_LATENCY))
                : chance.between(latency.least(), latency.most());
    }

    /**
     * Draws the healthy nodes, and a lasting fault for each other one.
     *
     * @param stops how many nodes the fault plan stops for ever; at least so many stay down
     */
    List<Event> draw(List<String> nodes, int stops, long time, long duration, Chance chance) {
        List<String> voters = chance.shuffled(nodes.stream().filter(node -> !alwaysHealthy.contains(node)).toList());
        int size = quorumOf(voters.size());
        if (size > voters.size() - stops) {
            throw new IllegalArgumentException("Progress needs a quorum of " + size + ", but there are " + voters.size()
                    + " nodes to draw from, and the faults stop " + stops + ". Lower the quorum or the stops.");
        }
        List<String> others = voters.subList(size, voters.size());
        long wait = patience > 0 ? patience : DURATIONS * duration;
        List<Event> events = new ArrayList<>();
        List<String> healthy = nodes.stream().filter(node -> !others.contains(node)).toList();
        events.add(Event.of(Kind.HEALTHY, healthy, time, wait));
        for (int i = 0; i < others.size(); i++) {
            List<String> node = List.of(others.get(i));
            if (i >= stops && hasErraticOutsiders() && chance.oneIn(3)) {
                // Without an event, Outsiders makes it slow, or lets it restart.
                continue;
            }
            if (i < stops || chance.oneIn(3)) {
                events.add(new Event(Kind.CRASH, node, time, wait));
            } else {
                events.add(Event.of(chance.oneIn(2) ? Kind.DEAF : Kind.MUTE, node, time, wait));
            }
        }
        return outsiders.contains(OutsiderOption.SILENT) ? silenced(events, time) : events;
    }

    /** Returns events in which each node that becomes deaf from a time on is mute for as long. */
    static List<Event> silenced(List<Event> events, long from) {
        Stream<Event> mutes = events.stream()
                .filter(event -> event.kind() == Kind.DEAF && event.time() >= from)
                .map(deaf -> Event.of(Kind.MUTE, deaf.names(), deaf.time(), deaf.duration()));
        return Stream.concat(events.stream(), mutes).toList();
    }
}
