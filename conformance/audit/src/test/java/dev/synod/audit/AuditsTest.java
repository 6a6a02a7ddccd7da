package dev.synod.audit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.synod.check.CheckListener;
import dev.synod.check.CheckSettings;
import dev.synod.explore.explorer.Tally;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.tlc.TlaTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Audits side by side come to what they come to one after another, and are reported in the order in which they were asked for. */
class AuditsTest {
    private static final CheckListener NOBODY = new CheckListener() {};

    @TempDir
    Path folder;
    private Audit audit;

    @BeforeEach
    void aSpecificationWhoseOnlyModelIsDeep() throws IOException {
        Path specs = Tally.specs(folder, "\\E p \\in Node : Step(p) \\/ Reset(p)");
        Files.writeString(specs.resolve("tally/MCTally.cfg"),
                "SPECIFICATION Spec\nCONSTANT Node = {a, b, c}\nCHECK_DEADLOCK FALSE\n");
        Files.writeString(specs.resolve("tally/manifest.json"), """
                {"sources": [], "authors": [], "tags": [], "modules": [
                  {"path": "specs/tally/Tally.tla", "features": [], "models": [
                    {"path": "specs/tally/MCTally.cfg", "runtime": "00:10:00", "mode": "exhaustive search",
                     "result": "success"}]}]}
                """);
        CheckSettings settings = new CheckSettings(TlaTools.bundled(), List.of(), false, true, Optional.empty(),
                OptionalInt.empty(), OptionalInt.empty(), 1, folder.resolve("work"));
        audit = new Audit(specs, folder.resolve("traces"), settings, folder.resolve("failures"));
    }

    /** The first takes longest, so that with three threads it is the last to be done. */
    @Tag("sweep")
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theReportsComeInOrder(int cores) throws InterruptedException {
        List<String> progress = new ArrayList<>();
        Audits audits = new Audits(audit, NOBODY);
        audits.add(new Tally.Provider(), 60, 1, 50, progress::add);
        audits.add("tally");
        audits.add(new Tally.Provider(), 2, 1, 50, progress::add);

        List<String> reported = new ArrayList<>();
        audits.run(cores, report -> reported.add(report.rows().stream().map(Row::what)
                .filter(what -> what.contains("schedules") || what.equals("machine")).findFirst().orElseThrow()));

        assertThat(reported).containsExactly("60 simulated schedules", "machine", "2 simulated schedules");
        assertThat(progress).contains("tally: 60 of 60 schedules replayed", "tally: 2 of 2 schedules replayed");
    }

    @Test
    void aLongCheckIsNamedWhileItRuns() {
        Semaphore heard = new Semaphore(0);
        Audits audits = new Audits(audit.extent(Audit.Extent.BASIC), NOBODY);
        // The check goes on only when it has been named.
        audits.add(new Tally.Provider(), 1, 1, 5, line -> heard.acquireUninterruptibly());
        audits.longestSilence(Duration.ofMillis(10));
        audits.whileWaiting(line -> heard.release(line.equals("tally: still checking simulated schedules") ? 1 : 0));

        assertTimeoutPreemptively(Duration.ofMinutes(5), () -> audits.run(1, report -> { }));
        assertThat(audit.running()).isEmpty();
    }

    @Test
    void whatCannotBeExaminedEndsThem() {
        Audits audits = new Audits(audit, NOBODY);
        audits.add("tallies");
        audits.add("tally");

        assertThatThrownBy(() -> audits.run(2, report -> { })).isInstanceOf(UnusableInputException.class)
                .hasMessageContaining("tallies");
    }
}
