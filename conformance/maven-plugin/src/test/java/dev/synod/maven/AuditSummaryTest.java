package dev.synod.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.audit.Audit;
import dev.synod.audit.Row;
import dev.synod.audit.Standing;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The last message of a failed audit, which is often all that is read of a build's log. */
class AuditSummaryTest {
    private static final Row RECORDING = row("trace old.ndjson", "out of date", Standing.UNDECIDED);
    private static final Row COUNT = row("model A", "FAILED: distinctStates is pinned at 4", Standing.WRONG);
    private static final Row CAUSE = row("model B", "FAILED: violates Agreement", Standing.WRONG);

    private static Row row(String what, String verdict, Standing standing) {
        return new Row(what, verdict, standing, null, null, null, null);
    }

    private static String message(Row... rows) {
        return AuditSummary.failures(List.of(new Audit.Report("paxos", List.of(rows), List.of())));
    }

    @Test
    void aLongVerdictFits120ColumnsAndIsBrokenBetweenItsClauses() {
        String model = "ok: KeepsItsPlace (4 replicas, 1 traitor, a view change after a scripted run) in 376 states;";
        String actions = "the model has 11 of 25 actions, from a prepared state (simulated runs take all);";

        List<String> lines = AuditSummary.lines("zyzzyva", model + " " + actions + " 3,933 events validated");

        assertThat(lines).hasSize(4).allMatch(line -> ("[INFO] " + line).length() <= 120);
        assertThat(lines.get(2)).isEqualTo(" ".repeat(26) + actions);
        assertThat(String.join(" ", lines)).isEqualToNormalizingWhitespace("zyzzyva " + model + " " + actions + " 3,933 events validated");
        assertThat(AuditSummary.lines("tarry", "FAILED")).containsExactly("tarry                     FAILED");
    }

    @Test
    void theCauseComesBeforeItsConsequences() {
        assertThat(message(RECORDING, RECORDING, COUNT, COUNT, CAUSE))
                .containsSubsequence("checks failed", "violates Agreement", "pinned", "out of date");
        assertThat(message(COUNT, RECORDING, row("proof P", "UNKNOWN: an obligation is open", Standing.UNDECIDED)))
                .containsSubsequence("checks failed", "is open", "pinned");
    }

    @Test
    void anUnknownResultIsNoFailedCheck() {
        assertThat(message(RECORDING)).startsWith("paxos: result unknown").contains("out of date");
    }
}
