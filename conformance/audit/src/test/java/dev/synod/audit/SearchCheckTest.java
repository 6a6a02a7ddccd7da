package dev.synod.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.traversal.gallagerhumbletspira.GallagerHumbletSpira.Member;
import dev.synod.algorithms.traversal.gallagerhumbletspira.GallagerHumbletSpira.Message;
import dev.synod.algorithms.traversal.gallagerhumbletspira.GallagerHumbletSpiraProvider;
import dev.synod.explore.Mutants;
import dev.synod.replay.Replayer;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.MachineAction;
import dev.synod.runtime.Step;
import dev.synod.runtime.Variant;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** The adversarial schedules of an audit. */
class SearchCheckTest {
    private static final Path SPECS = Path.of("..", "..", "specs");

    @TempDir
    private Path failures;

    private Findings checked(AlgorithmProvider<?, ?> algorithm) throws InterruptedException {
        Findings findings = new Findings();
        try (Replayer replayer = Replayer.of(new SpecFolders(List.of(SPECS)))) {
            new SearchCheck(algorithm, SPECS, List.of(), failures, findings).run(replayer, 1, false);
        }
        return findings;
    }

    @Test
    @Tag("sweep")
    void aForbiddenStepIsFollowedToAViolation() throws InterruptedException {
        Findings findings = checked(Mutants.named("raymond", "entersWithoutThePrivilege").algorithm());

        assertThat(findings.explanations()).last().asString().contains("the code violates MutualExclusion", "synod step");
        assertThat(failures.resolve("raymond-violation.ndjson")).isNotEmptyFile();
    }

    @Test
    @Tag("sweep")
    void aMessageOfAnEarlierPhaseThatIsRefusedShowsOnALargeGraph() {
        try (Replayer replayer = Replayer.of(new SpecFolders(List.of(SPECS)))) {
            SearchCheck check = new SearchCheck(refusingLateTests(), SPECS, List.of(), failures, new Findings());
            assertThat(check.onLargeGraphs(replayer, 1).departure().orElseThrow().result().verdict().word()).isEqualTo("diverged");
        }
    }

    @Test
    @Tag("sweep")
    void aWrongStepShowsInTheTestsOfActions() {
        AlgorithmProvider<?, ?> mutant = Mutants.named("raymond", "doesNotAskForItBack").algorithm();
        Findings findings = new Findings();

        new SearchCheck(mutant, SPECS, List.of(), failures, findings)
                .testActions(List.of(Ensemble.of(mutant, 3, Map.of())), List.of(), false, 1);

        assertThat(findings.all()).singleElement().extracting(Row::standing).isEqualTo(Standing.WRONG);
        assertThat(findings.explanations()).anyMatch(line -> line.contains("a search for varied inputs"));
    }

    @Test
    void withoutAComparedStateTheTestsOfActionsAreNotRun() {
        Findings findings = new Findings();
        new SearchCheck(Algorithms.named("raymond"), SPECS, List.of(), failures, findings).testActions(List.of(), List.of(), false, 1);

        assertThat(findings.all()).singleElement().extracting(Row::standing).isEqualTo(Standing.NOT_RUN);
    }

    private static AlgorithmProvider<?, ?> refusingLateTests() {
        return Variant.performed(new GallagerHumbletSpiraProvider(), "ReceiveTest"::equals, (machine, options, action, arguments) -> {
            Member member = (Member) arguments.get(0);
            boolean late = member.level() == 2 && ((Message.Test) arguments.get(2)).level() == 1;
            MachineAction.Transition<Member> taken = late ? null : action.attemptWith(member, null, arguments.subList(1, 3).toArray());
            return taken == null ? Step.disabled() : taken.step();
        });
    }

    @TestFactory
    @Tag("deep")
    Stream<DynamicTest> noBundledAlgorithmLeavesItsSpecification() {
        return Algorithms.all().stream().map(algorithm -> DynamicTest.dynamicTest(algorithm.name(), () -> {
            Findings findings = checked(algorithm);

            assertThat(findings.explanations()).isEmpty();
            assertThat(findings.all()).hasSize(2).allMatch(finding -> finding.standing() == Standing.GOOD);
        }));
    }
}
