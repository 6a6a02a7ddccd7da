package dev.synod.prove.language;

import dev.synod.prove.Claim;
import dev.synod.prove.Entailment;
import dev.synod.prove.language.CheckedLeaf.Standing;
import dev.synod.prove.language.Context.Known;
import dev.synod.spec.Formula;
import dev.synod.spec.Operator;
import dev.synod.spec.Specification;
import dev.synod.spec.Unit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Says why a leaf does not follow, and what would help.
 *
 * <p>A structure in which all is true that the leaf uses, and its goal is not, shows what is missing. What else is known at that
 * place and false in the structure excludes it; so that is what the leaf should have cited. Where there is no such structure, a
 * definition is missing that may not be used there.
 */
final class Advice {
    private static final int ROUNDS = 6;

    private final Specification specification;
    private final Entailment entailment;
    private final Leaf leaf;
    private final String reason;

    Advice(Specification specification, Entailment entailment, Leaf leaf, String reason) {
        this.specification = specification;
        this.entailment = entailment;
        this.leaf = leaf;
        this.reason = reason;
    }

    CheckedLeaf story(String theorem) {
        List<Known> facts = new ArrayList<>(leaf.used());
        List<Known> missing = new ArrayList<>();
        Optional<Entailment.Structure> first = Optional.empty();
        // A structure refutes the leaf only if it satisfies every fact that the leaf uses.
        List<String> dropped = facts.stream().filter(Known::isDropped).map(Advice::called).distinct().toList();
        for (int i = 0; i < ROUNDS && dropped.isEmpty(); i++) {
            Claim claim = leaf.context().claim(facts, leaf.goal(), leaf.definitions());
            Optional<Entailment.Structure> found = entailment.refute(claim);
            first = i == 0 ? found : first;
            if (found.isEmpty()) {
                break;
            }
            Optional<Known> excluding = leaf.context().facts().stream().filter(f -> f.formula() != null && !facts.contains(f)
                    && f.formula().origin().level() != dev.synod.spec.Origin.Level.TEMPORAL
                    && entailment.excludes(claim, found.get(), f.formula())).findFirst();
            if (excluding.isEmpty()) {
                return leaf.checked(theorem, Standing.WRONG, wrong(found.get(), missing.isEmpty()
                        ? "Nothing that is known here excludes it"
                        : "Nothing that is known here excludes it, not even " + String.join(", ", missing.stream().map(Advice::called).toList())));
            }
            facts.add(excluding.get());
            missing.add(excluding.get());
        }
        List<String> help = help(facts, missing);
        if (first.isPresent()) {
            return leaf.checked(theorem, Standing.WRONG, wrong(first.get(), help.isEmpty() ? "It would be excluded by "
                    + String.join(", ", missing.stream().map(Advice::called).toList()) : help.get(0)));
        }
        List<String> more = new ArrayList<>();
        if (!reason.isEmpty() && help.isEmpty()) {
            more.add(reason);
        }
        if (!dropped.isEmpty()) {
            more.add("The solver cannot use " + String.join(", ", dropped) + " here, so the step may still be valid");
        }
        more.addAll(help.isEmpty() ? List.of("Make smaller steps of it, or cite less that it does not need") : help);
        return leaf.checked(theorem, Standing.OPEN, leaf.around("No proof was found", more));
    }

    private List<String> wrong(Entailment.Structure structure, String end) {
        List<String> more = new ArrayList<>(List.of("but all that is also true"));
        more.addAll(Story.lines(structure));
        more.add(end);
        return leaf.around("This does not follow from what it uses", more);
    }

    private static String called(Known fact) {
        return !fact.label().isEmpty() ? fact.label() : fact.formula() == null ? "an unnamed ASSUME/PROVE" : Story.text(fact.formula());
    }

    /** Returns what to add so that it follows; empty if that was not found. */
    private List<String> help(List<Known> facts, List<Known> missing) {
        Set<String> hidden = hidden(facts);
        Set<String> all = new TreeSet<>(leaf.definitions());
        all.addAll(hidden);
        if (!follows(facts, all)) {
            return facts.equals(known()) ? List.of() : fewest();
        }
        for (String name : hidden) {
            Set<String> less = new TreeSet<>(all);
            less.remove(name);
            if (follows(facts, less)) {
                all = less;
            }
        }
        // With fewer definitions fewer facts may be enough.
        List<Known> needed = new ArrayList<>(missing);
        for (Known fact : missing) {
            List<Known> less = new ArrayList<>(facts);
            less.removeAll(missing);
            needed.stream().filter(f -> !f.equals(fact)).forEach(less::add);
            if (follows(less, all)) {
                needed.remove(fact);
            }
        }
        all.removeAll(leaf.definitions());
        List<String> parts = new ArrayList<>();
        if (!needed.isEmpty()) {
            parts.add("BY " + String.join(", ", needed.stream().map(Advice::called).toList()));
        }
        if (!all.isEmpty()) {
            parts.add("DEF " + String.join(", ", all));
        }
        return List.of("It follows if you add: " + String.join(" ", parts));
    }

    private List<Known> known() {
        return leaf.context().facts().stream().filter(f -> f.formula() != null).toList();
    }

    /** Tries it with all that is known, and then with as little of that as is enough. */
    private List<String> fewest() {
        List<Known> facts = known();
        Set<String> all = new TreeSet<>(leaf.definitions());
        all.addAll(hidden(facts));
        if (!follows(facts, all)) {
            return List.of();
        }
        for (Known fact : known()) {
            List<Known> less = new ArrayList<>(facts);
            less.remove(fact);
            if (!leaf.used().contains(fact) && follows(less, all)) {
                facts = less;
            }
        }
        return help(facts, facts.stream().filter(f -> !leaf.used().contains(f)).toList());
    }

    private boolean follows(List<Known> facts, Set<String> definitions) {
        return entailment.prove(leaf.context().claim(facts, leaf.goal(), definitions)).proved();
    }

    /** Returns the names on which the claim depends, whose definitions may not be used. */
    private Set<String> hidden(List<Known> facts) {
        Set<String> found = new TreeSet<>();
        names(leaf.goal(), found);
        facts.stream().filter(f -> f.formula() != null).forEach(f -> names(f.formula(), found));
        found.removeAll(leaf.definitions());
        return found;
    }

    private void names(Formula formula, Set<String> found) {
        formula.all().forEach(f -> {
            if (f instanceof Formula.Apply apply && apply.operator() instanceof Operator.Defined defined) {
                specification.find(specification.root(), defined.name()).filter(m -> m.unit() instanceof Unit.Definition
                        && !specification.standard().contains(m.module()) && found.add(defined.name()))
                        .ifPresent(m -> m.unit().parts().forEach(p -> names(p, found)));
                leaf.context().names().stream().filter(n -> n instanceof Claim.Local local
                        && local.definition().name().equals(defined.name()) && found.add(defined.name()))
                        .forEach(n -> ((Claim.Local) n).definition().parts().forEach(p -> names(p, found)));
            }
        });
    }
}
