package dev.synod.prove.language;

import dev.synod.prove.Obligations;
import dev.synod.prove.Prover;
import dev.synod.prove.backends.Backends;
import dev.synod.prove.obligations.ConstantLemmas;
import dev.synod.prove.reports.LiveProof;
import dev.synod.prove.reports.ProofSession;
import dev.synod.prove.results.InductionResult;
import dev.synod.prove.results.Judgement;
import dev.synod.prove.search.Search;
import dev.synod.spec.sany.ProofReader;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import org.apiguardian.api.API;

/**
 * Checks the proofs of a module that are written in TLA+'s own proof language.
 *
 * <p>Each leaf must follow from what it cites, and from what may be used there without being cited. What a theorem uses of others
 * counts as far as those are proved. In a module that defines {@code Invariant}, a theorem about behaviours may do without a proof: it
 * is then proved as by a {@link dev.synod.prove.Prover}, from what it cites, and counts as one leaf.
 */
public final class ProofChecker {
    private final ModuleProofs.Settings settings;

    ProofChecker(ModuleProofs.Settings settings) {
        this.settings = settings;
    }

    /** Creates a checker that spends up to ten seconds on each leaf and keeps no cache. */
    public ProofChecker() {
        this(new ModuleProofs.Settings(null, Duration.ofSeconds(10), Duration.ofSeconds(10), null));
    }

    /** Returns a checker like this one that keeps its proofs in a folder and does not repeat them. */
    public ProofChecker remembering(Path folder) {
        return new ProofChecker(new ModuleProofs.Settings(folder, settings.limit(), settings.diagnosis(), settings.export(),
                settings.portfolio()));
    }

    /** Returns a checker like this one with another limit on the processor time for proving a leaf, and again for explaining a failure. */
    public ProofChecker within(Duration each) {
        return new ProofChecker(new ModuleProofs.Settings(settings.cache(), each, each, settings.export(), settings.portfolio()));
    }

    /** Returns a checker like this one that writes the obligations of the one-sorted encoding to a folder, as SMT-LIB scripts. */
    public ProofChecker exporting(Path folder) {
        return new ProofChecker(new ModuleProofs.Settings(settings.cache(), settings.limit(), settings.diagnosis(), folder,
                settings.portfolio()));
    }

    /** Returns a checker like this one that counts as proved only what the kernel has checked, and does not trust the sorted encoding. */
    public ProofChecker kernelOnly() {
        return new ProofChecker(new ModuleProofs.Settings(settings.cache(), settings.limit(), settings.diagnosis(), settings.export(),
                Backends.Portfolio.KERNEL));
    }

    /**
     * Returns whether a module needs this checker, because a {@link dev.synod.prove.Prover} would leave out some of its proofs or
     * citations. That checks only hints and the proofs of lemmas about constants.
     *
     * @param module  its file
     * @param library folders with other modules
     */
    public static boolean isFor(Path module, List<Path> library) {
        return !ProofMethod.isOneInduction(ProofReader.read(module, library).resolved(), ConstantLemmas.INVARIANT);
    }

    /**
     * Checks the proofs of a module.
     *
     * @param module  its file
     * @param library folders with other modules, besides its own and those that are shared
     * @param each    receives each leaf with what is known of it, in the order of the text
     * @return what came of it; never null
     * @throws dev.synod.tlc.UnusableInputException if the module does not parse
     */
    public CheckedProof check(Path module, List<Path> library, Consumer<CheckedLeaf> each) {
        return check(module, library, each, null);
    }

    /**
     * Checks the proofs of a module for one of Synod's front ends.
     *
     * @param session receives the outline and the parser's warnings, and keeps failed leaves for the next check; may be null
     */
    public CheckedProof check(Path module, List<Path> library, Consumer<CheckedLeaf> each, ProofSession session) {
        ExecutorService pool = Search.pool();
        try {
            return new ProofRun(module, library, ProofReader.read(module, library), settings, settings.prover(), pool, each,
                    session).check();
        } finally {
            pool.shutdownNow();
        }
    }

    /**
     * Proves all theorems of a module. {@code ModuleProver} looks this method up by its name.
     *
     * @param automatic   proves the automatic theorems; if empty, a prover with this checker's limits does
     * @param obligations receives the obligations instead of the leaves, if one induction decides the whole module
     * @param inductions  receives the result of each induction
     * @return the result of each theorem; empty if one induction decides the whole module
     */
    Optional<CheckedProof> prove(Path module, List<Path> library, Optional<Prover> automatic, ProofSession session,
            Consumer<CheckedLeaf> leaves, Consumer<Judgement> obligations, Consumer<InductionResult> inductions) {
        Prover prover = automatic.orElseGet(settings::prover);
        ProofReader.Read read = ProofReader.read(module, library);
        FairnessCheck fairness = new FairnessCheck(module, library, read, settings);
        if (ProofMethod.isOneInduction(read.resolved(), Obligations.invariant(prover))) {
            inductions.accept(fairness.added(Obligations.prove(prover, module, library, obligations), obligations));
            return Optional.empty();
        }
        ExecutorService pool = Search.pool();
        try {
            boolean edited = session.hasEnded();
            ProofRun run = new ProofRun(module, library, read, settings, prover, pool, leaves, session);
            if (edited) {
                run.root().endAtAForgottenDefinition();
            }
            CheckedProof theorems = fairness.added(run.check(), session, leaves);
            run.inductions().forEach(inductions);
            return Optional.of(theorems);
        } finally {
            pool.shutdownNow();
        }
    }

    /** Returns a checker for a module that is being edited, given a folder for the proofs that it finds and the time for a leaf. */
    @API(status = API.Status.INTERNAL)
    public static LiveProof live(Path cache, Duration limit) {
        return new IncrementalProof(cache, limit);
    }
}
