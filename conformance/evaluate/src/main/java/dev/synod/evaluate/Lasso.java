package dev.synod.evaluate;

import dev.synod.spec.Builtin;
import dev.synod.spec.Formula;
import dev.synod.spec.Origin;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.jspecify.annotations.NullMarked;

/** An infinite behaviour that repeats its last states, and the meaning of the temporal operators on it (Specifying Systems, 16.2.4). */
@NullMarked
final class Lasso {
    private final Semantics semantics;
    private final List<Moment> steps = new ArrayList<>();
    private final int loop;
    private final boolean safetyOnly;

    /**
     * Creates a behaviour.
     *
     * @param loop       the index of the state that follows the last one
     * @param safetyOnly whether fairness and eventualities count as true, as they do for a prefix that may still go on
     */
    Lasso(Semantics semantics, List<Map<String, Value>> states, int loop, boolean safetyOnly) {
        this.semantics = semantics;
        this.loop = loop;
        this.safetyOnly = safetyOnly;
        for (int i = 0; i < states.size(); i++) {
            steps.add(new Moment(states.get(i), states.get(i + 1 < states.size() ? i + 1 : loop)));
        }
    }

    Moment first() {
        return steps.get(0);
    }

    /** Returns whether a temporal formula is true of the behaviour from one of its steps on. */
    Truth truth(Builtin operator, List<Formula> operands, Scope scope, Moment moment) {
        int now = steps.indexOf(moment);
        if (now < 0 || operator == Builtin.GUARANTEES) {
            throw Undetermined.notFound("this temporal formula");
        } else if (safetyOnly && operator != Builtin.ALWAYS) {
            return Truth.TRUE;
        }
        IntFunction<Truth> first = at -> at(at, operands.get(0), scope);
        if (operator == Builtin.ALWAYS || operator == Builtin.EVENTUALLY) {
            return operator == Builtin.ALWAYS ? always(now, first) : eventually(now, first);
        } else if (operator == Builtin.LEADS_TO) {
            IntFunction<Truth> second = remembered(at -> at(at, operands.get(1), scope));
            return always(now, at -> first.apply(at).not().or(() -> eventually(at, second)));
        }
        Formula step = new Formula.Apply(Builtin.ANGLE_ACTION, List.of(operands.get(1), operands.get(0)), Origin.NONE);
        Formula enabled = new Formula.Apply(Builtin.ENABLED, List.of(step), Origin.NONE);
        IntFunction<Truth> disabled = at -> at(at, enabled, scope).not();
        return eventually(loop, at -> at(at, step, scope))
                .or(() -> operator == Builtin.WEAK_FAIRNESS ? eventually(loop, disabled) : always(loop, disabled));
    }

    private Truth at(int index, Formula formula, Scope scope) {
        return semantics.at(steps.get(index), () -> semantics.truth(formula, scope));
    }

    private static IntFunction<Truth> remembered(IntFunction<Truth> formula) {
        Map<Integer, Truth> known = new HashMap<>();
        return at -> known.computeIfAbsent(at, formula::apply);
    }

    private Truth always(int from, IntFunction<Truth> formula) {
        Truth all = Truth.TRUE;
        for (int i = Math.min(from, loop); i < steps.size() && !all.isFalse(); i++) {
            int at = i;
            all = all.and(() -> formula.apply(at));
        }
        return all;
    }

    private Truth eventually(int from, IntFunction<Truth> formula) {
        return always(from, at -> formula.apply(at).not()).not();
    }
}
