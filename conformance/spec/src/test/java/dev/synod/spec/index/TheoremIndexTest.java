package dev.synod.spec.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class TheoremIndexTest {
    @Test
    void onlyTheCodeOfAModuleStatesATheorem() {
        TheoremIndex index = new TheoremIndex(Path.of("Facts.tla"), """
                To do: THEOREM Before == FALSE
                ---- MODULE Facts ----
                Text == "THEOREM Quoted == FALSE OMITTED"
                ---- MODULE Inner ----
                ====
                THEOREM Late == TRUE OBVIOUS
                THEOREM "a" # (* differs from *) "b" OBVIOUS
                LEMMA Signed ≜ ASSUME NEW p
                  PROVE LET q == p IN q = p
                <1> QED OBVIOUS
                ====
                THEOREM After == FALSE
                """);

        assertThat(List.of("Before", "Quoted", "After")).allMatch(name -> index.statement(name).isEmpty());
        assertThat(index.statement("Late")).contains("TRUE");
        assertThat(index.statement("\"a\" # \"b\"")).isPresent();
        assertThat(index.statement("Signed")).contains("ASSUME NEW p PROVE LET q == p IN q = p");
        assertThat(index.omitsAProof()).isFalse();
    }
}
