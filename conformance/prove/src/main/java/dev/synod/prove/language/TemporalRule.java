package dev.synod.prove.language;

import dev.synod.prove.Claim;
import dev.synod.prove.Entailment;
import dev.synod.prove.language.Context.Known;
import dev.synod.spec.Builtin;
import dev.synod.spec.Formula;
import dev.synod.spec.Operator;
import dev.synod.spec.Origin;
import dev.synod.spec.Parameter;
import dev.synod.spec.Specification;
import dev.synod.spec.Statement;
import dev.synod.spec.Substitution;
import dev.synod.spec.Unit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The one rule about whole behaviours that is known here: what holds at first, and is kept by every step, holds always.
 *
 * <p>For {@code Init /\ [][Next]_vars => []P} it looks for a predicate J among the facts such that {@code Init => J}, {@code J /\
 * [Next]_vars => J'} and {@code J => P} follow from them. Only facts count that are true in every state: what was assumed of one
 * state says nothing of the next.
 *
 * <p>Source: Leslie Lamport, The Temporal Logic of Actions, ACM TOPLAS 16(3), 1994, rule INV1.
 */
final class TemporalRule {
    private final Specification specification;
    private final Entailment entailment;
    private final Leaf leaf;

    TemporalRule(Specification specification, Entailment entailment, Leaf leaf) {
        this.specification = specification;
        this.entailment = entailment;
        this.leaf = leaf;
    }

    /** Returns why the leaf's goal does not follow; empty if it does. */
    String obstacle() {
        if (follows()) {
            return "";
        }
        List<Formula> premises = new ArrayList<>();
        leaf.used().stream().filter(f -> f.formula() != null && isTemporal(f.formula())).forEach(f -> parts(f.formula(), premises));
        Formula goal = opened(leaf.goal());
        if (goal instanceof Formula.Apply implies && implies.operator() == Builtin.IMPLIES) {
            parts(implies.arguments().get(0), premises);
            goal = implies.arguments().get(1);
        }
        List<Formula> goals = new ArrayList<>();
        parts(goal, goals);
        for (Formula each : goals) {
            String why = premises.contains(each) ? "" : always(each, premises);
            if (!why.isEmpty()) {
                return why;
            }
        }
        return "";
    }

    private static boolean isOfState(Formula formula) {
        return formula.origin().level() == Origin.Level.STATE || formula.origin().level() == Origin.Level.CONSTANT;
    }

    private static boolean isTemporal(Formula formula) {
        return formula.origin().level() == Origin.Level.TEMPORAL;
    }

    // Without time: a behaviour formula is true or not, whatever it says

    private boolean follows() {
        Map<Formula, String> atoms = new HashMap<>();
        Formula goal = atomic(leaf.goal(), atoms);
        List<Claim.Fact> facts = new ArrayList<>();
        leaf.used().stream().filter(f -> f.formula() != null)
                .forEach(f -> facts.add(new Claim.Fact(f.label(), atomic(f.formula(), atoms))));
        if (atoms.isEmpty()) {
            return false;
        }
        Claim claim = leaf.context().claim(List.of(), goal, leaf.definitions());
        List<Claim.Name> names = new ArrayList<>(claim.names());
        atoms.values().forEach(a -> names.add(new Claim.Any(new Statement.New(Operator.Declaration.CONSTANT, new Parameter(a, 0),
                Optional.empty(), Origin.NONE))));
        return entailment.prove(new Claim(names, facts, goal, claim.definitions())).proved();
    }

    private static Formula atomic(Formula formula, Map<Formula, String> atoms) {
        if (!isTemporal(formula)) {
            return formula;
        } else if (formula instanceof Formula.Apply apply && Set.of(Builtin.AND, Builtin.OR, Builtin.NOT, Builtin.IMPLIES,
                Builtin.EQUIVALENT).contains(apply.operator())) {
            Origin at = apply.origin();
            return new Formula.Apply(apply.operator(), apply.arguments().stream().map(a -> atomic(a, atoms)).toList(), new Origin(at.module(),
                    at.beginLine(), at.beginColumn(), at.endLine(), at.endColumn(), Origin.Level.UNKNOWN, null));
        }
        return Substitution.name(atoms.computeIfAbsent(formula, f -> "behaviour " + (atoms.size() + 1)));
    }

    // The rule

    /** Collects the conjuncts of a formula, together with those of the definitions that may be used. */
    private void parts(Formula formula, List<Formula> found) {
        found.add(formula);
        Formula open = opened(formula);
        if (!open.equals(formula)) {
            parts(open, found);
        } else if (open instanceof Formula.Apply and && and.operator() == Builtin.AND) {
            found.remove(formula);
            and.arguments().forEach(a -> parts(a, found));
        }
    }

    private Formula opened(Formula formula) {
        if (formula instanceof Formula.Apply name && name.operator() instanceof Operator.Defined defined && name.arguments().isEmpty()
                && isTemporal(formula) && leaf.definitions().contains(defined.name()) && !isLocal(defined.name())) {
            return specification.find(specification.root(), defined.name()).filter(m -> m.instances().isEmpty() && isPortable(m))
                    .map(Specification.Meaning::unit).filter(Unit.OperatorDefinition.class::isInstance)
                    .map(d -> opened(((Unit.OperatorDefinition) d).body())).orElse(formula);
        }
        return formula;
    }

    private boolean isLocal(String name) {
        return leaf.context().names().stream().anyMatch(n -> n.called().equals(name));
    }

    /** Returns whether the names in a definition mean the same in this proof as in the module that defines it. */
    private boolean isPortable(Specification.Meaning definition) {
        return definition.unit().parts().stream().flatMap(p -> Substitution.names(p).stream()).allMatch(name -> {
            Optional<Specification.Meaning> there = specification.find(definition.module(), name);
            return there.isEmpty() || specification.standard().contains(there.get().module())
                    || !isLocal(name) && there.equals(specification.find(specification.root(), name));
        });
    }

    private String always(Formula goal, List<Formula> premises) {
        if (!(goal instanceof Formula.Apply box) || box.operator() != Builtin.ALWAYS || !isOfState(box.arguments().get(0))) {
            return "About whole behaviours only []P is understood here, where P is about one state";
        }
        Formula property = box.arguments().get(0);
        List<Claim.Fact> everywhere = new ArrayList<>();
        leaf.used().stream().filter(f -> f.always() && f.formula() != null && !isTemporal(f.formula())).forEach(f -> {
            everywhere.add(f.fact());
            if (f.formula().origin().level() == Origin.Level.STATE) {
                everywhere.add(new Claim.Fact(f.label(), primed(f.formula())));
            }
        });
        known(premises).forEach(k -> {
            everywhere.add(new Claim.Fact("", k));
            everywhere.add(new Claim.Fact("", primed(k)));
        });
        if (follows(everywhere, List.of(), property)) {
            return "";
        }
        List<Formula> first = premises.stream().filter(p -> p.origin().level() == Origin.Level.STATE
                || p.origin().level() == Origin.Level.CONSTANT).toList();
        List<Formula> steps = premises.stream().filter(p -> p instanceof Formula.Apply a && a.operator() == Builtin.ALWAYS
                && a.arguments().get(0) instanceof Formula.Apply next && next.operator() == Builtin.BOX_ACTION)
                .map(p -> ((Formula.Apply) p).arguments().get(0)).toList();
        if (first.isEmpty() || steps.isEmpty()) {
            return "Nothing that may be used here says how a behaviour begins, and what its steps are: add the specification's definition, "
                    + "as in BY PTL, ... DEF Spec";
        }
        String why = "";
        for (List<Formula> candidate : candidates(property)) {
            List<Formula> assumed = new ArrayList<>(candidate);
            assumed.addAll(steps);
            String name = text(candidate);
            String missing = !candidate.stream().allMatch(j -> follows(everywhere, first, j)) ? "it is true at first (" + text(first) + " => "
                    + name + ")" : !candidate.stream().allMatch(j -> follows(everywhere, assumed, primed(j)))
                            ? "every step keeps it (" + name + " /\\ " + text(steps) + " => " + (candidate.size() == 1 ? name : "(" + name + ")")
                                    + "')" : !follows(everywhere, candidate, property) ? "it implies " + text(List.of(property)) : "";
            if (missing.isEmpty()) {
                return "";
            }
            why = why.isEmpty() ? "That " + name + " is always true needs facts that are true in every state; none that is cited says that "
                    + missing : why;
        }
        return why;
    }

    private static String text(List<Formula> formulas) {
        return String.join(" /\\ ", formulas.stream().map(Story::text).toList());
    }

    private boolean follows(List<Claim.Fact> facts, List<Formula> more, Formula goal) {
        List<Claim.Fact> all = new ArrayList<>(facts);
        more.forEach(f -> all.add(new Claim.Fact("", f)));
        Claim names = leaf.context().claim(List.of(), goal, leaf.definitions());
        return entailment.prove(new Claim(names.names(), all, goal, names.definitions())).proved();
    }

    /** Returns what is always true because a fact says that it follows from the premises, or a premise says it. */
    private List<Formula> known(List<Formula> premises) {
        List<Formula> all = new ArrayList<>();
        List<Formula> here = new ArrayList<>(premises);
        for (Known fact : leaf.used()) {
            Formula formula = fact.formula() == null ? null : opened(fact.formula());
            if (formula instanceof Formula.Apply implies && implies.operator() == Builtin.IMPLIES) {
                List<Formula> needed = new ArrayList<>();
                parts(implies.arguments().get(0), needed);
                // What is unfolded is there with its name as well; one of the two is enough.
                if (premises.contains(implies.arguments().get(0)) || premises.containsAll(needed)) {
                    parts(implies.arguments().get(1), here);
                }
            }
        }
        here.forEach(p -> {
            if (p instanceof Formula.Apply a && a.operator() == Builtin.ALWAYS && a.arguments().get(0).origin().level() == Origin.Level.STATE) {
                all.add(a.arguments().get(0));
            }
        });
        return all;
    }

    /** Returns what may be an invariant: the goal, whatever a fact says of the next state, and all of these together. */
    private Set<List<Formula>> candidates(Formula property) {
        Set<Formula> all = new LinkedHashSet<>();
        leaf.used().stream().filter(f -> f.always() && f.formula() != null).forEach(f -> f.formula().all().forEach(part -> {
            if (part instanceof Formula.Apply a && a.operator() == Builtin.PRIME && a.arguments().get(0).origin().level() == Origin.Level.STATE
                    && a.arguments().get(0) instanceof Formula.Apply name && name.operator() instanceof Operator.Defined) {
                all.add(a.arguments().get(0));
            }
        }));
        Set<List<Formula>> candidates = new LinkedHashSet<>();
        candidates.add(List.of(property));
        all.forEach(a -> candidates.add(List.of(a)));
        if (all.size() > 1) {
            candidates.add(List.copyOf(all));
        }
        return candidates;
    }

    private static Formula primed(Formula formula) {
        Origin at = formula.origin();
        return new Formula.Apply(Builtin.PRIME, List.of(formula), new Origin(at.module(), at.beginLine(), at.beginColumn(), at.endLine(),
                at.endColumn(), at.level() == Origin.Level.CONSTANT ? Origin.Level.CONSTANT : Origin.Level.ACTION, null));
    }
}
