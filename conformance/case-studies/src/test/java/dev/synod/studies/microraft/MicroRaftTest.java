package dev.synod.studies.microraft;

import static dev.synod.studies.microraft.RepairedNode.ADOPTS_TERM;
import static dev.synod.studies.microraft.RepairedNode.ENDS_PRE_VOTE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.simulation.Finding;
import dev.synod.junit.simulation.Schedule;
import dev.synod.junit.simulation.SimulationTest;
import dev.synod.runtime.simulation.FaultPlan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates MicroRaft with loss, duplication, partitions and restarts, and checks the rules of Raft, its clients and progress. */
class MicroRaftTest {
    private static SimulationTest<Object> unchanged() {
        return MicroRaftCluster.of(3, UnaryOperator.identity());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void repairedRunsConformAndMakeProgress(int size) {
        try (SimulationTest<Object> test = MicroRaftCluster.repaired(size, ENDS_PRE_VOTE, ADOPTS_TERM)) {
            System.out.println(size + " nodes, " + test.check(1, 10));
        }
    }

    @Tag("deep")
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void manyRunsConform(int size) {
        try (SimulationTest<Object> test = MicroRaftCluster.repaired(size, ENDS_PRE_VOTE, ADOPTS_TERM)) {
            System.out.println(size + " nodes, " + test.check(1, Integer.getInteger("synod.runs", 2_500)));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            FORGETS_THE_VOTE_ON_RESTART  | DiskKeepsVote
            VOTES_TWICE                  | OneVoteInATerm
            VOTES_FOR_AN_OLDER_LOG       | LeaderIsUpToDate
            COUNTS_REFUSALS_AS_VOTES     | TermIsNew
            ACCEPTS_AN_OLD_LEADER        | TermRises
            SKIPS_THE_CONSISTENCY_CHECK  | IsTheCommittedValue
            KEEPS_CONFLICTING_ENTRIES    | DiskKeepsEntries
            ACKNOWLEDGES_BEFORE_FLUSHING | DiskKeepsEntries
            COMMITS_WHATEVER_IT_RECEIVES | IsCommitted
            COMMITS_AN_EARLIER_TERM      | IsCommitted
            COMMITS_WITHOUT_A_QUORUM     | IsCommitted
            """)
    void aSeededBugIsRejectedByItsRule(SeededBug bug, String rule) {
        try (SimulationTest<Object> test = MicroRaftCluster.of(3, bug::apply)) {
            assertThat(test.search(1, 30).finding().orElseThrow().details()).contains(rule + ": ");
        }
    }

    @Test
    void withoutASeededBugTheSameRunsAreSafeButOneStalls() {
        try (SimulationTest<Object> test = unchanged()) {
            test.check(1, 30);
            assertThat(test.progress().search(1, 30).finding()).map(Finding::reason).contains(Finding.NO_PROGRESS);
        }
    }

    @Test
    void aForgottenVoteShrinksToOneCrash() {
        try (SimulationTest<Object> test = MicroRaftCluster.of(3, SeededBug.FORGETS_THE_VOTE_ON_RESTART::apply)) {
            Finding found = test.search(1, 10).finding().orElseThrow();

            assertThat(found.schedule().events()).hasSizeGreaterThan(5);
            assertThat(test.shrink(found).schedule().events()).map(Schedule.Event::kind).containsExactly(Schedule.Kind.CRASH);
        }
    }

    /** Returns the schedule under a heading of the study's page. */
    private static Schedule schedule(String heading) throws IOException {
        return Schedule.parse(Files.readAllLines(Path.of("../docs/case-studies.md")).stream()
                .dropWhile(line -> !line.equals("### " + heading)).dropWhile(line -> !line.startsWith("    seed="))
                .takeWhile(line -> !line.isBlank()).collect(Collectors.joining()));
    }

    @ParameterizedTest
    @CsvSource({"A stall: a pre-vote that never ends," + ENDS_PRE_VOTE + "," + ADOPTS_TERM,
        "A stall: refusals from a later term," + ADOPTS_TERM + "," + ENDS_PRE_VOTE})
    void aStallEndsOnlyWithItsRepair(String heading, String repair, String otherRepair) throws IOException {
        Schedule schedule = schedule(heading);
        try (SimulationTest<Object> test = unchanged();
                SimulationTest<Object> repaired = MicroRaftCluster.repaired(3, repair);
                SimulationTest<Object> other = MicroRaftCluster.repaired(3, otherRepair)) {
            assertThat(test.run(schedule)).map(Finding::reason).contains(Finding.NO_PROGRESS);
            assertThat(other.run(schedule)).map(Finding::reason).contains(Finding.NO_PROGRESS);
            assertThat(repaired.run(schedule)).isEmpty();
        }
    }

    @Test
    void aLinearizableQueryIsStale() throws IOException {
        try (SimulationTest<Object> test = unchanged().faults(FaultPlan.parse("delay=1..10"))) {
            Finding found = test.run(schedule("A bug: a stale read")).orElseThrow();

            assertThat(found.details()).contains("ReadIsFresh: ", "at c: EndRead(r = 4, n = 0)");
            assertThat(steps(found)).containsSubsequence("Lead,args:a:b,t:2", "Reply,args:c:3", "BeginRead,args:r:4");
        }
    }

    @Test
    void anAcknowledgementFromAnEarlierTermCommitsAnEntryThatIsThenLost() throws IOException {
        try (SimulationTest<Object> test = unchanged()) {
            Finding found = test.run(schedule("A bug: acknowledgements from earlier terms")).orElseThrow();

            assertThat(found.details()).contains("IsCommitted: ", "Apply(a = \"c\", i = 2, v = 0)");
            assertThat(steps(found)).containsSubsequence("Apply,args:a:c,i:2,v:0", "Apply,args:a:a,i:2,v:1");
            test.typicalFaults().isolateLeader(Duration.ZERO);
            assertThat(test.search(1_050, 1).finding()).map(Finding::reason).contains(found.reason());
        }
    }

    private static String steps(Finding found) {
        return found.trace().replaceAll("[\"{}]", "");
    }
}
