package dev.synod.engine.model;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.TemporalFormula;
import dev.synod.engine.compile.Context;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.Value;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the innermost expression that is undefined or fails an assertion, with its callers. Compiled code keeps no call stack, so this
 * evaluates ever smaller parts again and follows those that fail for the same reason.
 */
@NullMarked
public final class FailedEvaluation {
    /** How a formula is evaluated. */
    private enum Use {
        VALUE,
        /** It gives values to some variables. */
        CONJUNCT,
        /** It must give values to all variables. */
        WHOLE
    }

    private final Model model;
    private final Evaluator evaluator;
    /** Null while an initial state is being built. */
    private final @Nullable State from;
    private @Nullable String reason;

    private FailedEvaluation(Model model, Evaluator evaluator, @Nullable State from) {
        this.model = model;
        this.evaluator = evaluator;
        this.from = from;
    }

    /** Searches an expression on a step. Of a temporal formula, it searches the predicates and actions. */
    public static Optional<Culprit> ofValue(Model model, Evaluator evaluator, Item expr, State from, State to) {
        return new FailedEvaluation(model, evaluator, from).find(expr, Use.VALUE, to);
    }

    /** Searches the next-state relation in a state, or the initial predicate if the state is null. */
    public static Optional<Culprit> ofSteps(Model model, Evaluator evaluator, @Nullable State from) {
        List<Item> conjuncts = from == null ? model.behaviour().initial() : model.behaviour().next();
        FailedEvaluation search = new FailedEvaluation(model, evaluator, from);
        State none = model.engine().unknown();
        return conjuncts.size() == 1 ? search.find(conjuncts.get(0), Use.WHOLE, none) : search.conjuncts(conjuncts, none);
    }

    private Descent descent(State to) {
        return from == null ? new Descent(evaluator, to, model.engine().unknown()) : new Descent(evaluator, from, to);
    }

    private Optional<Culprit> find(Item item, Use use, State to) {
        if (TemporalFormula.level(item.expr(), item.context()) == Level.TEMPORAL) {
            return inside(item, use, to);
        }
        try {
            if (use == Use.VALUE) {
                evaluator.value(item.expr(), item.context(), descent(to).from(), descent(to).to()).settled();
            } else {
                enumerate(item, to, use == Use.WHOLE ? model::requireComplete : state -> { });
            }
            return Optional.empty();
        } catch (EvalException e) {
            if (!e.isOfSpecification() || reason != null && !reason.equals(e.reason())) {
                return Optional.empty();
            }
            reason = e.reason();
            return inside(item, use, to)
                    .or(() -> Optional.of(new Culprit(descent(to).text(item.expr()), item.expr().position(), e.reason())));
        }
    }

    private void enumerate(Item item, State given, Consumer<State> found) {
        Evaluator.Sink all = state -> {
            found.accept(state);
            return false;
        };
        if (from == null) {
            evaluator.initialStates(List.of(item), given, all);
        } else {
            evaluator.nextStates(List.of(item), from, given, all);
        }
    }

    private Optional<Culprit> inside(Item item, Use use, State to) {
        Expr expr = item.expr();
        Context context = item.context();
        List<Expr> parts = expr.parts();
        Descent.Search same = part -> find(part, use, to);
        Descent.Search value = part -> find(part, Use.VALUE, to);
        if (expr.is(Builtin.AND) && use != Use.VALUE) {
            return conjuncts(parts.stream().map(part -> new Item(part, context)).toList(), to);
        } else if (expr.is(Builtin.OR)) {
            return Descent.first(parts, context, same);
        } else if (expr instanceof Expr.Bind bind) {
            return Descent.first(parts.subList(0, parts.size() - 1), context, value)
                    .or(() -> descent(to).instances(bind, 0, context, same));
        } else if (expr instanceof Expr.Except except) {
            return Descent.first(parts, withOld(except, context, to), value);
        } else if (expr.is(Builtin.ENABLED)) {
            return find(new Item(parts.get(0), context), Use.CONJUNCT, model.engine().unknown());
        } else if (expr.is(Builtin.PRIME) || expr instanceof Expr.Instantiated) {
            return Optional.empty();
        }
        boolean guarded = expr instanceof Expr.Let || expr instanceof Expr.Case || expr.is(Builtin.IF);
        return descent(to).meaning(item, same).or(() -> Descent.first(guarded ? List.of() : parts, context, value));
    }

    /** Returns a context with the value of {@code @}, if it has one. */
    private Context withOld(Expr.Except except, Context context, State to) {
        Expr old = except.function();
        for (Expr key : except.path()) {
            old = new Expr.Index(old, key, except.position());
        }
        Value value = descent(to).value(old, context);
        return value == null ? context : context.bind(except.old(), value);
    }

    /** Each conjunct sees the values that those before it have given to variables. */
    private Optional<Culprit> conjuncts(List<Item> conjuncts, State given) {
        if (conjuncts.isEmpty()) {
            return Optional.empty();
        }
        List<State> reached = new ArrayList<>();
        Optional<Culprit> own = Optional.empty();
        try {
            enumerate(conjuncts.get(0), given, reached::add);
        } catch (EvalException e) {
            own = find(conjuncts.get(0), Use.CONJUNCT, given);
        }
        return own.or(() -> reached.stream().flatMap(state -> conjuncts(conjuncts.subList(1, conjuncts.size()), state).stream())
                .findFirst());
    }
}
