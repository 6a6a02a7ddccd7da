package dev.synod.junit.simulation;

import dev.synod.junit.simulation.Schedule.Event;
import dev.synod.junit.simulation.Schedule.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/** The partitions and one-way faults of a run: which links carry messages at a time. */
@NullMarked
final class LinkFaults {
    /** Later than any run ends, with room to add a delay. */
    private static final long FOR_EVER = Long.MAX_VALUE / 2;

    private final List<Event> partitions = new ArrayList<>();
    private final List<Event> oneWay;
    private final long healthyFrom;
    /** An outsider's fault that lasts until this time lasts through all further waits. */
    private final long lastsFrom;

    /** Takes, beside the schedule, whether the wait for progress may be repeated. */
    LinkFaults(Schedule schedule, boolean mayWaitAgain) {
        long endOfWait = schedule.healthy().map(healthy -> healthy.time() + healthy.duration()).orElse(FOR_EVER);
        lastsFrom = mayWaitAgain ? Math.max(endOfWait, schedule.end()) : Long.MAX_VALUE;
        oneWay = schedule.events().stream().filter(event -> event.lasting() != null).toList();
        healthyFrom = schedule.healthy().map(Event::time).orElse(Long.MAX_VALUE);
    }

    static boolean isPartition(Event event) {
        return event.kind() == Kind.PARTITION && event.lasting() == null;
    }

    /** Returns when a fault ends. The healthy phase ends all that began before it. */
    long endOf(Event fault) {
        long planned = fault.time() + fault.duration();
        if (fault.time() < healthyFrom) {
            return Math.min(planned, healthyFrom);
        }
        return planned >= lastsFrom ? FOR_EVER : planned;
    }

    void split(Event partition) {
        partitions.add(partition);
    }

    void heal(Event partition) {
        partitions.remove(partition);
    }

    /** Returns whether no partition separates two nodes. */
    boolean connects(String from, String to) {
        return partitions.stream().allMatch(cut -> cut.nodes().contains(from) == cut.nodes().contains(to));
    }

    /** Returns when a message that is sent now leaves; empty if its direction is cut. */
    OptionalLong departure(String from, String to, long now) {
        long time = now;
        for (Event fault : oneWay) {
            LastingEvent kind = Objects.requireNonNull(fault.lasting());
            if (fault.time() <= now && now < endOf(fault) && kind.affects(fault.names(), from, to)) {
                if (kind != LastingEvent.HOLD) {
                    return OptionalLong.empty();
                }
                time = Math.max(time, endOf(fault));
            }
        }
        return OptionalLong.of(time);
    }
}
