package dev.synod.prove.ranks;

import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Expr;
import org.jspecify.annotations.NullMarked;

/** Says why no proof is generated for a part of a theorem, and what would be accepted. */
@NullMarked
final class UnsupportedForm extends RuntimeException {
    static final String ACCEPTED = "The automatic proof accepts Spec => F, where F consists of state predicates, []P, "
            + "[][A]_v, [](P => []Q), P ~> Q, <>P, []<>P, <>[]P and WF_v(A), joined by /\\ and by \\A over constant "
            + "sets. Any other theorem needs a proof in steps";
    private static final String STRONG = "The automatic proof does not derive strong fairness. State the other "
            + "conjuncts as a named theorem here, and prove this one in steps";
    private static final long serialVersionUID = 1L;

    UnsupportedForm(String message) {
        super(message);
    }

    /** Refuses a formula that is neither a safety property nor one that a rank can prove. */
    static UnsupportedForm of(Expr formula) {
        Expr written = formula instanceof Expr.Instantiated instance ? instance.body() : formula;
        return new UnsupportedForm(written.is(Builtin.STRONG_FAIRNESS) ? STRONG : ACCEPTED);
    }
}
