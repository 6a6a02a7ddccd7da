package dev.synod.replay.linearize;

import dev.synod.engine.compile.Context;
import dev.synod.engine.value.Atom;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.Value;
import dev.synod.replay.engine.specification.LoadedSpecification;
import dev.synod.replay.history.Access;
import dev.synod.replay.history.Access.Change;
import dev.synod.replay.history.Access.Effect;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Symbol;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Evaluates expressions symbolically, where the state is one cell: the only variable, or its entry at the key of the call. It assumes that
 * the cell differs from every value with which it is compared, and collects these <i>pivots</i>. The results hold for all other values.
 */
@NullMarked
final class CellTerms {
    /** What is known of the value of an expression. */
    sealed interface Term {}

    /** A value that does not depend on the cell. */
    record Known(Value value) implements Term {}

    /** The value of the cell, as it is or with something added or appended. */
    record Changed(Effect effect) implements Term {}

    /** The variable, with a term at the key and otherwise as it was. */
    record Table(Term entry) implements Term {}

    /** Nothing is known. */
    record Unknown() implements Term {}

    /** The terms of the bound names, the next value of the variable if it is known, and how many definitions were entered. */
    record Scope(Map<Symbol, Term> names, Term next, int depth) {
        Scope with(Symbol name, Term term) {
            Map<Symbol, Term> more = new HashMap<>(names);
            more.put(name, term);
            return new Scope(more, next, depth);
        }

        Scope withNext(Term value) {
            return new Scope(names, value, depth);
        }
    }

    static final Term UNKNOWN = new Unknown();
    /** Ends the unfolding of recursive definitions. */
    private static final int DEEPEST = 8;
    private static final long LARGEST = 1L << 60;

    final Term variable;
    final Set<Value> pivots = new LinkedHashSet<>();
    private final LoadedSpecification specification;

    /** If the variable is a table, the caller has shown that the action uses it only at its key. */
    CellTerms(LoadedSpecification specification, boolean table) {
        this.specification = specification;
        variable = table ? new Table(new Changed(Effect.KEEP)) : new Changed(Effect.KEEP);
    }

    /** Returns a value as an {@link Access} has it. */
    static Object plain(Value value) {
        if (value instanceof IntValue number && number.isSmall() && -LARGEST < number.value() && number.value() < LARGEST) {
            return number.value();
        }
        return Atom.isString(value) ? Atom.string(value) : value;
    }

    static boolean is(Term term, boolean truth) {
        return term.equals(new Known(BoolValue.of(truth)));
    }

    /** Returns the operator that an expression applies, if it is to be unfolded. */
    @Nullable Definition unfolded(Expr expr, Scope scope) {
        Definition definition = specification.engine().definition(expr);
        return definition != null && definition.kind() == Definition.Kind.OPERATOR && scope.depth() < DEEPEST ? definition : null;
    }

    Scope enter(Definition definition, List<Expr> arguments, Scope outer) {
        Scope inner = new Scope(outer.names(), outer.next(), outer.depth() + 1);
        for (int i = 0; i < arguments.size(); i++) {
            Symbol parameter = definition.parameters().get(i);
            inner = inner.with(parameter, parameter.arity() == 0 ? of(arguments.get(i), outer) : UNKNOWN);
        }
        return inner;
    }

    Term of(Expr expr, Scope scope) {
        List<Expr> parts = expr.parts();
        Definition definition = unfolded(expr, scope);
        if (expr instanceof Expr.Call call && call.symbol() instanceof Symbol.Bound) {
            return scope.names().getOrDefault(call.symbol(), UNKNOWN);
        } else if (specification.engine().variable(expr) != null) {
            return variable;
        } else if (expr.level().atMost(Level.CONSTANT) && constant(expr, scope) instanceof Known known) {
            return known;
        } else if (definition != null) {
            return of(definition.body(), enter(definition, parts, scope));
        } else if (expr instanceof Expr.Let let) {
            return of(let.body(), scope);
        } else if (expr instanceof Expr.Index index) {
            return of(index.function(), scope) instanceof Table table ? table.entry() : UNKNOWN;
        } else if (expr instanceof Expr.Except except) {
            return except.path().size() == 1 && of(except.function(), scope) instanceof Table table
                    ? new Table(of(except.value(), scope.with(except.old(), table.entry()))) : UNKNOWN;
        } else if (expr instanceof Expr.Call call && call.symbol() instanceof Definition operator && operator.source().builtIn()
                && parts.size() == 2) {
            return combined(operator.source().name(), of(parts.get(0), scope), of(parts.get(1), scope));
        }
        return expr instanceof Expr.Op op ? ofOperator(op.operator(), parts, scope) : UNKNOWN;
    }

    private Term ofOperator(Builtin operator, List<Expr> parts, Scope scope) {
        return switch (operator) {
            case PRIME -> isVariable(parts.get(0), scope) ? scope.next() : UNKNOWN;
            case EQUAL, EQUIVALENT -> equal(of(parts.get(0), scope), of(parts.get(1), scope));
            case UNEQUAL -> not(equal(of(parts.get(0), scope), of(parts.get(1), scope)));
            case NOT -> not(of(parts.get(0), scope));
            case IF -> {
                Term condition = of(parts.get(0), scope);
                yield condition instanceof Known ? of(parts.get(is(condition, true) ? 1 : 2), scope) : UNKNOWN;
            }
            default -> UNKNOWN;
        };
    }

    /** Returns whether an expression is the variable itself, also under another name. */
    boolean isVariable(Expr expr, Scope scope) {
        Definition definition = expr.parts().isEmpty() ? unfolded(expr, scope) : null;
        return definition != null ? isVariable(definition.body(), enter(definition, List.of(), scope))
                : specification.engine().variable(expr) != null;
    }

    private Term constant(Expr expr, Scope scope) {
        Context context = specification.top();
        for (Symbol name : Exprs.free(expr)) {
            if (!(name instanceof Symbol.Bound bound && scope.names().get(name) instanceof Known known)) {
                return UNKNOWN;
            }
            context = context.bind(bound, known.value());
        }
        try {
            return new Known(specification.evaluator().value(expr, context, specification.unknown(), specification.unknown()));
        } catch (EvalException e) {
            return UNKNOWN;
        }
    }

    private static Term not(Term term) {
        return term instanceof Known ? new Known(BoolValue.of(is(term, false))) : UNKNOWN;
    }

    Term equal(Term left, Term right) {
        if (!(right instanceof Known known)) {
            return left instanceof Known ? equal(right, left) : UNKNOWN;
        } else if (left instanceof Known) {
            return new Known(BoolValue.of(left.equals(right)));
        } else if (left instanceof Changed cell && cell.effect().change() == Change.KEEP) {
            pivots.add(known.value());
        } else if (left instanceof Changed cell && cell.effect().operand() instanceof Long added && known.value() instanceof IntValue sum) {
            pivots.add(sum.minus(IntValue.of(added)));
        } else {
            return UNKNOWN;
        }
        return new Known(BoolValue.of(false));
    }

    private static Term combined(String operator, Term left, Term right) {
        if (operator.equals("+") && left instanceof Known && right instanceof Changed) {
            return combined(operator, right, left);
        }
        if (!left.equals(new Changed(Effect.KEEP)) || !(right instanceof Known known)) {
            return UNKNOWN;
        }
        Object operand = plain(known.value());
        if (operand instanceof Long number && (operator.equals("+") || operator.equals("-"))) {
            return number == 0 ? left : new Changed(new Effect(Change.ADD, operator.equals("+") ? number : -number));
        }
        return operand instanceof String && (operator.equals("\\o") || operator.equals("\\circ"))
                ? new Changed(new Effect(Change.APPEND, operand)) : UNKNOWN;
    }
}
