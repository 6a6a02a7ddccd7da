package dev.synod.explore.claims;

import dev.synod.spec.config.SourceText;
import dev.synod.spec.source.ModuleText;
import dev.synod.tlc.TlaSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Finds theorems in the text of a proof module. Whether they hold is for the prover to say. */
@NullMarked
public final class Theorems {
    private static final String KEYWORD = "\\b(?:THEOREM|LEMMA|PROPOSITION|COROLLARY)\\b";
    /** A statement ends where its proof, another theorem or the next unindented line begins. */
    private static final Pattern THEOREM = Pattern.compile(KEYWORD + "\\s*(?:(\\w+)\\s*==)?(.*?)"
            + "(?=<\\d+>|\\b(?:PROOF|BY|OBVIOUS|OMITTED)\\b|" + KEYWORD + "|^\\S|\\z)",
            Pattern.MULTILINE | Pattern.DOTALL);
    private static final Pattern OMITTED = Pattern.compile("\\b(?:OMITTED|AXIOM)\\b");

    private Theorems() {
    }

    /** Returns whether a module omits a proof or has an axiom. */
    public static boolean omitsAProof(Path module) throws IOException {
        return OMITTED.matcher(ModuleText.firstCode(text(module))).find();
    }

    /** Returns the statement of the module's own theorem with this name or statement. */
    public static Optional<String> statement(Path module, String theorem) throws IOException {
        String text = text(module);
        Matcher found = THEOREM.matcher(ModuleText.firstCode(text));
        while (found.find()) {
            String written = text.substring(found.start(2), found.end(2));
            String statement = TlaSource.withoutComments(written).strip().replaceAll("\\s+", " ");
            if (theorem.equals(found.group(1)) || theorem.equals(statement)) {
                return Optional.of(statement);
            }
        }
        return Optional.empty();
    }

    private static String text(Path module) throws IOException {
        return Files.isRegularFile(module) ? SourceText.read(module) : "";
    }
}
