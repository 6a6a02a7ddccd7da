package dev.synod.algorithms.paxos.multipaxos;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.paxos.multipaxos.OutsiderPattern.Links;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.system.Chance;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How long the log pauses, in ticks. The store has 200 ticks a second. */
@NullMarked
@Tag("sweep")
class StableLeaderTest {
    private static void pausesLessThan(long limit, int size, ToLongFunction<LinkedReplicas> scenario) {
        for (int seed = 1; seed <= 5; seed++) {
            LinkedReplicas cluster = new LinkedReplicas(size, seed);
            cluster.run(400);
            assertThat(scenario.applyAsLong(cluster)).as("seed %d", seed).isLessThan(limit);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aDeafLeaderGivesWay(int size) {
        pausesLessThan(700, size, LeaderFigures::deafLeader);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void soDoesOneThatHasBeenIdleSinceASlowPeriod(int size) {
        pausesLessThan(700, size, cluster -> {
            cluster.delay(500, 500);
            cluster.run(15_000);
            cluster.busy(false);
            cluster.run(1_500);
            cluster.delay(1, 4);
            cluster.run(20_000);
            cluster.busy(true);
            return LeaderFigures.deafLeader(cluster);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aTakeoverIsAsQuickAfterASlowPeriodAsBefore(int size) {
        pausesLessThan(200, size, LeaderFigures::takeover);
        pausesLessThan(200, size, LeaderFigures::takeoverAfterASlowPeriod);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void aLongOutageLeavesNoLongTimeOut(int size) {
        pausesLessThan(600, size, cluster -> {
            cluster.connect((from, to) -> false);
            cluster.run(30_000);
            cluster.connect((from, to) -> true);
            return cluster.untilNewCommand(10_000);
        });
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void norDoesAnOutageInWhichSomeMessagesArrive(int size) {
        pausesLessThan(2_500, size, cluster -> {
            Chance loss = new Chance(size);
            cluster.connect((from, to) -> loss.oneIn(10));
            cluster.run(60_000);
            cluster.connect((from, to) -> true);
            return cluster.untilNewCommand(10_000);
        });
        pausesLessThan(2_500, size, cluster -> {
            cluster.connect((from, to) -> from < to);
            cluster.run(20_000);
            cluster.connect((from, to) -> from > to);
            cluster.run(20_000);
            cluster.connect((from, to) -> true);
            return cluster.untilNewCommand(10_000);
        });
    }

    @ParameterizedTest
    @CsvSource({"3, 4, 100", "5, 4, 300", "3, 2000, 10", "5, 200, 20", "5, 2000, 5"})
    void aConnectedMajorityGoesOnWhateverTheOtherLinksDo(int size, int delay, int seeds) {
        long limit = 2_000 + 100L * delay;
        for (int seed = 1; seed <= seeds; seed++) {
            LinkedReplicas cluster = new LinkedReplicas(size, seed);
            cluster.run(400);
            int links = new Chance(seed).split("links").below(1 << size * size);
            cluster.connectAMajority(() -> links);
            cluster.delay(delay * 3 / 4, delay);

            assertThat(cluster.untilTheMajorityApplies(limit)).as("seed %d", seed).isLessThan(limit);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void itAlsoGoesOnWhileTheyFlapAndEachLinkHasItsOwnDelay(int size) {
        Chance patterns = new Chance(size);
        pausesLessThan(30_000, size, cluster -> {
            LeaderFigures.flap(cluster, patterns);
            return cluster.untilTheMajorityApplies(30_000);
        });
    }

    /** The seeds from 91 to 116 draw several deaf nodes that restart. */
    @Test
    void noOutsiderStopsAHealthyMajorityForTenSeconds() {
        long first = Long.getLong("synod.seed", 1);
        LongStream.concat(LongStream.rangeClosed(91, 116), LongStream.range(first, first + 40))
                .mapToObj(OutsiderPattern::draw)
                .forEach(pattern -> assertThat(pattern.longestPause()).as("%s", pattern).isLessThan(2_000));
    }

    /** With these time-outs, each ballot of the outsider comes before a healthy node would stand. */
    @Test
    void aDeafNodeThatRestartsDoesNotKeepNodesWithLongTimeOutsWaiting() {
        OutsiderPattern pattern = OutsiderPattern.draw(252);

        assertThat(pattern.outsiders().values()).anyMatch(node -> node.links() == Links.DEAF && node.restart() > 0);
        assertThat(pattern.longestPauseAfterASlowPeriod()).isLessThan(2_000);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5})
    void aBusyLeaderStays(int size) {
        LinkedReplicas cluster = new LinkedReplicas(size, 1);
        cluster.run(400);
        int ballot = cluster.ballot();

        cluster.run(5_000);

        assertThat(cluster.ballot()).isEqualTo(ballot);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3, 5})
    void anIdleLeaderStays(int size) {
        Simulation.of(new MultiPaxosProvider()).nodes(size).policy("stable").option("clients", "0").steps(5_000)
                .forEachSeed(3, result -> assertThat(result.actions().get("BecomeLeader")).isOne());
    }

    @Test
    void aDuelOnSlowLinksEnds() {
        Simulation.of(new MultiPaxosProvider()).nodes(5).policy("stable").faults(FaultPlan.parse("delay=100..150"))
                .steps(5_000).forEachSeed(30, result -> assertThat(result.actions().get("Decide")).isPositive());
    }
}
