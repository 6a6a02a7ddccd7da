package dev.synod.replay.source;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The bounds that make a finite model of a specification: smaller sets, fewer actions, a constraint.
 *
 * @param sets       definitions, such as {@code Nat}, and the finite sets in their places, in TLA+, as with
 *                   {@code NAME <- ...}; or {@code NAME(p, n)}, and the finite set for these arguments
 * @param without    actions that never happen
 * @param atMost     actions that happen no more often than that in a behaviour. How often each has happened is then part
 *                   of a state, as it is in a model with a variable that counts
 * @param constraint a state predicate in TLA+, as TLC's {@code CONSTRAINT}: a state in which it is false is no state of
 *                   the model, and nothing is reached from it; null if there is none
 * @param symmetry   constants, sets of strings, whose elements the model claims to be interchangeable, as TLC's
 *                   {@code SYMMETRY}
 * @param asked      state predicates in TLA+ that bound nothing: {@code Stepper.holds} tells in which states each is true
 */
public record SpecBounds(Map<String, String> sets, List<String> without, Map<String, Integer> atMost,
        String constraint, List<String> symmetry, List<String> asked) {
    /** The specification as it is. */
    public static final SpecBounds NONE = new SpecBounds(Map.of(), List.of());

    /** Copies all. */
    public SpecBounds {
        sets = Collections.unmodifiableMap(new LinkedHashMap<>(sets));
        without = List.copyOf(without);
        atMost = Collections.unmodifiableMap(new LinkedHashMap<>(atMost));
        symmetry = List.copyOf(symmetry);
        asked = List.copyOf(asked);
    }

    /** Creates bounds without predicates to evaluate. */
    public SpecBounds(Map<String, String> sets, List<String> without, Map<String, Integer> atMost, String constraint,
            List<String> symmetry) {
        this(sets, without, atMost, constraint, symmetry, List.of());
    }

    /** Creates bounds that only make sets smaller and leave actions out. */
    public SpecBounds(Map<String, String> sets, List<String> without) {
        this(sets, without, Map.of(), null, List.of());
    }
}
