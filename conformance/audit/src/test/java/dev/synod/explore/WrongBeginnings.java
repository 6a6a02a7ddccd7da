package dev.synod.explore;

import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Variant;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.values.GrowingSet;
import dev.synod.runtime.values.NodeId;
import dev.synod.runtime.values.RecordShape;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Plants, in any machine, a process that begins in a wrong state: one component of it has another value. */
final class WrongBeginnings {
    private WrongBeginnings() {}

    /**
     * An algorithm with the mistake.
     *
     * @param component the component that is wrong
     * @param node      the node at which it is
     */
    record Planted(String component, NodeId node, AlgorithmProvider<?, ?> algorithm) {
        /** The place as the specification writes it. */
        String where() {
            return component + "[\"" + node + "\"]";
        }
    }

    /** One mistake for each component of the state, each at another node in turn. */
    static <S extends Record, M> List<Planted> of(AlgorithmProvider<S, M> algorithm) {
        List<Machine<S, M>> machines = Simulation.of(algorithm).ensemble().machines();
        List<Planted> planted = new ArrayList<>();
        // The explorer looks at the nodes of the small model, of which there may be fewer.
        List<NodeId> explored = algorithm.nodes(algorithm.smallModel().nodes());
        Simulation.of(algorithm).ensemble().components().forEach((component, all) -> {
            List<Integer> nodes = all.stream().filter(node -> explored.contains(machines.get(node).self())).toList();
            Machine<S, M> machine = machines.get(nodes.get(planted.size() % nodes.size()));
            int position = RecordShape.of(machine.initial().getClass()).names().indexOf(component);
            planted.add(new Planted(component, machine.self(),
                    Variant.beginning(algorithm, machine.self(), state -> wrong(state, position, machines.get(0)))));
        });
        return planted;
    }

    private static <S extends Record> S wrong(S state, int component, Machine<?, ?> machine) {
        RecordShape shape = RecordShape.of(state.getClass());
        Object[] values = new Object[shape.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = shape.value(state, i);
        }
        RecordComponent declared = state.getClass().getRecordComponents()[component];
        values[component] = other(values[component], declared.getType(), machine);
        @SuppressWarnings("unchecked") // It is of the class of the state given.
        S wrong = (S) shape.newInstance(values);
        return wrong;
    }

    /** Another value of the type. What an empty collection would hold is not known: a node is as wrong as anything. */
    private static Object other(Object value, Class<?> type, Machine<?, ?> machine) {
        NodeId node = machine.nodes().get(machine.nodes().size() - 1);
        if (value == null) {
            return type == String.class ? "wrong" : type == Integer.class ? (Object) 17 : type == Boolean.class ? true
                    : type.isEnum() ? type.getEnumConstants()[0]
                    : type.isRecord() ? RecordShape.of(type.asSubclass(Record.class)).newInstance(defaults(type)) : node;
        } else if (value instanceof Boolean b) {
            return !b;
        } else if (value instanceof Integer i) {
            return i + 1;
        } else if (value instanceof Long i) {
            return i + 1;
        } else if (value instanceof String s) {
            return s + "!";
        } else if (value instanceof Enum<?> e) {
            Object[] all = e.getDeclaringClass().getEnumConstants();
            return all[(e.ordinal() + 1) % all.length];
        } else if (value instanceof NodeId id) {
            return machine.nodes().stream().filter(n -> !n.equals(id)).findFirst().orElseThrow();
        } else if (value instanceof GrowingSet<?>) {
            return GrowingSet.copyOf(List.of(node));
        } else if (value instanceof Set<?> set) {
            return set.isEmpty() ? Set.of(node) : Set.of();
        } else if (value instanceof Map<?, ?> map) {
            return map.isEmpty() ? Map.of(node, 17) : Map.of();
        } else if (value instanceof List<?> list) {
            return list.isEmpty() ? List.of(node) : List.of();
        } else if (value instanceof Record record) {
            return wrong(record, 0, machine);
        }
        throw new AssertionError("no wrong value of a " + value.getClass() + " is known");
    }

    private static Object[] defaults(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        Object[] values = new Object[components.length];
        for (int i = 0; i < values.length; i++) {
            Class<?> of = components[i].getType();
            values[i] = of == int.class ? (Object) 17 : of == long.class ? (Object) 17L : of == boolean.class ? (Object) true
                    : of == String.class ? "wrong" : null;
        }
        return values;
    }
}
