package dev.synod.prove.obligations;

import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import dev.synod.spec.resolved.Symbol;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The lemmas about constants in a module for automatic induction. The induction uses the cited ones like assumptions, so no verdict may be
 * given before their written proofs are checked.
 */
@NullMarked
public final class ConstantLemmas {
    /** The name of the invariant in a module for automatic induction. */
    public static final String INVARIANT = "Invariant";

    private ConstantLemmas() {
    }

    /** Returns the module's own lemmas that have a proof. */
    public static List<Step> written(ResolvedSpec spec) {
        return spec.statements().stream().filter(step -> isLemma(step) && step.proof() != null).toList();
    }

    /** Returns the lemmas that a hint names, or a USE in the module itself or in the one that defines the invariant. */
    public static List<Step> cited(ResolvedSpec spec) {
        List<String> citing = List.of(spec.name(), spec.definition(INVARIANT).map(found -> found.position().module()).orElse(""));
        Set<Symbol> named = new HashSet<>();
        for (Step step : spec.statements()) {
            if (step.claim() instanceof Step.Use use && !use.hide() && citing.contains(step.position().module())) {
                add(use.evidence(), named);
            } else if (step.proof() instanceof Step.By hint && !isLemma(step)) {
                add(hint.evidence(), named);
            }
        }
        return spec.statements().stream().filter(step -> {
            Definition name = step.name();
            return isLemma(step) && name != null && named.contains(name) && !name.source().builtIn();
        }).toList();
    }

    private static void add(Step.Evidence evidence, Set<Symbol> named) {
        evidence.facts().stream().filter(Expr.Call.class::isInstance).forEach(fact -> named.add(((Expr.Call) fact).symbol()));
    }

    private static boolean isLemma(Step step) {
        return step.claim() instanceof Step.Assert theorem && theorem.statement().level() == Level.CONSTANT;
    }
}
