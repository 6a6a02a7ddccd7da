package dev.synod.prove.language;

import dev.synod.prove.Obligations;
import dev.synod.prove.Prover;
import dev.synod.prove.reports.ProofSession;
import dev.synod.prove.results.InductionResult;
import dev.synod.prove.results.Judgement;
import dev.synod.prove.search.Search;
import dev.synod.spec.sany.ProofReader;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;

/** Proves all theorems of a module, automatic and written. It is the entry for all of Synod's front ends. */
@API(status = API.Status.INTERNAL)
@NullMarked
public final class ModuleProver {
    private final ModuleProofs.Settings settings;
    private final Prover prover;

    /** Takes the cache, the time limit and what counts as proved from a checker. */
    public ModuleProver(ProofChecker checker) {
        this(checker, checker.settings().prover());
    }

    /** Takes a prover with other options for the automatic theorems. */
    public ModuleProver(ProofChecker checker, Prover prover) {
        settings = checker.settings();
        this.prover = prover;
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
        ProofReader.Read read = ProofReader.read(module, library);
        if (ProofMethod.isOneInduction(read.resolved(), Obligations.invariant(prover))) {
            InductionResult result = Obligations.prove(prover, module, library, obligations);
            return new ModuleResult(module, Optional.empty(), List.of(result), session);
        }
        ExecutorService pool = Search.pool();
        try {
            boolean edited = session.hasEnded();
            ProofRun run = new ProofRun(module, library, read, settings, prover, pool, leaves, session);
            if (edited) {
                run.root().endAtAForgottenDefinition();
            }
            return new ModuleResult(module, Optional.of(run.check()), run.inductions(), session);
        } finally {
            pool.shutdownNow();
        }
    }
}
