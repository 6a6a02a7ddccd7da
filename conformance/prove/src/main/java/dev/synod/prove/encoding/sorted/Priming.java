package dev.synod.prove.encoding.sorted;

import dev.synod.spec.Builtin;
import dev.synod.spec.Formula;
import dev.synod.spec.Operator;
import dev.synod.spec.Origin;
import dev.synod.spec.Specification;
import dev.synod.spec.Unit;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Primes formulas, and decides whether an operator may prime an argument. Such an operator is not a function of the current values of its
 * arguments, so it cannot be translated as an uninterpreted function.
 */
@NullMarked
public final class Priming {
    private static final Set<Builtin> PRIMING = EnumSet.of(Builtin.PRIME, Builtin.UNCHANGED, Builtin.ENABLED, Builtin.COMPOSITION,
            Builtin.BOX_ACTION, Builtin.ANGLE_ACTION);

    private final Specification specification;
    private final Set<String> visited = new HashSet<>();

    private Priming(Specification specification) {
        this.specification = specification;
    }

    /** Returns false only if no definition or instance substitution that the operator reaches contains a prime or a temporal operator. */
    static boolean isPossible(Specification specification, Specification.Meaning operator) {
        return new Priming(specification).in(operator);
    }

    /** Returns the same formula of the next state. */
    public static Formula primed(Formula formula) {
        Origin at = formula.origin();
        return new Formula.Apply(Builtin.PRIME, List.of(formula), new Origin(at.module(), at.beginLine(), at.beginColumn(), at.endLine(),
                at.endColumn(), at.level() == Origin.Level.CONSTANT ? Origin.Level.CONSTANT
                        : at.level() == Origin.Level.UNKNOWN ? Origin.Level.UNKNOWN : Origin.Level.ACTION, null));
    }

    private boolean in(Specification.Meaning meaning) {
        return in(meaning.unit(), meaning.module()) || meaning.instances().stream().anyMatch(p -> in(p.instance(), p.module()));
    }

    private boolean in(Unit unit, String module) {
        return unit.parts().stream().flatMap(Formula::all).anyMatch(f -> at(f, module));
    }

    private boolean at(Formula formula, String module) {
        if (formula.origin().level().compareTo(Origin.Level.STATE) > 0 || formula instanceof Formula.Subexpression) {
            return true;
        } else if (formula instanceof Formula.Let let) {
            // The operators of an instance in a LET cannot be looked up by name.
            return let.definitions().stream().anyMatch(Unit.Instance.class::isInstance);
        } else if (formula instanceof Formula.Apply apply) {
            return through(apply.operator(), module);
        }
        return formula instanceof Formula.OperatorArgument argument && through(argument.operator(), module);
    }

    private boolean through(Operator operator, String module) {
        if (operator instanceof Builtin builtin) {
            return PRIMING.contains(builtin);
        }
        return !(operator instanceof Operator.Bound) && visited.add(module + " " + operator.symbol())
                && specification.find(module, operator.symbol()).filter(this::in).isPresent();
    }
}
