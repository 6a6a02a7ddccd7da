package dev.synod.algorithms.paxos.multipaxos;

import dev.synod.runtime.system.Chance;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * A healthy majority, and a lasting fault of each node outside it. Times are ticks: 200 a second in the store.
 *
 * @param outsiders the faults, by node
 */
@NullMarked
record OutsiderPattern(long seed, int size, Map<Integer, Outsider> outsiders) {
    /** Two minutes. */
    private static final long LENGTH = 24_000;
    private static final List<Integer> PERIODS = List.of(50, 100, 200, 400, 800, 1_600, 3_200);
    private static final List<Integer> DELAYS = List.of(30, 100, 300, 1_000, 2_000);

    /** What is wrong with an outsider's links. */
    enum Links { SOUND, DOWN, DEAF, MUTE, SLOW }

    /**
     * A node outside the majority.
     *
     * @param delay   how long its messages take if it is slow
     * @param flaps   its links are faulty and sound in turn, each for so long; zero if they stay faulty
     * @param restart the time between its restarts; zero if there are none
     */
    record Outsider(Links links, int delay, int flaps, int restart) {
        boolean has(Links fault, long now) {
            return links == fault && (flaps == 0 || now / flaps % 2 == 0);
        }
    }

    static OutsiderPattern draw(long seed) {
        Chance chance = new Chance(seed).split("pattern");
        int size = chance.oneIn(2) ? 3 : 5;
        Map<Integer, Outsider> outsiders = new TreeMap<>();
        for (int node : chance.shuffled(IntStream.range(0, size).boxed().toList()).subList(0, size / 2)) {
            Links links = Links.values()[chance.below(Links.values().length)];
            int delay = DELAYS.get(chance.below(DELAYS.size()));
            int flaps = chance.oneIn(3) ? period(chance) : 0;
            int restart = links == Links.SOUND || chance.oneIn(2) ? period(chance) : 0;
            outsiders.put(node, new Outsider(links, delay, flaps, restart));
        }
        return new OutsiderPattern(seed, size, outsiders);
    }

    private static int period(Chance chance) {
        return PERIODS.get(chance.below(PERIODS.size()));
    }

    /** Returns the longest time in which no healthy node applies a slot that none of them had applied. */
    long longestPause() {
        LinkedReplicas cluster = new LinkedReplicas(size, seed);
        cluster.run(400);
        impose(cluster);
        return longestPause(cluster);
    }

    /** Returns the same after a period in which all links were slow, so that the healthy nodes have long time-outs. */
    long longestPauseAfterASlowPeriod() {
        LinkedReplicas cluster = new LinkedReplicas(size, seed);
        int delay = new Chance(seed).split("slow period").between(30, 200);
        cluster.delay(delay, delay);
        cluster.run(6_000);
        impose(cluster);
        return longestPause(cluster);
    }

    private long longestPause(LinkedReplicas cluster) {
        List<Integer> healthy = IntStream.range(0, size).filter(node -> !outsiders.containsKey(node)).boxed().toList();
        long end = cluster.now() + LENGTH;
        long longest = 0;
        while (cluster.now() < end) {
            int applied = cluster.longestLog(healthy);
            long pause = cluster.until(() -> cluster.longestLog(healthy) > applied, end - cluster.now());
            longest = Math.max(longest, pause);
        }
        return longest;
    }

    private void impose(LinkedReplicas cluster) {
        Chance jitter = new Chance(seed).split("jitter");
        cluster.connect((from, to) -> !has(from, Links.DOWN, cluster) && !has(to, Links.DOWN, cluster)
                && !has(from, Links.MUTE, cluster) && !has(to, Links.DEAF, cluster));
        cluster.delay((from, to) -> {
            int slowness = from == to ? 0 : Math.max(slowness(from, cluster), slowness(to, cluster));
            return slowness + jitter.between(1, 4);
        });
        outsiders.forEach((node, outsider) -> {
            if (outsider.restart() > 0) {
                cluster.restartEvery(node, outsider.restart());
            }
        });
    }

    private boolean has(int node, Links fault, LinkedReplicas cluster) {
        Outsider outsider = outsiders.get(node);
        return outsider != null && outsider.has(fault, cluster.now());
    }

    private int slowness(int node, LinkedReplicas cluster) {
        Outsider outsider = outsiders.get(node);
        return outsider != null && outsider.has(Links.SLOW, cluster.now()) ? outsider.delay() : 0;
    }
}
