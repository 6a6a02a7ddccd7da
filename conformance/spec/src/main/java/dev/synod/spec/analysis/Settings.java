package dev.synod.spec.analysis;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * What a configuration sets, and how that bears on the steps of its model.
 *
 * @param values   the text that each constant is set to or replaced by, and the names of the specification's formulas
 * @param switches the constants that decide a condition of the next-state relation alone, as in {@code IF Bug THEN}
 * @param guards   for the key of each step that is not taken, the constants that its false guard reads
 */
@NullMarked
public record Settings(Map<String, String> values, Set<String> switches, Map<String, Set<String>> guards) {
    /** Those of a model that cannot be analyzed. */
    public static final Settings NONE = new Settings(Map.of(), Set.of(), Map.of());

    /** Returns whether another model gives a name the same value. */
    public boolean agrees(Settings other, String name) {
        return Objects.equals(values.get(name), other.values.get(name));
    }
}
