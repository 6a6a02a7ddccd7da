package dev.synod.engine.vacuity;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.engine.model.ModelLoader;
import dev.synod.spec.analysis.Exercise;
import dev.synod.spec.analysis.VacuityAnalysis;
import dev.synod.tlc.Configuration;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row has a fairness condition, a property, and the action that both searches must report, if any. */
class FairStepSearchTest {
    private static final Duration AMPLE = Duration.ofMinutes(1);

    @TempDir
    Path folder;

    @Tag("sweep")
    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            WF_vars(Up) /\\ SF_vars(Set(1)) /\\ WF_vars(Next) ; Goal ;
            WF_vars(Reset) ; Goal ; `Reset`
            \\A n \\in 1..2 : SF_y(Set(n)) ; Goal ; `Set(n)`
            \\A n \\in 1..2 : n # 2 => WF_vars(Set(n)) ; Goal ;
            \\A n \\in 1..2 : n = 2 \\/ WF_vars(Set(n)) ; Goal ;
            IF 1 = 2 THEN WF_vars(Reset) ELSE WF_vars(Up) ; Goal ;
            LET Fair(A) == WF_vars(A) IN Fair(Up) /\\ Fair(Reset) ; Goal ; `Reset`
            WF_y(Reset) ; Goal ;
            WF_vars(x = 9 /\\ Reset) ; Goal ;
            WF_x(x' = 0) /\\ WF_vars(x' > x /\\ y' >= y) ; Goal ;
            WF_x(Up \\/ x' = 0) ; Goal ;
            WF_vars(Up) ; WF_vars(Reset) => Goal ; `Reset`
            WF_vars(Up) ; WF_vars(Reset) ;
            WF_vars(Reset) ; [](x >= 0) ;
            """)
    void findsAStepThatTheRelationLacks(String fairness, String property, String action) throws Exception {
        Path module = Files.writeString(folder.resolve("M.tla"), """
                ---- MODULE M ----
                EXTENDS Naturals
                VARIABLES x, y
                vars == <<x, y>>
                Up == x < 3 /\\ x' = x + 1 /\\ y' = y
                Set(n) == x = 3 /\\ y' = n /\\ x' = x
                Reset == x > 1 /\\ x' = 0 /\\ y' = y
                Next == Up \\/ Set(1)
                Goal == <>(x = 3)
                Spec == x = 0 /\\ y = 0 /\\ [][Next]_vars /\\ (%s)
                Property == %s
                ====
                """.formatted(fairness, property));
        Configuration configuration = Configuration.parse("M.cfg", "SPECIFICATION Spec PROPERTY Property");
        FairStepSearch brief = new FairStepSearch(ModelLoader.load(module, configuration, List.of()), configuration);
        FairStepSearch whole = new FairStepSearch(ModelLoader.load(module, configuration, List.of()), configuration);

        brief.explore(AMPLE);
        if (whole.isPending()) {
            whole.search(true, new VacuityAnalysis.Resources(AMPLE, 1, 1 << 27, folder, 0));
        }

        for (FairStepSearch search : List.of(brief, whole)) {
            assertThat(search.isPending()).isFalse();
            assertThat(search.gaps()).extracting(Exercise.Gap::part)
                    .isEqualTo(action == null ? List.of() : List.of(action));
        }
    }
}
