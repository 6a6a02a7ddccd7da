package dev.synod.engine.search;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.checks.QueueFormula;
import dev.synod.engine.compile.Context;
import dev.synod.engine.model.Model;
import dev.synod.engine.value.EvalException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Checks the {@link QueueFormula}s of a model, with one worker. As in TLC, a state sees the queue after its successors were added, and an
 * initial state also when it is added itself.
 */
@NullMarked
public final class QueueCheck {
    /** The state in which a behaviour that violates a property stays forever. */
    record Violation(String property, State state, int level) {
    }

    private record Property(String name, QueueFormula formula, Context context) {
    }

    private final SearchState search;
    private final Evaluator evaluator;
    private final List<Property> properties;
    private @Nullable Violation first;

    QueueCheck(SearchState search) {
        this.search = search;
        this.evaluator = search.evaluator();
        this.properties = search.model.liveness().stream()
                .map(part -> new Property(part.name(), QueueFormula.of(part.formula().expr()).orElseThrow(), part.formula().context()))
                .toList();
    }

    /** Returns whether a model has such formulas, and no other temporal ones. */
    public static boolean appliesTo(Model model) {
        return !model.liveness().isEmpty()
                && model.liveness().stream().allMatch(part -> QueueFormula.of(part.formula().expr()).isPresent());
    }

    /** Tests a state with the present queue. Throws an {@link EvalException} if a violation would depend on other states. */
    void test(State state, int level, boolean hasNoStep) {
        State unknown = search.model.engine().unknown();
        evaluator.watch().level(level);
        evaluator.watch().queue(search.counts().queued());
        for (Property property : properties) {
            boolean applies = evaluator.holds(property.formula().premise(), property.context(), state, unknown);
            boolean holds = evaluator.holds(property.formula().demand(), property.context(), state, unknown);
            if (holds || first != null) {
                continue;
            } else if (!applies || !hasNoStep && !search.model.fairness().isEmpty()) {
                throw new EvalException("the engine cannot tell whether the length of the queue violates " + property.name());
            }
            first = new Violation(property.name(), state, level);
        }
    }

    /** Returns the first violation. The search goes on after it, because a violation of safety takes precedence. */
    Optional<Violation> violation() {
        return Optional.ofNullable(first);
    }
}
