package dev.synod.replay.specification;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.TemporalFormula;
import dev.synod.engine.TemporalFormula.Part;
import dev.synod.engine.TemporalFormula.When;
import dev.synod.engine.checks.Formulas;
import dev.synod.engine.checks.PureLiveness;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.model.Behaviour;
import dev.synod.replay.source.SpecException;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The behaviour against which traces are validated.
 *
 * @param behaviour its next-state relation is unfolded, and has no free identifiers
 * @param liveness  the conjuncts that no finite trace can violate
 */
@NullMarked
record Behaviours(Behaviour behaviour, List<Item> liveness) {
    /** Takes two definitions. */
    static Behaviours of(Engine engine, Definition init, Definition next) {
        return new Behaviours(new Behaviour(List.of(new Item(init.body(), engine.top())), List.of(new Item(next.body(), engine.top())),
                next.name()), List.of());
    }

    List<Item> initial() {
        return behaviour.initial();
    }

    Expr next() {
        return behaviour.next().get(0).expr();
    }

    String nextName() {
        return Objects.requireNonNull(behaviour.nextName());
    }

    /** Returns other formulas under the same name. */
    Behaviours with(List<Item> initial, Expr next) {
        return new Behaviours(new Behaviour(initial, List.of(new Item(next, behaviour.next().get(0).context())), nextName()),
                liveness);
    }

    /**
     * Takes {@code Init /\ [][Next]_vars /\ fairness} apart. No finite trace can violate fairness; any other conjunct would be ignored, and
     * is refused.
     */
    static Behaviours of(Engine engine, Evaluator evaluator, Definition specification, Formulas formulas) {
        TemporalFormula formula = TemporalFormula.of(specification.body(), engine, evaluator);
        List<Part> steps = formula.parts(When.STEP);
        Optional<Expr> ignored = Stream.of(formula.parts(When.ALWAYS).stream().map(Part::expr), steps.stream().skip(1).map(Part::expr),
                formula.rest().stream().map(Item::withArguments).filter(expr -> !PureLiveness.is(expr)))
                .flatMap(exprs -> exprs).findFirst();
        if (ignored.isPresent()) {
            throw new SpecException(formulas.ignored(specification.name(), ignored.get()).toString());
        } else if (steps.isEmpty() || steps.get(0).around().stream().anyMatch(Expr.Bind.class::isInstance)) {
            throw new SpecException(specification.position() + ": the specification has no next-state relation");
        }
        return new Behaviours(Behaviour.of(engine, formula).unfolded(engine), formula.rest());
    }
}
