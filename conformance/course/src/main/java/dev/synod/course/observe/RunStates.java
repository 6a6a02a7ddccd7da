package dev.synod.course.observe;

import dev.synod.engine.State;
import dev.synod.engine.Variable;
import dev.synod.engine.value.ArraySet;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.explore.search.Move;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.Machine;
import dev.synod.runtime.Ways;
import dev.synod.runtime.values.RecordShape;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Turns runs of the code into states of the specification, as far as some claims read them. Only the processes' own variables come from
 * the code; the network, the history variables and the steps are recorded here.
 */
@NullMarked
public final class RunStates {

    private final ObservedSpec spec;
    private final Ensemble<?, ?> instance;
    private final List<Value> nodes;
    private final Traffic traffic;
    private final StepLog log;
    private final Map<Role, List<Variable>> variables = new EnumMap<>(Role.class);
    private final List<HistoryVariable> history = new ArrayList<>();
    private final IdentityHashMap<Move<?>, Map<Variable, Value>> changes = new IdentityHashMap<>();

    /** The last run, which shares its beginning with most of the next ones. */
    private final List<Move<?>> moves = new ArrayList<>();
    private final List<State> states = new ArrayList<>();
    private final List<Traffic.Snapshot> networks = new ArrayList<>();

    private enum Role { PROCESS, MEMORY, TRAITORS, HISTORY, STEPS, NETWORK, UNOBSERVED }

    /** Prepares the states of an instance. */
    public RunStates(ObservedSpec spec, Ensemble<?, ?> instance, List<Claim> claims) {
        this.spec = spec;
        this.instance = instance;
        nodes = instance.nodes().stream().map(spec::value).toList();
        traffic = new Traffic(spec, instance);
        log = new StepLog(spec, instance.nodes(), claims.stream().flatMap(claim -> claim.words().stream()).collect(Collectors.toSet()));
        Set<Variable> read = claims.stream().flatMap(claim -> claim.read().stream()).collect(Collectors.toCollection(HashSet::new));
        if (read.stream().anyMatch(variable -> role(variable) == Role.HISTORY)) {
            spec.engine().variables().stream().filter(variable -> role(variable) == Role.HISTORY)
                    .forEach(variable -> history.add(new HistoryVariable(spec, variable)));
            history.forEach(variable -> read.addAll(variable.read()));
        }
        variables.putAll(spec.engine().variables().stream().filter(read::contains).collect(Collectors.groupingBy(this::role)));
        networks.add(traffic.initial());
        states.add(initial());
    }

    private Role role(Variable variable) {
        String name = variable.name();
        AlgorithmProvider<?, ?> algorithm = instance.algorithm();
        Record memory = instance.memory();
        if (instance.components().containsKey(name)) {
            return Role.PROCESS;
        } else if (memory != null && RecordShape.of(memory.getClass()).names().contains(name)) {
            return Role.MEMORY;
        } else if (algorithm.traitorsVariable().equals(Optional.of(name))) {
            return Role.TRAITORS;
        } else if (algorithm.history().contains(name)) {
            return Role.HISTORY;
        } else if (name.equals(StepLog.VARIABLE)) {
            return Role.STEPS;
        }
        return memory != null || algorithm.knownVariable().equals(Optional.of(name)) ? Role.UNOBSERVED : Role.NETWORK;
    }

    private List<Variable> all(Role role) {
        return variables.getOrDefault(role, List.of());
    }

    /** Returns a variable that a claim reads and that has no value here. */
    public Optional<String> unobserved(Claim claim) {
        boolean ambiguous = spec.engine().variables().stream().filter(variable -> role(variable) == Role.NETWORK).count() > 1;
        return claim.read().stream()
                .filter(variable -> states.get(0).find(variable) == null || (ambiguous && role(variable) == Role.NETWORK))
                .map(Variable::name).findFirst();
    }

    /** Returns whether the states depend on the messages of the steps. */
    public boolean readsMessages() {
        return !all(Role.NETWORK).isEmpty() || !all(Role.STEPS).isEmpty();
    }

    /** Returns the states of the run that was followed last, from the initial one. */
    public List<State> states() {
        return states;
    }

    /** Computes the states of a run, and returns how many of its first steps it has in common with the last one. */
    @SuppressWarnings("ReferenceEquality") // A search computes each step once.
    public int follow(List<? extends Move<?>> run) {
        int common = 0;
        while (common < moves.size() && common < run.size() && moves.get(common) == run.get(common)) {
            common++;
        }
        if (common < moves.size()) {
            moves.subList(common, moves.size()).clear();
            states.subList(common + 1, states.size()).clear();
            networks.subList(common + 1, networks.size()).clear();
        }
        for (int i = common; i < run.size(); i++) {
            Move<?> move = run.get(i);
            moves.add(move);
            networks.add(all(Role.NETWORK).isEmpty() ? networks.get(i) : traffic.after(networks.get(i), move));
            states.add(after(states.get(i), move));
        }
        return common;
    }

    /** Returns a state in which the processes have other states, given in the order of the nodes. */
    public State with(State state, List<? extends Record> processes) {
        Value[] values = state.toArray();
        for (Variable variable : all(Role.PROCESS)) {
            Map<Value, Value> entries = new HashMap<>();
            instance.components().getOrDefault(variable.name(), List.of())
                    .forEach(node -> entries.put(nodes.get(node), spec.value(component(processes.get(node), variable))));
            values[variable.index()] = FunctionValue.of(entries);
        }
        return new State(values);
    }

    private State initial() {
        Value[] values = with(spec.engine().unknown(), instance.machines().stream().<Record>map(Machine::initial).toList()).toArray();
        all(Role.MEMORY).forEach(variable -> values[variable.index()] = spec.value(component(instance.memory(), variable)));
        all(Role.TRAITORS).forEach(variable -> values[variable.index()] = ArraySet.EMPTY);
        all(Role.STEPS).forEach(variable -> values[variable.index()] = TupleValue.EMPTY);
        all(Role.NETWORK).forEach(variable -> values[variable.index()] = networks.get(0).value());
        history.forEach(one -> values[one.variable().index()] = one.initial(new State(values.clone())));
        return new State(values);
    }

    private State after(State from, Move<?> move) {
        Value[] values = from.toArray();
        Value node = nodes.get(move.node());
        changes.computeIfAbsent(move, this::changed)
                .forEach((variable, value) -> values[variable.index()] = FunctionValue.cast(from.get(variable)).with(node, value));
        for (Variable variable : all(Role.MEMORY)) {
            move.transition().step().sends().forEach(write -> values[variable.index()] = spec.value(component(write.message(), variable)));
        }
        for (Variable variable : move.kind() == Ways.Kind.TREASON ? all(Role.TRAITORS) : List.<Variable>of()) {
            values[variable.index()] = SetValue.cast(from.get(variable)).explicit().with(node);
        }
        all(Role.STEPS).forEach(variable -> values[variable.index()] = log.after(TupleValue.sequence(from.get(variable)), moves));
        all(Role.NETWORK).forEach(variable -> values[variable.index()] = networks.get(moves.size()).value());
        history.forEach(one -> values[one.variable().index()] = one.after(move, from, new State(values.clone())));
        return new State(values);
    }

    private Map<Variable, Value> changed(Move<?> move) {
        Map<Variable, Value> changed = new HashMap<>();
        for (Variable variable : all(Role.PROCESS)) {
            Object after = component(move.transition().step().next(), variable);
            if (!Objects.equals(component(move.before(), variable), after)) {
                changed.put(variable, spec.value(after));
            }
        }
        return Map.copyOf(changed);
    }

    private static @Nullable Object component(Record state, Variable variable) {
        RecordShape shape = RecordShape.of(state.getClass());
        int position = shape.names().indexOf(variable.name());
        return position < 0 ? null : shape.value(state, position);
    }
}
