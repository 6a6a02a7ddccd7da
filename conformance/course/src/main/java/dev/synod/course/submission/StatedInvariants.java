package dev.synod.course.submission;

import dev.synod.prove.entry.ModuleResult;
import dev.synod.prove.entry.ProofEntry;
import dev.synod.prove.instance.SafetyClaim;
import dev.synod.prove.obligations.TemporalTheorems;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * What some theorems say is always true of a specification, whatever they abbreviate. This is sound because a definition
 * equals its body, a specification implies each of its conjuncts, and {@code []} distributes over a conjunction.
 */
@NullMarked
final class StatedInvariants {
    /** For each abbreviation seen so far, its body without abbreviations. */
    private final Map<Definition, Expr> meanings = new HashMap<>();
    private final List<Expr> specification;
    private final List<Expr> invariants = new ArrayList<>();
    /** All that is true of each behaviour. */
    private final List<Expr> consequences = new ArrayList<>();

    StatedInvariants(Definition specification) {
        this.specification = Exprs.conjuncts(writtenOut(Exprs.name(specification)));
    }

    /** Adds the statement of a theorem, and returns whether it says that something is always true. */
    boolean add(Expr theorem) {
        int known = invariants.size();
        conclude(writtenOut(theorem));
        return invariants.size() > known;
    }

    /** Adds the theorems that the kernel has confirmed. An automatic proof of {@code Spec => []P} shows its invariant too. */
    void addProved(ResolvedSpec spec, ModuleResult result) {
        for (ProofEntry entry : result.entries().stream().filter(ProofEntry::isConfirmed).toList()) {
            spec.statements().stream().filter(step -> step.position().equals(entry.position()) && step.claim() instanceof Step.Assert)
                    .forEach(step -> add(TemporalTheorems.statement(step)));
            if (entry.automatic() && SafetyClaim.ofInduction(spec).stream().anyMatch(claim ->
                    claim.position().equals(entry.position()) && follows(writtenOut(claim.behaviour()), specification))) {
                invariants.addAll(Exprs.conjuncts(writtenOut(spec.definition("Invariant").orElseThrow().body())));
            }
        }
    }

    /** Returns whether the theorems state each conjunct of a predicate. */
    boolean include(Definition predicate) {
        return follows(writtenOut(Exprs.name(predicate)), invariants);
    }

    /** Returns whether the theorems state that the specification implies each conjunct of a temporal formula. */
    boolean imply(Definition formula) {
        return follows(writtenOut(Exprs.name(formula)), consequences);
    }

    /** Takes a formula that is true of each behaviour of the specification. */
    private void conclude(Expr formula) {
        for (Expr claim : Exprs.conjuncts(formula)) {
            consequences.add(claim);
            if (claim.is(Builtin.ALWAYS)) {
                invariants.addAll(Exprs.conjuncts(claim.parts().get(0)));
            } else if (claim.is(Builtin.IMPLIES) && follows(claim.parts().get(0), specification)) {
                conclude(claim.parts().get(1));
            } else if (claim instanceof Expr.Sequent sequent && assumesOnlyTheSpecification(sequent)) {
                conclude(sequent.goal());
            }
        }
    }

    /** A boxed sequent assumes more, that its hypotheses always hold; and the set of a NEW symbol may be empty. */
    private boolean assumesOnlyTheSpecification(Expr.Sequent sequent) {
        return !sequent.boxed() && sequent.hypotheses().stream()
                .allMatch(one -> one.symbol() == null && one.expression() != null
                        && follows(one.expression(), specification));
    }

    private static boolean follows(Expr formula, List<Expr> facts) {
        return Exprs.conjuncts(formula).stream().allMatch(one -> facts.stream().anyMatch(f -> Exprs.same(one, f)));
    }

    private Expr writtenOut(Expr formula) {
        learnAbbreviations(formula);
        return Exprs.substitute(formula, meanings);
    }

    private void learnAbbreviations(Expr formula) {
        if (formula instanceof Expr.Call call && call.symbol() instanceof Definition used && isAbbreviation(used)
                && !meanings.containsKey(used)) {
            Expr body = writtenOut(used.body());
            meanings.put(used, used.arity() == 0 ? body : new Expr.Lambda(used.parameters(), body, body.position()));
        }
        formula.parts().forEach(this::learnAbbreviations);
    }

    /** The body of a built-in operator does not give its meaning, and a recursive one would unfold forever. */
    private static boolean isAbbreviation(Definition definition) {
        boolean plain = definition.kind() == Definition.Kind.OPERATOR || definition.kind() == Definition.Kind.THEOREM;
        return plain && !definition.source().builtIn() && !definition.isNested();
    }
}
