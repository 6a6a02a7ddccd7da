package dev.synod.engine.checks;

import dev.synod.spec.Builtin;
import dev.synod.spec.Formula.Binder;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Level;
import org.jspecify.annotations.NullMarked;

/** Recognizes the formulas that only an infinite behaviour can violate. */
@NullMarked
public final class PureLiveness {
    private PureLiveness() {
    }

    /**
     * Returns whether a formula demands only that something happens eventually or again and again. Any other form counts as safety, so a
     * doubt does not excuse a check that is left out. That includes {@code []P => []Q}, whose author expects Q to be checked.
     */
    public static boolean is(Expr formula) {
        return switch (Conjuncts.unfolded(formula)) {
            case Expr.Op op -> switch (op.operator()) {
                case TRUE, WEAK_FAIRNESS, STRONG_FAIRNESS -> true;
                case EVENTUALLY, LEADS_TO -> canBeAwaited(op.operands().getLast());
                case ALWAYS, AND -> op.operands().stream().allMatch(PureLiveness::is);
                case OR -> op.operands().stream().anyMatch(PureLiveness::is);
                case IMPLIES -> is(op.operand(1));
                case IF -> is(op.operand(1)) && is(op.operand(2));
                default -> false;
            };
            case Expr.Instantiated instance -> is(instance.body());
            case Expr.Bind bind -> (bind.binder() == Binder.FOR_ALL || bind.binder() == Binder.EXISTS && hasConstantSets(bind))
                    && is(bind.body());
            default -> false;
        };
    }

    /** No step makes a constant conjunct true: {@code P ~> 1 = 2} says {@code []~P}. Any other goal is taken to be satisfiable. */
    private static boolean canBeAwaited(Expr goal) {
        Expr plain = Conjuncts.unfolded(goal);
        if (plain.is(Builtin.AND)) {
            return plain.parts().stream().allMatch(PureLiveness::canBeAwaited);
        }
        return plain.level() == Level.TEMPORAL ? plain.parts().stream().anyMatch(PureLiveness::canBeAwaited)
                : plain.level() != Level.CONSTANT;
    }

    /** A set that depends on the state may be empty in some state, which then violates the existential quantifier. */
    private static boolean hasConstantSets(Expr.Bind bind) {
        return bind.ranges().stream().map(Expr.Range::set).allMatch(set -> set == null || set.level() == Level.CONSTANT);
    }
}
