package dev.synod.junit.simulation;

import dev.synod.junit.simulation.Schedule.Event;
import dev.synod.junit.simulation.Schedule.Kind;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * What the epochs of a schedule mean. Until the faults end, messages travel only during an {@code epoch} or a
 * {@code quorum}, between its nodes. If the schedule has an {@code epoch}, time also passes without the nodes: their
 * tasks wait until one of these events lets them run. So an epoch hardly depends on when the earlier ones took place,
 * and shrinking can remove them whole.
 */
@NullMarked
final class Epochs {
    /** The milliseconds that a message takes. The nodes then move in rounds, and an epoch can end between any two. */
    static final long LATENCY = 1;

    private record Waiting(String node, boolean isTimer, Runnable task) {
    }

    private final Agenda agenda;
    private final boolean tasksWait;
    private final long faultsEnd;
    private List<Waiting> waiting = new ArrayList<>();
    private List<String> members = List.of();
    private boolean allTasksRun;
    private long until;

    /** Takes whether the run has an {@code epoch}, and the time from which none of this applies. */
    Epochs(Agenda agenda, boolean tasksWait, long faultsEnd) {
        this.agenda = agenda;
        this.tasksWait = tasksWait;
        this.faultsEnd = faultsEnd;
    }

    boolean governs(long time) {
        return time < faultsEnd;
    }

    /** Begins an epoch, which ends the previous one. */
    void begin(Event epoch) {
        members = epoch.names();
        allTasksRun = epoch.kind() == Kind.QUORUM;
        until = epoch.time() + epoch.duration();
        resume(epoch.time());
    }

    /** Ends the present epoch before its time. */
    void endAt(long time) {
        until = time;
    }

    boolean connects(String from, String to, long now) {
        return !governs(now) || now < until && members.contains(from) && members.contains(to);
    }

    /**
     * Runs a task that is due, or lets it wait.
     *
     * @param isTimer false for a task of the node's executor, and for a message to itself
     */
    void run(String node, boolean isTimer, long now, Runnable task) {
        if (mayRun(node, isTimer, now)) {
            task.run();
        } else {
            waiting.add(new Waiting(node, isTimer, task));
        }
    }

    private boolean mayRun(String node, boolean isTimer, long now) {
        if (!tasksWait || !governs(now)) {
            return true;
        }
        return now < until && (allTasksRun || (isTimer ? members.get(0).equals(node) : members.contains(node)));
    }

    /** Puts the waiting tasks that may now run back on the agenda, in their order. */
    void resume(long now) {
        List<Waiting> before = waiting;
        waiting = new ArrayList<>();
        for (Waiting one : before) {
            if (mayRun(one.node(), one.isTimer(), now)) {
                agenda.add(now, one.task());
            } else {
                waiting.add(one);
            }
        }
    }
}
