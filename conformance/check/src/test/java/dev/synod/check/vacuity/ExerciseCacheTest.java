package dev.synod.check.vacuity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.files.Json;
import dev.synod.spec.analysis.Exercise;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class ExerciseCacheTest {
    @Test
    void anAnalysisThatOutlivesItsCheckWritesNothing(@TempDir Path folder) throws IOException {
        ExerciseCache open = new ExerciseCache(folder.resolve("open.json"), "inputs");
        ExerciseCache closed = new ExerciseCache(folder.resolve("closed.json"), "inputs");
        closed.close();

        for (ExerciseCache cache : List.of(open, closed)) {
            cache.record(Json.MAPPER, Exercise.unsearched(List.of()));
        }

        assertThat(folder.toFile().list()).containsExactly("open.json");
    }
}
