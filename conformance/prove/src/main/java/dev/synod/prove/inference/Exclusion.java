package dev.synod.prove.inference;

import dev.synod.prove.instance.Walks;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Why the first state of a counterexample to induction seems unreachable.
 *
 * @param part   a formula that is true of that state, and of no sampled reachable one
 * @param clause a conjunct that excludes it. It is not proved
 * @param states how many reachable states were sampled
 */
@NullMarked
public record Exclusion(String part, String clause, int states) {
    /** Returns the lines that follow the report of the counterexample. */
    public List<String> lines() {
        return List.of("  This part of the first state was never reached in " + states + " sampled states (seed " + Walks.SEED + "):",
                "    " + part, "  This conjunct would exclude it. It is a conjecture, and not proved:", "    " + clause);
    }
}
