package dev.synod.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.synod.trace.Tracer;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.platform.testkit.engine.EngineTestKit;

/** A service has one tracer for all tests, and logs the steps of transactions. */
class ServiceTracerTest {
    private static final String SPECS = "src/test/resources/conforms";
    private static final Tracer TRACER = Tracer.of("Relay").constantOfLogged("Job", "j").observe("status").onDemand();

    private static Tracer.Step add(int job) {
        return TRACER.step("Add").at(job).arg("j", job).set("status", "new");
    }

    private static Tracer.Step finish(int job) {
        return TRACER.step("Finish").at(job).arg("j", job).set("status", "done");
    }

    private static List<String> failures(Class<?> type) {
        return Kit.failures(Kit.run("junit-jupiter", type)).stream().map(Throwable::toString).toList();
    }

    @Conforms(specs = SPECS, atRest = true, unseen = "Reopen")
    static class Correct {
        @RepeatedTest(2)
        void inTheBackground() {
            add(1).log();
            CompletableFuture.runAsync(() -> finish(1).log()).join();
        }

        @Test
        void rolledBack() {
            add(2).reserve().discard();
            add(3).discard();
            Tracer.Step first = add(1).reserve();
            add(1).reserve().log();
            first.discard();
            finish(1).log();
        }

        @Test
        void overtakenAfterTheCommit() {
            Tracer.Step added = add(1).reserve();
            finish(1).log();
            added.log();
            added.discard();
        }

        @Test
        void uncertain() {
            add(1).reserve().logUncertain();
            add(2).reserve().logUncertain();
            finish(1).log();
        }

        @Test
        @Conforms(merge = true)
        void rolledBackAndMerged() {
            rolledBack();
        }
    }

    @Conforms(specs = SPECS, unseen = "*")
    static class Wrong {
        @Test
        void committedTwice() {
            add(1).reserve().log();
            add(1).reserve().log();
        }

        @Test
        void finishesWhatWasRolledBack() {
            add(1).reserve().discard();
            finish(1).log();
        }

        @Test
        @Conforms(atRest = true)
        void stuck() {
            add(1).log();
            add(2).log();
            finish(1).log();
        }

        @Test
        void refused() {
            add(1).set("status", new Object()).log();
        }

        @Test
        @Conforms(atRest = true)
        void withoutFairness(TraceRecorder recorder) {
            recorder.tracer(Tracer.of("Stock").share("n")).step("Add").at("p").set("n", 1).log();
        }
    }

    @Test
    void eachTestHasItsOwnTraceAndTheTracerOutlivesIt() {
        finish(7).log();
        assertThat(failures(Correct.class)).isEmpty();
        finish(7).log();
        assertThat(failures(Wrong.class)).hasSize(5).asString().contains("committedTwice", "finishesWhatWasRolledBack",
                "can continue with Finish(j = 2)", "Add was refused, status", "atRest needs a specification with fairness");
    }

    @Conforms(specs = SPECS, unseen = "*")
    static class Seeded {
        @BeforeAll
        static void seed() {
            add(1).log();
        }

        @Test
        void finishes() {
            finish(1).log();
        }
    }

    @Test
    void aStepBeforeTheTestsGivesTheClassOneTrace() {
        assertThat(failures(Seeded.class)).isEmpty();
    }

    @Conforms(specs = SPECS, unseen = "*")
    static class Parallel {
        private static final CyclicBarrier BOTH = new CyclicBarrier(2);

        @RepeatedTest(2)
        void adds() throws Exception {
            add(1).log();
            BOTH.await(1, TimeUnit.MINUTES);
        }
    }

    static class BesideAPlainTest {
        private static final CyclicBarrier BOTH = new CyclicBarrier(2);

        @Test
        @Conforms(specs = SPECS, unseen = "*")
        void traced() throws Exception {
            add(1).log();
            BOTH.await(1, TimeUnit.MINUTES);
            BOTH.await(1, TimeUnit.MINUTES);
        }

        @Test
        void plain() throws Exception {
            BOTH.await(1, TimeUnit.MINUTES);
            add(2).log();
            BOTH.await(1, TimeUnit.MINUTES);
        }
    }

    @Test
    void parallelTestsThatShareItFailWithTheRemedy() {
        assertThat(failuresInParallel(Parallel.class)).hasSize(2).allMatch(failure -> failure.contains("Add @Isolated"));
        assertThat(failuresInParallel(BesideAPlainTest.class)).singleElement().asString().contains("Add @Isolated");
    }

    static class Plain {
        @Test
        void finishes() {
            finish(2).log();
        }
    }

    /** As in JUnit's worker_thread_pool, an ordinary thread that starts during this test runs another one. */
    static class StartsAWorker {
        @Test
        @Conforms(specs = SPECS, unseen = "*")
        void traced() throws InterruptedException {
            add(1).log();
            Thread worker = new Thread(() -> Kit.run("junit-jupiter", Plain.class));
            worker.start();
            worker.join();
        }
    }

    @Test
    void aStepOfAnotherTestIsNoViolationInAnyPool() {
        assertThat(failuresInParallel(StartsAWorker.class)).singleElement().asString().contains("Add @Isolated")
                .doesNotContain("Finish");
    }

    @Isolated
    @Conforms(specs = SPECS, unseen = "*")
    static class Forks {
        @Test
        void addsTwice() throws InterruptedException {
            CountDownLatch added = new CountDownLatch(1);
            ForkJoinTask.adapt(() -> {
                add(1).log();
                added.countDown();
            }).fork();
            assertThat(added.await(1, TimeUnit.MINUTES)).isTrue();
            add(1).log();
        }
    }

    @Test
    void aTaskForkedIntoThePoolOfJunitBelongsToItsTest() {
        assertThat(failuresInParallel(Forks.class)).singleElement().asString().contains("event     2 at 1: Add(j = 1)");
    }

    private static List<String> failuresInParallel(Class<?> type) {
        String parallel = "junit.jupiter.execution.parallel.";
        return Kit.failures(EngineTestKit.engine("junit-jupiter").selectors(selectClass(type))
                .configurationParameter(parallel + "enabled", "true").configurationParameter(parallel + "mode.default", "concurrent")
                .configurationParameter(parallel + "config.strategy", "fixed")
                .configurationParameter(parallel + "config.fixed.parallelism", "3").execute()).stream().map(Throwable::toString).toList();
    }

    @Conforms(specs = SPECS, unseen = "*")
    static class RolledBack {
        @Test
        void reserves() {
            finish(1).reserve().discard();
        }

        @Test
        void onlyBegins() {
            finish(1).discard();
        }
    }

    static class AlsoCommits extends RolledBack {
        @Test
        void commits() {
            add(1).log();
        }

        @Test
        @Conforms(merge = true)
        void annotated() {
            reserves();
        }
    }

    @Test
    void aClassWhoseStepsWereAllDiscardedFails() {
        assertThat(failures(RolledBack.class)).singleElement().asString().contains("RolledBack were discarded");
    }

    @Test
    void aTestWhoseStepsWereAllDiscardedSaysSo() {
        PrintStream usual = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setOut(new PrintStream(printed, true, StandardCharsets.UTF_8));
        try {
            assertThat(failures(AlsoCommits.class)).singleElement().asString().contains("annotated: all steps");
        } finally {
            System.setOut(usual);
        }
        assertThat(printed.toString(StandardCharsets.UTF_8)).contains("reserves: all steps", "onlyBegins: all steps")
                .doesNotContain("commits: all steps");
    }

    @Conforms(specs = SPECS)
    static class Transfers {
        private static final Tracer BANK = Tracer.of("Transfers").constantOfLogged("Account", "a", "b").observe("balance").onDemand();

        private static Tracer.Step debit(int left) {
            return BANK.step("Transfer").arg("a", 1).arg("b", 2).at(1).set("balance", left).othersOpen();
        }

        @Test
        void correct() {
            debit(6).check("balance[b]", 14).log();
        }

        @Test
        void noDebit() {
            debit(10).check("balance[b]", 14).log();
        }

        @Test
        void noCredit() {
            debit(6).check("balance[b]", 10).log();
        }

        @Test
        void twoNodes() {
            debit(10).at(2).set("balance", 14).log();
        }
    }

    @Test
    void bothRowsOfAStepAreCheckedOrItIsRefused() {
        assertThat(failures(Transfers.class)).hasSize(3).asString().contains("noDebit", "noCredit", "at two nodes, 1 and 2");
    }
}
