package dev.synod.audit;

import dev.synod.check.engine.ModelScope;
import dev.synod.spec.text.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A main model whose invariant holds.
 *
 * @param scope the actions that it takes; empty if they could not be counted
 */
@NullMarked
record MainResult(MainModel main, long states, Optional<ModelScope> scope) {
    private static final String CONDITIONAL = "conditional, so not checked in relaxed models or simulated runs";

    /** Returns the row of the audit's table. */
    Row row() {
        String covered = scope.map(ModelScope::text).orElse("actions not counted")
                + (main.holdsInEveryRun() ? "" : "; " + CONDITIONAL);
        String verdict = "ok: " + main.invariant() + " (" + main.instance() + "; " + covered + ")";
        return new Row("main invariant", verdict, Standing.GOOD, states, null, null, null);
    }

    String headline() {
        return "ok: " + main.invariant() + " (" + main.instance() + ") in " + Words.of(states, "state");
    }

    /**
     * Returns a clause for each thing that the model leaves out; none if it starts in Init and takes every action.
     *
     * @param elsewhere says where the actions that it lacks are checked
     */
    List<String> limits(String elsewhere) {
        List<String> limits = new ArrayList<>();
        if (scope.isEmpty()) {
            limits.add("actions not counted");
        } else if (!scope.get().missing().isEmpty()) {
            limits.add("the model has " + scope.get().text() + " (" + elsewhere + ")");
        } else if (!scope.get().fromInit()) {
            limits.add("the model has " + scope.get().text());
        }
        if (!main.holdsInEveryRun()) {
            limits.add(CONDITIONAL);
        }
        return limits;
    }
}
