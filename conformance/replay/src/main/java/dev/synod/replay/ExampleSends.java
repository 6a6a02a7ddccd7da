package dev.synod.replay;

import dev.synod.engine.State;
import dev.synod.engine.model.Plan;
import dev.synod.replay.messages.SendCheck;
import dev.synod.replay.messages.SpecStep;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.trace.SentMessage;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.TraceNetwork;
import dev.synod.trace.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Finds the networks of a module, and the messages that the steps of an example behaviour send. */
@NullMarked
final class ExampleSends {
    private final LoadedSpecification specification;
    private final List<TraceNetwork> networks;
    private final SendCheck check;

    /** Takes as networks those of some variables that start as empty sets, bags or sequences. */
    ExampleSends(LoadedSpecification specification, List<String> variables, Map<String, Value> initial) {
        this.specification = specification;
        State first = state(initial);
        networks = variables.stream().map(TraceNetwork::of).filter(network -> fits(network, first)).toList();
        check = begun(networks, first);
    }

    private boolean fits(TraceNetwork network, State first) {
        try {
            return begun(List.of(network), first).isOn();
        } catch (SpecException e) {
            // The variable holds records, but no messages.
            return false;
        }
    }

    private SendCheck begun(List<TraceNetwork> some, State first) {
        SendCheck begun = new SendCheck(specification,
                TraceHeader.of(specification.moduleName()).withNetworks(some));
        begun.begin(first);
        return begun;
    }

    List<TraceNetwork> networks() {
        return networks;
    }

    /**
     * Returns the messages of a step, given the values before it and the new values of the variables that it changes.
     */
    List<SentMessage> of(String node, String action, Map<String, Value> arguments, Map<String, Value> before,
            Map<String, Value> changed) {
        Map<String, Value> after = new HashMap<>(before);
        after.putAll(changed);
        State from = state(before);
        State to = state(after);
        Map<String, dev.synod.engine.value.Value> given = new HashMap<>();
        arguments.forEach((name, value) -> given.put(name, specification.values().decode(value)));
        SpecStep step = Objects.requireNonNullElse(specification.named(action), List.<Plan>of()).stream()
                .flatMap(plan -> SpecStep.between(specification.evaluator(), plan, action, given, from, to).stream()).findFirst()
                .orElseGet(() -> new SpecStep(specification.stuttering(), () -> null, from, to));
        return check.required(specification.values().string(node), step);
    }

    private State state(Map<String, Value> values) {
        var state = specification.unknown().toArray();
        specification.variables().forEach((name, variable) ->
                state[variable.index()] = specification.values().decode(Objects.requireNonNull(values.get(name))));
        return new State(state);
    }
}
