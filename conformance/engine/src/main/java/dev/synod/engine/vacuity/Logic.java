package dev.synod.engine.vacuity;

import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.Symbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Builds and takes apart formulas. */
@NullMarked
final class Logic {

    static final Expr TRUE = op(Builtin.TRUE);

    /** An arm of an IF or a CASE, which is taken if the conditions that are passed are false and its own, if any, is true. */
    record Arm(List<Expr> passed, @Nullable Expr condition, Expr value) { }

    private Logic() { }

    static Expr op(Builtin operator, Expr... operands) {
        return new Expr.Op(operator, List.of(operands), Position.NONE);
    }

    static Expr not(Expr formula) {
        return op(Builtin.NOT, formula);
    }

    static Expr and(List<Expr> conjuncts) {
        return conjuncts.isEmpty() ? TRUE : new Expr.Op(Builtin.AND, List.copyOf(conjuncts), Position.NONE);
    }

    /** Returns the operands of a conjunction or disjunction, which the parser nests if the operator is infix. */
    static List<Expr> operands(Expr expr, Builtin junction) {
        if (!expr.is(junction)) {
            return List.of(expr);
        }
        List<Expr> all = new ArrayList<>();
        for (Expr part : expr.parts()) {
            all.addAll(operands(part, junction));
        }
        return Collections.unmodifiableList(all);
    }

    /** Returns the arms of an IF or a CASE; none for another expression. */
    static List<Arm> arms(Expr expr) {
        List<Arm> all = new ArrayList<>();
        if (expr.is(Builtin.IF)) {
            all.add(new Arm(List.of(), expr.parts().get(0), expr.parts().get(1)));
            all.add(new Arm(expr.parts().subList(0, 1), null, expr.parts().get(2)));
        } else if (expr instanceof Expr.Case cases) {
            for (int i = 0; i < cases.guards().size(); i++) {
                all.add(new Arm(cases.guards().subList(0, i), cases.guards().get(i), cases.values().get(i)));
            }
            if (cases.other() != null) {
                all.add(new Arm(cases.guards(), null, cases.other()));
            }
        }
        return all;
    }

    /** Returns the user's own operator that an expression applies, unless it is recursive; else null. */
    static @Nullable Definition callee(Expr expr) {
        return expr instanceof Expr.Call call && call.symbol() instanceof Definition definition
                && definition.kind() == Definition.Kind.OPERATOR && !definition.source().builtIn() ? definition : null;
    }

    /** Returns an expression with the calls at its root replaced by their definitions. */
    static Expr unfolded(Expr expr) {
        Definition callee = callee(expr);
        return callee == null ? expr : unfolded(Exprs.unfold(callee, expr.parts()));
    }

    static boolean calls(Expr expr, String module, String operator) {
        return expr instanceof Expr.Call call && call.symbol() instanceof Definition definition && definition.is(module, operator);
    }

    /** Returns whether an expression depends on the constants alone. */
    static boolean isFixed(Expr expr) {
        return expr.level() == Level.CONSTANT && Exprs.free(expr).isEmpty();
    }

    static boolean isBounded(Expr.Bind bind) {
        return bind.ranges().get(0).set() != null;
    }

    /** Returns whether a part of an expression, or of a definition that it uses, passes a test. */
    static boolean reaches(Expr expr, Predicate<Expr> test) {
        boolean[] found = {false};
        Exprs.reach(expr, new HashSet<>(), part -> found[0] |= test.test(part));
        return found[0];
    }

    /** Returns the parts of an expression, and of the definitions that it uses, that pass a test. */
    static List<Expr> reached(Expr expr, Predicate<Expr> test) {
        List<Expr> found = new ArrayList<>();
        Exprs.reach(expr, new HashSet<>(), part -> {
            if (test.test(part)) {
                found.add(part);
            }
        });
        return found;
    }

    /** Returns the variables that an action primes or leaves unchanged, except through parameters. */
    static Set<Symbol.Declared> primedVariables(Expr action) {
        return reached(action, part -> part.is(Builtin.PRIME) || part.is(Builtin.UNCHANGED)).stream()
                .flatMap(primed -> Exprs.declared(primed).stream()).filter(Symbol.Declared::isVariable)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** Returns whether an action may do more than leave variables unchanged. */
    static boolean changesState(Expr action) {
        return changesState(action, new HashSet<>());
    }

    private static boolean changesState(Expr expr, Set<Definition> entered) {
        if (expr.is(Builtin.PRIME)) {
            return true;
        } else if (expr.is(Builtin.ENABLED) || expr.is(Builtin.EQUAL) && expr.parts().get(0).is(Builtin.PRIME)
                && Exprs.same(expr.parts().get(0).parts().get(0), expr.parts().get(1))) {
            return false;
        }
        return expr instanceof Expr.Call call && call.symbol() instanceof Definition used && entered.add(used)
                && changesState(used.body(), entered) || expr.parts().stream().anyMatch(part -> changesState(part, entered));
    }
}
