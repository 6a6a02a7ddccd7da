package dev.synod.replay.engine.analysis;

import dev.synod.engine.State;
import dev.synod.engine.Variable;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.replay.engine.specification.LoadedSpecification;
import dev.synod.spec.resolved.Expr;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Checks an invariant after a step from a state in which it holds, like the semi-naive evaluation of Datalog.
 *
 * <p>Each conjunct is a conjunction of {@link Clause}s. If the step changes no variable of their guards and conclusions, an instance
 * whose elements were all in their sets before is still true, so only the {@link NewInstances} are checked. Otherwise, and if one of
 * these is undefined, the conjunct is evaluated as it is written.
 */
@NullMarked
public final class IncrementalInvariant {
    /** A set of a clause, with the variables that it mentions. */
    private record Growth(List<Variable> reads, NewInstances instances) {}

    /** The variables are those of the guards and conclusions. */
    private record Conjunct(Expr formula, List<Variable> reads, List<Growth> sets) {}

    private final LoadedSpecification specification;
    private final List<Conjunct> conjuncts = new ArrayList<>();

    /** Takes a state predicate without free identifiers, whose value depends only on the state. */
    IncrementalInvariant(LoadedSpecification specification, Expr invariant) {
        this.specification = specification;
        Clause.conjuncts(specification.engine(), invariant).forEach(this::add);
    }

    private void add(Expr formula) {
        List<Variable> reads = new ArrayList<>();
        List<Growth> sets = new ArrayList<>();
        for (Clause clause : Clause.of(specification.engine(), formula)) {
            clause.guards().forEach(guard -> reads.addAll(variables(guard)));
            reads.addAll(variables(clause.conclusion()));
            for (int i = 0; i < clause.ranges().size(); i++) {
                List<Variable> ofSet = variables(clause.ranges().get(i).set());
                if (!ofSet.isEmpty()) {
                    sets.add(new Growth(ofSet, new NewInstances(specification.evaluator(), clause, i)));
                }
            }
        }
        conjuncts.add(new Conjunct(formula, reads.stream().distinct().toList(), sets));
    }

    private List<Variable> variables(Expr expr) {
        return specification.dependencies().of(expr).stream().mapToObj(specification.engine().variables()::get).toList();
    }

    boolean stillHolds(State from, State to) {
        return conjuncts.stream().allMatch(conjunct -> stillHolds(conjunct, from, to));
    }

    private boolean stillHolds(Conjunct conjunct, State from, State to) {
        try {
            if (areUnchanged(conjunct.reads(), from, to)) {
                return conjunct.sets().stream().allMatch(set -> areUnchanged(set.reads(), from, to) || set.instances().hold(from, to));
            }
        } catch (EvalException | LimitException e) {
            // In the order of the text it may be defined.
        }
        return specification.evaluator().holds(conjunct.formula(), specification.top(), to, specification.unknown());
    }

    private static boolean areUnchanged(List<Variable> variables, State from, State to) {
        return variables.stream().allMatch(variable -> from.get(variable).equals(to.get(variable)));
    }
}
