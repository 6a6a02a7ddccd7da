package dev.synod.algorithms.agreement.setagreement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.agreement.setagreement.SetAgreement.Message;
import dev.synod.algorithms.agreement.setagreement.SetAgreement.Participant;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the source claims, over simulated runs. */
class SetAgreementTest {

    private static Simulation<Participant, Message> simulation(int processes, int f) {
        return Simulation.of(new SetAgreementProvider()).nodes(processes).option("f", Integer.toString(f))
                .faults(FaultPlan.parse("delay=1..60"));
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1", "3, 1", "5, 2", "8, 3", "13, 0"})
    void atMostOneMoreIsDecidedThanMayCrashAndEverybodySendsToEverybodyOnce(int processes, int f) {
        simulation(processes, f).forEachSeed(50, result -> {
            Set<Integer> decisions = result.states().values().stream().map(Participant::decision).collect(Collectors.toSet());
            assertThat(decisions).doesNotContainNull().hasSizeLessThanOrEqualTo(f + 1)
                    .allSatisfy(decision -> assertThat(decision).isBetween(1, f + 1));
            assertThat(result.sent()).isEqualTo(processes * (processes - 1L));
        });
    }

    /** The bound is reached: so this is no consensus. */
    @Tag("sweep")
    @Test
    void asManyAreDecidedAsMayBe() {
        Set<Long> decisions = new TreeSet<>();
        simulation(6, 2).forEachSeed(200, result ->
                decisions.add(result.states().values().stream().map(Participant::decision).distinct().count()));
        assertThat(decisions).contains(3L);
    }
}
