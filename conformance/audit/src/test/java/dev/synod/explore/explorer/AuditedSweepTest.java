package dev.synod.explore.explorer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.audit.Audit;
import dev.synod.audit.Row;
import dev.synod.check.CheckListener;
import dev.synod.check.CheckSettings;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.system.Graphs;
import dev.synod.tlc.TlaTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AuditedSweepTest {
    @TempDir
    private Path folder;

    /** The audit's row, the model that TLC checks and the explorer have the same one number. */
    @Test
    @Tag("sweep")
    void theAuditExaminesTheSweepAsOneModel() throws Exception {
        Path specs = Spread.specs(folder, "Graph");
        long states = explorer(new Spread.Provider(), "Graph").tlc(false).run().specStates();
        Files.writeString(specs.resolve("spread/MCSpread.cfg"), "SPECIFICATION Spec\nCONSTANTS Node = {\"n1\"} Graph = {{}}\n");
        Files.writeString(specs.resolve("spread/manifest.json"), """
                {"sources": [], "authors": [], "tags": [], "modules": [{"path": "specs/spread/Spread.tla", "features": [],
                  "models": [{"path": "specs/spread/MCSpread.cfg", "runtime": "00:10:00", "mode": "exhaustive search",
                    "result": "success", "distinctStates": 2}]}]}
                """);
        Files.writeString(specs.resolve("spread/siblings.json"),
                "{\"explorer\": {\"distinctStates\": " + states + "}, \"siblings\": []}");
        CheckSettings settings = new CheckSettings(TlaTools.bundled(), List.of(), false, true, Optional.empty(),
                OptionalInt.empty(), OptionalInt.empty(), 1, folder.resolve("work"));
        Audit audit = new Audit(specs, folder.resolve("traces"), settings, folder.resolve("failures")).explored(true);

        Audit.Report report = audit.run(new Spread.Provider(), 200, 1, 100, new CheckListener() {}, line -> { });
        assertThat(report.rows()).extracting(row -> row.what() + ": " + row.verdict()).contains(
                "model explorer: ok: success", "200 simulated schedules: ok", "explorer: ok: equal, as pinned");
        assertThat(report.rows().stream().filter(row -> row.what().equals("model explorer")).findFirst().orElseThrow()
                .states()).isEqualTo(states);
        // The default graph is another one: without the instances nobody would notice.
        AlgorithmProvider<?, ?> wrong = Spread.wrongOn(Graphs.connected(4).get(3));
        assertThat(explorer(wrong, "Graph").tlc(false).run().outcome()).isEqualTo(Exploration.Outcome.DIFFERENT);
        // Some of many schedules have that graph too, and are rejected for the unsent rumour before the explorer runs.
        assertThat(audit.run(wrong, 200, 1, 100, new CheckListener() {}, line -> { }).rows()).extracting(Row::verdict)
                .anyMatch(verdict -> verdict.matches("FAILED: \\d+ left the specification"));
        // One schedule misses that graph, but the comparison of steps does not.
        assertThat(audit.run(wrong, 1, 1, 100, new CheckListener() {}, line -> { }).rows()).extracting(Row::verdict)
                .contains("FAILED: code and specification differ");
    }

    private Explorer explorer(AlgorithmProvider<?, ?> algorithm, String graphs) throws IOException {
        return Explorer.of(algorithm, new SpecFolders(List.of(Spread.specs(folder, graphs))));
    }
}
