package dev.synod.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spec.manifest.Model;
import dev.synod.tlc.ModelRun;
import dev.synod.tlc.TlaTools;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A recorded pass may rest on a fault of TLC that has been repaired since. */
@NullMarked
class ResultCacheTest {
    private static final String REPAIRS = "synod.tlc";

    @TempDir
    private Path folder;

    @AfterEach
    void repairAgain() {
        System.clearProperty(REPAIRS);
    }

    private static InputDigest inputs(Model model) throws IOException {
        return InputDigest.of(model, ModelRun.of(model.module(), model.module().resolveSibling("M.cfg")).build(), TlaTools.bundled());
    }

    @Tag("sweep")
    @Test
    void aPassWithFewerRepairsIsNotReused() throws IOException, InterruptedException {
        Model model = SmallModels.write(folder, "Init == x = 0 /\\ y = 0\nNext == UNCHANGED vars", "INIT Init NEXT Next");
        ResultCache cache = new ResultCache(folder.resolve("results"));
        System.setProperty(REPAIRS, "stock");
        try (SmallModels stock = new SmallModels()) {
            cache.record(stock.check(model), inputs(model), Optional.empty(), Optional.empty());
        }
        assertThat(cache.find(model, inputs(model))).isPresent();

        System.clearProperty(REPAIRS);

        assertThat(cache.find(model, inputs(model))).isEmpty();
    }
}
