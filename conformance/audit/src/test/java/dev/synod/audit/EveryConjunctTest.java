package dev.synod.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.audit.steps.Conjuncts;
import dev.synod.audit.steps.StepCheck;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** With its default seed, {@code synod audit --explore} reaches each conjunct of each guard, or finds a reason for it. */
@NullMarked
class EveryConjunctTest {

    private static final Path SPECS = Path.of("../../specs");

    @ParameterizedTest
    @MethodSource("dev.synod.audit.MachineMutationTest#algorithms")
    @Tag("deep")
    void eachConjunctDecidesOrIsExplained(String name) {
        AlgorithmProvider<?, ?> algorithm = Algorithms.named(name);
        SpecFolders folders = new SpecFolders(List.of(SPECS));
        Path module = folders.module(algorithm.spec());
        Map<Path, Long> recorded = EnabledStepsTest.recorded(folders, module);
        StepCheck<?, ?> check = StepChecks.along(algorithm, module, List.of(), recorded,
                StepChecks.compared(algorithm, 1_000, 1, 500, true), true);
        StepChecks.search(algorithm, check, 1, true);
        System.out.println(name + ": " + check.conjuncts().summary() + "; " + check.largeNumbers());

        assertThat(check.result().difference()).isEmpty();
        assertThat(check.result().unsupported()).isEmpty();
        assertThat(check.conjuncts().open()).isEmpty();
        assertThat(check.conjuncts().stale()).isEmpty();
    }

    @Test
    void aStaleReasonFailsTheAuditAndAnOpenConjunctIsShown() {
        Findings findings = new Findings();

        StepChecks.conjuncts(new Conjuncts(3, List.of("A: x (y)"), List.of("B: z"), List.of("C: stale")), true, findings);

        assertThat(findings.all()).extracting(Row::standing).containsExactly(Standing.WRONG, Standing.GOOD, Standing.NOT_RUN);
        assertThat(findings.all().get(2).verdict()).isEqualTo("NEITHER REACHED NOR EXPLAINED: B: z");
        assertThat(findings.explanations()).containsExactly("C: stale");
    }
}
