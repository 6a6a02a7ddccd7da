package dev.synod.prove.inference;

import dev.synod.engine.value.Atom;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.IntValue;
import dev.synod.engine.value.Value;
import dev.synod.prove.instance.Sample;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Derives the atoms of each scope from the types of the state, and from the guards and messages of the specification. */
@NullMarked
final class Vocabulary {
    private static final int MOST_COMPARISONS = 320;
    private static final int MOST_OF_A_KIND = 80;
    private static final int MOST_QUANTIFIED = 24;
    private static final int MOST_OF_A_GUARD = 16;
    private static final int MOST_ON_A_RING = 4;
    private static final int SLOT = Term.SLOTS - 1;

    private final Signature signature;
    private final List<TypedGuard> guards = new ArrayList<>();
    /** The constants that functions are applied to, as in {@code pc[0]}. */
    private final List<Typed> keys = new ArrayList<>();
    /** The expressions that map a sort into itself, such as the next node on a ring. */
    private final Map<Template, Sort> neighbours = new LinkedHashMap<>();

    /**
     * The atoms of a scope.
     *
     * @param conclusions those that are of no use as premises, where a further variable says the same
     * @param labelled    the terms that have one of a few labels, such as a program counter
     */
    record Atoms(List<Condition> general, List<Condition> conclusions, List<Typed> labelled) {
    }

    Vocabulary(Signature signature, Guards written, List<Sample> reached, Random random) {
        this.signature = signature;
        List<Shape> types = new ArrayList<>(signature.quantified().stream().map(signature::elements).toList());
        signature.state.stream().flatMap(variable -> variable.shape().nested())
                .filter(shape -> shape.number && !signature.isIdentifier(shape)).max(Comparator.comparingInt(shape -> shape.values.size()))
                .filter(counter -> counter.sorts.isEmpty()).ifPresent(types::add);
        written.tests().forEach(test -> guards.addAll(TypedGuard.of(test, types, reached, random)));
        for (Template key : written.keys()) {
            if (key.arity() > 0) {
                signature.quantified().stream().filter(sort -> preserves(key, sort)).findFirst()
                        .ifPresent(sort -> neighbours.put(key, sort));
                continue;
            }
            Typed constant = signature.constant(key.applied(List.of(), 0));
            if (signature.state.stream().anyMatch(each -> each.shape().key != null && signature.fits(constant, each.shape().key))) {
                keys.add(constant);
            }
        }
    }

    private boolean preserves(Template key, Sort sort) {
        return signature.elements(sort).values.stream().allMatch(seen -> {
            Value image = key.value(seen.instance(), List.of(seen.value()));
            return image != null && sort.set().elements(seen.instance()).contains(image);
        });
    }

    Atoms atoms(Scope scope) {
        List<Typed> terms = terms(scope);
        Messages messages = new Messages(signature, terms);
        List<Condition> general = new ArrayList<>(cheapest(Comparisons.of(signature, terms), MOST_COMPARISONS));
        general.addAll(cheapest(guards.stream().flatMap(guard -> instances(guard, terms).stream()).toList(), MOST_OF_A_KIND));
        // Few lemmas are about three messages.
        cheapest(messages.constructed(), MOST_OF_A_KIND).forEach(atom -> general.add(atom.dearer(scope.messages() > 1 ? 2 : 0)));
        general.addAll(ring(scope));
        List<Condition> conclusions = new ArrayList<>();
        if (scope.size() <= Scope.MESSAGE + Scope.VARIABLE) {
            conclusions.addAll(cheapest(messages.existential(SLOT), MOST_OF_A_KIND));
        }
        if (scope.size() <= 2 * Scope.VARIABLE) {
            signature.quantified().stream().filter(sort -> !signature.families.containsKey(sort))
                    .forEach(sort -> conclusions.addAll(quantified(scope, sort, terms)));
        }
        List<Typed> labelled = terms.stream().filter(term -> term.guards().isEmpty() && term.shape().literals.size() > 2
                && term.shape().plain.stream().allMatch(seen -> Atom.isString(seen.value()))).toList();
        return new Atoms(general, conclusions, labelled);
    }

    private List<Typed> terms(Scope scope) {
        List<Typed> given = new ArrayList<>(scope.terms());
        neighbours.forEach((key, sort) -> scope.variables().stream().filter(variable -> variable.sort().equals(sort))
                .forEach(variable -> given.add(new Typed(key.applied(List.of(variable.term()), 2), signature.elements(sort)))));
        given.addAll(keys);
        return Paths.of(signature, given);
    }

    /** Of equally cheap atoms, those with more variables are the ones that no smaller scope has. */
    private static List<Condition> cheapest(List<Condition> all, int count) {
        Set<String> seen = new HashSet<>();
        return all.stream().sorted(Comparator.<Condition>comparingInt(each -> each.term().cost())
                .thenComparingInt(each -> each.term().cost() > 1 ? -Long.bitCount(each.term().variables()) : 0))
                .filter(each -> seen.add(each.text())).limit(count).toList();
    }

    private List<Condition> instances(TypedGuard guard, List<Typed> terms) {
        List<List<Typed>> choices = guard.holes().stream().map(hole -> terms.stream().filter(term -> fills(term, hole)).toList()).toList();
        return cheapest(Combinations.of(choices).stream().filter(arguments -> Set.copyOf(arguments).size() == arguments.size())
                .map(arguments -> Typed.guarded(Condition.of(guard.template().applied(arguments.stream().map(Typed::term).toList(), 2)),
                        arguments)).toList(), MOST_OF_A_GUARD);
    }

    private boolean fills(Typed term, Shape hole) {
        boolean counter = hole.number && !signature.isIdentifier(hole);
        return counter ? term.shape().number && !signature.isIdentifier(term.shape()) : signature.fits(term, hole);
    }

    /** Returns that some element of a sort passes a test, that one on one side of a bound does, or that all members of a quorum do. */
    private List<Condition> quantified(Scope scope, Sort sort, List<Typed> outer) {
        Variable inner = new Variable(SLOT, signature.stem(sort), sort);
        Shape elements = signature.elements(sort);
        List<Typed> terms = terms(scope.with(inner, List.of(), List.of(new Typed(inner.term(), elements)), 0));
        List<Condition> tests = cheapest(Stream.of(Comparisons.of(signature, terms), new Messages(signature, terms).constructed())
                .flatMap(List::stream).filter(test -> inner.isIn(test.term().variables()) && test.term().reads() != 0).toList(),
                MOST_QUANTIFIED);
        List<Condition> all = new ArrayList<>(tests.stream().map(test -> test.exists(inner).dearer(2)).toList());
        signature.families.forEach((family, members) -> {
            if (members.equals(sort)) {
                Variable quorum = new Variable(SLOT - 1, signature.stem(family), family);
                Variable member = new Variable(SLOT, inner.name(), new Sort(quorum.term()));
                tests.forEach(test -> all.add(test.forAll(member).exists(quorum)));
            }
        });
        List<Condition> sides = sides(scope, inner, outer);
        all.addAll(cheapest(tests.stream().filter(test -> test.term().variables() == inner.term().variables())
                .flatMap(test -> Stream.of(test, test.not()))
                .flatMap(test -> sides.stream().map(side -> Condition.and(List.of(side, test)).exists(inner).dearer(2))).toList(),
                2 * MOST_QUANTIFIED));
        return all;
    }

    /** Compares a process with the numbers in the state, and an identity such as {@code Id[p]} with that of another process. */
    private List<Condition> sides(Scope scope, Variable inner, List<Typed> outer) {
        Shape elements = signature.elements(inner.sort());
        List<Condition> sides = new ArrayList<>();
        for (Typed other : outer) {
            Term term = other.term();
            Shape shape = other.shape();
            if (term.variables() != 0 || !other.guards().isEmpty()) {
                continue;
            }
            if (term.reads() != 0 && shape.number && signature.isIdentifier(elements) && signature.areComparable(shape, elements)) {
                sides.addAll(List.of(Condition.atMost(inner.term(), term), Condition.atMost(term, inner.term())));
            } else if (term.reads() == 0 && shape.range != null && shape.range.number && shape.key != null
                    && shape.key.sorts.contains(inner.sort())) {
                Term own = term.at(inner.term());
                scope.variables().stream().filter(each -> each.sort().equals(inner.sort())).limit(1).map(each -> term.at(each.term()))
                        .forEach(rank -> sides.addAll(List.of(Condition.atMost(own, rank).not(), Condition.atMost(rank, own).not())));
            }
        }
        return sides;
    }

    /** Returns that one of three processes lies between the others on a ring. */
    private List<Condition> ring(Scope scope) {
        List<Term> nodes = scope.terms().stream().filter(term -> signature.isIdentifier(term.shape())).map(Typed::term).toList();
        if (nodes.size() > MOST_ON_A_RING) {
            return List.of();
        }
        int cost = neighbours.isEmpty() ? 4 : 1;
        return Combinations.of(Collections.nCopies(3, nodes)).stream().filter(three -> Set.copyOf(three).size() == 3).map(three -> {
            String text = "(IF %1$s < %3$s THEN %1$s < %2$s /\\ %2$s < %3$s ELSE %1$s < %2$s \\/ %2$s < %3$s)"
                    .formatted(three.get(0).text(), three.get(1).text(), three.get(2).text());
            return Condition.of(Term.of(text, cost, three, values -> BoolValue.of(isBetween(values[0], values[1], values[2]))));
        }).toList();
    }

    private static boolean isBetween(Value from, Value at, Value to) {
        return isLess(from, to) ? isLess(from, at) && isLess(at, to) : isLess(from, at) || isLess(at, to);
    }

    private static boolean isLess(Value one, Value other) {
        return IntValue.cast(one).compare(IntValue.cast(other)) < 0;
    }
}
