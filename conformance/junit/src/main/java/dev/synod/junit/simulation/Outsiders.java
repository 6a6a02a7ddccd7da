package dev.synod.junit.simulation;

import dev.synod.junit.simulation.Schedule.Event;
import dev.synod.junit.simulation.Schedule.Kind;
import dev.synod.runtime.system.Chance;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The lasting faults of the nodes outside the healthy quorum. A schedule says which are down, deaf or mute. Which are
 * slow or keep restarting follows from its seed, as the latencies and the requests of that phase do.
 */
@NullMarked
final class Outsiders {
    /** In milliseconds; some are below the usual time-outs, and some far above. */
    private static final List<Integer> PERIODS = List.of(100, 200, 400, 800, 1_600, 3_200);
    private static final long DOWNTIME = 10;

    private final Event healthy;
    private final List<Event> faults;
    private final Map<String, Integer> delays = new LinkedHashMap<>();
    private final Map<String, Integer> restartPeriods = new LinkedHashMap<>();

    /**
     * Draws what the schedule leaves open.
     *
     * @param erratic  whether outsiders may be slow or keep restarting
     * @param restarts whether nodes ever come back after a crash
     */
    Outsiders(List<String> nodes, Schedule schedule, Event healthy, boolean erratic, boolean restarts) {
        this.healthy = healthy;
        this.faults = schedule.events().stream()
                .filter(event -> event.time() >= healthy.time() || !restarts && event.kind() == Kind.CRASH)
                .filter(event -> !condition(event).isEmpty()).toList();
        if (!erratic) {
            return;
        }
        for (String node : nodes) {
            List<Event> own = faults.stream().filter(fault -> fault.names().contains(node)).toList();
            if (healthy.names().contains(node) || own.stream().anyMatch(fault -> fault.kind() == Kind.CRASH)) {
                continue;
            }
            Chance chance = new Chance(schedule.seed()).split("(outsider)" + node);
            boolean isSlow = own.isEmpty() && (!restarts || !chance.oneIn(3));
            if (isSlow) {
                delays.put(node, PERIODS.get(chance.below(PERIODS.size())));
            }
            boolean isOtherwiseSound = own.isEmpty() && !isSlow;
            if (restarts && (isOtherwiseSound || chance.oneIn(2))) {
                restartPeriods.put(node, PERIODS.get(chance.below(PERIODS.size())));
            }
        }
    }

    /** Returns by how much a message is late because a slow node sends or receives it. */
    long slowness(String from, String to) {
        return from.equals(to) ? 0 : Math.max(delays.getOrDefault(from, 0), delays.getOrDefault(to, 0));
    }

    /** Returns the crashes of the nodes that keep restarting, for one wait for progress from a time on. */
    List<Event> crashes(long start) {
        List<Event> crashes = new ArrayList<>();
        restartPeriods.forEach((node, period) -> {
            for (long time = start + period; time < start + healthy.duration(); time += period) {
                crashes.add(new Event(Kind.CRASH, List.of(node), time, DOWNTIME));
            }
        });
        return crashes;
    }

    /** Returns the faults, each after a semicolon. */
    String describe() {
        Set<String> parts = new LinkedHashSet<>();
        faults.forEach(fault -> parts.add(fault.names().get(0) + " is " + condition(fault)));
        delays.forEach((node, delay) -> parts.add(node + " is slow, with messages that take " + delay + " ms more"));
        restartPeriods.forEach((node, period) -> parts.add(node + " restarts every " + period + " ms"));
        return parts.stream().map(part -> "; " + part).collect(Collectors.joining());
    }

    private static String condition(Event event) {
        if (event.kind() == Kind.DEAF || event.kind() == Kind.MUTE) {
            return event.kind().word();
        }
        return event.kind() == Kind.CRASH ? "down" : "";
    }
}
