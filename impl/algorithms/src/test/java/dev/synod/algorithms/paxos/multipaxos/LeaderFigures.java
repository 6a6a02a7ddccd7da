package dev.synod.algorithms.paxos.multipaxos;

import dev.synod.runtime.system.Chance;
import java.util.LongSummaryStatistics;
import java.util.function.ToLongBiFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** Prints the benchmarks page's figures for the policy "stable", in simulated ticks. The seeds count from 1. */
@NullMarked
final class LeaderFigures {
    /** A run that shows this figure has stalled. */
    private static final long LIMIT = 1_000_000;
    private static final int PATTERNS = 500;

    private LeaderFigures() {
    }

    /** Needs no arguments. */
    public static void main(String[] args) {
        for (int size : new int[] {3, 5}) {
            print("commands in 10,000 ticks", size, 10, (cluster, seed) -> commands(cluster, 0, seed));
            print("the same with 30% loss", size, 10, (cluster, seed) -> commands(cluster, 30, seed));
            print("takeover after a crash", size, 100, (cluster, seed) -> takeover(cluster));
            print("the same after a slow period", size, 10, (cluster, seed) -> takeoverAfterASlowPeriod(cluster));
            print("takeover from a deaf leader", size, 100, (cluster, seed) -> deafLeader(cluster));
            for (int delay : new int[] {4, 2_000}) {
                int seeds = delay == 4 ? 320 : 32;
                print("five commands under cuts, with delays up to " + delay, size, seeds, (cluster, seed) -> {
                    // Three nodes have four links outside the majority, so 16 seeds give all patterns.
                    int ofThree = (seed & 1) << 2 | (seed >> 1 & 7) << 5;
                    int links = size == 3 ? ofThree : new Chance(seed).split("links").below(1 << 25);
                    cluster.connectAMajority(() -> links);
                    cluster.delay(delay * 3 / 4, delay);
                    return cluster.untilTheMajorityApplies(LIMIT);
                });
            }
            print("five commands on flapping, uneven links", size, 100, (cluster, seed) -> {
                flap(cluster, new Chance(seed).split("links"));
                return cluster.untilTheMajorityApplies(LIMIT);
            });
        }
        printPauses(1);
        // The policy was not tuned on these.
        printPauses(10_001);
    }

    private static void printPauses(long firstSeed) {
        LongSummaryStatistics pauses = LongStream.range(firstSeed, firstSeed + PATTERNS)
                .map(seed -> OutsiderPattern.draw(seed).longestPause()).summaryStatistics();
        System.out.printf("the longest pause under faulty outsiders: mean %.0f, at most %d, with %d seeds from %d%n",
                pauses.getAverage(), pauses.getMax(), PATTERNS, firstSeed);
    }

    private static void print(String name, int size, int seeds, ToLongBiFunction<LinkedReplicas, Integer> scenario) {
        LongSummaryStatistics figures = IntStream.rangeClosed(1, seeds).mapToLong(seed -> {
            LinkedReplicas cluster = new LinkedReplicas(size, seed);
            cluster.run(400);
            return scenario.applyAsLong(cluster, seed);
        }).summaryStatistics();
        System.out.printf("%d nodes, %s: mean %.0f, at most %d, with %d seeds%n", size, name, figures.getAverage(),
                figures.getMax(), seeds);
    }

    private static long commands(LinkedReplicas cluster, int percentLost, int seed) {
        Chance loss = new Chance(seed).split("loss");
        cluster.connect((from, to) -> loss.below(100) >= percentLost);
        int before = cluster.longestLog();
        cluster.run(10_000);
        return cluster.longestLog() - before;
    }

    static long takeover(LinkedReplicas cluster) {
        int leader = cluster.leader();
        cluster.connect((from, to) -> from != leader && to != leader);
        return cluster.untilNewCommand(10_000);
    }

    static long takeoverAfterASlowPeriod(LinkedReplicas cluster) {
        cluster.delay(2_000, 2_000);
        cluster.run(40_000);
        cluster.delay(1, 4);
        cluster.run(20_000);
        return takeover(cluster);
    }

    static long deafLeader(LinkedReplicas cluster) {
        int leader = cluster.leader();
        cluster.connect((from, to) -> to != leader);
        return cluster.untilNewCommand(10_000);
    }

    /** Gives each link a delay of up to 300 ticks, and draws the links outside a majority anew every 100 ticks. */
    static void flap(LinkedReplicas cluster, Chance chance) {
        int[] delays = IntStream.range(0, 25).map(link -> chance.between(1, 300)).toArray();
        int[] patterns = IntStream.range(0, 100).map(period -> chance.below(1 << 25)).toArray();
        cluster.delay((from, to) -> delays[from * 5 + to]);
        cluster.connectAMajority(() -> patterns[(int) (cluster.now() / 100 % patterns.length)]);
    }
}
