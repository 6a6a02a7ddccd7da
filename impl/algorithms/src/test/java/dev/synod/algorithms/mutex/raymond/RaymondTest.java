package dev.synod.algorithms.mutex.raymond;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.data.Percentage.withPercentage;

import dev.synod.algorithms.mutex.Entries;
import dev.synod.algorithms.mutex.raymond.Raymond.Member;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.system.Topology;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the paper claims, over simulated runs. */
class RaymondTest {

    private static Topology tree(String form, int processes) {
        return Topology.parse(form, new RaymondProvider().nodes(processes));
    }

    /** The mean number of edges from a process to another. */
    private static double meanDistance(Topology tree) {
        return tree.nodes().stream().flatMap(p -> tree.distances(p).values().stream()).filter(distance -> distance > 0)
                .mapToInt(Integer::intValue).average().orElseThrow();
    }

    private static Simulation<Member, ?> on(String tree, String load, String delay) {
        return Simulation.of(new RaymondProvider()).option("graph", tree).policy(load)
                .faults(FaultPlan.parse("delay=" + delay));
    }

    /** Each move of the privilege is a message, and answers one; between two entries it moves no farther than the diameter. */
    @Tag("sweep")
    @ParameterizedTest
    @CsvSource({
        "line,      1,  3, busy,   0",
        "line,      2,  4, quiet,  1",
        "line,      6,  3, bursty, 5",
        "line,      9,  2, quiet,  8",
        "star,      5,  4, busy,   2",
        "star,     12,  2, quiet,  2",
        "tree,  3,  5, random, 2",
        "tree, 15,  2, quiet,  6",
        "tree, 15,  3, busy,   6",
        "random tree 7, 10,  3, random, 6",
        "random tree 8, 10,  3, bursty, 6"})
    void anEntryCostsTwiceTheDiameterInMessagesAtMost(String form, int processes, int entries, String load, int diameter) {
        assertThat(tree(form, processes).diameter()).isEqualTo(diameter);
        Entries.everyoneEntersAlone(on(form, load, "1..50"), processes, entries, Member::mode, 20, (result, seen) -> {
            long moves = result.actions().getOrDefault("ReceivePrivilege", 0L);
            assertThat(result.sent()).as("messages, seed %d", result.seed()).isEqualTo(2 * moves)
                    .isLessThanOrEqualTo(2 * diameter * seen.entered());
        });
    }

    private static double messagesPerEntry(String form, int processes, int entries, String load) {
        AtomicLong sent = new AtomicLong();
        AtomicLong entered = new AtomicLong();
        Entries.everyoneEntersAlone(on(form, load, "1..20"), processes, entries, Member::mode, 4, (result, seen) -> {
            sent.addAndGet(result.sent());
            entered.addAndGet(seen.entered());
        });
        return (double) sent.get() / entered.get();
    }

    /**
     * If everybody always wants to enter the privilege goes around the tree, and each edge carries a request and the privilege
     * each way while everybody enters once: 4(N-1)/N messages an entry, whatever the tree. Fewer only as long as it begins.
     */
    @ParameterizedTest
    @CsvSource({"line, 7", "star, 7", "tree, 7", "random tree 1, 7", "line, 15", "star, 15", "tree, 15", "random tree 1, 15"})
    void underHeavyLoadAnEntryCostsAboutFourMessages(String form, int processes) {
        double around = 4.0 * (processes - 1) / processes;
        assertThat(messagesPerEntry(form, processes, 10, "busy")).isBetween(0.95 * around, around);
    }

    /** Under light load it is twice the distance from who entered last, so in the mean about twice the mean distance. */
    @Tag("sweep")
    @ParameterizedTest
    @CsvSource({"line, 7", "star, 7", "tree, 7", "line, 15", "star, 15", "tree, 15"})
    void underLightLoadAnEntryCostsAboutTwiceTheMeanDistance(String form, int processes) {
        assertThat(messagesPerEntry(form, processes, 10, "quiet"))
                .isCloseTo(2 * meanDistance(tree(form, processes)), withPercentage(20));
    }

    /** When one leaves and another has asked, the privilege comes in as many messages as the diameter, at most. */
    @ParameterizedTest
    @CsvSource({"line, 7", "star, 7", "tree, 7"})
    void theNextEntersAfterAsManyMessagesAsTheDiameterAtMost(String form, int processes) {
        int diameter = tree(form, processes).diameter();
        Entries.everyoneEntersAlone(on(form, "busy", "1000..1000"), processes, 5, Member::mode, 10, (result, seen) ->
                assertThat(seen.handovers()).as("seed %d", result.seed())
                        .isNotEmpty().allMatch(ticks -> ticks < 1000 * (diameter + 1)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "graph      | round             | line, star, tree, random tree SEED",
        "graph      | 1-2,2-3,3-1       | must be a tree",
        "graph      | p1>p2,p2>p3,p3>p1 | must be a tree",
        "graph      | 1-2               | must connect all nodes",
        "graph      | 1-1,1-2,2-3       | must be a tree",
        "graph      | ring              | must be a tree",
        "privileged | p4                | one of [p1, p2, p3]"})
    void optionsAreCheckedAndExplained(String option, String value, String expected) {
        assertThatThrownBy(() -> Ensemble.of(new RaymondProvider(), 3, Map.of(option, value)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(expected).hasMessageContaining("\"" + value + "\"");
    }
}
