package dev.synod.course.make;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.course.lab.Criterion;
import dev.synod.course.lab.Lab;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How the points of a generated lab are divided. */
class DraftTest {
    @ParameterizedTest
    @ValueSource(ints = {1, 7, 24, 99})
    void thePointsAddUpToAHundred(int parts, @TempDir Path folder) throws IOException {
        Draft draft = new Draft("Parts");
        draft.set("handIn", List.of("answer.txt"));
        for (int i = 0; i < parts; i++) {
            draft.criterion("part-" + i, "Part", 15.0 / parts, "answer", true, Map.of());
        }
        draft.criterion("rest", "Rest", 85, "answer", true, Map.of());
        draft.write(folder.resolve("lab"));

        Lab lab = Lab.read(folder.resolve("lab"));
        assertThat(lab.points()).isEqualTo(100);
        assertThat(lab.criteria()).map(Criterion::points).allMatch(points -> points > 0);
    }
}
