package dev.synod.replay.engine.explanation;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.model.DecidingReads;
import dev.synod.engine.model.Diagnosis;
import dev.synod.engine.model.Evaluation;
import dev.synod.engine.model.StateRead;
import dev.synod.engine.value.TupleValue;
import dev.synod.engine.value.Value;
import dev.synod.spec.analysis.ModuleComments;
import dev.synod.spec.resolved.Definition;
import dev.synod.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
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
        Definition rule = guard.rule();
        String comment = rule == null ? "" : ModuleComments.of(evaluator.engine().spec(), rule);
        return new Cause(rule == null || comment.isEmpty() ? "" : rule.name() + ": " + comment,
                state == null ? List.of() : facts(evaluator, guard, state, changes));
    }

    private static List<Cause.Fact> facts(Evaluator evaluator, Diagnosis.Guard guard, State state,
            RecentChanges changes) {
        List<Cause.Fact> facts = new ArrayList<>();
        evaluator.watch().limit(NANOSECONDS);
        try {
            for (StateRead read : DecidingReads.of(evaluator, guard.formula(), state)) {
                evaluator.watch().checkTime();
                Value whole = state.get(read.variable());
                TraceEvent since = changes.origin(read, state).orElse(null);
                // That a function without entries lacks one says nothing.
                if (since != null || read.keys().isEmpty() || !whole.equals(TupleValue.EMPTY)) {
                    facts.add(new Cause.Fact(read.describe(whole), since));
                }
            }
        } catch (RuntimeException e) {
            if (!Evaluation.isEvaluationError(e)) {
                throw e;
            }
        } finally {
            evaluator.watch().unlimited();
        }
        // Those with an event come first, since they lead further.
        return facts.stream().sorted(Comparator.comparing(fact -> fact.since() == null)).limit(MOST_FACTS).toList();
    }
}
