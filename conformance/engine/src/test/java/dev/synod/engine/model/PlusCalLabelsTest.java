package dev.synod.engine.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlusCalLabelsTest {
    private static final String MODULE = """
            (* --algorithm Count {
              process (p \\in P) { \\* the step; inc: adds one
                inc: x := x + 1; done:+ skip } } *)
            \\* BEGIN TRANSLATION
            Init == x = 0
            inc(self) == /\\ pc[self] = "inc"
                         /\\ x' = x + 1
            done(self) == TRUE
            \\* END TRANSLATION
            ASSUME TRUE
            """;

    @ParameterizedTest
    @CsvSource({"5, ''", "7, ' (PlusCal label inc in line 3)'", "8, ' (PlusCal label done in line 3)'", "10, ''"})
    void onlyTheActionsOfATranslationHaveLabels(int line, String suffix) {
        ResolvedSpec spec = new ResolvedSpec("M", List.of(), List.of(), Map.of(), List.of(), Map.of("M", MODULE.lines().toList()),
                List.of(), Set.of(), List.of());

        assertThat(PlusCalLabels.suffix(spec, new Position("M", line, 1, line, 1))).isEqualTo(suffix);
    }
}
