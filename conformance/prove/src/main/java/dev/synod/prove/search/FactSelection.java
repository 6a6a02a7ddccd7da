package dev.synod.prove.search;

import dev.synod.prove.kernel.Goal;
import dev.synod.prove.logic.Deadline;
import dev.synod.prove.logic.Name;
import dev.synod.prove.logic.Op;
import dev.synod.prove.logic.Term;
import dev.synod.prove.search.Search.Attempt;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Proves the cases of an induction step from few conjuncts of the invariant. The whole invariant usually gives the solver more instances
 * than it can finish.
 */
@NullMarked
final class FactSelection {
    private static final Duration FIRST = Duration.ofMillis(60);
    private static final int GROWTH = 4;

    private final Map<String, Set<Term>> conjuncts;
    private final List<Set<String>> likely;
    private final Set<Term> optional;
    /** What has proved earlier cases, the latest first. */
    private final List<Choice> successful = new ArrayList<>();

    /** The conjuncts to keep, and how to give them to the solver. */
    private record Choice(Set<String> names, Attempt attempt) {
    }

    /**
     * Prepares the search.
     *
     * @param conjuncts the facts that may be left out, by the name of the conjunct that states them
     * @param likely    the sets of names to try; the first is also tried with each further conjunct
     */
    FactSelection(Map<String, Set<Term>> conjuncts, List<Set<String>> likely) {
        this.conjuncts = conjuncts;
        this.likely = likely;
        optional = conjuncts.values().stream().flatMap(Set::stream).collect(Collectors.toSet());
    }

    /** Splits a goal into cases, and works on each up to a limit until one fails. Returns whether the goal is proved. */
    boolean prove(Goal goal, Duration limit) {
        return goal.isProved() || (goal.parts().isEmpty() ? Deadline.within(limit, () -> search(goal), false)
                : goal.parts().stream().allMatch(part -> prove(part, limit)));
    }

    private boolean search(Goal goal) {
        Map<Set<String>, Goal> reduced = new HashMap<>();
        List<Choice> choices = choices(goal);
        for (Duration slice = FIRST; !choices.isEmpty(); slice = slice.multipliedBy(GROWTH)) {
            for (Choice choice : List.copyOf(choices)) {
                Deadline.checkNow();
                Goal fewer = reduced.computeIfAbsent(choice.names(), names -> goal.keeping(facts(goal, names)::contains));
                if (fewer.solve(choice.attempt().style(), choice.attempt().models(), null, slice)) {
                    choices.remove(choice);
                }
                if (goal.isProved()) {
                    successful.remove(choice);
                    successful.add(0, choice);
                    return true;
                }
            }
        }
        return false;
    }

    private Set<Term> facts(Goal goal, Set<String> names) {
        Set<Term> facts = goal.facts().stream().filter(fact -> !optional.contains(fact)).collect(Collectors.toSet());
        names.forEach(name -> facts.addAll(conjuncts.getOrDefault(name, Set.of())));
        // The new value of a variable matters only if something else mentions it.
        Set<Term> assignments = facts.stream().filter(FactSelection::isAssignment).collect(Collectors.toSet());
        facts.removeAll(assignments);
        for (int before = -1; before < facts.size();) {
            before = facts.size();
            Set<String> mentioned = names(Stream.concat(Stream.of(goal.conclusion()), facts.stream()).toList());
            assignments.stream().filter(fact -> mentioned.contains(fact.arg(0).toString())).forEach(facts::add);
        }
        return facts;
    }

    private static boolean isAssignment(Term fact) {
        return fact.is(Op.EQ) && fact.arg(0).is(Op.CALL) && fact.arg(0).toString().endsWith("'");
    }

    private List<Choice> choices(Goal goal) {
        Attempt first = Attempt.ALL.get(0);
        Set<Choice> choices = new LinkedHashSet<>(List.of(new Choice(likely.get(0), first)));
        choices.addAll(successful);
        Attempt.ALL.forEach(attempt -> likely.forEach(names -> choices.add(new Choice(names, attempt))));
        conjuncts.keySet().stream().sorted(Comparator.comparingDouble(name -> -overlap(name, goal))).forEach(name ->
                choices.add(new Choice(Stream.concat(likely.get(0).stream(), Stream.of(name)).collect(Collectors.toSet()), first)));
        return new ArrayList<>(choices);
    }

    private double overlap(String conjunct, Goal goal) {
        Set<String> wanted = names(List.of(goal.conclusion()));
        Set<String> names = names(conjuncts.getOrDefault(conjunct, Set.of()));
        return names.stream().filter(name -> wanted.contains(name) || wanted.contains(name + "'")).count() / (names.size() + 1.0);
    }

    private static Set<String> names(Collection<Term> formulas) {
        Set<String> names = new HashSet<>();
        formulas.forEach(formula -> formula.visit(part -> {
            if (part.label() instanceof Name name) {
                names.add(name.toString());
            }
        }));
        return names;
    }
}
