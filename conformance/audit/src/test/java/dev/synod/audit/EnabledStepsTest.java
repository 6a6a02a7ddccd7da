package dev.synod.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.cost.AlgorithmSample;
import dev.synod.explore.RecordedTraces;
import dev.synod.explore.Schedule;
import dev.synod.replay.Replayer;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The two checks that the short audit of {@code mvn verify} leaves out, with the defaults of {@code synod audit}. */
@NullMarked
@Tag("sweep")
class EnabledStepsTest {
    private static final Path SPECS = Path.of("../../specs");

    static List<String> algorithms() {
        return AlgorithmSample.names();
    }

    /** Returns the recorded traces of a specification, each with the number of its events that are steps. */
    static Map<Path, Long> recorded(SpecFolders folders, Path module) {
        Map<Path, Long> recorded = new LinkedHashMap<>();
        try (Replayer replayer = Replayer.of(folders)) {
            RecordedTraces.check(RecordedTraces.folder(Path.of("../../traces"), SPECS, module.getParent()), replayer).stream()
                    .filter(StepChecks::isFollowed).forEach(outcome -> recorded.put(outcome.trace(), outcome.result().events()));
        }
        return recorded;
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    void theMachinesEnableTheStepsOfTheSpecification(String name) {
        AlgorithmProvider<?, ?> algorithm = Algorithms.named(name);
        SpecFolders folders = new SpecFolders(List.of(SPECS));
        Path module = folders.module(algorithm.spec());
        Findings findings = new Findings();

        List<Schedule> runs = StepChecks.compared(algorithm, 1_000, 1, 500, false);
        StepChecks.enabledSteps(StepChecks.along(algorithm, module, List.of(), recorded(folders, module), runs, false),
                runs.size(), findings);

        assertThat(findings.explanations()).isEmpty();
        assertThat(findings.all()).allMatch(finding -> finding.standing() == Standing.GOOD);
        assertThat(findings.all().get(0).states()).isPositive();
    }

    /** Runs the audit's check of progress alone, on the bundled specification of an algorithm or of its mutant. */
    static Findings progress(AlgorithmProvider<?, ?> algorithm, long seed, boolean thorough, Path failures) {
        SpecFolders folders = new SpecFolders(List.of(SPECS));
        Path module = folders.module(algorithm.spec());
        Findings findings = new Findings();
        try (Replayer replayer = Replayer.of(folders)) {
            LeadsTo properties = new LeadsTo(module, List.of(), ModelChecks.found(module.getParent(), findings), replayer);
            new ProgressCheck(algorithm, properties, failures).run(seed, thorough, findings);
        }
        return findings;
    }

    @ParameterizedTest
    @MethodSource("algorithms")
    void theMachinesMakeProgress(String name, @TempDir Path failures) {
        Findings findings = progress(Algorithms.named(name), 1, false, failures);

        assertThat(findings.explanations()).isEmpty();
        assertThat(findings.all()).singleElement().extracting(Row::standing).isIn(Standing.GOOD, Standing.NOT_RUN);
    }
}
