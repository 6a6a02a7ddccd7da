package dev.synod.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class GoalLogTest {
    @Test
    void theWarningsOfAReportHaveMavensLevel() {
        GoalKit.KeptLog kept = new GoalKit.KeptLog();
        Finding dead = Finding.of(FindingKind.DEAD_ACTION, "Crash is never enabled");
        GoalLog.report(new GoalLog(kept), List.of(dead.labelled(), dead.row(), "warning: ok, 2 events"), List.of(dead));
        assertThat(kept.lines).extracting(line -> line.substring(0, 4)).containsExactly("WARN", "WARN", "INFO");
    }
}
