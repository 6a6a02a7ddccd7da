package dev.synod.replay.generated;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;

/**
 * Gives the lines of a run vector clocks and times. Two lines are ordered if they touch a shared variable, and perhaps otherwise. So all
 * orders that the stamps allow have the same verdict.
 */
@NullMarked
final class Stamps {
    private final Random random;
    private final int skew;
    private final Map<String, Map<String, Long>> clocks = new TreeMap<>();
    private final Map<String, Long> latest = new HashMap<>();
    private final Map<Var, Stamp> lastUse = new EnumMap<>(Var.class);

    record Stamp(String node, Map<String, Long> clock, long time) {}

    Stamps(Random random, int skew) {
        this.random = random;
        this.skew = skew;
    }

    /** Returns the stamp of a node's next line. Its time may go back by up to the skew. */
    Stamp next(String node, Set<Var> touched) {
        Map<String, Long> clock = new TreeMap<>(clocks.getOrDefault(node, Map.of()));
        long time = latest.getOrDefault(node, 100L) - skew + random.nextInt(skew + 3);
        for (Var variable : touched) {
            Stamp earlier = variable == Var.OWN ? null : lastUse.get(variable);
            if (earlier != null && !earlier.node().equals(node)) {
                earlier.clock().forEach((other, count) -> clock.merge(other, count, Math::max));
                time = Math.max(time, earlier.time() + skew + 1);
            }
        }
        clocks.values().stream().filter(other -> random.nextInt(3) == 0)
                .forEach(other -> other.forEach((name, count) -> clock.merge(name, count, Math::max)));
        clock.merge(node, 1L, Long::sum);
        clocks.put(node, clock);
        latest.merge(node, time, Math::max);
        // A later line of another node must come after all of this node's lines so far, and not only after this one.
        Stamp used = new Stamp(node, clock, latest.get(node));
        touched.forEach(variable -> lastUse.put(variable, used));
        return new Stamp(node, clock, time);
    }
}
