package dev.synod.engine.search;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.TemporalFormula;
import dev.synod.engine.TemporalFormula.When;
import dev.synod.engine.Variable;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.model.Dependencies;
import dev.synod.engine.model.Model;
import dev.synod.engine.value.Value;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks the invariants and the safety parts of the properties, for one thread. A conjunct is not evaluated again on values of its
 * variables on which it held recently.
 */
@NullMarked
final class SafetyChecks {
    private static final int REMEMBERED = 1 << 17;

    private final Evaluator evaluator;
    private final State unknown;
    private final Conjunct[] initial;
    private final Conjunct[] invariants;
    private final Conjunct[] steps;
    private final Conjunct[] constraints;
    /** Hashes of a conjunct with the values on which it held. They collide as rarely as fingerprints do. */
    private final long[] held = new long[REMEMBERED];

    /** A conjunct with the variables that it reads; null if it must always be evaluated. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Conjunct(String name, Item formula, Variable @Nullable [] reads, long seed) {
    }

    SafetyChecks(Model model, Evaluator evaluator) {
        this.evaluator = evaluator;
        this.unknown = model.engine().unknown();
        initial = conjuncts(model, model.checks(), When.INITIAL, 1);
        invariants = conjuncts(model, model.checks(), When.ALWAYS, 2);
        steps = conjuncts(model, model.checks(), When.STEP, 3);
        constraints = conjuncts(model, model.constraints().stream().map(formula -> new Model.Check("CONSTRAINT",
                new TemporalFormula.Part(When.ALWAYS, formula, model.engine().top(), List.of()))).toList(), When.ALWAYS, 4);
    }

    /** Divides some checks. Each group has a number of its own, so that no two conjuncts have the same seed. */
    private static Conjunct[] conjuncts(Model model, List<Model.Check> checks, When when, int group) {
        Engine engine = model.engine();
        boolean byLevel = model.asksForLevel();
        List<Conjunct> found = new ArrayList<>();
        for (Model.Check check : checks) {
            List<Expr> parts = new ArrayList<>();
            if (check.part().when() == when) {
                split(check.part().expr(), engine, parts);
            }
            for (Expr part : parts) {
                Variable[] reads = new Dependencies(engine).of(part).stream().mapToObj(engine.variables()::get).toArray(Variable[]::new);
                // The arguments of a call or a LET around the part may read variables too.
                boolean known = !byLevel && check.part().around().stream().allMatch(Expr.Bind.class::isInstance);
                found.add(new Conjunct(check.name(), new Item(part, check.part().context()),
                        known && reads.length < engine.variables().size() ? reads : null, Value.mix(Value.mix(found.size()) + group)));
            }
        }
        return found.toArray(Conjunct[]::new);
    }

    private static void split(Expr expr, Engine engine, List<Expr> found) {
        Definition definition = engine.definition(expr);
        if (expr.is(Builtin.AND)) {
            expr.parts().forEach(part -> split(part, engine, found));
        } else if (definition != null && definition.arity() == 0 && definition.kind() == Definition.Kind.OPERATOR
                && !definition.isNested()) {
            split(definition.body(), engine, found);
        } else {
            found.add(expr);
        }
    }

    /** Returns the property whose initial predicate a state violates; null if there is none. */
    @Nullable String ofInitial(State state) {
        return violated(initial, state, unknown);
    }

    /** Returns the invariant that a state violates; null if there is none. */
    @Nullable String ofState(State state) {
        return violated(invariants, state, unknown);
    }

    boolean isWithinConstraints(State state) {
        return violated(constraints, state, unknown) == null;
    }

    /** Returns the property that a step violates; null if there is none. */
    @Nullable String ofStep(State from, State to) {
        return violated(steps, from, to);
    }

    @SuppressWarnings("ReferenceEquality")
    private @Nullable String violated(Conjunct[] conjuncts, State from, State to) {
        for (Conjunct conjunct : conjuncts) {
            Variable[] reads = conjunct.reads();
            long key = 0;
            if (reads != null) {
                key = from.hash(conjunct.seed(), reads);
                key = (to == unknown ? key : to.hash(key, reads)) | 1;
            }
            int slot = (int) (key >>> 1) & REMEMBERED - 1;
            if (reads == null || held[slot] != key) {
                if (!evaluator.holds(conjunct.formula().expr(), conjunct.formula().context(), from, to)) {
                    return conjunct.name();
                }
                held[slot] = key;
            }
        }
        return null;
    }
}
