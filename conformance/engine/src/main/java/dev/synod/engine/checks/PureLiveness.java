package dev.synod.engine.checks;

import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Expr;
import org.jspecify.annotations.NullMarked;

/** Recognizes the formulas that only an infinite behaviour can violate. */
@NullMarked
public final class PureLiveness {
    private PureLiveness() {
    }

    /**
     * Returns whether a formula demands only that something happens eventually or again and again. Any other form counts as safety, so a
     * doubt does not excuse a check that is left out. Apart from FALSE and its names, what is awaited is taken to be satisfiable.
     */
    public static boolean is(Expr formula) {
        return switch (Conjuncts.unfolded(formula)) {
            case Expr.Op op -> switch (op.operator()) {
                case WEAK_FAIRNESS, STRONG_FAIRNESS -> true;
                case EVENTUALLY, LEADS_TO -> !Formulas.standsFor(op.operands().getLast(), Builtin.FALSE);
                case ALWAYS, AND -> op.operands().stream().allMatch(PureLiveness::is);
                case OR -> op.operands().stream().anyMatch(PureLiveness::is);
                case IMPLIES -> is(op.operand(1));
                default -> false;
            };
            case Expr.Instantiated instance -> is(instance.body());
            case Expr.Bind bind -> (bind.binder() == Binder.FOR_ALL || bind.binder() == Binder.EXISTS) && is(bind.body());
            default -> false;
        };
    }
}
