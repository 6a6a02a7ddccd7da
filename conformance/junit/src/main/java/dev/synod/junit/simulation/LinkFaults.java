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
    private final List<Event> partitions = new ArrayList<>();
    private final List<Event> oneWay;
    private final long healthyFrom;

    LinkFaults(Schedule schedule) {
        oneWay = schedule.events().stream().filter(event -> event.lasting() != null).toList();
        healthyFrom = schedule.healthy().map(Event::time).orElse(Long.MAX_VALUE);
    }

    static boolean isPartition(Event event) {
        return event.kind() == Kind.PARTITION && event.lasting() == null;
    }

    /** Returns when a fault ends. The healthy phase ends all that began before it. */
    long endOf(Event fault) {
        long planned = fault.time() + fault.duration();
        return fault.time() < healthyFrom ? Math.min(planned, healthyFrom) : planned;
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
