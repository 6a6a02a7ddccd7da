package dev.synod.engine.liveness;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.model.Model;
import dev.synod.engine.value.EvalException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The temporal properties of a model, ready to be checked on its state graph. For one thread. */
@NullMarked
public final class Liveness {
    private final List<Item> atoms;
    private final Ltl fairness;
    private final List<Map.Entry<String, Goal>> goals = new ArrayList<>();

    /**
     * A fair behaviour that violates a property.
     *
     * @param loop the index of the state that follows the last one; that of the last one itself if it stutters for ever
     */
    public record Lasso(String property, List<State> states, int loop) {
    }

    /** Translates the properties and the fairness, or throws an {@link EvalException} that says what cannot be checked. */
    public Liveness(Model model, Evaluator evaluator) {
        LtlReader reader = new LtlReader(evaluator);
        fairness = Ltl.junction(true, model.fairness().stream().map(reader::read).toList());
        for (Model.Temporal property : model.liveness()) {
            Goal.of(fairness, reader.read(property.formula())).forEach(goal -> goals.add(Map.entry(property.name(), goal)));
        }
        atoms = reader.atoms();
    }

    /** Returns the state predicates and actions that the formulas are made of. */
    public List<Item> atoms() {
        return atoms;
    }

    /**
     * Returns a violation of the first property that has one.
     *
     * @param checkpoint is run often, and may end the search with an exception
     */
    public Optional<Lasso> violation(StateGraph graph, Runnable checkpoint) {
        Truths truths = new Truths(graph, atoms);
        return goals.stream().flatMap(goal -> find(goal.getKey(), goal.getValue(), graph, truths, checkpoint).stream()).findFirst();
    }

    private static Optional<Lasso> find(String property, Goal goal, StateGraph graph, Truths truths, Runnable checkpoint) {
        int pagesOfGraph = graph.pages().used();
        Product product = new Product(graph, new Automaton(goal.rest()), truths, checkpoint);
        List<Integer> cycle = new FairCycles(product, goal.pairs(), truths, checkpoint).find();
        Optional<Lasso> lasso = cycle.isEmpty() ? Optional.empty() : Optional.of(lasso(property, graph, product, cycle));
        graph.pages().releaseTo(pagesOfGraph);
        return lasso;
    }

    /** Returns whether no behaviour is fair, so that every property holds. */
    public boolean isVacuous(StateGraph graph, Runnable checkpoint) {
        if (fairness.equals(Ltl.Junction.TRUE)) {
            return false;
        }
        Truths truths = new Truths(graph, atoms);
        return Goal.of(fairness, Ltl.Junction.FALSE).stream().allMatch(goal -> find("", goal, graph, truths, checkpoint).isEmpty());
    }

    /** Leaves out the stuttering steps, which no formula of TLA+ can see. */
    private static Lasso lasso(String property, StateGraph graph, Product product, List<Integer> cycle) {
        List<Integer> states = new ArrayList<>();
        for (int node = cycle.get(0); node >= 0; node = product.parent(node)) {
            append(states, product.state(node));
        }
        Collections.reverse(states);
        int loop = states.size() - 1;
        cycle.forEach(node -> append(states, product.state(node)));
        if (states.size() - 1 > loop && states.get(states.size() - 1).equals(states.get(loop))) {
            states.remove(states.size() - 1);
        }
        return new Lasso(property, states.stream().map(graph::state).toList(), loop);
    }

    private static void append(List<Integer> states, int state) {
        if (states.isEmpty() || states.get(states.size() - 1) != state) {
            states.add(state);
        }
    }
}
