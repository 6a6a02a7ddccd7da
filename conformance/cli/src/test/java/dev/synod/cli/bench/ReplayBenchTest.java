package dev.synod.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.cli.bench.ReplayFigures.FormFigures;
import dev.synod.cli.bench.ReplayFigures.GrowthFigures;
import dev.synod.cli.bench.ReplayFigures.LoggingFigures;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.Algorithms;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import synod.shaded.jackson.databind.JsonNode;

class ReplayBenchTest {

    private static ReplayBench small() {
        return ReplayBench.of(Algorithms.named("synod"), SpecFolders.near(Path.of("").toAbsolutePath()))
                .seed(3)
                .warmUp(Duration.ZERO)
                .sizes(new ReplayBench.Sizes(300, 20, 300, 30, 3));
    }

    @Test
    @Tag("sweep")
    void replaysAreMeasured() throws Exception {
        List<String> progress = new ArrayList<>();
        ReplayFigures figures = small().growth(List.of(400L)).tlc(false).run(progress::add);

        assertThat(figures.good()).isTrue();
        assertThat(figures.forms()).extracting(FormFigures::form).containsExactly(TraceForm.values());
        assertThat(figures.forms()).extracting(FormFigures::verdict).containsOnly("ok");
        assertThat(figures.forms()).extracting(FormFigures::events).containsExactly(300L, 300L, 300L, 20L);
        assertThat(figures.growth()).extracting(GrowthFigures::events).containsExactly(400L);
        assertThat(figures.growth().get(0).seconds()).isPositive();
        assertThat(figures.logging().bytes()).isGreaterThan(300 * 20);
        assertThat(progress).hasSize(6);

        JsonNode json = figures.json();
        assertThat(json.at("/seed").asLong()).isEqualTo(3);
        assertThat(json.at("/warmReplays").findValuesAsString("form"))
                .containsExactly("full", "merged logs", "actions only", "variables only");
        assertThat(json.at("/coldReplays/0/events").asLong()).isEqualTo(400);
        assertThat(String.join("\n", figures.table()))
                .contains("seed 3", "core", "JDK", "variables only", "heap of 256 MiB");
    }

    @Tag("sweep")
    @Test
    void aRunThatEndsEarlyIsNotAnnouncedAsALongOne() throws Exception {
        List<String> progress = new ArrayList<>();
        ReplayFigures figures = ReplayBench.of(Algorithms.named("afek-gafni"), new SpecFolders(List.of(Path.of("..", "..", "specs"))))
                .warmUp(Duration.ZERO).growth(List.of(1_000_000L)).tlc(false).run(progress::add);

        assertThat(progress).noneMatch(line -> line.contains("1,000,000")).first().asString().startsWith("the run ends after");
        assertThat(figures.growth()).isEmpty();
        assertThat(String.join("\n", figures.table())).contains("warning: the run ends after").doesNotContain(" times");
    }

    @Test
    @Tag("deep")
    void tlcIsMeasuredBesideTheEngine() throws Exception {
        ReplayFigures figures = small().growth(List.of()).run(line -> { });

        assertThat(figures.againstTlc()).hasSize(2).allSatisfy(t -> {
            assertThat(t.events()).isEqualTo(t.traces() == 1 ? 30 : 300);
            assertThat(t.tlc()).isGreaterThan(0.1);
            assertThat(t.engine()).isPositive();
        });
        assertThat(figures.json().at("/againstTlc/1/traces").asInt()).isEqualTo(3);
        assertThat(String.join("\n", figures.table())).contains("3 traces", "times as long");
    }

    @Test
    void aTraceThatDoesNotFitIntoTheHeapIsNotGood() {
        LoggingFigures logging = new LoggingFigures(1, 1, 1, 1);
        ReplayFigures figures = new ReplayFigures("a", 1, Surroundings.here(),
                List.of(new FormFigures(TraceForm.FULL, "ok", 1, 1, "")),
                List.of(new GrowthFigures(10, 256, "out of memory", 0, 256)), logging, List.of());

        assertThat(figures.good()).isFalse();
        assertThat(figures.table()).anyMatch(line -> line.endsWith("out of memory"));
    }
}
