package dev.synod.prove.language;

import dev.synod.prove.logic.Name;
import dev.synod.prove.logic.Op;
import dev.synod.prove.logic.Term;
import dev.synod.prove.obligations.Fact;
import dev.synod.prove.obligations.Leaf;
import dev.synod.prove.schemas.Schemas;
import dev.synod.spec.resolved.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Adds to a leaf instances of the cited lemmas that declare a NEW VARIABLE, STATE, ACTION or TEMPORAL. */
@NullMarked
final class ModalLemmas {
    private ModalLemmas() {
    }

    static Leaf instantiated(Leaf leaf) {
        List<Term> formulas = leaf.facts().stream().map(Fact::formula).filter(Objects::nonNull).toList();
        if (formulas.stream().noneMatch(Schemas::isModal)) {
            return leaf;
        }
        List<Term> targets = Stream.concat(Stream.of(leaf.goal()), formulas.stream().filter(formula -> !Schemas.isModal(formula)))
                .flatMap(formula -> Stream.of(formula, leaf.expand(formula))).distinct().toList();
        List<Fact> facts = new ArrayList<>(leaf.facts());
        for (Fact fact : leaf.facts()) {
            Term lemma = fact.formula();
            if (lemma != null && Schemas.isModal(lemma) && allowsSubstitution(lemma)) {
                Schemas.modalInstances(lemma, targets).forEach(instance -> facts.add(fact.instance(instance)));
            }
        }
        return leaf.from(facts, leaf.definitions());
    }

    /**
     * ENABLED and composition choose the next value of each variable freely. What a lemma says with them about a NEW VARIABLE need not
     * hold for an expression, or for a variable that occurs elsewhere in it. Opaque operators may hide them.
     */
    private static boolean allowsSubstitution(Term lemma) {
        Term whole = Leaf.expand(lemma, name -> true);
        boolean variable = whole.has(part -> part.is(Op.SCHEMA) && part.name().kind() == Name.Kind.VARIABLE);
        return !whole.has(part -> part.is(Op.INSTANCE) || part.is(Op.TEMPORAL) || variable && (part.is(Op.ENABLED)
                || part.is(Op.COMPOSITION) || part.is(Op.CALL) && !part.args().isEmpty() && part.name().level() != Level.CONSTANT));
    }
}
