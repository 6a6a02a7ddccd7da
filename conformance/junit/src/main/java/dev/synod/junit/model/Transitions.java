package dev.synod.junit.model;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.TemporalFormula;
import dev.synod.engine.compile.Context;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.search.Model;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.Order;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.junit.model.ActionPath.Layer;
import dev.synod.junit.model.ActionPath.Role;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Level;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The transitions of a model, labelled with the calls of a driver. They are computed on demand and cached. */
@NullMarked
final class Transitions {
    private static final int MAX_STATES = 100_000;

    /**
     * A disjunct with the expressions that label its steps.
     *
     * @param result what the method must return; null if it returns nothing
     */
    record Action(ActionPath path, boolean hidden, List<Expr> arguments, @Nullable Expr result) {
    }

    /**
     * One outcome of a call.
     *
     * @param inModel whether it satisfies the model's constraints, which limit the calls but not the outcomes
     */
    record Outcome(@Nullable Value result, State state, boolean inModel) {
    }

    /** The steps from one state. */
    record Steps(Map<Call, Set<Outcome>> calls, Set<State> hidden) {
    }

    private final Model model;
    private final Engine engine;
    private final Evaluator evaluator;
    private final List<Action> actions;
    private final Map<Call, Set<Outcome>> starts = new LinkedHashMap<>();
    private final Map<State, Steps> cache = new HashMap<>();

    /** Takes the arguments of the driver's constructor, which label the initial states. */
    Transitions(Model model, List<Action> actions, List<Expr> initialArguments) {
        this.model = model;
        this.engine = model.engine();
        this.evaluator = new Evaluator(engine);
        this.actions = actions;
        Set<State> initial = new LinkedHashSet<>();
        evaluator.initialStates(model.initial(), engine.unknown(), state -> {
            add(initial, complete(state, "the initial predicate"), "initial states");
            return false;
        });
        for (State state : initial) {
            Call call = new Call(Call.INIT, initialArguments.stream().map(argument -> value(argument, state)).toList());
            starts.computeIfAbsent(call, key -> new LinkedHashSet<>())
                    .add(new Outcome(null, state, allHold(model.constraints(), state, engine.unknown())));
        }
    }

    /** Returns the outcomes of a call in some states. No states stand for a run that has not started. */
    List<Outcome> outcomes(Collection<State> states, Call call) {
        return calls(states).flatMap(calls -> calls.getOrDefault(call, Set.of()).stream()).toList();
    }

    /** Returns the calls that are enabled in all of some states, and, if asked, can stay within the constraints. */
    List<Call> enabled(Collection<State> states, boolean inModel) {
        List<Map<Call, Set<Outcome>>> all = calls(states).toList();
        return all.get(0).keySet().stream().filter(call -> all.stream().allMatch(calls -> calls.containsKey(call))
                && (!inModel || outcomes(states, call).stream().anyMatch(Outcome::inModel))).toList();
    }

    private Stream<Map<Call, Set<Outcome>>> calls(Collection<State> states) {
        return states.isEmpty() ? Stream.of(starts) : states.stream().map(state -> from(state).calls());
    }

    /** Returns some states with all that hidden actions reach from them. */
    Set<State> withHiddenSteps(Collection<State> states) {
        Set<State> reached = new LinkedHashSet<>(states);
        Deque<State> left = new ArrayDeque<>(actions.stream().anyMatch(Action::hidden) ? reached : List.of());
        while (!left.isEmpty()) {
            from(left.remove()).hidden().stream().filter(next -> add(reached, next, "states that hidden actions reach")).forEach(left::add);
        }
        return reached;
    }

    private static boolean add(Set<State> states, State state, String what) {
        if (states.size() >= MAX_STATES) {
            throw new LimitException("there are more than " + MAX_STATES + " " + what);
        }
        return states.add(state);
    }

    Value value(Expr expr, State state) {
        return evaluator.value(expr, engine.top(), state, engine.unknown());
    }

    /** Returns the invariant that a state violates, or a deadlock if the model checks for that; null if there is neither. */
    @Nullable String violation(State state) {
        for (Model.Check check : model.checks()) {
            if (check.part().when() == TemporalFormula.When.ALWAYS && !check.part().holds(evaluator, state, state, engine.unknown())) {
                return "a violation of " + check.name();
            }
        }
        return model.deadlock() && from(state).calls().isEmpty()
                && !evaluator.nextStates(model.next(), state, engine.unknown(), next -> true) ? "a deadlock" : null;
    }

    Steps from(State state) {
        Steps steps = cache.get(state);
        if (steps == null) {
            steps = new Steps(new LinkedHashMap<>(), new LinkedHashSet<>());
            for (Action action : actions) {
                new Expansion(action, state, steps).enter(0, model.next().get(0).context(), List.of(), List.of());
            }
            if (cache.size() == MAX_STATES) {
                cache.clear();
            }
            cache.put(state, steps);
        }
        return steps;
    }

    private State complete(State state, String by) {
        if (!state.isComplete()) {
            throw new EvalException(by + " gives no value to " + engine.variables().stream().filter(v -> state.find(v) == null).toList());
        }
        return state;
    }

    private boolean allHold(List<Expr> formulas, State from, State to) {
        return formulas.stream().allMatch(formula -> evaluator.holds(formula, engine.top(), from, to));
    }

    /** Enumerates the steps of one disjunct from one state. */
    private final class Expansion {
        private final Action action;
        private final State from;
        private final Steps steps;

        Expansion(Action action, State from, Steps steps) {
            this.action = action;
            this.from = from;
            this.steps = steps;
        }

        void enter(int index, Context context, List<Item> earlier, List<Item> later) {
            if (index == action.path().layers().size()) {
                List<Item> conjuncts = joined(earlier, joined(List.of(new Item(action.path().body(), context)), later));
                evaluator.nextStates(conjuncts, from, engine.unknown(), to -> record(context, complete(to, action.path().name())));
                return;
            }
            Layer layer = action.path().layers().get(index);
            List<Item> item = List.of(new Item(layer.expr(), context));
            if (layer.role() == Role.LATER_CONJUNCT) {
                enter(index + 1, context, earlier, joined(item, later));
            } else if (layer.role() == Role.EARLIER_CONJUNCT) {
                // A guard is tested at once, because the sets of the quantifiers after it may be undefined without it.
                if (!TemporalFormula.level(layer.expr(), context).atMost(Level.STATE)) {
                    enter(index + 1, context, joined(earlier, item), later);
                } else if (evaluator.holds(layer.expr(), context, from, engine.unknown())) {
                    enter(index + 1, context, earlier, later);
                }
            } else if (layer.expr() instanceof Expr.Bind bind) {
                bindings(bind, context).forEach(inner -> enter(index + 1, inner, earlier, later));
            } else {
                enter(index + 1, layer.expr() instanceof Expr.Let let ? context.enter(let) : context.enter((Expr.Call) layer.expr()),
                        earlier, later);
            }
        }

        private List<Context> bindings(Expr.Bind bind, Context outer) {
            List<Context> contexts = List.of(outer);
            for (Expr.Range range : bind.ranges()) {
                Expr set = Objects.requireNonNull(range.set());
                List<Value> elements;
                try {
                    elements = Order.sorted(SetValue.cast(evaluator.value(set, outer, from, engine.unknown())));
                } catch (EvalException e) {
                    throw e.at(set.position());
                }
                List<Context> bound = new ArrayList<>();
                for (Context context : contexts) {
                    elements.forEach(element -> bound.add(bind(context, range, element)));
                }
                contexts = bound;
            }
            return contexts;
        }

        private Context bind(Context outer, Expr.Range range, Value element) {
            if (range.tuple() && TupleValue.sequence(element).size() != range.symbols().size()) {
                throw new EvalException(element + " is not a tuple of " + range.symbols().size());
            }
            Context context = outer;
            for (int i = 0; i < range.symbols().size(); i++) {
                context = context.bind(range.symbols().get(i), range.tuple() ? TupleValue.sequence(element).item(i) : element);
            }
            return context;
        }

        private boolean record(Context context, State to) {
            if (action.hidden()) {
                steps.hidden().add(to);
                return false;
            }
            Call call = new Call(action.path().name(),
                    action.arguments().stream().map(argument -> evaluator.value(argument, context, from, to)).toList());
            Expr result = action.result();
            steps.calls().computeIfAbsent(call, key -> new LinkedHashSet<>()).add(new Outcome(
                    result == null ? null : evaluator.value(result, context, from, to), to,
                    allHold(model.constraints(), to, engine.unknown()) && allHold(model.actionConstraints(), from, to)));
            return false;
        }
    }

    private static List<Item> joined(List<Item> first, List<Item> second) {
        return first.isEmpty() ? second : second.isEmpty() ? first : Stream.concat(first.stream(), second.stream()).toList();
    }
}
