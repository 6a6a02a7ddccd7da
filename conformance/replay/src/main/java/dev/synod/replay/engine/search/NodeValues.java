package dev.synod.replay.engine.search;

import dev.synod.replay.engine.specification.LoadedSpecification;
import dev.synod.replay.engine.specification.NextRelation.Exists;
import dev.synod.replay.engine.specification.Plan;
import dev.synod.replay.engine.values.Evaluation;
import dev.synod.replay.engine.values.Membership;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import tla2sany.semantic.SemanticNode;
import tlc2.tool.TLCState;
import tlc2.util.Context;
import tlc2.value.impl.IntValue;
import tlc2.value.impl.ModelValue;
import tlc2.value.impl.Value;

/** Decides whether the name of an event's node stands for a string, a number or a model value of the specification. */
@NullMarked
final class NodeValues {
    private static final Pattern NUMBER = Pattern.compile("0|-?[1-9]\\d{0,9}");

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
            TLCState state) {
        Value string = specification.values().string(name);
        List<Value> readings = new ArrayList<>(List.of(string));
        if (NUMBER.matcher(name).matches() && Long.parseLong(name) == (int) Long.parseLong(name)) {
            readings.add(IntValue.gen(Integer.parseInt(name)));
        }
        Arrays.stream(ModelValue.mvs).filter(model -> model.val.toString().equals(name)).forEach(readings::add);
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

    private static boolean takes(LoadedSpecification specification, Plan plan, Plan.@Nullable Target target, Value value, TLCState state) {
        try {
            if (target instanceof Plan.Comparison comparison) {
                return Membership.same(value(specification, comparison.expression(), state), value);
            }
            return target instanceof Plan.Identifier identifier && plan.disjunct().path().stream().anyMatch(node ->
                    node instanceof Exists exists && !exists.tuple() && Arrays.asList(exists.ids()).contains(identifier.id())
                            && Membership.member(value(specification, exists.bound(), state), value));
        } catch (RuntimeException e) {
            if (!Evaluation.isEvaluationError(e)) {
                throw e;
            }
            return false;
        }
    }

    private static Value value(LoadedSpecification specification, SemanticNode expression, TLCState state) {
        return specification.tool().value(expression, Context.Empty, state, TLCState.Empty);
    }
}
