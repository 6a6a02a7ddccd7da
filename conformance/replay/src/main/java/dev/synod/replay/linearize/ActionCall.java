package dev.synod.replay.linearize;

import dev.synod.engine.model.Plan;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.replay.history.History;
import dev.synod.replay.search.NodeValues;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.replay.values.TraceValues;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Symbol;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.reader.history.Call;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.NullNode;

/**
 * A recorded call as an action with some of its arguments.
 *
 * @param plans      the disjuncts of the action that the call may take
 * @param optional   whether the call may have had no effect
 * @param incomplete whether an argument is omitted because only a part of it is known
 */
@NullMarked
record ActionCall(String action, List<Plan> plans, List<String> parameters, Map<String, Value> arguments, boolean optional,
        boolean incomplete) {
    /**
     * Finds the action of a call and its arguments. A trace may add its node. A pending call gets no disjunct that changes
     * nothing, because it might as well not take effect.
     */
    static ActionCall of(RecordedHistory.Entry entry, LoggedArguments logged, ParameterTypes types, String file,
            LoadedSpecification specification, TraceHeader header) {
        String action = action(entry, file, specification);
        List<Plan> plans = Objects.requireNonNull(specification.named(action));
        Definition definition = specification.actionDefinition(action);
        List<String> parameters = definition == null ? List.of() : definition.parameters().stream().map(Symbol::name).toList();
        Map<String, Value> arguments = new LinkedHashMap<>();
        Call call = entry.logged();
        Map<String, JsonNode> values = call == null ? Map.of() : logged.of(call, entry.line(), action,
                parameters.stream().filter(name -> !name.equals(header.self())).toList());
        Map<String, JsonNode> known = new LinkedHashMap<>(values);
        boolean incomplete = known.values().removeIf(value -> call != null && logged.isIncomplete(call, value));
        try {
            entry.named().forEach((name, value) -> arguments.put(name, specification.values().decode(value)));
            known.forEach((name, value) -> arguments.put(name, types.read(value, action, name, entry.line())));
        } catch (SpecException e) {
            boolean isNull = e.getCause() instanceof TraceValues.UndeclaredNull;
            throw new TraceFormatException(file, entry.line(), 0, isNull ? "null" : String.valueOf(e.getMessage()),
                    "a value of the specification", isNull ? "Name the constant that null stands for with --null, or the parameter that is "
                            + "the calling process with --self" : "Correct the line");
        }
        String self = header.self();
        if (call != null && self != null && plans.stream().allMatch(plan -> plan.target(action, self) != null)) {
            arguments.put(self, types.process(call.invocation().json().path("process"), action, self, entry.line()));
        } else if (self != null && plans.stream().anyMatch(plan -> plan.target(action, self) != null)) {
            String node = entry.interval().thread().toString();
            List<Value> readings = NodeValues.readings(specification, header, node);
            if (plans.stream().anyMatch(plan -> plan.target(action, self) == null || plan.isAmbiguous(self))) {
                throw new TraceFormatException(file, entry.line(), 0, "a call of " + action,
                        "an action that has exactly one " + self + " in each disjunct", "Make " + self + " a parameter of " + action);
            } else if (readings.isEmpty() || arguments.containsKey(self) && !readings.contains(arguments.get(self))) {
                throw new TraceFormatException(file, entry.line(), 0, "a call at node " + node, self + " = " + node,
                        "The header says that " + self + " is the acting node");
            } else if (!arguments.containsKey(self)) {
                Value taken = NodeValues.taken(specification, readings, plans, action, self, specification.initial().get(0));
                arguments.put(self, taken != null ? taken : NodeValues.likely(specification, readings, node));
            }
        }
        if (!plans.stream().allMatch(plan -> plan.arguments(action).containsAll(arguments.keySet()))) {
            plans = specification.binding(action, arguments.keySet());
        }
        if (plans.isEmpty()) {
            throw new TraceFormatException(file, entry.line(), 0, "the arguments " + arguments.keySet(),
                    "those of " + action + ", " + parameters, "Correct the names");
        }
        if (entry.interval().end() == History.PENDING) {
            plans = plans.stream().filter(plan -> !changesNothing(plan, specification)).toList();
        }
        return new ActionCall(action, plans, parameters, arguments, entry.optional(), incomplete && !plans.isEmpty());
    }

    private static boolean changesNothing(Plan plan, LoadedSpecification specification) {
        int unchanged = specification.dependencies().action(plan.disjunct().body()).unchanged().cardinality();
        return unchanged == specification.engine().variables().size();
    }

    /** Returns the call as one that never takes effect. */
    ActionCall leftOut() {
        return new ActionCall(action, List.of(), parameters, arguments, optional, false);
    }

    /** Returns the call with nil for the parameters that have no value. If nil stands for nothing, such a call never takes effect. */
    ActionCall passingNull(ParameterTypes types, long line) {
        Map<String, Value> all = new LinkedHashMap<>(arguments);
        try {
            parameters.forEach(name -> all.computeIfAbsent(name, open -> types.read(NullNode.getInstance(), action, open, line)));
            return new ActionCall(action, plans, parameters, all, optional, incomplete);
        } catch (SpecException | TraceFormatException e) {
            return leftOut();
        }
    }

    private static String action(RecordedHistory.Entry entry, String file, LoadedSpecification specification) {
        String function = entry.function();
        List<String> alike = specification.actions().contains(function) ? List.of(function)
                : specification.actions().stream().filter(name -> plain(name).equalsIgnoreCase(plain(function))).toList();
        if (alike.isEmpty()) {
            alike = specification.actionsAndHelpers().contains(function) ? List.of(function)
                    : specification.actionsAndHelpers().stream().filter(name -> plain(name).equalsIgnoreCase(plain(function))).toList();
        }
        if (alike.size() == 1) {
            return alike.get(0);
        } else if (alike.isEmpty() && !function.isEmpty()) {
            // An action that consists of other actions.
            for (String name : List.of(function, Character.toUpperCase(function.charAt(0)) + function.substring(1))) {
                if (specification.named(name) != null) {
                    return name;
                }
            }
        }
        throw new TraceFormatException(file, entry.line(), 0, "a call of " + function,
                "one action of " + specification.moduleName() + ": " + String.join(", ", specification.actions()), "Rename one of them");
    }

    private static String plain(String name) {
        return name.replace("-", "").replace("_", "");
    }

    @Override
    public String toString() {
        List<String> shown = new ArrayList<>();
        parameters.forEach(name -> shown.add(arguments.containsKey(name) ? ValueText.brief(arguments.get(name)) : "_"));
        arguments.entrySet().stream().filter(argument -> !parameters.contains(argument.getKey()))
                .forEach(argument -> shown.add(argument.getKey() + " = " + ValueText.brief(argument.getValue())));
        return shown.isEmpty() ? action : shown.stream().collect(Collectors.joining(", ", action + "(", ")"));
    }
}
