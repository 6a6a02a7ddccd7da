package dev.synod.replay.stepping;

import dev.synod.engine.Variable;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.Order;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.engine.value.ValueText;
import dev.synod.replay.analysis.DeclaredSymmetry;
import dev.synod.replay.search.InitialStates;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.replay.specification.ModelFiles;
import dev.synod.replay.specification.SpecLoader;
import dev.synod.replay.stepping.ActionReads.Slot;
import dev.synod.replay.stepping.ActionTree.Branch;
import dev.synod.replay.values.Encoding;
import dev.synod.spec.Builtin;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Position;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Computes steps of a specification from any of its states. Each disjunct is an {@link ActionTree}.
 *
 * <p>A state is an array with one number for each variable, which stands for the variable's value: two states are equal
 * if and only if their arrays are. The numbers mean nothing outside of this stepper. Nobody writes to such an array.
 *
 * <p>Each part of an action is evaluated once for each choice of values of the variables that it speaks of; what an
 * action leaves {@code UNCHANGED} is handed on. May be used by several threads at once.
 */
public final class Stepper {
    private final LoadedSpecification specification;
    private final NumberedStates states;
    private final List<Variable> variables;
    private final List<ActionTree> disjuncts;
    private final EventMatcher events;
    private final Expr constraint;
    private final DeclaredSymmetry symmetry;
    /** Which states are in the model, by the variables that its constraint mentions; null where there is none. */
    private final StateMemo<Boolean> inModel;
    private final List<Predicate> asked;
    private final List<String> warnings;

    public Stepper(LoadedSpecification specification, TraceHeader header) {
        this.specification = specification;
        states = new NumberedStates(specification);
        variables = states.variables;
        constraint = new Expr.Op(Builtin.AND, specification.constraints(), Position.NONE);
        symmetry = new DeclaredSymmetry(specification, header, states.table);
        disjuncts = specification.plans().stream().map(plan -> new ActionTree(states, plan)).toList();
        events = new EventMatcher(states, header, disjuncts);
        inModel = specification.bounds().constraint() == null ? null
                : new StateMemo<>(specification.dependencies().of(constraint).stream().toArray());
        asked = IntStream.range(0, specification.bounds().asked().size()).mapToObj(Predicate::new).toList();
        warnings = Finding.texts(specification.notes());
    }

    /** Returns the warnings of loading the specification. */
    public List<String> warnings() {
        return warnings;
    }

    /** Returns the variables in the order of their declaration, which is also the order of the first numbers of a state. */
    public List<String> variables() {
        return variables.stream().map(v -> v.name()).toList();
    }

    /**
     * Returns the number of a value. States hold such numbers instead of values, and equal values have equal numbers.
     *
     * @throws SpecException if the specification cannot hold such a value
     */
    public int number(dev.synod.trace.Value value) {
        // The decoder is for one thread, and the events use it too.
        synchronized (events) {
            return states.number(specification.values().decode(value));
        }
    }

    /** Returns the value with a given number, as a trace has it. */
    public dev.synod.trace.Value value(int number) {
        return new Encoding(specification.values()).of(states.table.value(number));
    }

    /** Returns the value of each variable of a state, as a trace has it. */
    public Map<String, dev.synod.trace.Value> values(int[] state) {
        Map<String, dev.synod.trace.Value> values = new LinkedHashMap<>();
        for (int i = 0; i < variables.size(); i++) {
            values.put(variables.get(i).name(), value(state[i]));
        }
        return values;
    }

    /** Returns the value with a given number in TLA+ notation. */
    public String shown(int number) {
        return ValueText.brief(states.table.value(number));
    }

    /** Returns the length of a state: a number for each variable, and a count for each action whose steps the model limits. */
    public int width() {
        return states.width();
    }

    /**
     * Returns the model as a module for TLC.
     *
     * @throws SpecException if there is no way to write it
     */
    public ModelFiles model() {
        return states.budget.model(specification.model());
    }

    /** Returns the initial states, also those in which the model's constraint is false. */
    public List<int[]> initial() {
        return specification.initial().stream().map(states::numbers).toList();
    }

    /**
     * Returns the initial states that agree with a trace's header.
     *
     * @throws SpecException if the header gives a value that the specification cannot have
     */
    public List<int[]> initial(TraceHeader header) {
        return new InitialStates(specification, header).states().stream().map(states::numbers).toList();
    }

    /**
     * Returns whether the model's constraint is true in a state. One in which it is false is no state of the model.
     *
     * @throws SpecException if the constraint cannot be evaluated
     */
    public boolean inModel(int[] numbers) {
        return inModel == null || inModel.get(numbers, state ->
                NumberedStates.guarded("the constraint", () -> states.holds(constraint, specification.top(), states.state(state))));
    }

    /**
     * Returns whether one of the predicates that the model's bounds ask for is true in a state.
     *
     * @param predicate its place among them, from 0
     * @throws SpecException if it cannot be evaluated
     */
    public boolean holds(int predicate, int[] state) {
        return asked.get(predicate).holds(state);
    }

    /** A predicate that the model asks for, evaluated once for each choice of values of the variables in its text. */
    private final class Predicate {
        private final String text;
        private final Expr body;
        private final StateMemo<Boolean> known;

        Predicate(int index) {
            text = specification.bounds().asked().get(index);
            body = specification.definition(SpecLoader.ASKED + index).body();
            known = new StateMemo<>(specification.dependencies().of(body).stream().toArray());
        }

        boolean holds(int[] numbers) {
            return known.get(numbers, state -> NumberedStates.guarded(text, () -> {
                if (states.evaluator().value(body, specification.top(), states.state(state),
                        specification.unknown()) instanceof BoolValue value) {
                    return value.value();
                }
                throw new SpecException(text + " is neither true nor false. Name a state predicate");
            }));
        }
    }

    /** Returns the value of each variable of a state in TLA+ notation. */
    public Map<String, String> show(int[] state) {
        Map<String, String> shown = new LinkedHashMap<>();
        for (int i = 0; i < variables.size(); i++) {
            shown.put(variables.get(i).name(), ValueText.brief(states.table.value(state[i])));
        }
        for (int i = 0; i < states.budget.size(); i++) {
            shown.put("times " + states.budget.action(i), Integer.toString(state[variables.size() + i]));
        }
        return shown;
    }

    /**
     * Returns all successors of a state, also those in which the model's constraint is false; a state may occur more than once.
     *
     * @throws SpecException if an action cannot be evaluated, or ranges over a set that cannot be enumerated
     */
    public void successors(int[] state, Consumer<int[]> found) {
        StepsFrom all = allSteps(state);
        for (int i = 0; i < all.size(); i++) {
            found.accept(all.after(i));
        }
    }

    /**
     * Returns all steps from a state at once, so that events can be looked for among them.
     *
     * @throws SpecException as {@link #successors} does
     */
    public StepsFrom allSteps(int[] state) {
        return new StepsFrom(disjuncts, state);
    }

    /** Returns a state to which an action leads that is none of these, and that is not the same; empty if there is none. */
    public Optional<int[]> beside(Set<String> actions, int[] state) {
        for (ActionTree disjunct : disjuncts) {
            if (!actions.contains(disjunct.name()) && !actions.contains(disjunct.plan.disjunct().innermost()) && !disjunct.spent(state)) {
                Optional<int[]> other = Arrays.stream(disjunct.steps(state).next()).map(next -> disjunct.after(state, next))
                        .filter(after -> !Arrays.equals(after, state)).findFirst();
                if (other.isPresent()) {
                    return other;
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the action, with its arguments, that leads from one state to the other; the first if there are several. */
    public Optional<String> step(int[] from, int[] to) {
        return leaf(from, to).map(leaf -> {
            List<String> args = new ArrayList<>();
            leaf.tree().arguments(leaf).forEach((name, value) -> args.add(name + " = " + ValueText.brief(value)));
            return leaf.tree().name() + (args.isEmpty() ? "" : "(" + String.join(", ", args) + ")");
        });
    }

    /**
     * An action that leads from one state to another.
     *
     * @param action    its name
     * @param arguments what its parameters are, by name
     */
    public record Taken(String action, Map<String, dev.synod.trace.Value> arguments) {
        /** Copies the arguments; keeps their order. */
        public Taken {
            arguments = Collections.unmodifiableMap(new LinkedHashMap<>(arguments));
        }

        @Override
        public String toString() {
            return action + (arguments.isEmpty() ? "" : arguments.entrySet().stream()
                    .map(argument -> argument.getKey() + " = " + argument.getValue())
                    .collect(Collectors.joining(", ", "(", ")")));
        }
    }

    /** Returns the action as a trace has it, without arguments that cannot be written because they are infinite. */
    public Optional<Taken> taken(int[] from, int[] to) {
        return leaf(from, to).map(leaf -> {
            Encoding encoding = new Encoding(specification.values());
            Map<String, dev.synod.trace.Value> args = new LinkedHashMap<>();
            leaf.tree().arguments(leaf).forEach((name, value) -> {
                try {
                    args.put(name, encoding.of(value));
                } catch (SpecException e) {
                    // It is infinite.
                }
            });
            return new Taken(leaf.tree().name(), args);
        });
    }

    /** Returns where the action is defined that {@link #taken} names. */
    public Optional<Position> positionOfTaken(int[] from, int[] to) {
        return leaf(from, to).map(leaf -> leaf.tree().position());
    }

    /** Returns the first choice of identifiers with which a disjunct leads from one state to the other. */
    private Optional<Branch> leaf(int[] from, int[] to) {
        StepsFrom all = new StepsFrom(disjuncts, from);
        return IntStream.range(0, all.size()).filter(i -> Arrays.equals(all.after(i), to)).mapToObj(all::leaf).findFirst();
    }

    /**
     * Prepares an event, so that it can be tried from many states.
     *
     * @throws SpecException if the event names what the specification does not know
     */
    public EventSteps event(TraceEvent event) {
        return events.event(event);
    }

    /** Returns the number of permutations of the elements that the model declares interchangeable, without the identity. */
    public int permutations() {
        return symmetry.size();
    }

    /**
     * Returns the image of a state under a permutation.
     *
     * @param permutation from 0
     */
    public int[] image(int[] state, int permutation) {
        int[] image = state.clone();
        for (int i = 0; i < variables.size(); i++) {
            image[i] = symmetry.image(state[i], permutation);
        }
        return image;
    }

    /**
     * Returns the set over which a parameter of an action ranges, if the model's bounds have changed it.
     *
     * @return its elements; empty if the bounds do not concern it
     */
    public Optional<List<dev.synod.trace.Value>> bounded(String action, String parameter) {
        List<Plan> named = specification.named(action);
        for (Plan plan : named == null ? List.<Plan>of() : named) {
            if (!(plan.target(action, parameter) instanceof Plan.Identifier identifier)) {
                continue;
            }
            ActionTree disjunct = disjuncts.get(plan.disjunct().index());
            if (disjunct.plan != plan) {
                // A part of a disjunct: its number is one of another list.
                continue;
            }
            for (Slot slot : disjunct.reads.slots) {
                if (slot.exists().tuple() || slot.ids()[0] != identifier.id()
                        || specification.dependencies().operators(slot.exists().bound()).stream()
                                .noneMatch(specification.bounds().sets()::containsKey)) {
                    continue;
                }
                if (slot.varying()) {
                    throw new SpecException("the bounds concern " + parameter + " of " + action
                            + ", whose set changes with the state. Bound another definition");
                }
                Value set = states.evaluator().value(slot.exists().bound(), specification.top(), states.state(initial().get(0)),
                        specification.unknown());
                return Optional.of(elements(set, action + "'s " + parameter));
            }
        }
        return Optional.empty();
    }

    private List<dev.synod.trace.Value> elements(Value set, String what) {
        if (!(set instanceof SetValue enumerable) || !enumerable.isEnumerable()) {
            throw new SpecException("a bound of " + what + " that is not a finite set: " + ValueText.brief(set)
                    + ". Bound it by a finite set, such as 0..1");
        }
        Encoding encoding = new Encoding(specification.values());
        return Order.sorted(enumerable).stream().map(encoding::of).toList();
    }
}
