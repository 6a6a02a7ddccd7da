package dev.synod.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.algorithms.paxos.multipaxos.MultiPaxos.Replica;
import dev.synod.algorithms.paxos.multipaxos.MultiPaxosProvider;
import dev.synod.algorithms.paxos.paxos.Paxos.Member;
import dev.synod.algorithms.paxos.paxos.PaxosProvider;
import dev.synod.algorithms.paxos.synod.Synod.Message;
import dev.synod.algorithms.paxos.synod.Synod.Priest;
import dev.synod.algorithms.paxos.synod.Synod.Status;
import dev.synod.algorithms.paxos.synod.SynodProvider;
import dev.synod.replay.Replayer;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Algorithms;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Policy;
import dev.synod.runtime.Step;
import dev.synod.runtime.Turn;
import dev.synod.runtime.Variant;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.system.Options;
import dev.synod.spec.manifest.Expectation;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.source.SharedModules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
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
        "paxos, Learn, done() is false",
        "ricart-agrawala, Exit, StarvationFreedom for",
        "multi-paxos, BecomeLeader, still waits for applied[p] >= s",
        "chandy-misra-haas-or, ReceiveReply, WhoAsksIsTold"})
    void theStatedGoalIsRequiredThoughNoRunReachesIt(String algorithm, String action, String missing) {
        Findings findings = check(without(Algorithms.named(algorithm), action));

        assertThat(findings.all()).extracting(Row::standing).containsExactly(Standing.WRONG);
        assertThat(findings.explanations()).first().asString().contains("no progress", missing, "synod step");
    }

    @Test
    void everyLearnerMustLearn() {
        assertThat(check(new PaxosProvider()).all()).extracting(Row::standing).containsExactly(Standing.GOOD);
        assertThat(check(without(new PaxosProvider(), "Ask")).explanations()).first().asString()
                .contains("goal() is false");
    }

    @Test
    void aDoneThatIsAlwaysFalseStatesNoGoal() {
        SynodProvider endless = new SynodProvider() {
            @Override
            public boolean done(Collection<Priest> states) {
                return false;
            }
        };

        for (var provider : List.of(endless, Variant.over(endless, endless.network()))) {
            assertThat(check(provider).all()).extracting(Row::standing).containsExactly(Standing.NOT_RUN);
        }
    }

    @Test
    void servedPropertiesDoNotExcuseADoneThatNoRunReaches() {
        Findings findings = check(new MultiPaxosProvider() {
            @Override
            public boolean done(Collection<Replica> states) {
                return states.stream().anyMatch(p -> p.applied() < 0);
            }
        });

        assertThat(findings.all()).extracting(Row::standing).containsExactly(Standing.WRONG);
        assertThat(findings.explanations()).first().asString().contains("done() is false");
    }

    @Test
    void aGoalIsRequiredWithoutDoneToo() {
        PaxosProvider onlyGoal = new PaxosProvider() {
            @Override
            public boolean done(Collection<Member> states) {
                return false;
            }
        };

        assertThat(check(without(onlyGoal, "Learn")).explanations()).first().asString().contains("goal() is false");
    }

    @Test
    void withoutAStatedGoalProgressIsNotChecked() {
        Findings findings = check(Algorithms.named("lamport-clock"));

        assertThat(findings.all()).extracting(Row::standing).containsExactly(Standing.NOT_RUN);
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

        assertThat(findings.all()).extracting(Row::standing).containsExactly(Standing.WRONG);
        assertThat(findings.explanations()).singleElement().asString()
                .contains("--policy elected").containsPattern("stops after step [1-9]");
        // A priest that is absent from the start is in no quorum, so that does not reveal the bug.
        Simulation<Priest, Message> early = Simulation.of(new Loyal(Optional.empty())).policy("elected").steps(3_600);
        early.ensemble().nodes().forEach(absent -> early.down(Set.of(absent)).untilDone()
                .forEachSeed(5, result -> assertThat(result.ending()).isEqualTo(SimulationResult.Ending.DONE)));
    }

    @Test
    void aServiceThatStallsAfterItsGoalViolatesItsProperties() {
        MultiPaxosProvider withGoal = new MultiPaxosProvider() {
            @Override
            public boolean done(Collection<Replica> states) {
                return states.stream().anyMatch(p -> p.applied() > 0);
            }

            @Override
            public List<String> policies() {
                return List.of("stable");
            }
        };

        Findings findings = check(unless(withGoal, "Apply", p -> p.applied() >= 2));

        assertThat(findings.explanations()).singleElement().asString().contains("LogsGrow for", "still waits");
    }

    @Test
    void aNodeThatHasLostItsStorageMustRejoin() {
        Findings findings = check(unless(new MultiPaxosProvider(), "BecomeLeader", Replica::recovering));

        assertThat(findings.explanations()).singleElement().asString().contains("p3 has been recovering", "restless");
    }

    private static <M> AlgorithmProvider<Replica, M> unless(AlgorithmProvider<Replica, M> whole, String name,
            Predicate<Replica> refuses) {
        return Variant.performed(whole, name::equals, (machine, options, action, arguments) -> {
            Replica p = (Replica) arguments.get(0);
            return refuses.test(p) ? Step.disabled() : action.take(p, arguments.subList(1, arguments.size()).toArray());
        });
    }

    /** In these runs nobody leaves the critical section, so only Served can hold. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Process # {} => Starves                  | FAILED: none after the faults have ended |
            \\A p \\in Process : Asks(p) ~> <>In(p)     | FAILED: none after the faults have ended |
            \\A p \\in Process : Asks(p) ~> <>[]In(p)   | FAILED: none after the faults have ended |
            Served /\\ (Process = {} => Starves)       | ok: Live in                              | bursty
            Served /\\ (WF_vars(Next) => Starves)      | ok in part: Live in                      | not checked: a part of Live
            \\E p \\in Process : Asks(p) ~> In(p)       | not run                                  | not checked: Live
            \\A p \\in Process : []Asks(p) ~> In(p)     | not run                                  | not checked: Live
            """)
    void aPropertyIsEvaluatedOrNamed(String property, String begins, @Nullable String ends) throws IOException {
        Path bundled = Path.of("../../specs/mutex/ricart-agrawala/RicartAgrawala.tla");
        Path own = Files.createDirectories(failures.resolve("specs/live"));
        Path module = Files.writeString(own.resolve("Waiting.tla"), """
                ---- MODULE Waiting ----
                EXTENDS RicartAgrawala
                Asks(p) == mode[p] = "requesting"
                In(p) == mode[p] = "critical"
                Starves == \\A p \\in Process : Asks(p) ~> In(p)
                Served == \\A p \\in Process : Asks(p) ~> \\E q \\in Process : In(q)
                Live == %s
                ====
                """.formatted(property));
        Path configuration = Files.writeString(own.resolve("Waiting.cfg"), "SPECIFICATION Spec PROPERTY Live");
        var models = new ModelChecks.Selection(List.of(Model.of(module, configuration, Expectation.success())), Optional.empty());
        Findings findings = new Findings();

        try (Replayer replayer = Replayer.of(new SpecFolders(List.of(Path.of("../../specs"))))) {
            List<Path> library = SharedModules.library(bundled, List.of(bundled.getParent()));
            new ProgressCheck(without(Algorithms.named("ricart-agrawala"), "Exit"), new LeadsTo(module, library, models, replayer),
                    failures).run(1, false, findings);
        }

        assertThat(findings.all()).singleElement().extracting(Row::verdict).asString().startsWith(begins)
                .endsWith(ends == null ? "" : ends);
        assertThat(findings.totals().omissions().isEmpty()).isEqualTo(ends == null || !ends.startsWith("not checked"));
    }

    @Test
    void aPolicyMayLivelockByDesignAndAProviderThatIsSilentAboutItGetsANote() {
        Findings declared = check(new Loyal(Optional.of(Set.of("elected"))));
        Findings silent = check(new Loyal(Optional.empty()));
        Findings misspelt = check(new Loyal(Optional.of(Set.of("elect"))));

        assertThat(declared.explanations()).isEmpty();
        assertThat(silent.all()).extracting(Row::standing).containsExactly(Standing.GOOD);
        assertThat(silent.explanations()).singleElement().asString().startsWith("note: ").contains("livelocking()");
        assertThat(misspelt.all()).extracting(Row::standing).containsExactly(Standing.WRONG);
    }

    @Test
    void thePresidentTriesANewBallotWhenAPriestOfItsQuorumHasLeft() {
        Simulation<Priest, Message> run = Simulation.of(new SynodProvider()).policy("elected").option("proposers", "2")
                .faults(FaultPlan.parse("stops=1,delay=1..10")).seed(37).steps(2_000);

        assertThat(run.run().actions().get("Succeed")).isPositive();
    }
}
