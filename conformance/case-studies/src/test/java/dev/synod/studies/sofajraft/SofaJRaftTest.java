package dev.synod.studies.sofajraft;

import static dev.synod.studies.sofajraft.Variant.LOCAL_READS;
import static dev.synod.studies.sofajraft.Variant.OWN_VOTE_AT_LEAD;
import static dev.synod.studies.sofajraft.Variant.SCRIPTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.simulation.Finding;
import dev.synod.junit.simulation.ProgressOptions;
import dev.synod.junit.simulation.Schedule;
import dev.synod.junit.simulation.SimulationTest;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs SOFAJRaft in real time. No verdict here depends on the speed of the machine: a fault is aimed by counting sends,
 * a script waits for each cause before it takes the next step, and the event {@code healthy} keeps the run going until
 * the script's command has been executed.
 */
@NullMarked
@Tag("sweep")
class SofaJRaftTest {
    private static final String UNTIL_PROGRESS = " healthy(a,b,c)@0+60000";

    /** What a test does to a running cluster. */
    private interface Script {
        void play(Cluster cluster) throws InterruptedException, ExecutionException;
    }

    @Test
    void aRunWithARestartAndAPartitionConformsAndMakesProgress() {
        String faults = "seed=1 end=1500 crash(a)@600+200 partition(b)@900+500 healthy(a,b,c)@1500+30000";
        String requests = IntStream.range(0, 60).mapToObj(i -> " request(" + "abcb".charAt(i % 4) + ")@" + 25 * i)
                .collect(Collectors.joining());
        try (SimulationTest<?> test = new Cluster(Set.of(OWN_VOTE_AT_LEAD)).test()) {
            test.progress(ProgressOptions.DEFAULT.awaiting("Reply", "EndRead")).check(faults + requests);
        }
    }

    @Test
    void aCandidateAsksForVotesBeforeItHasStoredItsTerm() throws Exception {
        Finding found = crashAfterRequestVote(Set.of(SCRIPTED)).orElseThrow();

        assertThat(found.details()).contains("DiskKeepsTerm: ", "Restart(a = \"a\", t = 0, c = \"\", e = 0, i = 0)");
    }

    @Test
    void thatRunPassesIfTheOwnVoteCountsOnlyWhenTheCandidateWins() throws Exception {
        assertThat(crashAfterRequestVote(Set.of(SCRIPTED, OWN_VOTE_AT_LEAD))).isEmpty();
    }

    private static Optional<Finding> crashAfterRequestVote(Set<Variant> variants) throws Exception {
        ProgressOptions untilAExecutes = ProgressOptions.DEFAULT.witnesses("b", "c");
        return run(variants, untilAExecutes, "seed=1 end=1 crash(a,1)@0+10" + UNTIL_PROGRESS, cluster -> {
            Server first = cluster.server("a").orElseThrow();
            first.disk().stall();
            first.stand();
            await(() -> !cluster.server("a").orElseThrow().equals(first));
            Server second = cluster.server("a").orElseThrow();
            second.stand();
            await(second.node()::isLeader);
            second.write("c1").get();
        });
    }

    @Test
    void aLocalReadAtADeposedLeaderIsStale() throws Exception {
        // Node a gets the vote of c, and hears nothing after that.
        String schedule = "seed=1 end=1 cut(b,a)@0+60000 lose(c,a,2)@0" + UNTIL_PROGRESS;
        ProgressOptions untilTheRead = ProgressOptions.DEFAULT.witnesses("a", "c").awaiting("EndRead");

        Finding found = run(Set.of(SCRIPTED, LOCAL_READS), untilTheRead, schedule, cluster -> {
            Server a = cluster.server("a").orElseThrow();
            Server b = cluster.server("b").orElseThrow();
            a.stand();
            await(() -> b.node().getLeaderId() != null);
            b.stand();
            await(b.node()::isLeader);
            b.write("c1").get();
            a.read("r1");
        }).orElseThrow();

        assertThat(found.details()).contains("ReadIsFresh: ", "at a: EndRead(r = \"r1\", n = 0)");
    }

    /** Makes the run of a schedule, and plays a script as soon as all nodes have started. */
    private static Optional<Finding> run(Set<Variant> variants, ProgressOptions progress, String schedule,
            Script script) throws InterruptedException, ExecutionException {
        Cluster cluster = new Cluster(variants);
        FutureTask<Boolean> playing = new FutureTask<>(() -> {
            await(() -> Stream.of("a", "b", "c").allMatch(name -> cluster.server(name).isPresent()));
            script.play(cluster);
            return true;
        });
        new Thread(playing, "script").start();
        try (SimulationTest<?> test = cluster.test().progress(progress)) {
            Optional<Finding> finding = test.run(Schedule.parse(schedule));
            try {
                playing.get(30, TimeUnit.SECONDS);
            } catch (TimeoutException e) {
                throw new AssertionError("The run ended before its script: " + finding, e);
            }
            return finding;
        } finally {
            playing.cancel(true);
        }
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        while (!condition.getAsBoolean()) {
            Thread.sleep(2);
        }
    }
}
