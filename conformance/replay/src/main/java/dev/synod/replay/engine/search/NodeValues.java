package dev.synod.replay.engine.search;

import dev.synod.engine.State;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.replay.engine.specification.LoadedSpecification;
import dev.synod.replay.engine.specification.Plan;
import dev.synod.replay.engine.values.Evaluation;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.NextRelation.Exists;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides whether the name of an event's node stands for a string, a number or a model value of the specification. */
@NullMarked
final class NodeValues {
    private static final Pattern NUMBER = Pattern.compile("0|-?[1-9]\\d*");

    private NodeValues() {}

    /**
     * Returns the value that the acting node's argument has for a name.
     *
     * <p>It is the reading that the argument can take in one of the disjuncts. Where that does not decide, as for a set that depends on
     * other arguments, it is the string only if the specification or its constants can produce that string.
     *
     * @param plans the disjuncts that the event may be
     * @param self  the argument that is the acting node
     */
    static Value of(LoadedSpecification specification, String name, List<Plan> plans, @Nullable String action, String self,
            State state) {
        Value string = specification.values().string(name);
        List<Value> readings = new ArrayList<>(List.of(string));
        if (NUMBER.matcher(name).matches() ) {
            readings.add(IntValue.of(new BigInteger(name)));
        }
        Optional.ofNullable(specification.values().model(name)).ifPresent(readings::add);
        if (readings.size() == 1) {
            return string;
        }
        for (Value reading : readings) {
            if (plans.stream().anyMatch(plan -> takes(specification, plan, plan.target(action, self), reading, state))) {
                return reading;
            }
        }
        return specification.mayHaveString(name) ? string : readings.get(1);
    }

    private static boolean takes(LoadedSpecification specification, Plan plan, Plan.@Nullable Target target, Value value, State state) {
        try {
            if (target instanceof Plan.Comparison comparison) {
                return Objects.equals(value(specification, comparison.expression(), state), value);
            }
            return target instanceof Plan.Identifier identifier && plan.disjunct().path().stream().anyMatch(node ->
                    node instanceof Exists exists && !exists.tuple() && exists.ids().contains(identifier.id())
                            && SetValue.cast(value(specification, exists.bound(), state)).contains(value));
        } catch (RuntimeException e) {
            if (!Evaluation.isEvaluationError(e)) {
                throw e;
            }
            return false;
        }
    }

    private static Value value(LoadedSpecification specification, Expr expression, State state) {
        return specification.evaluator().value(expression, specification.top(), state, specification.unknown());
    }
}
