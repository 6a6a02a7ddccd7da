package dev.synod.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class GoalLogTest {
    @Test
    void theWarningsOfAReportHaveMavensLevel() {
        GoalKit.KeptLog kept = new GoalKit.KeptLog();
        List.of("warning: Crash is never enabled", "  warning   the initial state is not checked", "warning.ndjson: ok, 2 events")
                .forEach(new GoalLog(kept)::info);
        assertThat(kept.lines).extracting(line -> line.substring(0, 4)).containsExactly("WARN", "WARN", "INFO");
    }
}
