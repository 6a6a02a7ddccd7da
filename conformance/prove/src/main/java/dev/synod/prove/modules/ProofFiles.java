package dev.synod.prove.modules;

import dev.synod.tlc.TlaSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Tells by their text which modules have proofs, so that one with a syntax error is among them. */
@NullMarked
public final class ProofFiles {
    private static final String PROOF = "_proof.tla";
    private static final Pattern STRING = Pattern.compile("\"(?:[^\"\\\\\\n]|\\\\.)*+\"");
    private static final Pattern THEOREM = Pattern.compile("\\b(?:THEOREM|LEMMA|PROPOSITION|COROLLARY)\\b");
    private static final Pattern WRITTEN = Pattern.compile("\\b(?:OBVIOUS|BY|QED)\\b");
    private static final Pattern INVARIANT = Pattern.compile("\\bInvariant\\s*(?:==|\u225c)");
    private static final Pattern INVARIANCE = Pattern.compile("(?:=>|\u21d2)[\\s(/\\\\\u2227]*(?:\\[]|\u25a1)");

    /** What a module has. */
    public enum Content {
        /** A written proof, or an {@code Invariant} with a theorem {@code Spec => []P}, or a name that promises either. */
        PROOFS,
        /** Theorems, none of which has a proof. */
        BARE_THEOREMS,
        /** No theorem. */
        NOTHING
    }

    private ProofFiles() {
    }

    /** Returns what a module has. */
    public static Content content(Path module) throws IOException {
        if (module.toString().endsWith(PROOF)) {
            return Content.PROOFS;
        }
        String code = STRING.matcher(TlaSource.ofModule(new String(Files.readAllBytes(module), StandardCharsets.UTF_8))).replaceAll("");
        Matcher theorem = THEOREM.matcher(code);
        if (!theorem.find()) {
            return Content.NOTHING;
        }
        return WRITTEN.matcher(code).find() || INVARIANT.matcher(code).find() && INVARIANCE.matcher(code).find(theorem.end())
                ? Content.PROOFS : Content.BARE_THEOREMS;
    }
}
