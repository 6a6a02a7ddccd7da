package dev.synod.prove.counterexamples.leaves;

import dev.synod.prove.entailment.Claim;
import dev.synod.prove.entailment.Formulas;
import dev.synod.prove.entailment.Sorted;
import dev.synod.prove.entailment.Translation;
import dev.synod.prove.obligations.Fact;
import dev.synod.prove.obligations.Leaf;
import dev.synod.spec.Formula;
import dev.synod.spec.resolved.ResolvedSpec;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Finds counterexamples to the leaves of a module. */
@NullMarked
public final class Refuter {
    private final ResolvedSpec spec;
    private final Structures structures;

    /** A counterexample that the reference evaluator has confirmed, and a test of whether a fact is false in it. */
    public record Refutation(Structures.Structure structure, Predicate<Fact> isExcludedBy) {
    }

    public Refuter(Translation.Settings settings) {
        spec = settings.specification().resolved();
        structures = new Structures(settings);
    }

    /** Returns values for which all facts of a leaf are true and its goal is false. */
    public Optional<Refutation> refute(Leaf leaf) {
        Formulas formulas = new Formulas(spec, leaf.position(), name -> true, true);
        Claim claim = Sorted.claim(leaf, formulas, true);
        if (claim == null) {
            return Optional.empty();
        }
        Optional<Structures.Structure> found = SmallValues.suit(leaf) ? new SmallValues(structures, claim, leaf, spec).refutation()
                : Optional.empty();
        return found.or(() -> structures.refute(claim)).map(structure -> new Refutation(structure, fact -> {
            Formula formula = Sorted.converted(fact.formula(), formulas);
            return formula != null && structures.excludes(claim, structure, formula);
        }));
    }
}
