package dev.synod.replay.linearize;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.model.ActionInstance;
import dev.synod.engine.model.Binding;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.Hole;
import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.Value;
import dev.synod.replay.engine.specification.LoadedSpecification;
import dev.synod.replay.history.Sequential;
import dev.synod.spec.Builtin;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.NextRelation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The calls of a history as steps of a model. Hidden actions may happen before each call. */
@NullMarked
final class ActionCalls implements Sequential<State> {
    static final int MOST_HIDDEN = 100_000;
    private static final int LARGEST_ENUMERATED = 64;

    private final LoadedSpecification specification;
    private final Evaluator evaluator;
    private final List<State> initial;
    private final List<ActionCall> calls;
    private final List<List<Value>> values;
    private final List<Plan> hidden;
    /** States that violate one of these are left out. */
    private final List<Expr> invariants;
    /** The most states that hidden steps are followed to, before one call. */
    private final int reach;
    private final Consumer<String> missed;
    private final int[] kinds;
    /** Recent answers. Pending calls make a search ask the same questions at every event. */
    private final @Nullable Answer[] answers;

    private record Answer(State from, int kind, List<State> to) {}

    /** The last parameter is told why some steps may have been missed, so that a refutation does not count. */
    ActionCalls(LoadedSpecification specification, List<State> initial, List<ActionCall> calls, List<Plan> hidden, int reach,
            List<Expr> invariants, Consumer<String> missed) {
        this.reach = reach;
        this.missed = missed;
        this.specification = specification;
        this.calls = calls;
        this.hidden = hidden;
        this.invariants = invariants;
        this.initial = initial.stream().filter(this::isSafe).toList();
        evaluator = specification.evaluator();
        values = calls.stream().map(call -> List.copyOf(call.arguments().values())).toList();
        kinds = kinds(calls.size());
        answers = new Answer[hidden.isEmpty() ? Math.min(16_381, 16 * calls.size() + 1) : 1];
    }

    @Override
    public ActionCall kind(int call) {
        return calls.get(call);
    }

    @Override
    public List<State> initial() {
        return initial;
    }

    @Override
    public List<Value> values(int call) {
        return values.get(call);
    }

    @Override
    public List<State> after(State state, int number) {
        LimitException.checkInterrupt();
        int slot = Math.floorMod(state.hashCode() + kinds[number], answers.length);
        Answer answer = answers[slot];
        if (answer == null || answer.kind() != kinds[number] || !answer.from().equals(state)) {
            answer = new Answer(state, kinds[number], successors(state, calls.get(number)));
            answers[slot] = answer;
        }
        return answer.to();
    }

    private List<State> successors(State state, ActionCall call) {
        List<State> found = new ArrayList<>(call.optional() ? List.of(state) : List.of());
        for (State from : withHiddenSteps(state)) {
            call.plans().forEach(plan -> steps(plan, call.action(), call.arguments(), from, found));
        }
        return found;
    }

    /** Evaluates the action as a formula about both states, which {@link #after} never does. */
    @Override
    public boolean allows(State from, int number, State to) {
        ActionCall call = calls.get(number);
        if (call.optional() || !hidden.isEmpty() || !call.arguments().keySet().containsAll(call.parameters())) {
            return after(from, number).contains(to);
        }
        return isSafe(to) && specification.steps().whyDisabled(from, call.action(), call.arguments(), to).isEmpty();
    }

    @Override
    public Optional<Sequential<State>> tracking(Set<Object> tracked) {
        return hidden.isEmpty() && ForgetfulCalls.canAbstract(calls)
                ? Optional.of(new ForgetfulCalls(evaluator, initial, calls, tracked)) : Optional.empty();
    }

    private List<State> withHiddenSteps(State state) {
        if (hidden.isEmpty()) {
            return List.of(state);
        }
        List<State> reached = new ArrayList<>(List.of(state));
        Set<State> seen = new HashSet<>(reached);
        for (int i = 0; i < reached.size(); i++) {
            if (reached.size() > MOST_HIDDEN) {
                throw new LimitException("hidden actions reach more than " + MOST_HIDDEN + " states");
            } else if (reached.size() > reach) {
                missed.accept("not all hidden steps were tried");
                break;
            }
            List<State> next = new ArrayList<>();
            for (Plan plan : hidden) {
                steps(plan, null, Map.of(), reached.get(i), next);
            }
            next.stream().filter(seen::add).forEach(reached::add);
        }
        return reached;
    }

    private boolean isSafe(State state) {
        return specification.steps().allHold(invariants, state, specification.unknown());
    }

    private void steps(Plan plan, @Nullable String action, Map<String, Value> arguments, State from, List<State> found) {
        Binding binding = Binding.of(evaluator, plan, action, arguments, List::of);
        if (binding == null) {
            return;
        }
        binding.walk(from, specification.unknown(), new Binding.Visitor() {
            @Override
            public void body(ActionInstance instance) {
                instance.successors(evaluator, from, specification.unknown(), to -> {
                    if (!to.isComplete()) {
                        throw new EvalException(plan.disjunct().name() + " gives no value to " + specification.unassigned(to));
                    } else if (isSafe(to)) {
                        found.add(to);
                    }
                    return false;
                });
            }

            @Override
            public @Nullable List<Value> choices(NextRelation.Exists exists, SetValue set) {
                Set<Value> results = set.bound() <= LARGEST_ENUMERATED || exists.tuple() ? null
                        : new Results(plan, action, exists, from).of(binding);
                return results == null ? null : results.stream().filter(set::contains).toList();
            }

            @Override
            public void open(NextRelation.Exists exists, String why) {
                missed.accept("not all values of " + exists.names() + " in " + plan.disjunct().name() + " can be tried: " + why);
            }
        });
    }

    /** Reads the unknown result of a pending call off equations such as {@code x = Head(items)}. */
    private final class Results implements Binding.Visitor {
        private final Plan plan;
        private final @Nullable String action;
        private final NextRelation.Exists quantifier;
        private final Branches branches;
        private final Set<Value> found = new LinkedHashSet<>();
        private boolean complete = true;

        Results(Plan plan, @Nullable String action, NextRelation.Exists quantifier, State from) {
            this.plan = plan;
            this.action = action;
            this.quantifier = quantifier;
            branches = new Branches(evaluator, from);
        }

        /** Returns all values that the identifier can have; null if some branch has no equation for it. */
        @Nullable Set<Value> of(Binding binding) {
            try {
                binding.walk(branches.from(), specification.unknown(), this);
            } catch (EvalException e) {
                return null;
            }
            return complete ? found : null;
        }

        @Override
        @SuppressWarnings("ReferenceEquality")
        public @Nullable List<Value> choices(NextRelation.Exists exists, SetValue set) {
            return exists == quantifier ? List.of(new Hole()) : null;
        }

        @Override
        public void body(ActionInstance instance) {
            branches.of(instance.conjuncts()).forEach(branch -> complete &= branch.stream().filter(branches::isGuard)
                    .anyMatch(guard -> Boolean.FALSE.equals(branches.truth(guard)) || solves(guard, 0) || solves(guard, 1))
                    || solvesAfterStep(instance, branch));
        }

        /** Solves an equation such as {@code r = n'} in each state to which the other conjuncts about the step lead. */
        private boolean solvesAfterStep(ActionInstance instance, List<Item> branch) {
            for (Item equation : branch) {
                int side = isResult(equation, 0) ? 0 : 1;
                if (isResult(equation, side) && !branches.isGuard(equation)) {
                    List<Item> others = branch.stream().filter(item -> !branches.isGuard(item) && !item.equals(equation)).toList();
                    Expr result = equation.expr().parts().get(1 - side);
                    instance.with(others).successors(evaluator, branches.from(), specification.unknown(), to -> {
                        found.add(evaluator.value(result, equation.context(), branches.from(), to));
                        return false;
                    });
                    return true;
                }
            }
            return false;
        }

        private boolean isResult(Item equation, int side) {
            return equation.expr().is(Builtin.EQUAL) && equation.expr().parts().get(side) instanceof Expr.Call name
                    && new Plan.Identifier(quantifier.ids().get(0)).equals(plan.target(action, name.symbol().name()))
                    && plan.disjunct().calls().stream().anyMatch(call -> call.getKey().operator().parameters().contains(name.symbol()));
        }

        private boolean solves(Item guard, int side) {
            if (!isResult(guard, side)) {
                return false;
            }
            Value value = branches.side(guard, 1 - side);
            if (value == null || value instanceof Hole) {
                return false;
            }
            found.add(value);
            return true;
        }
    }
}
