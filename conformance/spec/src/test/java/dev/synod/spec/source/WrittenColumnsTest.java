package dev.synod.spec.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.synod.spec.checks.RefusedException;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Overrides;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.sany.ResolvedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A place, cut out of the user's text, is what it is about. */
class WrittenColumnsTest {
    @TempDir
    private Path folder;
    private String text = "";

    /** Definitions whose last conjunct is HERE. */
    static List<String> definitions() {
        return List.of("A == TRUE /\\ HERE", "A ≜ (∀ n∈{1} : ∃ m ∈ ℕ : n≤m) ∧ HERE", "A ==\tTRUE\t/\\\tHERE", "A ≜\t⟨1⟩≠⟨⟩\t∧HERE",
                "A == \"𝄞 ≤\" = \"ü\" (* 𝄞 ∧ *) /\\ HERE", "A ≜ \"𝄞\t≤\" ≠ \"ü\" (* 𝄞 ∧ *) ∧ HERE", "A ≜ ∧ 1 ∈ ℕ\n    ∧ HERE",
                "A ≜ ∧ 1 ∈ ℕ\r\n    ∧ HERE\r");
    }

    private ResolvedSpec read(String definitions) throws IOException {
        text = "prose\n---- MODULE Inner ----\nEXTENDS Naturals\n" + definitions + "\n====\n";
        Files.writeString(folder.resolve("Inner.tla"), text);
        return ResolvedReader.read(Files.writeString(folder.resolve("M.tla"), "---- MODULE M ----\nEXTENDS Inner\n====\n"), List.of(),
                Overrides.NONE, false);
    }

    private String at(Place place) {
        assertThat(place.file()).isEqualTo("Inner.tla");
        return text.lines().toList().get(place.line() - 1).substring(place.column() - 1, Objects.requireNonNull(place.end()).column());
    }

    @ParameterizedTest
    @MethodSource("definitions")
    void anExpressionHasItsRange(String definition) throws IOException {
        String conjunct = definition.contains("≜") ? "2 ∈ ℕ" : "2 \\in Nat";
        List<Expr> parts = read(definition.replace("HERE", conjunct)).definition("A").orElseThrow().body().parts();
        assertThat(at(Place.of(parts.get(parts.size() - 1).position()))).isEqualTo(conjunct);
    }

    @ParameterizedTest
    @MethodSource("definitions")
    void everySemanticErrorHasItsRange(String definition) {
        Throwable thrown = catchThrowable(() -> read(definition.replace("HERE", "first") + "\nB == second + third"));
        List<Finding> errors = RefusedException.behind(thrown);
        assertThat(errors).allMatch(error -> error.kind() == FindingKind.SEMANTIC_ERROR).extracting(error -> at(error.place()))
                .containsExactly("first", "second", "third");
        assertThat(errors.get(0).message()).isEqualTo("Unknown operator: `first'");
        assertThat(thrown).hasMessageContaining("col " + errors.get(0).place().column() + " to");
    }

    @ParameterizedTest
    @MethodSource("definitions")
    void aSyntaxErrorHasItsColumn(String definition) {
        Throwable thrown = catchThrowable(() -> read(definition.replace("HERE", "TRUE )")));
        assertThat(RefusedException.behind(thrown)).singleElement().matches(error -> error.kind() == FindingKind.SYNTAX_ERROR)
                .extracting(error -> at(error.place())).isEqualTo(")");
    }
}
