package dev.synod.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.explore.RecordedTraces;
import dev.synod.explore.RecordedTraces.Expectation;
import dev.synod.replay.Replayer;
import dev.synod.replay.source.SpecFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Every trace that a release recorded keeps its verdict under the present specifications. If this fails after a change to a module,
 * keep its former version in {@code earlier/} beside it. With {@code -Dsynod.everyTrace=true} no trace is left to the audit.
 */
@Tag("core")
class ReleasedTracesTest {
    private static final Path SPECS = Release.PROJECT.resolve("specs");

    @TempDir
    Path folder;

    @ParameterizedTest
    @EnumSource
    @Tag("sweep")
    void everyTraceKeepsItsVerdict(Release release) throws Exception {
        Path traces = release.extract(folder, "traces");

        assertThat(Release.files(traces, ".ndjson")).hasSizeGreaterThanOrEqualTo(180);
        assertThat(differences(RecordedTraces.folders(traces), SPECS)).isEmpty();
    }

    @Test
    void aSpecificationThatDropsItsEarlierVersionIsNoticed() throws Exception {
        Release.FIRST.extract(folder, "traces/multi-paxos");
        Release.SECOND.extract(folder, "specs/paxos/multi-paxos", "specs/paxos/lib", "specs/lib");
        Path traces = folder.resolve("traces/multi-paxos");
        Files.move(traces.resolve("calm.ndjson"), Files.createDirectory(folder.resolve("one")).resolve("calm.ndjson"));
        Files.writeString(folder.resolve("one/verdicts.json"), "{\"calm.ndjson\": {\"verdict\": \"ok\"}}");

        assertThat(differences(List.of(folder.resolve("one")), folder.resolve("specs")))
                .containsExactly("one/calm.ndjson: the verdict is malformed, expected ok");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"module": "1/C.tla", "lacks": ["Step"]}            | {}         | 1 | 0 | an earlier version
            {"module": "1/C.tla", "lacks": ["Step"]}            | {}         | 2 | 1 | n' = n + 1
            {"module": "1/C.tla", "lacks": ["Step"]}            | {"Step":2} | 2 | 0 | ok
            {"module": "1/C.tla", "lacks": ["Step"]}            | {"Step":2} | 1 | 1 | n' = n + Step
            {"module": "1/C.tla", "lacks": ["Step", "n"]}       | {}         | 1 | 2 | Step
            {"module": "1/C.tla", "lacks": []}                  | {}         | 1 | 2 | versions.json
            {"module": "2/C.tla", "lacks": ["Step"]}            | {}         | 1 | 2 | versions.json
            {"module": "../C.tla", "lacks": ["Step"]}           | {}         | 1 | 2 | versions.json
            {"module": "1/C.tla", "lacks": ["Step"], "lack": 1} | {}         | 1 | 2 | versions.json
            {"module": "1/C.tla"                                | {}         | 1 | 2 | versions.json
            """)
    void theHeaderSelectsTheVersion(String version, String constants, int logged, int status, String printed) throws IOException {
        String module = "---- MODULE C ----\nEXTENDS Naturals\n%s\nVARIABLE n\nInit == n = 0\nUp == n' = n + %s\nNext == Up\n====\n";
        Path first = Files.createDirectories(folder.resolve("specs/c/earlier/1"));
        Files.writeString(folder.resolve("specs/c/C.tla"), module.formatted("CONSTANT Step", "Step"));
        Files.writeString(first.resolve("C.tla"), module.formatted("", "1"));
        Files.writeString(first.resolveSibling("versions.json"), "{\"format\": \"synod-versions/1\", \"versions\": [" + version + "]}");
        Path trace = Files.writeString(folder.resolve("t.ndjson"), """
                {"format":"synod-trace/1","spec":"c/C","constants":%s,"observed":[],"shared":["n"]}
                {"n":1,"node":"a","action":"Up","state":{"n":%d}}
                {"end":true,"events":1}
                """.formatted(constants, logged));

        assertThat(CommandRun.of(List.of("replay", trace, "--specs", folder.resolve("specs"))).ending(status)).contains(printed);
    }

    private static List<String> differences(List<Path> folders, Path specs) throws IOException {
        Map<Path, Path> present = new HashMap<>();
        RecordedTraces.folders(Release.PROJECT.resolve("traces")).forEach(now -> present.put(now.getFileName(), now));
        List<String> differences = new ArrayList<>();
        try (Replayer replayer = Replayer.of(new SpecFolders(List.of(specs)))) {
            for (Path released : folders) {
                Path now = Boolean.getBoolean("synod.everyTrace") ? null : present.get(released.getFileName());
                Map<String, Expectation> audited = now == null ? Map.of() : RecordedTraces.expectations(now);
                for (Map.Entry<String, Expectation> entry : RecordedTraces.expectations(released).entrySet()) {
                    Path trace = released.resolve(entry.getKey());
                    if (isSame(entry.getValue(), audited.get(entry.getKey())) && Files.mismatch(trace, now.resolve(entry.getKey())) < 0) {
                        // The audit replays it.
                        continue;
                    }
                    // The text of the false conjunct may change with the module; the verdict and the event may not.
                    Expectation kept = new Expectation(entry.getValue().verdict(), entry.getValue().event(), null, null, null);
                    String difference = RecordedTraces.difference(kept, replayer.replay(trace));
                    if (difference != null) {
                        differences.add(released.getFileName() + "/" + entry.getKey() + ": " + difference);
                    }
                }
            }
        }
        return differences;
    }

    private static boolean isSame(Expectation released, Expectation present) {
        return present != null && released.verdict().equals(present.verdict()) && Objects.equals(released.event(), present.event());
    }
}
