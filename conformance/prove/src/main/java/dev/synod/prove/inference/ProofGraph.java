package dev.synod.prove.inference;

import dev.synod.prove.instance.Sample;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The conjuncts of the invariant, and the counterexamples which show that one of them needs others. */
@NullMarked
final class ProofGraph {
    /** The given conjuncts, and then the others in the order in which they were chosen. */
    final List<Lemma> conjuncts;
    /** What the invariant must imply. */
    final List<Lemma> properties;
    /** The goals that are still assumed, although no candidate makes them inductive. */
    final Set<Lemma> abandoned = new HashSet<>();
    private final Map<Lemma, List<Failure>> failures = new HashMap<>();
    private final Set<Lemma> everChosen = new HashSet<>();
    private final Set<Lemma> recurring = new HashSet<>();

    ProofGraph(List<Lemma> given, List<Lemma> properties) {
        conjuncts = new ArrayList<>(given);
        this.properties = new ArrayList<>(properties);
    }

    /** Returns whether a state satisfies the invariant. */
    boolean holds(Sample sample) {
        for (int i = conjuncts.size() - 1; i >= 0; i--) {
            if (!conjuncts.get(i).holds(sample)) {
                return false;
            }
        }
        return true;
    }

    void record(Failure failure) {
        failures.computeIfAbsent(failure.goal, goal -> new ArrayList<>()).add(failure);
    }

    /** Returns the recorded counterexamples of a goal. Steps count only while it is a conjunct. */
    List<Failure> failures(Lemma goal) {
        List<Failure> all = failures.getOrDefault(goal, List.of());
        return conjuncts.contains(goal) ? all : all.stream().filter(failure -> !failure.isStep()).toList();
    }

    Stream<Lemma> goals() {
        return Stream.concat(properties.stream(), conjuncts.stream()).distinct();
    }

    /** Returns a recorded counterexample that no conjunct excludes, of the earliest goal that has one. */
    Optional<Failure> open() {
        return goals().filter(goal -> !abandoned.contains(goal)).flatMap(goal -> failures(goal).stream())
                .filter(failure -> conjuncts.stream().noneMatch(failure::isExcludedBy)).findFirst();
    }

    /** Returns whether a conjunct is the only one that excludes some recorded counterexample. */
    boolean isNeeded(Lemma lemma) {
        return goals().anyMatch(goal -> needs(goal, lemma));
    }

    boolean needs(Lemma goal, Lemma lemma) {
        return failures(goal).stream().anyMatch(failure -> failure.isExcludedBy(lemma)
                && conjuncts.stream().noneMatch(other -> !other.equals(lemma) && failure.isExcludedBy(other)));
    }

    /** Returns the state variables that a conjunct reads together with one of some others. One that reads all is taken for a type. */
    long linked(long slice) {
        long all = conjuncts.stream().mapToLong(Lemma::reads).reduce(0, (a, b) -> a | b);
        return conjuncts.stream().filter(lemma -> !(lemma instanceof Lemma.Stated) || lemma.reads() != all).mapToLong(Lemma::reads)
                .filter(reads -> (reads & slice) != 0).reduce(0, (a, b) -> a | b);
    }

    /** Adds a conjunct. One that is chosen again is likely to be needed, although its recorded counterexamples may not show that. */
    void choose(Lemma lemma) {
        conjuncts.add(lemma);
        if (!everChosen.add(lemma)) {
            recurring.add(lemma);
        }
    }

    /** Removes the inferred lemmas that nothing needs. A recurring one stays as long as it needs no support itself. */
    void prune() {
        List<Lemma> spare = spare();
        conjuncts.removeIf(lemma -> spare.contains(lemma) && !recurring.contains(lemma));
        List<Lemma> failing;
        do {
            failing = conjuncts.stream().filter(lemma -> spare.contains(lemma) && fails(lemma, conjuncts)).toList();
        } while (conjuncts.removeAll(failing));
    }

    private boolean fails(Lemma goal, List<Lemma> assumed) {
        return failures(goal).stream().anyMatch(failure -> assumed.stream().noneMatch(failure::isExcludedBy));
    }

    /** Returns inferred lemmas that can all go, as far as the recorded counterexamples show. */
    List<Lemma> spare() {
        ProofGraph reduced = new ProofGraph(conjuncts, properties);
        reduced.failures.putAll(failures);
        reduced.reduce();
        return conjuncts.stream().filter(lemma -> !reduced.conjuncts.contains(lemma)).toList();
    }

    /** Removes the inferred lemmas that nothing needs, the most complicated first, and those that only need each other. */
    private void reduce() {
        int before;
        do {
            before = conjuncts.size();
            for (Lemma lemma : conjuncts.stream().sorted(Comparator.comparingInt(each -> -each.cost())).toList()) {
                if (!(lemma instanceof Lemma.Stated) && !isNeeded(lemma)) {
                    conjuncts.remove(lemma);
                }
            }
            conjuncts.retainAll(supporting());
        } while (conjuncts.size() < before);
    }

    /** Returns the stated goals, and conjuncts that exclude the counterexamples of all that are returned. */
    private List<Lemma> supporting() {
        List<Lemma> kept = new ArrayList<>(goals().filter(Lemma.Stated.class::isInstance).toList());
        for (int next = 0; next < kept.size(); next++) {
            List<List<Lemma>> choices = failures(kept.get(next)).stream()
                    .map(failure -> conjuncts.stream().filter(failure::isExcludedBy).toList()).filter(some -> !some.isEmpty())
                    .sorted(Comparator.comparingInt(List::size)).toList();
            for (List<Lemma> some : choices) {
                if (Collections.disjoint(some, kept)) {
                    kept.add(some.get(0));
                }
            }
        }
        return kept;
    }

    /** Returns the largest set of conjuncts that excludes all recorded counterexamples of its members. */
    List<Lemma> closed() {
        List<Lemma> left = new ArrayList<>(conjuncts);
        left.removeAll(abandoned);
        List<Lemma> failing;
        do {
            failing = left.stream().filter(goal -> fails(goal, left)).toList();
        } while (left.removeAll(failing));
        return left;
    }
}
