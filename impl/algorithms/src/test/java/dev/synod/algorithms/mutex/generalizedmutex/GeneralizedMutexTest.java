package dev.synod.algorithms.mutex.generalizedmutex;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.algorithms.mutex.Entries;
import dev.synod.algorithms.mutex.generalizedmutex.GeneralizedMutex.Contender;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.values.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Sanders claims, over simulated runs. */
class GeneralizedMutexTest {

    private static Simulation<Contender, GeneralizedMutex.Message> of(String structure, String yields, String load) {
        return Simulation.of(new GeneralizedMutexProvider()).option("structure", structure).option("yields", yields)
                .policy(load).faults(FaultPlan.parse("delay=1..50"));
    }

    /**
     * A request to, and a grant from, each other process of the request set, and a release for each of the inform set;
     * and for each inquiry one more, or three if it is answered.
     */
    @Tag("sweep")
    @ParameterizedTest
    @CsvSource({"3, 5, busy, later, mixed", "5, 3, bursty, at-once, mixed", "6, 3, quiet, later, mixed",
            "1, 3, busy, later, all", "2, 4, bursty, later, ricart-agrawala", "3, 5, busy, later, central",
            "4, 4, busy, at-once, all", "4, 4, quiet, later, maekawa", "9, 3, busy, later, maekawa",
            "6, 3, busy, at-once, central", "5, 3, random, at-once, maekawa"})
    void everyoneEntersAloneForWhatTheStructureCosts(int processes, int entries, String load, String yields,
            String structure) {
        InformationStructure sets = InformationStructure.parse(structure, NodeId.numbered("p", processes));
        Entries.everyoneEntersAlone(of(structure, yields, load), processes, entries, Contender::mode, 20,
                (result, seen) -> assertCost(sets, entries, result.sent(), result.actions(), yields.equals("later")));
    }

    private static void assertCost(InformationStructure sets, int entries, long sent, Map<String, Long> steps,
            boolean later) {
        long asked = sets.requests().values().stream().mapToLong(set -> set.size() - 1).sum();
        long informed = sets.informs().values().stream().mapToLong(set -> set.size() - 1).sum();
        long yields = steps.get("ReceiveYield");
        long inquiries = steps.get("ReceiveInquire");
        assertThat(sent).isEqualTo(entries * (2 * asked + informed) + inquiries + 2 * yields)
                .isLessThanOrEqualTo(entries * (5 * asked + informed));
        assertThat(steps.get("Yield")).isEqualTo(later ? yields : 0L);
    }

    /** With the structure of Ricart and Agrawala it is their algorithm, for 2(N-1) messages. */
    @ParameterizedTest
    @CsvSource({"2, 4, busy", "3, 5, busy", "5, 4, quiet", "9, 2, random"})
    void asRicartAndAgrawalaItTakesTwoMessagesToAndFromEachOther(int processes, int entries, String load) {
        Entries.everyoneEntersAlone(of("ricart-agrawala", "at-once", load), processes, entries, Contender::mode, 20,
                (result, seen) -> assertThat(result.sent()).as("seed %d", result.seed())
                        .isEqualTo(2L * (processes - 1) * seen.entered()));
    }

    /**
     * From the exit of one to the entry of the next it takes one message if each permits the other to enter, and two if a third
     * process has the lock that both need. Whoever has that lock itself enters again at once as long as nobody has asked it.
     */
    @ParameterizedTest
    @CsvSource({"ricart-agrawala, 4, 1", "central, 4, 2"})
    void theNextEntersAfterOneMessageOrTwo(String structure, int processes, int messages) {
        List<Long> handovers = new ArrayList<>();
        Entries.everyoneEntersAlone(of(structure, "at-once", "busy").faults(FaultPlan.parse("delay=1000..1000")), processes, 4,
                Contender::mode, 20, (result, seen) -> handovers.addAll(seen.handovers()));
        assertThat(handovers).anyMatch(ticks -> ticks >= 1000L * messages && ticks < 1000L * (messages + 1));
        if (messages == 1) {
            assertThat(handovers).allMatch(ticks -> ticks >= 1000 && ticks < 2000);
        }
    }

    @Test
    void saysWhatStructuresThereAre() {
        List<NodeId> nodes = NodeId.numbered("p", 2);
        assertThatThrownBy(() -> InformationStructure.parse("p1, p1 p2 / p1, p2", nodes))
                .hasMessageStartingWith("Processes p1 and p2 could be inside together");
        assertThatThrownBy(() -> InformationStructure.parse("p1, p1 p2 / p1 p2, p2", nodes))
                .hasMessage("Process p1 must ask whomever it informs.");
        assertThatThrownBy(() -> InformationStructure.parse("p1, p2", nodes)).hasMessageContaining("ricart-agrawala");
    }
}
