package dev.synod.engine.model;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.compile.CompiledAction;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.NextRelation;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.Step;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Answers the questions about a {@link Model} for one thread. Its methods throw {@link EvalException} and {@link LimitException}. States
 * that it passes to a sink may be partial, and may come more than once.
 */
@NullMarked
public final class ModelEvaluator {
    private final Model model;
    private final Engine engine;
    private final Evaluator evaluator;

    /** Creates an evaluator without a time limit. */
    public ModelEvaluator(Model model) {
        this(model, new Evaluator(model.engine()));
    }

    /** Creates an evaluator that shares the time limit and the observations of another one. */
    public ModelEvaluator(Model model, Evaluator evaluator) {
        this.model = model;
        this.engine = model.engine();
        this.evaluator = evaluator;
    }

    /** Returns the evaluator of expressions in any context. */
    public Evaluator evaluator() {
        return evaluator;
    }

    /** Returns where the first ASSUME stands that the constants do not satisfy. */
    public Optional<Position> falseAssumption() {
        return engine.spec().statements().stream()
                .filter(statement -> statement.claim() instanceof Step.Assume assumed && !evaluator.grants(assumed.statement()))
                .map(Step::position).findFirst();
    }

    /** Enumerates the initial states that agree with a partial state, and returns whether the sink stopped it. */
    public boolean initialStates(State given, Evaluator.Sink sink) {
        return !model.behaviour().initial().isEmpty() && evaluator.initialStates(model.behaviour().initial(), given, sink);
    }

    /** Enumerates all successors of a state, and returns whether the sink stopped it. This is faster than asking for the transitions. */
    public boolean successors(State from, Evaluator.Sink sink) {
        return successors(model.behaviour().next(), from, sink);
    }

    /** Does the same for some conjuncts of an action. */
    public boolean successors(List<Item> conjuncts, State from, Evaluator.Sink sink) {
        return evaluator.nextStates(conjuncts, from, engine.unknown(), sink);
    }

    /** Returns all steps from a state, in the order of the text. */
    public List<Transition> transitions(State from) {
        return transitions(model.actions().plans(), null, Map.of(), from);
    }

    /** Returns the steps of one disjunct. */
    public List<Transition> transitions(State from, Plan plan) {
        return transitions(List.of(plan), null, Map.of(), from);
    }

    /** Returns the steps of an action, which may be nested in others, with some of its arguments given. */
    public List<Transition> transitions(State from, String action, Map<String, Value> arguments) {
        return transitions(plans(action, arguments), action, arguments, from);
    }

    private List<Transition> transitions(List<Plan> plans, @Nullable String action, Map<String, Value> arguments, State from) {
        List<Transition> found = new ArrayList<>();
        plans.forEach(plan -> transitions(from, plan, action, arguments, engine.unknown(), found::add));
        return found;
    }

    /** Receives steps. */
    public interface Steps {
        /** Receives one step. */
        void step(Transition transition);

        /** Returns whether no more steps are wanted. It is asked before each value of an identifier, and after each step. */
        default boolean isSatisfied() {
            return false;
        }

        /** Returns values to try for an identifier that ranges over an infinite set. */
        default List<Value> samples() {
            return List.of();
        }

        /** Called when not all values of an identifier were tried. */
        default void open(NextRelation.Exists exists, String why) {
            throw Binding.notAllTried(exists, why);
        }
    }

    /** Enumerates the steps of one disjunct that have some arguments and lead to a state which agrees with a partial one. */
    public void transitions(State from, Plan plan, @Nullable String action, Map<String, Value> arguments, State given, Steps steps) {
        Binding binding = Binding.of(evaluator, plan, action, arguments, steps::samples);
        if (binding == null) {
            return;
        }
        binding.walk(from, given, new Binding.Visitor() {
            @Override
            public void body(ActionInstance instance) {
                instance.successors(evaluator, from, given, to -> {
                    model.requireComplete(to);
                    steps.step(new Transition(instance, to));
                    return steps.isSatisfied();
                });
            }

            @Override
            public boolean mayTry() {
                return !steps.isSatisfied();
            }

            @Override
            public void open(NextRelation.Exists exists, String why) {
                steps.open(exists, why);
            }

            @Override
            public boolean skipsDisabled() {
                return true;
            }

            @Override
            public @Nullable Iterable<Value> inOrder(SetValue set) {
                return Obstacles.inOrder(set);
            }
        });
    }

    /**
     * Enumerates the successors by a {@link BoundAction} without allocating states, as {@link CompiledAction#enumerate} does.
     *
     * @param next the next state as far as it is known, which holds each successor while the callback runs
     */
    public boolean successors(CompiledAction action, Value[] arguments, State from, Value[] next, BooleanSupplier found) {
        return evaluator.enumerate(action, arguments, from, next, found);
    }

    /** Says why an action has no step from a state to one that agrees with a partial state; empty if it has one. */
    public Optional<Obstacle> whyDisabled(State from, String action, Map<String, Value> arguments, State given) {
        Obstacles obstacles = new Obstacles(evaluator, Diagnosis.Wording.PLAIN);
        List<Obstacle> found = new ArrayList<>();
        for (Plan plan : plans(action, arguments)) {
            Obstacle obstacle = obstacles.of(plan, action, arguments, from, given, instance -> null);
            if (obstacle == null) {
                return Optional.empty();
            }
            found.add(obstacle);
        }
        return found.stream().max(Comparator.comparingInt(Obstacle::passed));
    }

    /** Returns the disjuncts of an action in which some arguments are bound, or throws an {@link EvalException} if there are none. */
    public List<Plan> plans(String action, Map<String, Value> arguments) {
        List<Plan> named = model.actions().named(action);
        if (named == null) {
            throw new EvalException("there is no action " + action + ". The actions are " + String.join(", ", model.actions().names()));
        }
        boolean bound = named.stream().allMatch(plan -> plan.arguments(action).containsAll(arguments.keySet()));
        List<Plan> plans = bound ? named : model.actions().binding(action, Set.copyOf(arguments.keySet()));
        if (plans.isEmpty()) {
            throw new EvalException(action + " does not have the arguments " + String.join(", ", arguments.keySet()) + ". It has "
                    + named.get(0).arguments(action));
        }
        return plans;
    }

    /** Returns the value of an expression in a state. */
    public Value value(Expr expr, State state) {
        return value(expr, state, engine.unknown());
    }

    /** Returns the value of an expression over a step. */
    public Value value(Expr expr, State from, State to) {
        return evaluator.value(expr, engine.top(), from, to);
    }

    /** Returns whether all of some formulas, such as the model's constraints, hold in a state or over a step. */
    public boolean allHold(List<Expr> formulas, State from, State to) {
        for (Expr formula : formulas) {
            if (!evaluator.holds(formula, engine.top(), from, to)) {
                return false;
            }
        }
        return true;
    }
}
