package dev.synod.prove.entry;

import dev.synod.prove.Prover;
import dev.synod.prove.language.CheckedLeaf;
import dev.synod.prove.language.CheckedProof;
import dev.synod.prove.language.ProofChecker;
import dev.synod.prove.reports.ProofSession;
import dev.synod.prove.results.InductionResult;
import dev.synod.prove.results.Judgement;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Proves all theorems of a module, automatic and written. It is the entry for all of Synod's front ends. */
@NullMarked
public final class ModuleProver {
    private static final CheckerMethod METHOD = lookUp();

    private final ProofChecker checker;
    private final Optional<Prover> prover;

    /**
     * The signature of the package-private {@code ProofChecker.prove}, with its receiver first. If that method were
     * public, a release would freeze it, with the internal types that it takes.
     */
    @FunctionalInterface
    public interface CheckerMethod {
        /** Proves all theorems of a module with a checker's settings. */
        Optional<CheckedProof> prove(ProofChecker checker, Path module, List<Path> library, Optional<Prover> automatic,
                ProofSession session, Consumer<CheckedLeaf> leaves, Consumer<Judgement> obligations,
                Consumer<InductionResult> inductions);
    }

    /** Takes the cache, the time limit and what counts as proved from a checker. */
    public ModuleProver(ProofChecker checker) {
        this.checker = checker;
        prover = Optional.empty();
    }

    /** Takes a prover with other options for the automatic theorems. */
    public ModuleProver(ProofChecker checker, Prover prover) {
        this.checker = checker;
        this.prover = Optional.of(prover);
    }

    /**
     * Proves a module. A listener may end the proof by throwing an exception.
     *
     * @param leaves      receives the leaves in the order of the text. An automatic theorem counts as one
     * @param obligations receives the obligations instead, if one induction decides the whole module
     * @throws dev.synod.tlc.UnusableInputException if the module does not parse, or states nothing that can be proved
     */
    public ModuleResult prove(Path module, List<Path> library, ProofSession session, Consumer<CheckedLeaf> leaves,
            Consumer<Judgement> obligations) {
        List<InductionResult> inductions = new ArrayList<>();
        Optional<CheckedProof> theorems =
                METHOD.prove(checker, module, library, prover, session, leaves, obligations, inductions::add);
        return new ModuleResult(module, theorems, List.copyOf(inductions), session);
    }

    private static CheckerMethod lookUp() {
        MethodType type = MethodType.methodType(Optional.class, Path.class, List.class, Optional.class,
                ProofSession.class, Consumer.class, Consumer.class, Consumer.class);
        try {
            MethodHandles.Lookup inside = MethodHandles.privateLookupIn(ProofChecker.class, MethodHandles.lookup());
            MethodHandle method = inside.findVirtual(ProofChecker.class, "prove", type);
            return MethodHandleProxies.asInterfaceInstance(CheckerMethod.class, method);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("ProofChecker.prove does not have the signature of CheckerMethod", e);
        }
    }
}
