package dev.synod.engine.model;

import dev.synod.engine.Engine;
import dev.synod.engine.Variable;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Finds the variables that an expression mentions: its value in a state, or the steps that it allows, depend on these alone. */
@NullMarked
public final class Dependencies {
    private final Engine engine;

    public Dependencies(Engine engine) {
        this.engine = engine;
    }

    /**
     * The variables of an action, by their indices.
     *
     * @param speaksOf  those that its conjuncts mention, except in a plain UNCHANGED
     * @param unchanged those of such a conjunct
     */
    public record Action(BitSet speaksOf, BitSet unchanged) {}

    /** Analyses an action's body. */
    public Action action(Expr body) {
        return action(body, List.of());
    }

    /** Analyses an action's body, of which some conjuncts are known to be true. */
    public Action action(Expr body, List<Expr> known) {
        Action action = new Action(new BitSet(), new BitSet());
        for (Expr conjunct : Exprs.conjuncts(body)) {
            BitSet kept = new BitSet();
            if (conjunct.is(Builtin.UNCHANGED) && variables(conjunct.parts().get(0), kept)) {
                action.unchanged().or(kept);
            } else if (!known.contains(conjunct)) {
                action.speaksOf().or(of(conjunct));
            }
        }
        return action;
    }

    /** Returns whether the expression is nothing but a variable, or a tuple of such, by whatever name. */
    private boolean variables(Expr expr, BitSet found) {
        Variable variable = engine.variable(expr);
        Definition definition = engine.definition(expr);
        if (variable != null) {
            found.set(variable.index());
            return true;
        }
        return expr.is(Builtin.TUPLE) ? expr.parts().stream().allMatch(part -> variables(part, found))
                : definition != null && definition.arity() == 0 && definition.kind() == Definition.Kind.OPERATOR
                        && variables(definition.body(), found);
    }

    /**
     * Returns the first conjuncts of an action's body, up to one that mentions the next state. A later one may be undefined without them.
     */
    public List<Expr> guards(Expr body) {
        return Exprs.conjuncts(body).stream().takeWhile(conjunct -> conjunct.level().atMost(Level.STATE)).toList();
    }

    /** Returns the index of the variable that an expression is; empty if it is none. */
    public OptionalInt variable(Expr expr) {
        Variable variable = engine.variable(expr);
        return variable == null ? OptionalInt.empty() : OptionalInt.of(variable.index());
    }

    /** Returns the variables that an expression mentions. The argument of a parameter counts where it is given. */
    public BitSet of(Expr expr) {
        BitSet found = new BitSet();
        Exprs.declared(expr).stream().map(engine::variable).filter(Objects::nonNull).forEach(variable -> found.set(variable.index()));
        return found;
    }

    /** Returns the names of all symbols that an expression uses, directly or through definitions. */
    public Set<String> operators(Expr expr) {
        Set<String> names = new HashSet<>();
        Exprs.reach(expr, new HashSet<>(), part -> {
            if (part instanceof Expr.Call call) {
                names.add(call.symbol().name());
                names.add(call.symbol().name().substring(call.symbol().name().lastIndexOf('!') + 1));
            }
        });
        return names;
    }
}
