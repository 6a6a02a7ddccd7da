package dev.synod.junit.model;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.model.ActionInstance;
import dev.synod.engine.model.Binding;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.Hole;
import dev.synod.engine.value.Order;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.junit.model.Transitions.Action;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.NextRelation;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the calls that are disabled in a state. Their arguments come from the quantifiers of the next-state relation. A quantifier over a
 * set that changes is a guard too, so it also takes the elements that its set has near the initial states or had earlier in the run.
 */
@NullMarked
final class Guards {
    private static final int NEAR_STATES = 200;
    private static final int MOST_INSTANCES = 10_000;
    private static final int MOST_CACHED = 10_000;

    /** A value of the quantifier at a depth of a disjunct's path. */
    record Element(int disjunct, int depth, Value value) {}

    private record Question(State state, Set<Element> earlier) {}

    private final Evaluator evaluator;
    private final Transitions transitions;
    private final List<Action> actions;
    private final Set<String> declared = new HashSet<>();
    private final Map<Question, Search> cache = new HashMap<>();
    private @Nullable Set<Element> near;

    Guards(Evaluator evaluator, Transitions transitions, List<Action> actions, DriverType driver) {
        this.evaluator = evaluator;
        this.transitions = transitions;
        this.actions = actions.stream().filter(action -> !action.hidden()).toList();
        this.actions.stream().map(action -> action.path().name()).filter(name -> driver.refusal(name).isDeclared()).forEach(declared::add);
    }

    /**
     * Returns the calls that the driver must refuse in all of some states.
     *
     * @param earlier the elements that the run has met; those of these states are added
     */
    List<Call> refusable(Collection<State> states, Set<Element> earlier) {
        if (declared.isEmpty() || states.isEmpty()) {
            return List.of();
        }
        List<Search> all = states.stream().map(state -> search(state, earlier)).toList();
        all.stream().flatMap(search -> search.met.stream()).filter(element -> !near().contains(element)).forEach(earlier::add);
        return all.get(0).disabled.stream().filter(call -> all.stream().allMatch(search -> search.disabled.contains(call))).toList();
    }

    /** Returns whether the driver must refuse a call in a state. */
    boolean mustRefuse(State state, Call call) {
        return declared.contains(call.action()) && search(state, Set.of()).disabled.contains(call);
    }

    /** Returns the calls that can be made in a state: the enabled ones, and then those that must be refused. */
    List<Call> callable(State state, boolean inModel) {
        return Stream.concat(transitions.enabled(List.of(state), inModel).stream(), refusable(List.of(state), new HashSet<>()).stream())
                .toList();
    }

    /** Returns whether some call of an action is disabled in one of some states. */
    boolean isGuarded(String action, Collection<State> states) {
        Set<Element> first = null;
        for (State state : states) {
            try {
                Search search = new Search(state, Set.of(action), Set.of());
                first = first == null ? search.met : first;
                if (!search.disabled.isEmpty() || !first.equals(search.met) && takesArguments(action)
                        || transitions.from(state).calls().keySet().stream().noneMatch(call -> call.action().equals(action))) {
                    return true;
                }
            } catch (EvalException e) {
                // No call was made in this state, or the test would have reported the error.
            }
        }
        return false;
    }

    /** Returns whether an action says what its method returns when it accepts a call. */
    boolean hasResult(String name) {
        return actions.stream().anyMatch(action -> action.path().name().equals(name) && action.result() != null);
    }

    private boolean takesArguments(String name) {
        return actions.stream().anyMatch(action -> action.path().name().equals(name) && !action.arguments().isEmpty());
    }

    private Search search(State state, Set<Element> earlier) {
        if (cache.size() == MOST_CACHED) {
            cache.clear();
        }
        return cache.computeIfAbsent(new Question(state, Set.copyOf(earlier)), key -> {
            Set<Element> others = new LinkedHashSet<>(near());
            others.addAll(earlier);
            return new Search(state, declared, others);
        });
    }

    private Set<Element> near() {
        if (near == null) {
            near = new LinkedHashSet<>();
            Set<State> reached = new LinkedHashSet<>();
            transitions.enabled(List.of(), true).forEach(start -> reached.addAll(transitions.after(List.of(), start)));
            Deque<State> left = new ArrayDeque<>(reached);
            for (int i = 0; i < NEAR_STATES && !left.isEmpty(); i++) {
                State state = left.remove();
                near.addAll(new Search(state, declared, Set.of()).met);
                // The examples of a generated identifier may be values that the driver cannot convert.
                transitions.enabled(List.of(state), true).stream().filter(call -> !isSampled(state, call.action()))
                        .flatMap(call -> transitions.after(List.of(state), call).stream()).filter(reached::add).forEach(left::add);
            }
        }
        return near;
    }

    private boolean isSampled(State state, String name) {
        return transitions.from(state).sampled().stream().anyMatch(action -> action.path().name().equals(name));
    }

    /** Enumerates the instances of some actions in a state without regard to their guards. */
    private final class Search {
        private final Set<Call> disabled = new LinkedHashSet<>();
        /** The elements of the sets that depend on the state. */
        private final Set<Element> met = new LinkedHashSet<>();
        /** The calls that some result from an infinite set may enable. */
        private final Set<Call> undecided = new HashSet<>();
        private final State unknown = evaluator.engine().unknown();
        private final State state;
        private final Set<Element> others;
        private int instances;

        Search(State state, Set<String> names, Set<Element> others) {
            this.state = state;
            this.others = others;
            for (int disjunct = 0; disjunct < actions.size(); disjunct++) {
                if (names.contains(actions.get(disjunct).path().name())) {
                    instances = 0;
                    descend(disjunct, 0, List.of());
                }
            }
            disabled.removeAll(undecided);
            disabled.removeAll(transitions.from(state).calls().keySet());
        }

        private void descend(int disjunct, int depth, List<Value> chosen) {
            Action action = actions.get(disjunct);
            List<NextRelation.Node> path = action.path().plan().disjunct().path();
            if (depth == path.size()) {
                instances++;
                add(action, chosen);
            } else if (path.get(depth) instanceof NextRelation.Exists exists) {
                for (Value value : values(disjunct, depth, exists, chosen)) {
                    if (instances < MOST_INSTANCES) {
                        descend(disjunct, depth + 1, Stream.concat(chosen.stream(), Stream.of(value)).toList());
                    }
                }
            } else {
                descend(disjunct, depth + 1, chosen);
            }
        }

        /** Returns the values to try for a quantifier. A hole stands for all of them if there are none, or too many. */
        private Collection<Value> values(int disjunct, int depth, NextRelation.Exists exists, List<Value> chosen) {
            Set<Value> values = new LinkedHashSet<>();
            try {
                SetValue set = SetValue.cast(evaluator.value(exists.bound(),
                        Binding.context(actions.get(disjunct).path().plan(), depth, chosen::get), state, unknown));
                if (set.bound() > MOST_INSTANCES) {
                    return List.of(new Hole());
                }
                values.addAll(Order.sorted(set));
            } catch (EvalException e) {
                // The set is defined only where a guard holds.
            }
            if (!exists.bound().level().atMost(Level.CONSTANT)) {
                values.forEach(value -> met.add(new Element(disjunct, depth, value)));
                others.stream().filter(other -> other.disjunct() == disjunct && other.depth() == depth).map(Element::value)
                        .forEach(values::add);
            }
            return values.isEmpty() ? List.of(new Hole()) : values;
        }

        private void add(Action action, List<Value> chosen) {
            try {
                ActionInstance instance = Binding.instance(action.path().plan(), chosen::get);
                Call call = new Call(action.path().name(), action.arguments().stream()
                        .map(argument -> evaluator.value(argument, instance.context(), state, unknown)).toList());
                if (call.arguments().stream().noneMatch(Hole.class::isInstance)) {
                    (isSampled(state, call.action()) && mayBeEnabled(instance) ? undecided : disabled).add(call);
                }
            } catch (EvalException e) {
                // An argument has a value only if the step is taken, so there is no call to make.
            }
        }

        private boolean mayBeEnabled(ActionInstance instance) {
            try {
                return instance.successors(evaluator, state, unknown, next -> true);
            } catch (EvalException e) {
                return true;
            }
        }
    }
}
