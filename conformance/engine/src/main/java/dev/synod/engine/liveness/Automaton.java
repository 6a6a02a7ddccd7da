package dev.synod.engine.liveness;

import dev.synod.engine.value.EvalException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The automaton of a formula, built as far as it is used. A state is the set of formulas that the rest of a behaviour must satisfy. A run
 * is accepting if no eventuality stays postponed for ever.
 */
@NullMarked
final class Automaton {
    private static final int MOST_STATES = 20_000;

    private final Map<Ltl, Integer> eventualities = new HashMap<>();
    private final Map<Set<Ltl>, Integer> numbers = new HashMap<>();
    private final List<Node> nodes = new ArrayList<>();

    /** A transition, with a bit for each eventuality that it postpones. */
    record Move(int target, long postponed) {
    }

    /** A state, with the propositional formulas that decide its moves, and the moves for each of their combinations of values. */
    private record Node(Set<Ltl> obligations, List<Ltl> tests, Map<Long, List<Move>> moves) {
    }

    /** A move that is being put together. */
    private record Branch(Set<Ltl> seen, Set<Ltl> next, long postponed) {
        Branch copy() {
            return new Branch(new HashSet<>(seen), new LinkedHashSet<>(next), postponed);
        }

        boolean demandsNoMoreThan(Branch other) {
            return (postponed & ~other.postponed) == 0 && other.next.containsAll(next);
        }
    }

    /** Creates the automaton, whose initial state is 0. */
    Automaton(Ltl formula) {
        number(Set.of(formula));
    }

    private int number(Set<Ltl> obligations) {
        return numbers.computeIfAbsent(obligations, key -> {
            Set<Ltl> tests = new LinkedHashSet<>();
            obligations.forEach(formula -> collect(formula, tests));
            if (nodes.size() == MOST_STATES || tests.size() > Long.SIZE || eventualities.size() > Long.SIZE) {
                throw new EvalException("the automaton of a temporal property is too large");
            }
            nodes.add(new Node(obligations, List.copyOf(tests), new HashMap<>()));
            return nodes.size() - 1;
        });
    }

    private void collect(Ltl formula, Set<Ltl> tests) {
        if (formula.isPropositional()) {
            tests.add(formula);
        } else if (formula instanceof Ltl.Modal modal) {
            if (!modal.always()) {
                eventualities.putIfAbsent(modal, eventualities.size());
            }
            collect(modal.body(), tests);
        } else {
            ((Ltl.Junction) formula).parts().forEach(part -> collect(part, tests));
        }
    }

    int eventualities() {
        return eventualities.size();
    }

    /** Returns the propositional formulas that decide the moves from a state. */
    List<Ltl> tests(int state) {
        return nodes.get(state).tests();
    }

    /** Returns the moves from a state, given a bit for each of its tests that is true. */
    List<Move> moves(int state, long truths) {
        Node node = nodes.get(state);
        List<Move> known = node.moves().get(truths);
        if (known == null) {
            List<Branch> found = new ArrayList<>();
            expand(List.copyOf(node.obligations()), new Branch(new HashSet<>(), new LinkedHashSet<>(), 0),
                    test -> (truths >>> node.tests().indexOf(test) & 1) != 0, found);
            known = found.stream().map(branch -> new Move(number(branch.next()), branch.postponed())).toList();
            node.moves().put(truths, known);
        }
        return known;
    }

    private void expand(List<Ltl> open, Branch branch, Predicate<Ltl> holds, List<Branch> found) {
        if (open.isEmpty()) {
            if (found.stream().noneMatch(other -> other.demandsNoMoreThan(branch))) {
                found.removeIf(branch::demandsNoMoreThan);
                found.add(branch);
            }
            return;
        }
        Ltl formula = open.get(0);
        List<Ltl> rest = open.subList(1, open.size());
        if (!branch.seen().add(formula) || isSettled(formula, holds)) {
            expand(rest, branch, holds, found);
        } else if (formula.isPropositional()) {
            return;
        } else if (formula instanceof Ltl.Junction junction && junction.all()) {
            expand(joined(junction.parts(), rest), branch, holds, found);
        } else if (formula instanceof Ltl.Junction junction) {
            junction.parts().forEach(part -> expand(joined(List.of(part), rest), branch.copy(), holds, found));
        } else if (formula instanceof Ltl.Modal modal && modal.always()) {
            branch.next().add(modal);
            expand(joined(List.of(modal.body()), rest), branch, holds, found);
        } else {
            expand(joined(List.of(((Ltl.Modal) formula).body()), rest), branch.copy(), holds, found);
            branch.next().add(formula);
            long bit = 1L << Objects.requireNonNull(eventualities.get(formula));
            expand(rest, new Branch(branch.seen(), branch.next(), branch.postponed() | bit), holds, found);
        }
    }

    /** Returns whether the present step alone makes a formula true. */
    private static boolean isSettled(Ltl formula, Predicate<Ltl> holds) {
        if (formula.isPropositional()) {
            return holds.test(formula);
        } else if (formula instanceof Ltl.Modal modal) {
            return !modal.always() && isSettled(modal.body(), holds);
        }
        Ltl.Junction junction = (Ltl.Junction) formula;
        return !junction.all() && junction.parts().stream().anyMatch(part -> isSettled(part, holds));
    }

    private static List<Ltl> joined(List<Ltl> first, List<Ltl> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
