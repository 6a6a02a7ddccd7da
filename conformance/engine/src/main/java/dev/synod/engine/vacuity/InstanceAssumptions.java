package dev.synod.engine.vacuity;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.spec.Builtin;
import dev.synod.spec.analysis.Exercise;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.Symbol;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Evaluates the assumptions of the instantiated modules that a model uses, which no model checker does (tlaplus/tlaplus#724). */
@NullMarked
final class InstanceAssumptions {

    private static final Duration TIME = Duration.ofSeconds(3);

    private final Source source;
    private final Evaluator evaluator;
    private final Set<Definition> entered = new HashSet<>();
    private final Set<Expr> evaluated = new HashSet<>();
    private final Map<Position, Exercise.Gap> gaps = new LinkedHashMap<>();

    InstanceAssumptions(Engine engine, Source source) {
        this.source = source;
        this.evaluator = new Evaluator(engine);
        evaluator.watch().limit(TIME.toNanos());
    }

    Collection<Exercise.Gap> gaps() {
        boolean parameterized = false;
        for (Definition definition : source.used) {
            for (Expr assumption : definition.instanceAssumptions()) {
                if (Exprs.free(assumption).isEmpty()) {
                    evaluate(assumption, assumption, definition);
                } else {
                    parameterized = true;
                }
            }
        }
        if (parameterized) {
            source.formulas.forEach(formula -> walk(formula, Surroundings.NONE));
        }
        evaluator.watch().unlimited();
        return gaps.values();
    }

    /** Finds the arguments of instances with parameters, as far as they are constants or range over constant sets. */
    private void walk(Expr expr, Surroundings around) {
        Definition callee = Logic.callee(expr);
        if (callee != null) {
            Map<Symbol, Expr> arguments = new HashMap<>();
            for (int i = 0; i < callee.arity(); i++) {
                arguments.put(callee.parameters().get(i), expr.parts().get(i));
            }
            for (Expr assumption : callee.instanceAssumptions()) {
                evaluate(assumption, Logic.not(around.reached(Logic.not(Exprs.substitute(assumption, arguments)))), callee);
            }
            if (callee.instanceAssumptions().isEmpty() && callee.arity() > 0 || entered.add(callee)) {
                walk(Exprs.unfold(callee, expr.parts()), around);
            }
        } else if (expr instanceof Expr.Let let) {
            walk(let.body(), around.in(let));
        } else if (expr instanceof Expr.Bind bind && Logic.isBounded(bind)) {
            Surroundings inside = around;
            for (Expr.Range range : bind.ranges()) {
                inside = Objects.requireNonNull(range.set()).level() == Level.CONSTANT ? inside.over(range) : inside;
            }
            walk(bind.body(), inside);
        } else if (expr.is(Builtin.AND) || expr.is(Builtin.IMPLIES)) {
            Surroundings inside = around;
            for (Expr part : expr.parts()) {
                walk(part, inside);
                inside = given(inside, part);
            }
        } else if (expr.is(Builtin.IF)) {
            walk(expr.parts().get(1), given(around, expr.parts().get(0)));
            walk(expr.parts().get(2), given(around, Logic.not(expr.parts().get(0))));
        } else {
            expr.parts().forEach(part -> walk(part, around));
        }
    }

    private static Surroundings given(Surroundings around, Expr condition) {
        return condition.level() == Level.CONSTANT ? around.given(condition) : around;
    }

    private void evaluate(Expr assumption, Expr closed, Definition user) {
        Position at = assumption.position();
        try {
            if (evaluated.add(closed) && Logic.isFixed(closed) && !evaluator.grants(closed)) {
                int end = user.name().lastIndexOf('!');
                String instance = end < 0 ? "an instance" : "the instance " + user.name().substring(0, end);
                gaps.put(at, Exercise.Gap.of(at.module(), source.identify(assumption), Finding.of(FindingKind.FALSE_INSTANCE_ASSUMPTION,
                        Place.of(at), "the assumption " + source.quote(assumption) + " of " + at.module() + " is false in " + instance,
                        "Correct the constants or the substitutions after WITH")));
            }
        } catch (EvalException | LimitException e) {
            gaps.putIfAbsent(at, Exercise.Gap.undecided(at.module(), "the assumption at " + at + " cannot be evaluated for an instance"));
        }
    }
}
