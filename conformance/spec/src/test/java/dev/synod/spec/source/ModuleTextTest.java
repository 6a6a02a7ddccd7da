package dev.synod.spec.source;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ModuleTextTest {
    private static ModuleText read(String text) {
        return ModuleText.of(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void commentsStringsAndTrailingNotesNeedNoRewriting() {
        String module = "Über ∧\n---- MODULE M ----\n(* a ∧ b ==== *)\nA == \"∨ ====\"\n---- MODULE Inner ----\n====\n====\n∀ notes";
        assertThat(read(module)).isEqualTo(new ModuleText(Optional.empty(), Map.of()));
        assertThat(ModuleText.of("---- MODULE M ----\n\\* für\n====".getBytes(StandardCharsets.ISO_8859_1)).rewritten()).isEmpty();
    }

    @Test
    void bulletsStayAlignedAndLinesKeepTheirNumbers() {
        assertThat(read("Title\n---- MODULE M ----\nA ≜ ∧ x∈ℕ ⇒ ∨ p\n            ∨ q\n    ∧ ⟨B⟩_v=⟨⟩\n====").rewritten().orElseThrow())
                .isEqualTo("""

                        ---- MODULE M ----
                        A == /\\ x \\in Nat => \\/ p
                                             \\/ q
                             /\\ << B >>_v= << >>
                        ====
                        """);
    }

    @Test
    void laterModulesKeepTheirLines() {
        assertThat(read("---- MODULE M ----\n====\n\n---- MODULE N ----\nA == 1\n====\n").appended())
                .isEqualTo(Map.of("N", "\n\n\n---- MODULE N ----\nA == 1\n====\n"));
    }
}
