package dev.synod.prove.entry;

import dev.synod.prove.backends.InductionOptions;
import dev.synod.prove.backends.ProofSettings;
import dev.synod.prove.encoding.sorted.FlatModule;
import dev.synod.prove.language.CheckedLeaf;
import dev.synod.prove.reports.ProofSession;
import dev.synod.prove.results.InductionResult;
import dev.synod.prove.results.Judgement;
import dev.synod.spec.sany.ProofReader;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Proves all theorems of a module, automatic and written. */
@NullMarked
public record ModuleProver(ProofSettings settings, InductionOptions options) {
    public ModuleProver(ProofSettings settings) {
        this(settings, InductionOptions.DEFAULT);
    }

    /**
     * Proves a module. A listener may end the proof by throwing an exception.
     *
     * @param session     receives the outline, and keeps failed leaves for the next check; may be null
     * @param leaves      receives the leaves in the order of the text, and the failed ones of cited modules. An
     *                    automatic theorem counts as one
     * @param obligations if not null, receives the obligations instead where one induction decides the whole module
     * @throws dev.synod.tlc.UnusableInputException if the module does not parse, or those obligations cannot be stated
     */
    public ModuleResult prove(Path module, List<Path> library, @Nullable ProofSession session,
            Consumer<CheckedLeaf> leaves, @Nullable Consumer<Judgement> obligations) {
        ProofSession kept = session == null ? new ProofSession() : session;
        boolean edited = kept.hasEnded();
        try (ProofModules modules = read(module, library, kept)) {
            if (edited) {
                modules.root().module().endAtAForgottenDefinition();
            }
            ModuleResult result = new ProofRun(modules, leaves, obligations).check();
            if (session != null) {
                session.end(TheoremOutlines.of(modules.root().module(), result));
            }
            return result;
        }
    }

    /** Checks only the lemmas about constants, for a tool that goes on to use them like assumptions. */
    public InductionResult lemmas(Path module, List<Path> library) {
        try (ProofModules modules = read(module, library, new ProofSession())) {
            return new ProofRun(modules, leaf -> { }, null).checkLemmas();
        }
    }

    private ProofModules read(Path module, List<Path> library, ProofSession session) {
        ProofReader.Read read = ProofReader.read(module, library, FlatModule.overrides(options.replaced()));
        return new ProofModules(module, library, read, settings, options, session);
    }
}
