package dev.synod.algorithms.mutex.maekawa;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.algorithms.mutex.Claim;
import dev.synod.algorithms.mutex.Entries;
import dev.synod.algorithms.mutex.QuorumSystem;
import dev.synod.algorithms.mutex.maekawa.Maekawa.Contender;
import dev.synod.runtime.Step;
import dev.synod.runtime.Variant;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult.Ending;
import dev.synod.runtime.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the paper claims, and Sanders of it, over simulated runs. */
class MaekawaTest {

    private static Simulation<Contender, Maekawa.Message> of(String quorums, String load, String delays) {
        return Simulation.of(new MaekawaProvider()).option("quorums", quorums).policy(load)
                .faults(FaultPlan.parse("delay=" + delays));
    }

    /**
     * A request, a grant and a release for each other arbiter, which is all if nobody else wants to enter; and for each
     * postponement one more, for each inquiry one or, if it is answered, three: no more than six in the mean.
     */
    @Tag("sweep")
    @ParameterizedTest
    @CsvSource({"1, 3, busy, all", "2, 3, bursty, all", "4, 5, busy, all", "4, 4, quiet, grid", "9, 4, busy, grid",
            "10, 3, random, grid", "3, 6, busy, plane", "7, 5, busy, plane", "7, 3, quiet, plane",
            "13, 3, bursty, plane"})
    void everyoneEntersAloneForThreeToSixMessagesToEachOtherArbiter(int processes, int entries, String load,
            String quorums) {
        long peers = QuorumSystem.parse(quorums, NodeId.numbered("p", processes)).values().stream()
                .mapToLong(quorum -> quorum.size() - 1).sum();
        int[] uncontended = {0};
        var runs = of(quorums, load, "1..50");
        Entries.everyoneEntersAlone(runs, processes, entries, Contender::mode, 20, (result, seen) -> {
            Map<String, Long> steps = result.actions();
            long more = steps.get("ReceivePostpone") + steps.get("ReceiveInquire") + 2 * steps.get("Relinquish");
            assertThat(result.sent()).as("seed %d", result.seed()).isEqualTo(3 * peers * entries + more)
                    .isLessThanOrEqualTo(6 * peers * entries);
            uncontended[0] += more == 0 ? 1 : 0;
        });
        if (load.equals("quiet") && processes == 4) {
            assertThat(uncontended[0]).as("runs in which nobody waits for another").isPositive();
        }
    }

    /**
     * From the exit of one to the entry of the next it takes two messages, a release and a grant, if a third process is
     * the arbiter that both ask; one if it is one of the two, as in the triangle; and more where locks come back first.
     */
    @ParameterizedTest
    @CsvSource({"3, 5, plane, true", "7, 3, plane, false", "9, 2, grid, false"})
    void theNextEntersAfterOneMessageOrTwo(int processes, int entries, String quorums, boolean triangle) {
        List<Long> handovers = new ArrayList<>();
        Entries.everyoneEntersAlone(of(quorums, "busy", "1000..1000"), processes, entries, Contender::mode, 20,
                (result, seen) -> handovers.addAll(seen.handovers()));
        long least = triangle ? 1000 : 2000;
        assertThat(handovers).allMatch(ticks -> ticks >= 1000).anyMatch(ticks -> ticks >= least && ticks < least + 1000);
    }

    /** The paper as it was published: seven processes on a plane wait for each other for ever, sooner or later. */
    @Tag("sweep")
    @Test
    void withoutSandersRuleAPlaneGetsStuck() {
        var published = Variant.of(new MaekawaProvider("plane"), Maekawa.class, process -> new Maekawa(process) {
            @Override
            Step<Contender> takeClaim(Contender p, Claim a) {
                Step<Contender> step = super.takeClaim(p, a);
                boolean overtaken = p.inquired() && step.sends().stream().noneMatch(s -> s.to().equals(a.process()));
                return p.lock() != null && overtaken ? to(step.next()) : step;
            }
        });
        int stuck = 0;
        for (long seed = 0; seed < 40; seed++) {
            Entries<Contender> seen = new Entries<>(Contender::mode);
            var result = Simulation.of(published).option("entries", "20").policy("busy")
                    .faults(FaultPlan.parse("delay=1..80")).nodes(7).seed(seed).steps(1_000_000).run(seen);
            assertThat(result.ending()).isEqualTo(Ending.QUIET);
            stuck += seen.entered() < 140 ? 1 : 0;
        }
        assertThat(stuck).isPositive();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 10, 11, 15, 16, 17})
    void anyTwoQuorumsOfAGridMeet(int count) {
        assertMeet(QuorumSystem.parse("grid", NodeId.numbered("p", count)));
    }

    /** Of a plane just once, and every process is asked by as many as it asks. */
    @ParameterizedTest
    @CsvSource({"3, 2", "7, 3", "13, 4", "21, 5"})
    void anyTwoQuorumsOfAPlaneMeetOnce(int count, int size) {
        List<NodeId> nodes = NodeId.numbered("p", count);
        Map<NodeId, Set<NodeId>> quorums = QuorumSystem.parse("plane", nodes);
        assertMeet(quorums);
        quorums.forEach((p, mine) -> quorums.forEach((q, other) -> assertThat(
                mine.stream().filter(other::contains).count()).isEqualTo(p.equals(q) ? size : 1)));
        nodes.forEach(p -> assertThat(quorums.values().stream().filter(quorum -> quorum.contains(p)).count())
                .isEqualTo(size));
    }

    private static void assertMeet(Map<NodeId, Set<NodeId>> quorums) {
        quorums.forEach((p, mine) -> {
            assertThat(mine).contains(p);
            quorums.forEach((q, other) -> assertThat(mine).as("%s and %s", p, q).containsAnyElementsOf(other));
        });
    }

    @Test
    void saysWhatQuorumsThereAre() {
        List<NodeId> nodes = NodeId.numbered("p", 4);
        assertThatThrownBy(() -> QuorumSystem.parse("plane", nodes)).hasMessage(
                "There are planes of 1, 3, 7, 13, 21 nodes here; found 4 nodes.");
        assertThatThrownBy(() -> QuorumSystem.parse("p1, p2, p3, p4", nodes)).hasMessageContaining(
                "Any two quorums must have a node in common");
        assertThatThrownBy(() -> QuorumSystem.parse("line", nodes)).hasMessageContaining("all, grid, nested, plane");
    }
}
