package dev.synod.junit.simulation;

import dev.synod.junit.simulation.Schedule.Event;
import dev.synod.junit.simulation.Schedule.Kind;
import dev.synod.runtime.system.Chance;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Draws cuts and holds of one direction: of one link, of all links into a node, or of all out of it. They may overlap.
 *
 * @param mean    the mean time between two of them; zero if there are none
 * @param longest the longest duration of one
 */
@NullMarked
record OneWayFaults(long mean, int longest) {
    static final OneWayFaults NONE = new OneWayFaults(0, 0);

    List<Event> draw(List<String> nodes, long start, long end, Chance chance) {
        List<Event> events = new ArrayList<>();
        if (mean == 0 || nodes.size() < 2) {
            return events;
        }
        for (long time = start + chance.waiting((double) mean); time < end; time += chance.waiting((double) mean)) {
            Kind fault = chance.oneIn(2) ? Kind.CUT : Kind.HOLD;
            List<String> shuffled = chance.shuffled(nodes);
            String node = shuffled.get(0);
            boolean inward = chance.oneIn(2);
            int duration = chance.between(1, longest);
            for (String peer : shuffled.subList(1, chance.oneIn(3) ? 2 : nodes.size())) {
                events.add(Event.of(fault, inward ? List.of(peer, node) : List.of(node, peer), time, duration));
            }
        }
        return events;
    }
}
