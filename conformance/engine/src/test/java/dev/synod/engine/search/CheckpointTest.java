package dev.synod.engine.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.synod.engine.State;
import dev.synod.engine.model.Model;
import dev.synod.engine.search.SearchResult.Verdict;
import dev.synod.engine.tree.Budgets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CheckpointTest {
    private static final String ACTIONS = "Count Send Take Copy Reshape Put Get Outside";

    @TempDir
    private Path folder;

    private Path file() {
        return folder.resolve("search.chkpt");
    }

    private SearchOptions options(int workers, Consumer<State> listener) {
        return new SearchOptions(workers, null, 1 << 24, folder, 0, false, true, listener, counts -> { });
    }

    private SearchOptions saving(SearchOptions options) {
        return options.with(new SearchOptions.Saving(file(), Duration.ofHours(1)));
    }

    /** Interrupts a search at its 300th state, as Ctrl-C does. */
    private void interrupt(String checks, Budgets budgets) throws IOException {
        Model model = TreeModels.load(folder, ACTIONS, checks);
        Thread caller = Thread.currentThread();
        int[] count = {0};
        SearchOptions options = saving(options(1, state -> {
            if (++count[0] == 300) {
                caller.interrupt();
                while (Arrays.stream(caller.getStackTrace()).noneMatch(frame -> frame.getMethodName().equals("awaitCheckpoint"))) {
                    Thread.onSpinWait();
                }
            }
        })).with(budgets);
        assertThatThrownBy(() -> ModelSearch.run(model, options)).isInstanceOf(InterruptedException.class);
    }

    @ParameterizedTest
    @CsvSource({"'', 2, 2000, 100000", "SYMMETRY Both, 1, 50, 100000", "INVARIANT Low, 1, 50, 100000", "'', 1, 50, 4000"})
    void aResumedSearchEndsAsAnUninterruptedOne(String checks, int workers, int packAfter, int tableBytes) throws Exception {
        Budgets budgets = new Budgets(packAfter, 2, 128, tableBytes, 1 << 20, 1 << 20, 50, false);
        interrupt(checks, budgets);
        Model model = TreeModels.load(folder, ACTIONS, checks);
        List<State> later = Collections.synchronizedList(new ArrayList<>());
        SearchResult resumed = ModelSearch.run(model, saving(options(workers, later::add)));
        SearchResult whole = ModelSearch.run(model, options(1, SearchOptions.NO_LISTENER).with(budgets));

        assertThat(resumed.verdict()).as(resumed.reason()).isEqualTo(whole.verdict());
        assertThat(resumed.counts().distinct()).isEqualTo(whole.distinct()).isGreaterThanOrEqualTo(later.size() + 300);
        assertThat(resumed.counts()).isEqualTo(whole.counts());
        assertThat(resumed.behaviour()).isEqualTo(whole.behaviour());
        assertThat(resumed.anomalies().absent()).isNotEmpty().isEqualTo(whole.anomalies().absent());
        whole.coverage().forEach((plan, steps) -> assertThat(resumed.coverage().get(plan).generated()).isEqualTo(steps.generated()));
    }

    @Test
    void aDamagedCheckpointIsRefusedAndKept() throws Exception {
        interrupt("", TreeModels.TIMED);
        Model model = TreeModels.load(folder, ACTIONS, "");
        byte[] whole = Files.readAllBytes(file());
        byte[] flipped = whole.clone();
        flipped[whole.length / 2] ^= 1;
        for (byte[] damaged : List.of(flipped, new byte[0], new byte[64], Arrays.copyOf(whole, whole.length - 4))) {
            Files.write(file(), damaged);
            SearchResult result = ModelSearch.run(model, saving(options(1, SearchOptions.NO_LISTENER)));

            assertThat(result.verdict()).isEqualTo(Verdict.OUT_OF_DISK);
            assertThat(result.reason()).contains("cannot be resumed");
            assertThat(file()).hasBinaryContent(damaged);
        }
    }
}
