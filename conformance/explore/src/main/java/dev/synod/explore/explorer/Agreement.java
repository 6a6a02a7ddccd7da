package dev.synod.explore.explorer;

import dev.synod.explore.translation.StateTranslation;
import dev.synod.explore.translation.StateTranslation.Role;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.stepping.NumberMap;
import dev.synod.replay.stepping.StateMemo;
import dev.synod.replay.stepping.Stepper;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.network.Network;
import dev.synod.spec.difference.Difference;
import dev.synod.spec.difference.Rows;
import dev.synod.spec.difference.ValueComparison;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.trace.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Compares the states of machines with a state of their specification: they agree if they are equal in every variable that both
 * have, the network included. {@link StateTranslation} supplies the values, and their numbers are remembered here.
 */
final class Agreement<S extends Record, M> {

    private static final PlainStructure STRUCTURE = new PlainStructure();

    private final Ensemble<S, M> ensemble;
    private final Stepper stepper;
    private final MachineSystem<S, M> system;
    private final StateTranslation translation;
    private final List<String> variables;
    private final List<Component> components;
    /** The variables for the traitors, the shared memory and the signed statements. */
    private final List<Global> globals = new ArrayList<>();
    /** The places of the variables of the network. */
    private final List<Integer> network = new ArrayList<>();
    private final NumberMap networks = new NumberMap();
    /** The value of the network, where several variables of the specification hold its parts. */
    private final StateMemo<Integer> unions;

    /**
     * A variable in which machines and specification do not agree.
     *
     * @param variable its name
     * @param network  whether it is the network
     * @param place    the first part of it in which they do not agree
     * @param spec     the value of that part in the specification
     * @param code     what the machines have in its place
     */
    record Unlike(String variable, boolean network, String place, String spec, String code) {
        /** Returns this with only one difference of two long values. */
        Unlike narrowed(Difference to) {
            if (to instanceof Difference.Changed changed) {
                return at(to, changed.expected(), changed.actual());
            } else if (to instanceof Difference.Paired pair) {
                return at(to, "a set with " + pair.expected(), "a set with " + pair.actual());
            } else if (to instanceof Difference.Missing missing) {
                return at(to, "a set with " + missing.elements().get(0), "a set without that element");
            } else if (to instanceof Difference.Extra extra) {
                return at(to, "a set without the following element", "a set with " + extra.elements().get(0));
            } else if (to instanceof Difference.MissingEntry entry) {
                return at(to, entry.value(), "missing");
            }
            return at(to, "no such entry", ((Difference.ExtraEntry) to).value());
        }

        private Unlike at(Difference difference, String inSpec, String inCode) {
            return new Unlike(variable, network, place + difference.path(), inSpec, inCode);
        }
    }

    /**
     * A component of processes' states.
     *
     * @param place the place of its variable in a state of the specification
     * @param nodes the positions of the nodes whose states have it
     * @param parts the number of its value at each node, by the node's state
     * @param known the number of its value for the machines, by these
     */
    private record Component(String name, int place, int[] nodes, List<NumberMap> parts, StateMemo<Integer> known) {
        Component(String name, int place, int... nodes) {
            this(name, place, nodes, Arrays.stream(nodes).mapToObj(node -> new NumberMap()).toList(),
                    new StateMemo<>(IntStream.range(0, nodes.length).toArray()));
        }
    }

    /**
     * A variable that depends on one part of the machines' state.
     *
     * @param part    the number of that part
     * @param numbers the number of the variable's value, by that of the part
     */
    private record Global(int place, ToIntFunction<int[]> part, Function<int[], Value> value, NumberMap numbers) {}

    Agreement(MachineSystem<S, M> system, Stepper stepper) {
        this.system = system;
        this.ensemble = system.ensemble();
        this.stepper = stepper;
        this.translation = new StateTranslation(ensemble);
        this.variables = stepper.variables();
        translation.requireVariables(variables);
        variables.stream().filter(name -> translation.role(name) == Role.NETWORK).map(variables::indexOf).forEach(network::add);
        this.components = ensemble.components().entrySet().stream().map(component -> new Component(component.getKey(),
                variables.indexOf(component.getKey()), component.getValue().stream().mapToInt(node -> node).toArray())).toList();
        for (Role role : List.of(Role.TRAITORS, Role.MEMORY, Role.KNOWN)) {
            translation.named(role).forEach(name -> globals.add(global(name)));
        }
        if (translation.named(Role.KNOWN).isEmpty() && ensemble.signs() && ensemble.mostTraitors() > 0 && ensemble.network().isReliable()) {
            throw unusable("no variable for the signed statements that each node knows",
                    "a variable, a function of the nodes to sets of signed statements",
                    "name it in the provider's knownVariable(); what a traitor can pass on depends on it");
        }
        if (network.size() > 1 && ensemble.network().isReliable()) {
            throw unusable("several variables that could be the network: "
                            + String.join(", ", network.stream().map(variables::get).toList()),
                    "one variable for the network, and a component of a process's state for each of the others",
                    "name those that no machine has in the provider's history()");
        }
        this.unions = new StateMemo<>(network.stream().mapToInt(place -> place).toArray());
    }

    private Global global(String name) {
        if (translation.role(name) == Role.MEMORY) {
            return new Global(variables.indexOf(name), system::network,
                    state -> translation.ofComponent(name, system.networkOf(state).memory()), new NumberMap());
        }
        return new Global(variables.indexOf(name), system::traitors, state -> translation.ofTraitors(name, system.traitorsOf(state)),
                new NumberMap());
    }

    private UnusableInputException unusable(String found, String expected, String remedy) {
        return new UnusableInputException(ensemble.algorithm().spec(), found, expected, remedy);
    }

    /** Returns the first variable in which they do not agree; empty if they do. */
    Optional<Unlike> unlike(int[] state, int[] spec) {
        for (Component component : components) {
            int code = component(component, state);
            if (spec[component.place()] != code) {
                return unlike(component.place(), spec, code);
            }
        }
        for (Global global : globals) {
            int code = global.numbers().get(global.part().applyAsInt(state), number -> stepper.number(global.value().apply(state)));
            if (spec[global.place()] != code) {
                return unlike(global.place(), spec, code);
            }
        }
        int code = networks.get(system.network(state), number -> number(system.networkOf(state)));
        int specified = network(spec);
        if (code == specified) {
            return Optional.empty();
        }
        String names = network.isEmpty() ? "the network, for which it has no variable"
                : String.join(", ", network.stream().map(variables::get).toList());
        return Optional.of(unlike(names, true, specified, code));
    }

    private Optional<Unlike> unlike(int place, int[] spec, int code) {
        return Optional.of(unlike(variables.get(place), false, spec[place], code));
    }

    /** Looks for the place where two values differ: those of large systems fill screens, and differ in one entry. */
    private Unlike unlike(String variable, boolean isNetwork, int spec, int code) {
        StringBuilder place = new StringBuilder(variable);
        Value left = stepper.value(spec);
        Value right = stepper.value(code);
        Optional<Part> part = firstUnlike(left, right);
        while (part.isPresent()) {
            place.append(part.get().name());
            left = part.get().left();
            right = part.get().right();
            // Messages in transit over an edge are reported together.
            part = isNetwork ? Optional.empty() : firstUnlike(left, right);
        }
        Unlike whole = new Unlike(variable, isNetwork, place.toString(), stepper.shown(stepper.number(left)),
                stepper.shown(stepper.number(right)));
        if (Rows.fits(whole.spec()) && Rows.fits(whole.code())) {
            return whole;
        }
        return new ValueComparison<>(STRUCTURE).between(left, right).stream().findFirst().map(whole::narrowed).orElse(whole);
    }

    /** A part of two values, and how it is written behind them. */
    private record Part(String name, Value left, Value right) {}

    /** Returns the first part in which two functions or records of the same domain differ; empty if they are none. */
    private Optional<Part> firstUnlike(Value left, Value right) {
        Map<String, Value> one = parts(left);
        Map<String, Value> other = parts(right);
        return one.keySet().equals(other.keySet())
                ? one.entrySet().stream()
                        .filter(entry -> stepper.number(entry.getValue()) != stepper.number(other.get(entry.getKey()))).findFirst()
                        .map(entry -> new Part(entry.getKey(), entry.getValue(), other.get(entry.getKey())))
                : Optional.empty();
    }

    private static Map<String, Value> parts(Value value) {
        return STRUCTURE.isSequence(value) ? Map.of() : Objects.requireNonNullElse(STRUCTURE.entries(value), Map.of());
    }

    private int component(Component component, int[] state) {
        int[] parts = new int[component.nodes().length];
        for (int i = 0; i < parts.length; i++) {
            int node = component.nodes()[i];
            parts[i] = component.parts().get(i).get(state[node],
                    number -> stepper.number(translation.ofComponent(component.name(), system.state(state, node))));
        }
        return component.known().get(parts,
                numbers -> stepper.number(translation.ofProcesses(component.name(), node -> system.state(state, node))));
    }

    private int number(Network state) {
        return stepper.number(translation.ofNetwork(state));
    }

    /** Returns the number of the specification's value for the network. */
    private int network(int[] spec) {
        if (network.size() == 1) {
            return spec[network.get(0)];
        }
        // Without a variable nothing is ever sent; several are sets of messages.
        return unions.get(spec, numbers -> {
            if (network.isEmpty()) {
                return number(ensemble.start(true));
            }
            Set<Value> all = new LinkedHashSet<>();
            for (int place : network) {
                int part = numbers[place];
                if (!(stepper.value(part) instanceof Value.SetOf set)) {
                    throw new SpecException("several variables that the code lacks, of which one is not a set of messages: "
                            + stepper.shown(part) + ". Name those that no machine has in the provider's history()");
                }
                all.addAll(set.elements());
            }
            return stepper.number(new Value.SetOf(List.copyOf(all)));
        });
    }
}
