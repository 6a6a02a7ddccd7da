package dev.synod.junit.simulation;

import dev.synod.junit.simulation.Schedule.Event;
import dev.synod.junit.simulation.Schedule.Kind;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Ticks;
import dev.synod.runtime.system.Chance;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Draws the events of a schedule from a fault plan, in which a tick is a millisecond.
 *
 * @param requestRate the probability of a client's request in a millisecond
 * @param start       the time before which nothing is drawn
 */
@NullMarked
record RandomFaults(FaultPlan plan, double requestRate, Chance chance, long start) {
    static RandomFaults none() {
        return new RandomFaults(FaultPlan.NONE, 0, new Chance(0), 0);
    }

    /** Returns the crashes, partitions and requests up to a time. */
    List<Event> ofNodes(List<String> nodes, long end) {
        List<Event> events = new ArrayList<>();
        for (String node : nodes) {
            add(events, Kind.CRASH, List.of(node), end, plan.crash());
            add(events, Kind.REQUEST, List.of(node), end, requestRate / nodes.size());
        }
        if (nodes.size() > 1) {
            add(events, Kind.PARTITION, nodes, end, plan.partition());
        }
        for (String node : start > 0 ? List.<String>of() : chance.<String>shuffled(nodes).subList(0, plan.stops())) {
            events.add(new Event(Kind.CRASH, List.of(node), chance.between(1, (int) end), end));
        }
        return events;
    }

    private void add(List<Event> events, Kind kind, List<String> nodes, long end, double rate) {
        long time = start;
        while (rate > 0 && time <= end) {
            time += chance.waiting(1 / rate);
            int duration = kind == Kind.REQUEST ? 0 : draw(kind == Kind.CRASH ? plan.downtime() : plan.healing());
            List<String> affected = kind != Kind.PARTITION ? nodes
                    : chance.<String>shuffled(nodes).stream().limit(chance.between(1, nodes.size() / 2)).sorted().toList();
            events.add(new Event(kind, affected, time, duration));
            time += duration;
        }
    }

    /** Returns the faults of what one node sends to another at a time. A duplicate may be as late as a partition is long. */
    List<Event> ofLink(List<String> link, long time) {
        List<Event> events = new ArrayList<>();
        if (time >= start && chance.happens(plan.loss())) {
            events.add(new Event(Kind.LOSE, link, time, 0));
        }
        if (time >= start && chance.happens(plan.duplication())) {
            events.add(new Event(Kind.DUPLICATE, link, time, draw(chance.oneIn(2) ? plan.delay() : plan.healing())));
        }
        return events;
    }

    private int draw(Ticks ticks) {
        return chance.between(ticks.least(), ticks.most());
    }
}
