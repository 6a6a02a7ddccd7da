package dev.synod.engine.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.engine.model.Model;
import dev.synod.engine.tree.Budgets;
import dev.synod.engine.tree.PackedState;
import dev.synod.engine.tree.TreeAccount;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** With trees forced on and under any budgets, a search finds the same states in the same order, and ends in the same way. */
class TreeDifferentialTest {
    @TempDir
    private Path folder;

    private void compare(int seed) throws IOException, InterruptedException {
        Random random = new Random(Value.mix(seed));
        List<String> actions = new ArrayList<>(List.of("Count", "Send", TreeModels.ACTIONS.get(seed % TreeModels.ACTIONS.size())));
        random.ints(3, 0, TreeModels.ACTIONS.size()).mapToObj(TreeModels.ACTIONS::get).forEach(actions::add);
        if (seed % 3 == 0) {
            actions.add(TreeModels.FAULTY.get(seed % TreeModels.FAULTY.size()));
        }
        Collections.shuffle(actions, random);
        String checks = TreeModels.CHECKS.get(seed % TreeModels.CHECKS.size());
        Model model = TreeModels.load(folder, String.join(" ", actions), checks);
        List<Budgets> all = new ArrayList<>(List.of(TreeModels.AMPLE, TreeModels.FACTORED, TreeModels.TIMED));
        all.addAll(TreeModels.TINY);
        all.add(switching(random));
        List<Object> expected = TreeModels.outcome(model, TreeModels.PLAIN);
        for (Budgets budgets : all) {
            assertThat(TreeModels.outcome(model, budgets)).as("seed %d: %s, %s, %s", seed, actions, checks, budgets).isEqualTo(expected);
        }
    }

    /** Returns budgets whose clock jumps, so that the trees are often turned off and on. */
    private static Budgets switching(Random random) {
        Budgets ample = TreeModels.AMPLE;
        long[] now = {0};
        LongSupplier clock = () -> now[0] += random.nextLong(Duration.ofSeconds(1).toNanos());
        return new Budgets(ample.packAfter(), ample.fewValues(), ample.words(), ample.tableBytes(), ample.treeBytes(), ample.exactBytes(),
                ample.factorAfter(), true, () -> new TreeAccount(clock, clock));
    }

    @Tag("sweep")
    @Test
    void generatedModelsGiveTheSameOutcome() throws IOException, InterruptedException {
        int first = Integer.getInteger("synod.seed", 0);
        for (int seed = first; seed < first + 28; seed++) {
            compare(seed);
        }
    }

    @Test
    @Tag("deep")
    void manyMoreDo() throws IOException, InterruptedException {
        for (int seed = 28; seed < Integer.getInteger("synod.seeds", 200); seed++) {
            compare(seed);
        }
    }

    @Tag("sweep")
    @Test
    void severalWorkersCountTheSameStatesAndSteps() throws IOException, InterruptedException {
        Model model = TreeModels.load(folder, "Count Send Take Copy Reshape Put Get Swap", "");
        SearchOptions options = new SearchOptions(3, null, 1 << 28, folder, 0, false, true, SearchOptions.NO_LISTENER, counts -> { });
        SearchResult expected = ModelSearch.run(model, options.with(TreeModels.PLAIN));
        for (Budgets budgets : List.of(TreeModels.FACTORED, TreeModels.TINY.get(1))) {
            SearchResult found = ModelSearch.run(model, options.with(budgets));

            assertThat(found.counts()).as(found.reason()).isEqualTo(expected.counts());
            expected.coverage().forEach((plan, steps) -> assertThat(found.coverage().get(plan).generated()).isEqualTo(steps.generated()));
        }
    }

    /** Keys is used several times, primed and unprimed. Unread is too, and has a value before any variable is read. */
    @ParameterizedTest
    @CsvSource({"Count Send, PROPERTY Mapped, SAFE", "Count Send Take, PROPERTY Mapped, STEP", "Count Send, INVARIANT Sparse, INVARIANT"})
    void sharedTermsGiveTheSameOutcome(String actions, String checks, SearchResult.Verdict verdict) throws Exception {
        assertThat(TreeModels.outcome(TreeModels.load(folder, actions, checks), TreeModels.AMPLE)).first().isEqualTo(verdict);
        assertThat(TreeModels.difference(folder, actions, checks)).isEmpty();
    }

    @Test
    void noCollisionIsPossibleWhileUnreducedStatesFit() throws IOException, InterruptedException {
        Model model = TreeModels.load(folder, "Count Send", "");
        SearchOptions options = SearchOptions.of(1, null, false, SearchOptions.NO_LISTENER);

        assertThat(ModelSearch.run(model, options.with(TreeModels.AMPLE)).collision()).isZero();
        assertThat(ModelSearch.run(model, options.with(TreeModels.TINY.get(0))).collision()).isPositive();
        assertThat(ModelSearch.run(TreeModels.load(folder, "Count Send", "VIEW View"), options).collision()).isPositive();
    }

    @Test
    void anExactSetTellsStatesWithOneFingerprintApart() {
        SeenStates seen = new SeenStates(new ExactStates(1), 1);
        PackedState state = new PackedState();
        state.fingerprint = 1;
        for (int i = 0; i < 600; i++) {
            state.set(new long[] {7, i % 300}, 0, 2, 2);

            assertThat(seen.add(0, state, i == 0 ? 1 : 2)).isEqualTo(i < 300);
        }
    }

    @Test
    void aParityTableAndItsComplementHaveDifferentHashes() {
        TupleValue[] tables = {TupleValue.EMPTY, TupleValue.EMPTY};
        for (int i = 0; i < 2048; i++) {
            tables[0] = tables[0].append(IntValue.of(Integer.bitCount(i) % 2));
            tables[1] = tables[1].append(IntValue.of(1 - Integer.bitCount(i) % 2));

            assertThat(tables[0].hash()).isNotEqualTo(tables[1].hash()).isEqualTo(TupleValue.of(tables[0].values()).hash());
        }
    }
}
