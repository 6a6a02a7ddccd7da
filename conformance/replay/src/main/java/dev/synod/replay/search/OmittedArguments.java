package dev.synod.replay.search;

import dev.synod.engine.model.ModelEvaluator;
import dev.synod.engine.model.Plan;
import dev.synod.engine.model.Transition;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.replay.values.Encoding;
import dev.synod.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Finds the values that the arguments which an event leaves out may have had. */
@NullMarked
public final class OmittedArguments {
    private static final int MOST_STATES = 16;
    private static final int MOST_STEPS = 1_000;

    private OmittedArguments() {
    }

    /** Returns the arguments of each step between the states before and after an event; null if not all steps can be found. */
    public static @Nullable List<Map<String, dev.synod.trace.Value>> of(LoadedSpecification specification, EventReader reader,
            TraceEvent event, ReducedStates before, ReducedStates after) {
        if (!before.plain() || !after.plain() || before.states().size() > MOST_STATES || after.states().size() > MOST_STATES) {
            return null;
        }
        List<Transition> steps = new ArrayList<>();
        ModelEvaluator.Steps collector = step -> {
            if (steps.add(step) && steps.size() > MOST_STEPS) {
                throw new LimitException("too many steps");
            }
        };
        try {
            DecodedEvent decoded = new EventReader(reader).read(event, 0, before.states().get(0));
            for (Plan plan : decoded.plans()) {
                before.states().forEach(from -> after.states().forEach(to ->
                        specification.steps().transitions(from, plan, event.action(), reader.arguments(decoded, plan), to, collector)));
            }
            Encoding encoding = new Encoding(specification.values());
            return steps.isEmpty() ? null : steps.stream().map(Transition::instance)
                    .map(step -> step.plan().bindings(event.action(), step.context()).entrySet().stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, argument -> encoding.of(argument.getValue())))).distinct().toList();
        } catch (EvalException | LimitException | SpecException e) {
            return null;
        }
    }
}
