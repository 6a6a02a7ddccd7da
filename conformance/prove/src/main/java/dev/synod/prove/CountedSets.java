package dev.synod.prove;

import static dev.synod.prove.logic.Terms.implies;

import dev.synod.prove.kernel.Finiteness;
import dev.synod.prove.kernel.LeafProof;
import dev.synod.prove.logic.Deadline;
import dev.synod.prove.logic.Occurrence;
import dev.synod.prove.logic.Op;
import dev.synod.prove.logic.Term;
import dev.synod.prove.logic.Terms;
import dev.synod.prove.logic.UnsupportedException;
import dev.synod.prove.obligations.InvarianceClaim;
import dev.synod.prove.obligations.Leaf;
import dev.synod.prove.search.Search;
import dev.synod.spec.resolved.Level;
import java.time.Duration;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Has the kernel prove that a specification takes the cardinality only of finite sets, as TLC requires. */
@NullMarked
final class CountedSets {
    private CountedSets() {
    }

    /**
     * Returns whether that is proved of the assumptions, the cited lemmas, the initial predicate and the invariant, and of the actions and
     * properties where the invariant holds.
     */
    static boolean areFinite(InvarianceClaim claim, Duration each) {
        Leaf leaf = claim.leaf();
        Term invariant = leaf.expand(claim.invariant());
        Stream<Term> stated = leaf.formulas().stream().flatMap(formula -> parts(leaf.expand(formula), Terms.TRUE, invariant));
        Stream<Term> evaluated = Stream.concat(Stream.of(invariant), stated);
        return evaluated.flatMap(formula -> Occurrence.find(formula, Finiteness::isSize).stream())
                .map(size -> size.requires(Finiteness.finite(size.term().arg(0)))).distinct()
                .allMatch(finite -> proves(leaf.showing(finite), each));
    }

    /** Returns the predicates and actions of a temporal formula, each after what is known where it is evaluated. */
    private static Stream<Term> parts(Term formula, Term known, Term invariant) {
        if (formula.level() != Level.TEMPORAL) {
            return Stream.of(implies(known, formula));
        } else if (formula.is(Op.ALWAYS)) {
            // Fairness plays no part in an induction.
            return formula.arg(0).level() == Level.TEMPORAL ? Stream.of() : parts(formula.arg(0), invariant, invariant);
        }
        return formula.is(Op.AND) || formula.is(Op.IMPLIES) ? formula.args().stream().flatMap(part -> parts(part, known, invariant))
                : Stream.of();
    }

    private static boolean proves(Leaf leaf, Duration limit) {
        try {
            return Deadline.within(limit, () -> new Search(new LeafProof(leaf)).prove(), false);
        } catch (UnsupportedException e) {
            return false;
        }
    }
}
