package dev.synod.engine.search;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.TemporalFormula.When;
import dev.synod.engine.Variable;
import dev.synod.engine.checks.Formulas;
import dev.synod.engine.compile.Context;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.model.Dependencies;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.Views;
import dev.synod.engine.tree.Formula;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The invariants, the safety parts of the properties and the constraints of a model, divided into conjuncts. For one thread. */
@NullMarked
final class SafetyChecks {
    final Conjuncts initial;
    final Conjuncts invariants;
    final Conjuncts steps;
    final Conjuncts constraints;
    final Conjuncts actionConstraints;
    final boolean byLevel;
    /** Whether {@link #steps} are only for the steps that change the state. All are then of the form {@code [A]_v}. */
    final boolean allowsStuttering;

    private final Engine engine;

    SafetyChecks(Model model, Evaluator evaluator) {
        engine = model.engine();
        byLevel = model.asksForLevel();
        allowsStuttering = model.checks().stream().map(Model.Check::part)
                .allMatch(part -> part.when() != When.STEP || part.expr().is(Builtin.BOX_ACTION));
        initial = new Conjuncts(parts(model, When.INITIAL), evaluator);
        invariants = new Conjuncts(parts(model, When.ALWAYS), evaluator);
        steps = new Conjuncts(parts(model, When.STEP), evaluator);
        constraints = new Conjuncts(parts("CONSTRAINT", model.constraints()), evaluator);
        actionConstraints = new Conjuncts(parts("ACTION_CONSTRAINT", model.actionConstraints()), evaluator);
    }

    private List<Formula> parts(Model model, When when) {
        List<Formula> found = new ArrayList<>();
        for (Model.Check check : model.checks()) {
            if (check.part().when() == when) {
                // The arguments of a call or a LET around the part may read variables too.
                boolean closed = check.part().around().stream().allMatch(Expr.Bind.class::isInstance);
                Expr expr = check.part().expr();
                // Without its subscript, an action reads fewer variables and can be divided.
                boolean onEveryChange = when == When.STEP && allowsStuttering && Views.isIdentity(expr.parts().get(1), engine);
                split(check.name(), onEveryChange ? expr.parts().get(0) : expr, check.part().context(), closed, found);
            }
        }
        return found;
    }

    private List<Formula> parts(String name, List<Expr> formulas) {
        List<Formula> found = new ArrayList<>();
        for (Expr formula : formulas) {
            split(name, formula, engine.top(), true, found);
        }
        return found;
    }

    private void split(String name, Expr expr, Context context, boolean closed, List<Formula> found) {
        Definition definition = engine.definition(expr);
        if (expr.is(Builtin.AND)) {
            expr.parts().forEach(part -> split(name, part, context, closed, found));
        } else if (definition != null && definition.arity() == 0 && definition.kind() == Definition.Kind.OPERATOR
                && !definition.isNested()) {
            split(name, definition.body(), context, closed, found);
        } else {
            Variable[] reads = new Dependencies(engine).of(expr).stream().mapToObj(engine.variables()::get).toArray(Variable[]::new);
            boolean ofLevel = byLevel && Formulas.uses(expr, used -> used.name().equals("TLCGet"));
            boolean decide = closed && !ofLevel && reads.length < engine.variables().size();
            found.add(new Formula(name, new Item(expr, context), decide ? reads : null, closed && reads.length == 0));
        }
    }

    /** Returns the property whose initial predicate a state violates; null if there is none. */
    @Nullable String ofInitial(State state) {
        return initial.name(initial.firstFalse(state, engine.unknown()));
    }
}
