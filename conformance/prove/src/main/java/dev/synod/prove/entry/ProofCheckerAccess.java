package dev.synod.prove.entry;

import dev.synod.prove.Prover;
import dev.synod.prove.language.CheckedLeaf;
import dev.synod.prove.language.CheckedProof;
import dev.synod.prove.language.ProofChecker;
import dev.synod.prove.reports.ProofSession;
import dev.synod.prove.results.InductionResult;
import dev.synod.prove.results.Judgement;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lets {@link ModuleProver} call a private method of {@link ProofChecker}. If that were public, a release would freeze
 * it, with the internal types in its signature.
 */
@NullMarked
public final class ProofCheckerAccess {
    private static @Nullable Prove granted;

    /** The signature of that method, with its receiver first. */
    @FunctionalInterface
    public interface Prove {
        /** Proves all theorems of a module with a checker's settings. */
        Optional<CheckedProof> prove(ProofChecker checker, Path module, List<Path> library, Optional<Prover> automatic,
                ProofSession session, Consumer<CheckedLeaf> leaves, Consumer<Judgement> obligations,
                Consumer<InductionResult> inductions);
    }

    private ProofCheckerAccess() {
    }

    /** Takes the method. The checker's class calls this while it is initialised, and so before any checker exists. */
    public static void grant(Prove method) {
        granted = method;
    }

    static Prove granted() {
        return Objects.requireNonNull(granted);
    }
}
