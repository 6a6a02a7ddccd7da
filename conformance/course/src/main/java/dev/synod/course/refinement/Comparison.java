package dev.synod.course.refinement;

import dev.synod.course.refinement.MappedSpec.Node;
import dev.synod.engine.model.Evaluation;
import dev.synod.engine.model.ModuleSource;
import dev.synod.engine.value.Atoms;
import dev.synod.engine.value.Value;
import dev.synod.spec.finding.Remarks;
import dev.synod.trace.Printable;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Compares a submitted specification with a lab's, in one instance. */
@NullMarked
public final class Comparison {
    private static final int LONGEST = 400;
    /** Twice as many as a generated example has. */
    private static final int COMMON_VIEWS = 50;
    private static final int COMMON_STEPS = 10;
    private static final String MISSING = "The lab's specification allows this behaviour, and yours does not";
    private static final String FORBIDDEN = "Yours allows this behaviour, and the lab's specification does not";

    private final MappedSpec submitted;
    private final Example instance;
    private final Atoms atoms;

    /** What is checked. */
    public enum Check {
        /** The submission allows the instance's example behaviour. */
        EXAMPLES,
        /** It keeps the invariants of the reference. */
        PROPERTIES,
        /** The reference allows each of its behaviours. */
        REFINES,
        /** It allows each behaviour of the reference. */
        ALLOWS
    }

    /**
     * The result of a check.
     *
     * @param decided false if a limit was reached
     */
    public record Outcome(boolean right, boolean decided, List<String> story) {
        static Outcome wrong(String why) {
            return new Outcome(false, true, List.of(why));
        }
    }

    private record Included(Outcome outcome, List<Node> counterexample) { }

    /** Loads the submitted module. */
    public Comparison(ModuleSource submission, Example instance) {
        this.instance = instance;
        this.atoms = MappedSpec.atoms(instance);
        this.submitted = new MappedSpec(submission, instance, atoms);
    }

    /** Checks the example, which needs no reference. */
    public Outcome example() {
        Outcome outcome = followExample();
        return new Outcome(outcome.right(), outcome.decided(), Remarks.copyOf(outcome.story()).plus(Remarks.of(submitted.warnings)));
    }

    private Outcome followExample() {
        Inclusion inclusion = new Inclusion(submitted);
        List<Value> views = instance.states().stream().map(submitted::view).toList();
        Inclusion.Possible possible = inclusion.first(views.get(0));
        if (possible.isEmpty()) {
            List<String> story = new ArrayList<>(List.of("It has no initial state with this mapping, the first state of " + instance.name()
                    + ":"));
            story.addAll(changes(submitted, null, views.get(0)));
            submitted.initial().stream().findFirst().ifPresent(own -> {
                story.add("Its first initial state has:");
                story.addAll(changes(submitted, views.get(0), own.view));
            });
            return new Outcome(false, true, story);
        }
        for (int i = 1; i < views.size(); i++) {
            possible = inclusion.next(possible, views.get(i - 1), views.get(i));
            if (possible.isEmpty()) {
                List<String> story = new ArrayList<>(List.of("It does not allow step " + i + " of " + instance.name() + ", from"));
                story.addAll(changes(submitted, null, views.get(i - 1)));
                story.add("to");
                story.addAll(changes(submitted, views.get(i - 1), views.get(i)));
                return new Outcome(false, !possible.isCut(), story);
            } else if (possible.isCut()) {
                return new Outcome(false, false, List.of("Before step " + i + " of " + instance.name() + ", steps that leave the mapping "
                        + "unchanged reach too many states to compare. Bound the variables that they change."));
            }
        }
        return new Outcome(true, true, List.of("It allows the behaviour in " + instance.name() + "."));
    }

    /** Runs the checks that need the reference. */
    public Map<Check, Outcome> with(ModuleSource module, List<String> invariants, int mostStates, long seed) {
        MappedSpec reference = new MappedSpec(module, instance, atoms);
        Map<Check, Outcome> outcomes = new EnumMap<>(Check.class);
        outcomes.put(Check.ALLOWS, included(reference, submitted, MISSING, mostStates, seed).outcome());
        Included refinement = included(submitted, reference, FORBIDDEN, mostStates, seed);
        Outcome refines = refinement.outcome();
        Optional<Outcome> idle = outcomes.get(Check.ALLOWS).right() ? Optional.empty()
                : idle(reference, mostStates).or(() -> unrelated(reference, mostStates));
        outcomes.put(Check.REFINES, refines.right() ? idle.orElse(refines) : refines);
        Outcome properties = properties(reference, invariants, mostStates, refinement.counterexample());
        outcomes.put(Check.PROPERTIES, properties.right() ? idle.orElse(properties) : properties);
        return outcomes;
    }

    /** Runs the same checks only near the states of the instance's behaviour, which may lie far beyond any search. */
    public Map<Check, Outcome> along(ModuleSource module, List<String> invariants, int mostStates, long seed) {
        MappedSpec reference = new MappedSpec(module, instance, atoms);
        Set<Value> views = instance.states().stream().map(reference::view).collect(Collectors.toSet());
        Optional<Inclusion.Difference> missing = new Walks(reference, new Inclusion(submitted), seed).near(views, mostStates);
        Optional<Inclusion.Difference> forbidden = new Walks(submitted, new Inclusion(reference), seed).near(views, mostStates);
        Outcome right = new Outcome(true, true, List.of());
        return new EnumMap<>(Map.of(Check.ALLOWS, missing.map(found -> wrong(MISSING, reference, found)).orElse(right),
                Check.REFINES, forbidden.map(found -> wrong(FORBIDDEN, submitted, found)).orElse(right),
                Check.PROPERTIES, forbidden.map(found -> properties(reference, invariants, mostStates, found.path())).orElse(right)));
    }

    /** Searches near the instance's states, which need not be a behaviour, for one of the reference after which the two differ. */
    public Optional<List<Map<String, dev.synod.trace.Value>>> difference(ModuleSource module, int mostStates) {
        MappedSpec reference = new MappedSpec(module, instance, atoms);
        return new GuidedSearch(reference, submitted, instance.states().stream().map(reference::view).toList()).run(mostStates)
                .map(path -> path.stream().map(node -> reference.fields(node.view)).toList());
    }

    private Outcome wrong(String what, MappedSpec included, Inclusion.Difference found) {
        return new Outcome(false, found.certain(), story(what
                + (found.certain() ? "" : ", as far as the steps that leave the mapping unchanged were followed"), included, found.path()));
    }

    private Included included(MappedSpec included, MappedSpec including, String otherwise, int mostStates, long seed) {
        Inclusion inclusion = new Inclusion(including);
        Optional<Inclusion.Difference> difference = new Walks(included, inclusion, seed).search(mostStates);
        Outcome outcome = difference.map(found -> wrong(otherwise, included, found))
                .orElseGet(() -> new Outcome(true, true, List.of(instance.name() + ": no difference in " + (inclusion.wasExhaustive()
                        ? "any behaviour." : "the first " + mostStates + " states and on random walks."))));
        return new Included(outcome, difference.map(Inclusion.Difference::path).orElse(List.of()));
    }

    /** A specification that does nothing would keep every invariant and refine every other. */
    private Optional<Outcome> idle(MappedSpec reference, int mostStates) {
        Set<String> constant = changing(reference, mostStates / 4);
        constant.removeAll(changing(submitted, mostStates));
        return constant.isEmpty() ? Optional.empty() : Optional.of(Outcome.wrong("No step is wrong, but none changes "
                + String.join(", ", constant) + ". A specification that does nothing would never take a wrong step."));
    }

    /** Nor is it an achievement to keep the invariants with a mapping that means nothing, or by repeating the example alone. */
    private Optional<Outcome> unrelated(MappedSpec reference, int mostStates) {
        int needed = new Inclusion(reference).commonViews(reference, 2 * COMMON_VIEWS, mostStates) / 2;
        int common = new Inclusion(submitted).commonViews(reference, needed, mostStates);
        int steps = new Walks(reference, new Inclusion(reference), 1).longestCommon(2 * COMMON_STEPS) / 2;
        int longest = new Walks(reference, new Inclusion(submitted), 1).longestCommon(steps);
        String little = "Nothing wrong was found, but it allows too little of the algorithm to count: with the constants of "
                + instance.name() + ", the behaviours that both allow ";
        if (common < needed) {
            return Optional.of(Outcome.wrong(little + "reach " + common + " values of the mapping, and " + needed + " are needed."));
        }
        return longest >= steps ? Optional.empty()
                : Optional.of(Outcome.wrong(little + "end after " + longest + " steps, and " + steps + " are needed."));
    }

    private static Set<String> changing(MappedSpec spec, int mostStates) {
        Set<String> changing = new TreeSet<>();
        path(spec, spec.initial(), mostStates, node -> {
            Map<String, dev.synod.trace.Value> before = spec.fields(node.view);
            if (changing.size() < before.size()) {
                spec.successors(node).forEach(next -> spec.fields(next.view).entrySet().stream()
                        .filter(field -> !field.getValue().equals(before.get(field.getKey())))
                        .forEach(field -> changing.add(field.getKey())));
            }
            return changing.size() == before.size();
        });
        return changing;
    }

    /** Searches from the initial states, and then from the end of a behaviour that the reference forbids, if one is known. */
    private Outcome properties(MappedSpec reference, List<String> invariants, int mostStates, List<Node> forbidden) {
        Set<Value> seen = new HashSet<>();
        List<String> violated = new ArrayList<>();
        Predicate<Node> violates = node -> {
            if (seen.add(node.view)) {
                invariants.stream().flatMap(invariant -> violation(reference, invariant, node.view).stream()).findFirst()
                        .ifPresent(violated::add);
            }
            return !violated.isEmpty();
        };
        Optional<List<Node>> found = path(submitted, submitted.initial(), mostStates, violates);
        if (found.isEmpty() && !forbidden.isEmpty() && !invariants.isEmpty()) {
            int last = forbidden.size() - 1;
            found = path(submitted, List.of(forbidden.get(last)), mostStates, violates)
                    .map(rest -> Stream.concat(forbidden.stream().limit(last), rest.stream()).toList());
        }
        return found.map(path -> new Outcome(false, true, story(violated.get(0) + " after this behaviour", submitted, path)))
                .orElseGet(() -> new Outcome(true, true,
                        List.of(instance.name() + ": no violation was found in " + seen.size() + " states.")));
    }

    private static Optional<String> violation(MappedSpec reference, String invariant, Value view) {
        try {
            return reference.holds(invariant, view) ? Optional.empty() : Optional.of(invariant + " is violated");
        } catch (RuntimeException e) {
            if (!Evaluation.isEvaluationError(e)) {
                throw e;
            }
            return Optional.of(invariant + " cannot be evaluated (" + Evaluation.message(e) + ")");
        }
    }

    /** Returns a shortest path to a state that passes a test, among the first states in breadth-first order. */
    private static Optional<List<Node>> path(MappedSpec spec, List<Node> from, int mostStates, Predicate<Node> wanted) {
        Map<Node, @Nullable Node> parents = new HashMap<>();
        Deque<Node> waiting = new ArrayDeque<>(from);
        waiting.forEach(node -> parents.put(node, null));
        for (int expanded = 0; !waiting.isEmpty() && expanded < mostStates; expanded++) {
            Node node = waiting.remove();
            if (wanted.test(node)) {
                List<Node> path = new ArrayList<>();
                for (Node at = node; at != null; at = parents.get(at)) {
                    path.add(at);
                }
                Collections.reverse(path);
                return Optional.of(path);
            }
            for (Node next : parents.size() < mostStates ? spec.successors(node) : List.<Node>of()) {
                if (!parents.containsKey(next)) {
                    parents.put(next, node);
                    waiting.add(next);
                }
            }
        }
        return Optional.empty();
    }

    private List<String> story(String what, MappedSpec spec, List<Node> path) {
        List<String> story = new ArrayList<>(List.of(what + " (with the constants of " + instance.name() + "):",
                Printable.line("  constants " + new TreeMap<>(instance.constants()), LONGEST), "  initially"));
        story.addAll(changes(spec, null, path.get(0).view));
        for (int i = 1; i < path.size(); i++) {
            story.add("  " + i + "  " + spec.action(path.get(i - 1), path.get(i)));
            story.addAll(changes(spec, path.get(i - 1).view, path.get(i).view));
        }
        return story;
    }

    private static List<String> changes(MappedSpec spec, @Nullable Value before, Value after) {
        Map<String, dev.synod.trace.Value> old = before == null ? Map.of() : spec.fields(before);
        return spec.fields(after).entrySet().stream().filter(field -> !field.getValue().equals(old.get(field.getKey())))
                .map(field -> Printable.line("      " + field.getKey() + " = " + field.getValue(), LONGEST)).toList();
    }
}
