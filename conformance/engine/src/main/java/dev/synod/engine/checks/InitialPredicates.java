package dev.synod.engine.checks;

import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Level;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Tells an initial predicate from an invariant that lacks its {@code []}. In doubt it is an invariant, which costs only an acceptance. */
@NullMarked
public final class InitialPredicates {
    private static final Pattern OF_START = Pattern.compile("Init(?!iat)|INIT|(^|_)init|ini$|Start$");
    private static final Pattern OF_INVARIANT = Pattern.compile("(?i)type|inv|safe");

    private InitialPredicates() { }

    /** Returns the state predicate that a property is, or has as a conjunct, unless the property is a specification to be refined. */
    public static Optional<Expr> withoutBox(Expr property) {
        List<Expr> conjuncts = Conjuncts.of(property);
        if (conjuncts.stream().anyMatch(Conjuncts::isNextStateRelation) && conjuncts.stream().anyMatch(InitialPredicates::mayBeOne)) {
            return Optional.empty();
        }
        return conjuncts.stream().filter(conjunct -> conjunct.level() == Level.STATE).findFirst();
    }

    /** Returns whether a formula is a definition with the name of an initial predicate, such as Init or HCini. */
    public static boolean isNamedSo(Expr formula) {
        return formula instanceof Expr.Call call && call.symbol() instanceof Definition named
                && OF_START.matcher(named.source().name()).find();
    }

    /** Returns whether a formula is named like an initial predicate, belongs to an instance, or gives something its values. */
    private static boolean mayBeOne(Expr formula) {
        if (formula.level() != Level.STATE) {
            return false;
        } else if (formula instanceof Expr.Call call && call.symbol() instanceof Definition named
                && named.kind() == Definition.Kind.OPERATOR && !named.source().builtIn()) {
            return isNamedSo(formula)
                    || !OF_INVARIANT.matcher(named.source().name()).find() && (named.instantiation() != null || mayBeOne(named.body()));
        } else if (formula.is(Builtin.EQUAL) || formula.is(Builtin.IN)) {
            return isNameOrPart(formula.parts().getFirst());
        }
        return switch (formula) {
            case Expr.Bind quantified -> mayBeOne(quantified.body());
            case Expr.Let let -> mayBeOne(let.body());
            default -> formula.is(Builtin.AND) && formula.parts().stream().anyMatch(InitialPredicates::mayBeOne);
        };
    }

    private static boolean isNameOrPart(Expr expr) {
        return expr instanceof Expr.Index part ? isNameOrPart(part.function())
                : expr instanceof Expr.Call call && call.arguments().isEmpty() && call.level() == Level.STATE;
    }
}
