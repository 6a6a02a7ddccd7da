package dev.synod.replay.engine.explanation;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.Variable;
import dev.synod.engine.model.DecidingReads;
import dev.synod.engine.model.Diagnosis;
import dev.synod.engine.model.Evaluation;
import dev.synod.engine.model.StateRead;
import dev.synod.engine.value.Atom;
import dev.synod.engine.value.FunctionValue;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.spec.analysis.ModuleComments;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Level;
import dev.synod.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Says which rule a false guard belongs to, and which earlier events made it false. */
@NullMarked
public final class GuardCauses {
    private static final long NANOSECONDS = 200_000_000;
    private static final int MOST_FACTS = 6;

    private GuardCauses() {
    }

    /** Takes the state in which the guard is false; null if several explain the trace. */
    public static Cause of(Evaluator evaluator, Diagnosis.Guard guard, @Nullable State state, RecentChanges changes) {
        return new Cause(rule(evaluator, guard), state == null ? List.of() : facts(evaluator, guard, state, changes));
    }

    /** Returns the name and comment of the definition that holds a guard; empty if there is no comment. */
    public static String rule(Evaluator evaluator, Diagnosis.@Nullable Guard guard) {
        Definition rule = guard == null ? null : guard.rule();
        String comment = rule == null ? "" : ModuleComments.of(evaluator.engine().spec(), rule);
        return rule == null || comment.isEmpty() ? "" : rule.name() + ": " + comment;
    }

    private static List<Cause.Fact> facts(Evaluator evaluator, Diagnosis.Guard guard, State state,
            RecentChanges changes) {
        List<Cause.Fact> facts = new ArrayList<>();
        evaluator.watch().limit(NANOSECONDS);
        try {
            boolean isEffect = guard.formula().expr().level() == Level.ACTION;
            for (StateRead found : DecidingReads.of(evaluator, guard, state)) {
                evaluator.watch().checkTime();
                // If a node's set never had an element, the event that made the set is the one that left it out.
                boolean isUndated = isEffect && origin(found, state, changes) == null;
                StateRead read = isUndated ? new StateRead(found.variable(), found.keys(), null) : found;
                Value whole = state.get(read.variable());
                Value part = read.in(whole);
                Cause.Origin since = origin(read, state, changes);
                // An effect such as x' = x \cup S only carries x over, so the last change of x is not to blame.
                boolean isCarried = read.keys().isEmpty()
                        && (part instanceof SetValue || part instanceof FunctionValue);
                // That a function without entries lacks one says nothing.
                boolean isTrivial = !read.keys().isEmpty() && whole.equals(TupleValue.EMPTY);
                if (isEffect ? since != null && !isCarried : since != null || !isTrivial) {
                    facts.add(new Cause.Fact(read.describe(whole), since, since != null && isAt(read, since.event())));
                }
            }
            if (facts.isEmpty() && !isEffect) {
                facts.addAll(losses(evaluator, guard, state, changes));
            }
        } catch (RuntimeException e) {
            if (!Evaluation.isEvaluationError(e)) {
                throw e;
            }
        } finally {
            evaluator.watch().unlimited();
        }
        // Those with an event come first, since they lead further.
        return facts.stream().distinct().sorted(Comparator.comparing(fact -> fact.since() == null))
                .limit(MOST_FACTS).toList();
    }

    private static Cause.@Nullable Origin origin(StateRead read, State state, RecentChanges changes) {
        Value now = read.in(state.get(read.variable()));
        return changes.lastAfter(read.variable(), state, old -> !Objects.equals(now, read.in(old))).orElse(null);
    }

    private static boolean isAt(StateRead read, TraceEvent event) {
        return read.keys().stream().limit(1).map(key -> key instanceof Atom name ? name.text() : key.toString())
                .anyMatch(event.node()::equals);
    }

    /** A search that finds no element reads none. So this looks for variables with whose old value it succeeds. */
    private static List<Cause.Fact> losses(Evaluator evaluator, Diagnosis.Guard guard, State state,
            RecentChanges changes) {
        Diagnosis diagnosis = new Diagnosis(evaluator, Diagnosis.Wording.PLAIN);
        Predicate<State> holds = tried -> Boolean.TRUE.equals(
                diagnosis.truth(guard.formula().expr(), guard.formula().context(), tried, guard.next()));
        List<Cause.Fact> facts = new ArrayList<>();
        for (Variable variable : holds.test(state) ? List.<Variable>of() : evaluator.engine().variables()) {
            changes.lastAfter(variable, state, old -> {
                Value[] values = state.toArray();
                values[variable.index()] = old;
                return !evaluator.watch().isLate() && holds.test(new State(values));
            }).ifPresent(since -> facts.add(new Cause.Fact(variable.name() + " makes it false", since, false)));
        }
        return facts;
    }
}
