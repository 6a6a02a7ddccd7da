package dev.synod.prove.run;

import dev.synod.prove.sorted.obligations.ProofModule;
import dev.synod.spec.manifest.SourceTree;
import dev.synod.spec.source.ModuleText;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** The modules that follow the first one in a file. The parser reads one only if it is imported, and no run checks its theorems. */
@NullMarked
public final class AppendedModules {
    private static final Pattern THEOREM = Pattern.compile("\\b(THEOREM|LEMMA|PROPOSITION|COROLLARY)\\b");
    /** Each written proof ends in one of these words or is omitted, and an automatic one needs the invariant. */
    private static final Pattern PROOF = Pattern.compile("\\b(BY|OBVIOUS|QED|" + ProofModule.INVARIANT + ")\\b");

    private AppendedModules() {
    }

    /** Returns the names of those that state a theorem. */
    static List<String> withTheorems(Path file) {
        return matching(file, code -> THEOREM.matcher(code).find());
    }

    /** Returns the names of those that state a theorem and seem to prove one. */
    public static List<String> withProofs(Path file) {
        return matching(file, code -> THEOREM.matcher(code).find() && PROOF.matcher(code).find());
    }

    private static List<String> matching(Path file, Predicate<String> code) {
        byte[] text = SourceTree.textOrNothing(file).getBytes(StandardCharsets.UTF_8);
        return ModuleText.of(text).appended().entrySet().stream().filter(module -> code.test(ModuleText.firstCode(module.getValue())))
                .map(Map.Entry::getKey).toList();
    }
}
