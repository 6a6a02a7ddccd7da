package dev.synod.tlc.vacuity;

import dev.synod.spec.analysis.Exercise;
import dev.synod.spec.analysis.Exercise.Gap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** What some models have exercised. An action or branch counts only for the properties of the model that takes it. */
@NullMarked
final class Evidence {
    /** For each qualified key with a witness, the conjuncts that the models with one have checked. */
    private final Map<String, Set<String>> checkedWith = new HashMap<>();
    /** The keys of the steps that a failing model takes. They are its seeded bug, which no property is meant to survive. */
    private final Set<String> faultySteps = new HashSet<>();
    /** For each conjunct of a violated property, the keys that the violating model certainly leaves unexercised. */
    private final Map<String, Set<String>> violated = new HashMap<>();

    /** Adds a model that has passed. */
    void add(ModelFiles files, Exercise exercise) {
        List<String> checked = exercise.properties().keySet().stream().flatMap(name -> conjuncts(files, exercise, name).stream()).toList();
        exercise.exercised().forEach(key -> checkedWith.computeIfAbsent(files.qualified(key), unused -> new HashSet<>()).addAll(checked));
    }

    /** Adds the steps of a model that fails as expected. */
    void addSteps(ModelFiles files, Exercise exercise) {
        exercise.exercised().stream().filter(Exercise::isOfStep).forEach(key -> faultySteps.add(files.qualified(key)));
    }

    /** Adds that a model violates a property, which is then vacuous only in the parts that this model does not exercise either. */
    void addViolation(ModelFiles files, Exercise exercise, String property) {
        List<String> missed = exercise.gaps().stream().filter(Gap::certain).map(gap -> files.qualified(gap.key())).toList();
        conjuncts(files, exercise, property)
                .forEach(conjunct -> violated.computeIfAbsent(conjunct, unused -> new HashSet<>(missed)).retainAll(missed));
    }

    private static List<String> conjuncts(ModelFiles files, Exercise exercise, String property) {
        return exercise.properties().getOrDefault(property, Set.of()).stream().map(files::qualified).toList();
    }

    /** Returns whether a model needs no witness of its own for a key. */
    boolean covers(ModelFiles files, Exercise exercise, String key) {
        String qualified = files.qualified(key);
        return faultySteps.contains(qualified) || checkedWith.containsKey(qualified) && unchecked(files, exercise, key).isEmpty();
    }

    /** Returns whether other models make up for a finding. */
    boolean covers(ModelFiles files, Exercise exercise, Gap gap) {
        return covers(files, exercise, gap.key()) || gap.properties().stream().map(name -> conjuncts(files, exercise, name))
                .anyMatch(all -> !all.isEmpty() && all.stream().allMatch(conjunct -> violated.containsKey(conjunct)
                        && !violated.get(conjunct).contains(files.qualified(gap.key()))));
    }

    /** Returns the properties of a model that are not checked where a step is taken; none if no model takes it. */
    List<String> unchecked(ModelFiles files, Exercise exercise, String key) {
        Set<String> checked = checkedWith.get(files.qualified(key));
        return checked == null || !Exercise.isOfStep(key) ? List.of() : exercise.properties().keySet().stream()
                .filter(name -> !checked.containsAll(conjuncts(files, exercise, name))).sorted().toList();
    }
}
