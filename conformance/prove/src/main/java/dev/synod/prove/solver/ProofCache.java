package dev.synod.prove.solver;

import com.microsoft.z3.Version;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** Names the files that record which formulas the solver has proved. */
@NullMarked
public final class ProofCache {
    /** Increase this after a soundness fix: entries of other generations are ignored, so their formulas are proved again. */
    private static final int GENERATION = 2;

    private ProofCache() {}

    /** Returns the file whose existence says that the formulas with this digest were proved. */
    public static Path entry(Path cache, String digest) {
        return cache.resolve("g" + GENERATION + "-" + Version.getFullVersion().replace(' ', '-') + "-" + digest);
    }
}
