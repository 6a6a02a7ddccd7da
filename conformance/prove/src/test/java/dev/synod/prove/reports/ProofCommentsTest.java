package dev.synod.prove.reports;

import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** The outline of a proof keeps its comments. */
@NullMarked
class ProofCommentsTest {
    private final ProofComments comments = new ProofComments("""
            \\* About something else.

            (*****************)
            (* Nobody loses. *)
            (*****************)
            THEOREM Spec => []Safe
            \\* The first
            \\* step.
            <1>1. x = "(* text *)" \\* By definition.
            <1> QED
            \\* What is safe.
            Safe == TRUE
            """);

    @Test
    void aStepHasTheCommentsAboveItAndInIt() {
        assertThat(comments.of(6, 8)).isEqualTo("Nobody loses.");
        assertThat(comments.of(9, 9)).isEqualTo("The first step. By definition.");
        assertThat(comments.of(10, 10)).isEmpty();
    }

    @Test
    void aPropertyHasThoseOfItsDefinitionAndItsTheorem() {
        assertThat(comments.of("Safe")).isEqualTo("Nobody loses.\nWhat is safe.");
    }
}
