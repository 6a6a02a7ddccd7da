package dev.synod.engine.model;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a disjunct allows no step.
 *
 * @param bindings the values of the identifiers, for the choice that gets furthest
 * @param cause    the first false conjunct, or the quantifier that has no value
 * @param passed   how many conjuncts were reached, the false one included; 0 if the body was not reached
 * @param besides  the later conjuncts that are false too
 * @param effect   the instance whose own successors show what differs from the demanded state; null if a guard is false
 */
@NullMarked
public record Obstacle(String action, Map<String, String> bindings, Diagnosis.Described cause, int passed, List<String> besides,
        @Nullable ActionInstance effect) {
    /** Creates an obstacle that is one conjunct alone. */
    public Obstacle(String action, Map<String, String> bindings, Diagnosis.Described cause, int passed) {
        this(action, bindings, cause, passed, List.of(), null);
    }
}
