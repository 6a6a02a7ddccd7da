package dev.synod.spec.index;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ModuleIndexTest {
    private static final String MODULE = """
            Prose with EXTENDS Nothing and Before == 1
            ---- MODULE M ----
            EXTENDS A, (* Old, *)
                    B
            VARIABLES x, y
            Text == "EXTENDS C"  Small(a, b) \u225C LET Inner == a IN Inner
            LOCAL V(p) \u225C INSTANCE D
            THEOREM Named == TRUE
            ====
            After == INSTANCE E
            """;

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n", "\r"})
    void onlyCodeHasImportsAndDefinitions(String lineBreak) {
        ModuleIndex index = ModuleIndex.of(MODULE.replace("\n", lineBreak));

        assertThat(index.extended()).containsExactly("A", "B");
        assertThat(index.imports()).extracting(ModuleIndex.Import::module).containsExactly("A", "B", "D");
        assertThat(index.names(Declaration.Kind.VARIABLE)).containsExactly("x", "y");
        assertThat(index.definitions()).extracting(DefinitionText::name).containsExactly("Text", "Small", "Inner", "V");
        assertThat(index.definition("Inner")).isEmpty();
        assertThat(index.definition("V").orElseThrow().instantiated()).isEqualTo("D");
        DefinitionText small = index.definition("Small").orElseThrow();
        assertThat(small.parameters()).containsExactly("a", "b");
        assertThat(index.text(small.body())).isEqualTo(" LET Inner == a IN Inner");
    }
}
