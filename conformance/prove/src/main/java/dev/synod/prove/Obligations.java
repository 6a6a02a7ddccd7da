package dev.synod.prove;

import dev.synod.prove.encoding.sorted.FlatModule;
import dev.synod.prove.obligations.induction.ProofModule;
import dev.synod.prove.results.InductionResult;
import dev.synod.prove.results.Judgement;
import dev.synod.tlc.UnusableInputException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;

/** Gives Synod's own tools the obligations of a {@link Prover} with all that is known of them, which the released records cannot hold. */
@API(status = API.Status.INTERNAL)
@NullMarked
public final class Obligations {
    private Obligations() {
    }

    /** Does what {@link Prover#prove} does. */
    public static InductionResult prove(Prover prover, Path module, List<Path> library, Consumer<Judgement> each) {
        return prover.proof(module, library, true, each);
    }

    /**
     * Proves the theorems of a module from the lemmas that they cite, whose proofs the caller must check.
     *
     * @param relative   whether the induction needs a conjunct {@code []P} before a step too, which only the kernel gives it
     * @param invariance receives the result before the step, refinement and liveness theorems are added to it
     */
    public static InductionResult proveAssumingLemmas(Prover prover, FlatModule specification, Path module, List<Path> library,
            boolean relative, Consumer<InductionResult> invariance) {
        return prover.proofAssumingLemmas(specification, module, library, relative, invariance);
    }

    /** Returns the name of the invariant that a prover uses. */
    public static String invariant(Prover prover) {
        return prover.invariant();
    }

    /** Returns whether a prover fixes the size of a constant. */
    public static boolean isBounded(Prover prover) {
        return prover.isBounded();
    }

    /** Does what {@link Prover#refute} does. */
    public static InductionResult refute(Prover prover, Path module, List<Path> library) {
        return prover.refutation(module, library);
    }

    /**
     * Has the kernel check the lemmas about constants in an automatic proof, and returns the formulas of the cited ones by their names.
     *
     * @throws UnusableInputException if a lemma is not proved
     */
    public static Map<String, String> provedLemmas(Path module, List<Path> library) {
        FlatModule specification = FlatModule.read(module, library, Map.of());
        new Prover().lemmas(specification, module, library, each -> { }).firstFailure().ifPresent(open -> {
            throw new UnusableInputException(module.toString(), "no proof of " + open.name(), "lemmas that the kernel confirms",
                    "run synod prove on this module to see why, and correct the lemma or its proof");
        });
        Map<String, String> formulas = new LinkedHashMap<>();
        ProofModule.cited(specification).forEach(lemma -> formulas.put(lemma.name(), ProofModule.name(lemma.statement())));
        return formulas;
    }

    /** Returns the released form of a result. */
    public static ProofResult released(InductionResult result) {
        return ProofResult.of(result);
    }
}
