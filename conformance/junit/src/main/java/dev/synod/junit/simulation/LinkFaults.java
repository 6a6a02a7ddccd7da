package dev.synod.junit.simulation;

import dev.synod.junit.simulation.Schedule.Event;
import dev.synod.junit.simulation.Schedule.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/** The partitions and one-way faults of a run: which links carry messages at a time. */
@NullMarked
final class LinkFaults {
    /** Later than any run ends, with room to add a delay. */
    private static final long FOR_EVER = Long.MAX_VALUE / 2;

    private record OneWay(Kind kind, List<String> nodes, long from, long until) {
        boolean affects(String sender, String receiver) {
            if (sender.equals(receiver)) {
                return false;
            }
            if (kind == Kind.DEAF || kind == Kind.MUTE) {
                return nodes.contains(kind == Kind.DEAF ? receiver : sender);
            }
            return nodes.get(0).equals(sender) && nodes.get(1).equals(receiver);
        }
    }

    private final List<Event> partitions = new ArrayList<>();
    private final List<OneWay> oneWay = new ArrayList<>();
    private final long healthyFrom;
    /** An outsider's fault that lasts until this time lasts through all further waits. */
    private final long lastsFrom;

    /** Takes, beside the schedule, whether the wait for progress may be repeated. */
    LinkFaults(Schedule schedule, boolean mayWaitAgain) {
        long endOfWait = schedule.healthy().map(healthy -> healthy.time() + healthy.duration()).orElse(FOR_EVER);
        lastsFrom = mayWaitAgain ? Math.max(endOfWait, schedule.end()) : Long.MAX_VALUE;
        healthyFrom = schedule.healthy().map(Event::time).orElse(Long.MAX_VALUE);
        for (Event event : schedule.events()) {
            if (event.kind().isOneWay()) {
                oneWay.add(new OneWay(event.kind(), event.names(), event.time(), endOf(event)));
            }
        }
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
        for (Event cut : partitions) {
            if (cut.nodes().contains(from) != cut.nodes().contains(to)) {
                return false;
            }
        }
        return true;
    }

    /** Returns when a message that is sent now leaves; empty if its direction is cut. */
    OptionalLong departure(String from, String to, long now) {
        long time = now;
        for (OneWay fault : oneWay) {
            if (fault.from() <= now && now < fault.until() && fault.affects(from, to)) {
                if (fault.kind() != Kind.HOLD) {
                    return OptionalLong.empty();
                }
                time = Math.max(time, fault.until());
            }
        }
        return OptionalLong.of(time);
    }
}
