package dev.synod.studies.microraft;

import static dev.synod.studies.microraft.MicroRaftCluster.VARIANTS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.junit.simulation.Finding;
import dev.synod.junit.simulation.Schedule;
import dev.synod.junit.simulation.SimulationTest;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Simulates MicroRaft with loss, duplication, partitions and restarts, and validates its traces against Raft.tla. */
class MicroRaftTest {
    private static SimulationTest<Object> unchanged(int size, Set<String> variants) {
        return MicroRaftCluster.of(size, variants, UnaryOperator.identity());
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void runsConformAndTakeEveryAction(int size) {
        try (SimulationTest<Object> test = unchanged(size, VARIANTS)) {
            System.out.println(size + " nodes, " + test.check(1, 10));
        }
    }

    @Tag("deep")
    @ParameterizedTest
    @ValueSource(ints = {3, 5})
    void manyRunsConform(int size) {
        try (SimulationTest<Object> test = unchanged(size, VARIANTS)) {
            System.out.println(size + " nodes, " + test.check(1, Integer.getInteger("synod.runs", 5_000)));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            FORGETS_THE_VOTE_ON_RESTART  | Restart: votedFor' = [votedFor EXCEPT ![s] = VoteAfterRestart(s)]
            VOTES_TWICE                  | GrantVote: votedFor[s] \\in {Nil, candidate}
            VOTES_FOR_AN_OLDER_LOG       | GrantVote: votedFor[s] = m.from \\/ IsUpToDate(m, s)
            COUNTS_REFUSALS_AS_VOTES     | BecomeLeader: 2 * Cardinality(servers) > Cardinality(Server)
            ACCEPTS_AN_OLD_LEADER        | AcceptAppend: m.term = term[s]
            SKIPS_THE_CONSISTENCY_CHECK  | AcceptAppend: m.prev <= Len(log[s])
            KEEPS_CONFLICTING_ENTRIES    | AcceptAppend: log' = [log EXCEPT ![s] = Merged(s, m)]
            ACKNOWLEDGES_BEFORE_FLUSHING | AcceptAppend: durable' = [durable EXCEPT ![s] = DurableAfter(s, m)]
            COMMITS_WHATEVER_IT_RECEIVES | AcceptAppend: commit' = [commit EXCEPT ![s] = CommitAfter(s, m)]
            COMMITS_AN_EARLIER_TERM      | Commit: log[s][n].term = term[s]
            COMMITS_WITHOUT_A_QUORUM     | Commit: 2 * Cardinality(servers) > Cardinality(Server)
            """)
    void aSeededBugIsRejectedForItsReason(SeededBug bug, String reason) {
        try (SimulationTest<Object> test = MicroRaftCluster.of(3, VARIANTS, bug::apply)) {
            // Some bugs break two rules, and which of them a run breaks first depends on its faults.
            assertThat(LongStream.rangeClosed(1, 20).mapToObj(seed -> test.search(seed, 1).finding()).flatMap(Optional::stream)
                    .map(Finding::reason).filter(reason::equals).findFirst()).isPresent();
        }
    }

    @Test
    void aForgottenVoteShrinksToOneCrash() {
        try (SimulationTest<Object> test = MicroRaftCluster.of(3, VARIANTS, SeededBug.FORGETS_THE_VOTE_ON_RESTART::apply)) {
            Finding found = test.search(1, 10).finding().orElseThrow();

            assertThat(found.schedule().events()).hasSizeGreaterThan(5);
            assertThat(test.shrink(found).schedule().events()).map(Schedule.Event::kind).containsExactly(Schedule.Kind.CRASH);
        }
    }

    @Test
    void eachVariantIsNeeded() {
        assertVariant("RetriesWithoutPreVote", "Campaign",
                "seed=1 end=6372 crash(b)@5085+697 crash(c)@5198+734 partition(a)@5436+2175 crash(b)@5947+781");
        assertVariant("CountsOldPreVotes", "Campaign",
                "seed=74 end=2226 duplicate(a,b)@29+2196 lose(b,a)@50 request(a)@195 crash(b)@864+1076 partition(c)@912+1875");
        assertVariant("LowersCommitIndex", "AcceptAppend", """
                seed=222 end=5227 partition(b)@1461+1199 crash(a)@1553+755 request(a)@2399 request(a)@2546 crash(b)@3003+633
                duplicate(a,b)@4382+844 crash(a)@4424+816""");
    }

    private static void assertVariant(String variant, String action, String schedule) {
        Set<String> others = new HashSet<>(VARIANTS);
        others.remove(variant);
        try (SimulationTest<Object> without = unchanged(3, others); SimulationTest<Object> with = unchanged(3, VARIANTS)) {
            assertThat(without.run(Schedule.parse(schedule)).orElseThrow().reason()).startsWith(action + ": ");
            with.check(schedule);
        }
    }

    /** A bug of MicroRaft 0.7: the leader does not compare the term of an acknowledgement with its own. */
    @Test
    void anAcknowledgementFromAnEarlierTermCommitsAnEntryThatIsThenLost() {
        try (SimulationTest<Object> test = unchanged(3, VARIANTS)) {
            Finding found = test.run(Schedule.parse("""
                    seed=1 end=3000 request(c)@200 lose(c,b)@201 crash(c)@202+10 duplicate(a,c)@222+1030 partition(a)@300+940
                    lose(c,b)@1232 crash(c)@1254+5000""")).orElseThrow();

            assertThat(found.reason()).isEqualTo("Commit: 2 * Cardinality(servers) > Cardinality(Server)");
            assertThat(found.details()).contains("Commit(s = \"c\", n = 2)");
            // c has committed the command 0 at index 2, and a commits the command 1 there.
            assertThat(found.trace().replaceAll("\\{\"#tup\":|[\"{}]", "")).containsSubsequence(
                    "action:Propose,args:s:c,command:0,state:log:[term:1,command:0,term:2,command:0]", "action:Commit,args:s:c,n:2",
                    "action:Propose,args:s:a,command:0,state:log:[term:1,command:0,term:1,command:1,term:3,command:0]",
                    "action:Commit,args:s:a,n:3");
        }
    }
}
