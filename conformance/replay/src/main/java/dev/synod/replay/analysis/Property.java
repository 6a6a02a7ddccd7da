package dev.synod.replay.analysis;

import dev.synod.engine.State;
import dev.synod.engine.TemporalFormula;
import dev.synod.engine.TemporalFormula.When;
import dev.synod.engine.Variable;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.model.Evaluation;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A property, divided into parts that can be judged on single states and steps.
 *
 * @param unjudged the conjuncts of any other form
 * @param broken   why it could not be divided; null if it could
 */
@NullMarked
public record Property(String name, Expr definition, List<Part> parts, List<Expr> unjudged, @Nullable String broken) {

    /** A part, with the variables on which it depends; for {@code [A]_v} those of v. */
    public record Part(TemporalFormula.Part part, List<Variable> reads, @Nullable IncrementalInvariant incremental) {
        /** Returns whether a state, or the step to it, satisfies the part. That costs less if it is known to have held before. */
        public boolean holds(LoadedSpecification specification, State from, State to, boolean heldBefore) {
            if (incremental == null) {
                return part.holds(specification.evaluator(), from, to, specification.unknown());
            }
            return heldBefore ? incremental.stillHolds(from, to) : incremental.holds(to);
        }

        public When when() {
            return part.when();
        }

        /** Returns whether a step changes nothing on which the part depends, so that it need not be evaluated. */
        @SuppressWarnings("ReferenceEquality") // An equal value that is another object only costs an evaluation.
        public boolean isUntouched(State from, State to) {
            for (Variable variable : reads) {
                if (from.get(variable) != to.get(variable)) {
                    return false;
                }
            }
            return true;
        }
    }

    /** Returns an invariant: a state predicate. */
    public static Property invariant(LoadedSpecification specification, String name, Definition operator) {
        return new Property(name, operator.body(),
                List.of(part(specification, new TemporalFormula.Part(When.ALWAYS, operator.body(), specification.top(), List.of()))),
                        List.of(), null);
    }

    /** Returns a temporal formula. */
    public static Property temporal(LoadedSpecification specification, String name, Definition operator) {
        try {
            TemporalFormula formula = TemporalFormula.of(operator.body(), specification.engine(), specification.evaluator());
            return new Property(name, operator.body(), formula.parts().stream().map(part -> part(specification, part)).toList(),
                    formula.rest().stream().map(Item::withArguments).toList(), null);
        } catch (EvalException | LimitException e) {
            return new Property(name, operator.body(), List.of(), List.of(), Evaluation.message(e));
        }
    }

    private static Part part(LoadedSpecification specification, TemporalFormula.Part part) {
        List<Variable> all = specification.engine().variables();
        boolean incremental = part.when() == When.ALWAYS && part.around().isEmpty() && specification.isPure(part.expr());
        // What an argument depends on does not stand in the operator's text.
        return new Part(part, part.around().stream().anyMatch(Expr.Call.class::isInstance) ? all : specification.dependencies()
                .of(part.when() == When.STEP ? part.expr().parts().get(1) : part.expr()).stream().mapToObj(all::get).toList(),
                incremental ? new IncrementalInvariant(specification, part.expr()) : null);
    }
}
