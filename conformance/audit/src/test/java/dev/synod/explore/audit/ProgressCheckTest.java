package dev.synod.explore.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.paxos.synod.Synod.Message;
import dev.synod.algorithms.paxos.synod.Synod.Priest;
import dev.synod.algorithms.paxos.synod.Synod.Status;
import dev.synod.algorithms.paxos.synod.SynodProvider;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Policy;
import dev.synod.runtime.Step;
import dev.synod.runtime.Turn;
import dev.synod.runtime.Variant;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.system.Options;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Seeded bugs that break no invariant, and only stop progress. */
@NullMarked
@Tag("sweep")
class ProgressCheckTest {
    @TempDir
    private Path failures;

    private Findings check(AlgorithmProvider<?, ?> algorithm) {
        return EnabledStepsTest.progress(algorithm, 1, false, failures);
    }

    private static <S extends Record, M> AlgorithmProvider<S, M> without(AlgorithmProvider<S, M> whole, String name) {
        return Variant.performed(whole, name::equals, (machine, options, action, arguments) -> Step.disabled());
    }

    @ParameterizedTest
    @CsvSource({"synod, StartPollingMajoritySet, done() is false",
        "ricart-agrawala, Exit, StarvationFreedom for",
        "multi-paxos, BecomeLeader, still waits for applied[p] >= s",
        "chandy-misra-haas-or, ReceiveReply, WhoAsksIsTold"})
    void theStatedGoalIsRequiredThoughNoRunReachesIt(String algorithm, String action, String missing) {
        Findings findings = check(without(Algorithms.named(algorithm), action));

        assertThat(findings.all()).extracting(Finding::grade).containsExactly(Grade.WRONG);
        assertThat(findings.explanations()).first().asString().contains("no progress", missing, "synod step");
    }

    @Test
    void withoutAStatedGoalProgressIsNotChecked() {
        Findings findings = check(Algorithms.named("lamport-clock"));

        assertThat(findings.all()).extracting(Finding::grade).containsExactly(Grade.NOT_RUN);
        assertThat(findings.totals().omissions()).containsExactly(Omission.UNSTATED_PROGRESS);
    }

    /** The synod with two policies, of which "elected" stays with its quorum, and repeats lost votes instead. */
    private static final class Loyal extends SynodProvider {
        private final Optional<Set<String>> declared;

        Loyal(Optional<Set<String>> declared) {
            this.declared = declared;
        }

        @Override
        public List<String> policies() {
            return List.of("backoff", "elected");
        }

        @Override
        public Optional<Set<String>> livelocking() {
            return declared;
        }

        @Override
        public Policy<Priest> policy(String name, Machine<Priest, Message> machine, Options options) {
            Policy<Priest> original = super.policy(name, machine, options);
            return name.equals("backoff") ? original : new Policy<>() {
                @Override
                public void start(Turn<Priest> turn) {
                    original.start(turn);
                }

                @Override
                public void received(Turn<Priest> turn, Record message) {
                    original.received(turn, message);
                }

                @Override
                public void timeout(Turn<Priest> turn) {
                    Priest p = turn.state();
                    turn.take("SendVoted");
                    if (p.status() != Status.POLLING || p.outcome() != null || p.nextBal() > p.lastTried()) {
                        original.timeout(turn);
                        return;
                    }
                    turn.take("SendNextBallot");
                    p.quorum().forEach(q -> turn.take("SendBeginBallot", q));
                    turn.wakeAfter(10);
                }
            };
        }
    }

    @Test
    void everyPolicyMustSurviveAStopInTheMiddleOfARun() {
        Findings findings = check(new Loyal(Optional.of(Set.of())));

        assertThat(findings.all()).extracting(Finding::grade).containsExactly(Grade.WRONG);
        assertThat(findings.explanations()).singleElement().asString()
                .contains("--policy elected").containsPattern("stops after step [1-9]");
    }

    @Test
    void aPolicyMayLivelockByDesignAndAProviderThatIsSilentAboutItGetsANote() {
        Findings declared = check(new Loyal(Optional.of(Set.of("elected"))));
        Findings silent = check(new Loyal(Optional.empty()));
        Findings misspelt = check(new Loyal(Optional.of(Set.of("elect"))));

        assertThat(declared.explanations()).isEmpty();
        assertThat(silent.all()).extracting(Finding::grade).containsExactly(Grade.GOOD);
        assertThat(silent.explanations()).singleElement().asString().startsWith("note: ").contains("livelocking()");
        assertThat(misspelt.all()).extracting(Finding::grade).containsExactly(Grade.WRONG);
    }

    @Test
    void thePresidentTriesANewBallotWhenAPriestOfItsQuorumHasLeft() {
        Simulation<Priest, Message> run = Simulation.of(new SynodProvider()).policy("elected").option("proposers", "2")
                .faults(FaultPlan.parse("stops=1,delay=1..10")).seed(37).steps(2_000);

        assertThat(run.run().actions().get("Succeed")).isPositive();
    }
}
