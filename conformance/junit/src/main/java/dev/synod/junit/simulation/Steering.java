package dev.synod.junit.simulation;

import dev.synod.replay.result.Coverage;
import dev.synod.runtime.system.Chance;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which schedules took which branches of the specification. Uncovered branches tend to lie behind rare ones, so the runs that
 * took rare branches are the ones to vary.
 */
@NullMarked
final class Steering {
    private final Map<Integer, Integer> runs = new TreeMap<>();
    private final Map<Integer, Schedule> latest = new HashMap<>();

    void add(Schedule schedule, Coverage coverage) {
        List<Coverage.Place> places = coverage.places();
        for (int i = 0; i < places.size(); i++) {
            if (places.get(i).taken() > 0) {
                runs.merge(i, 1, Integer::sum);
                latest.put(i, schedule);
            }
        }
    }

    /** Returns a schedule that took a branch, chosen with a strong preference for rare ones; null if there is none yet. */
    @Nullable Schedule parent(Chance chance) {
        double total = 0;
        Schedule chosen = null;
        for (Map.Entry<Integer, Integer> branch : runs.entrySet()) {
            double weight = Math.pow(branch.getValue(), -2);
            total += weight;
            if (chance.happens(weight / total)) {
                chosen = Objects.requireNonNull(latest.get(branch.getKey()));
            }
        }
        return chosen;
    }
}
