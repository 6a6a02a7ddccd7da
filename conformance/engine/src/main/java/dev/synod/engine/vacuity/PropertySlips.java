package dev.synod.engine.vacuity;

import dev.synod.engine.value.LimitException;
import dev.synod.spec.Builtin;
import dev.synod.spec.analysis.Exercise;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.Position;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the slips in a property or a constraint that its text shows: misspelt strings, constant subscripts and idle comparisons. */
@NullMarked
record PropertySlips(List<Expr> next, Source source, Vocabulary vocabulary) {

    /**
     * Returns the findings about a property whose points get no witnesses, because no states are searched.
     *
     * @param mayOccur whether a state can have a string that no action mentions
     */
    List<Exercise.Gap> withoutSearch(String name, Expr formula, Predicate<String> mayOccur) {
        List<Vocabulary.Slip> slips = vocabulary.slipsInProperty(formula).filter(slip -> !mayOccur.test(slip.text())).toList();
        if (slips.isEmpty() && formula.level().atMost(Level.STATE)) {
            return ofComparisons(name, formula).toList();
        }
        PropertyPoints points = new PropertyPoints(next, source, vocabulary, Probe.root(), new SizeLimit());
        try {
            points.add(name, formula, true);
        } catch (LimitException e) {
            // A string that the walk has not reached is not excused, and so is reported.
        }
        return Stream.of(ofStrings(name, slips.stream().filter(slip -> !points.isHarmless(slip))), ofComparisons(name, formula),
                points.constantSubscripts().stream().map(subscript -> ofSubscript(name, subscript)),
                points.unrelatedSubscripts().stream().map(subscript -> ofUnrelatedSubscript(name, subscript)))
                .flatMap(gaps -> gaps).distinct().toList();
    }

    /** Returns the findings about a model's formula that none of its points would report. */
    List<Exercise.Gap> withoutPoint(PropertyPoints points, String name, Expr formula) {
        Stream<Vocabulary.Slip> unprobed = vocabulary.slipsInProperty(formula)
                .filter(slip -> !points.isHarmless(slip) && !points.isProbed(slip));
        return Stream.concat(ofStrings(name, unprobed), ofComparisons(name, formula)).toList();
    }

    /** Reports only the first copy of a string. An acceptance quotes the string, so it could not tell two copies apart. */
    private Stream<Exercise.Gap> ofStrings(String name, Stream<Vocabulary.Slip> slips) {
        return slips.collect(Collectors.toMap(Vocabulary.Slip::text, slip -> slip, (first, _) -> first, LinkedHashMap::new))
                .values().stream().map(slip -> gap(FindingKind.ABSENT_VALUE, slip.literal(), slip.text(),
                        "in " + name + ", the string \"" + slip.text() + "\" occurs in no action" + slip.hint()));
    }

    private Exercise.Gap ofSubscript(String name, Expr subscript) {
        return gap(FindingKind.VACUOUS_CONDITION, subscript, name,
                "in " + name + ", the subscript " + source.quote(subscript) + " has no variable, so the property allows every step");
    }

    private Exercise.Gap ofUnrelatedSubscript(String name, Expr subscript) {
        return gap(FindingKind.VACUOUS_CONDITION, subscript, name, "in " + name + ", the subscript " + source.quote(subscript)
                + " lacks a variable that the action primes, so the property allows every step that changes only that variable");
    }

    /**
     * Finds the comparisons whose sides have one text. In {@code [A]_v} a prime is missing, and under a quantifier another identifier is
     * meant. Elsewhere {@code x = x} is a way to write a property that asks for nothing.
     */
    private Stream<Exercise.Gap> ofComparisons(String name, Expr formula) {
        Set<Expr> inSteps = Logic.reached(formula, part -> part.is(Builtin.BOX_ACTION)).stream()
                .flatMap(step -> Logic.reached(step.parts().getFirst(), this::comparesWithItself).stream()).collect(Collectors.toSet());
        return Logic.reached(formula, this::comparesWithItself).stream()
                .filter(comparison -> inSteps.contains(comparison) || !Exprs.free(comparison).isEmpty()).distinct()
                .map(comparison -> gap(FindingKind.VACUOUS_CONDITION, comparison, name, "in " + name + ", " + source.quote(comparison)
                        + " compares a value with itself" + (inSteps.contains(comparison) ? " (is a prime missing?)" : "")));
    }

    private boolean comparesWithItself(Expr expr) {
        boolean compares = expr.is(Builtin.EQUAL) || expr.is(Builtin.UNEQUAL) || expr.is(Builtin.SUBSET_OF)
                || Stream.of("<", ">", "\\leq", "\\geq").anyMatch(order -> Logic.calls(expr, "Naturals", order));
        return compares && !Logic.isFixed(expr) && Exprs.same(expr.parts().getFirst(), expr.parts().getLast())
                && isWrittenAlike(expr.parts().getFirst(), expr.parts().getLast(), expr.position());
    }

    /** An instance may substitute one expression for two variables. That expression is then written outside of the comparison. */
    private boolean isWrittenAlike(Expr one, Expr other, Position comparison) {
        return comparison.contains(one.position()) && source.identify(one).equals(source.identify(other));
    }

    /** A trace or a proof accepts the finding by the words, and a model by its definition and quotation. */
    private Exercise.Gap gap(FindingKind kind, Expr slip, String words, String message) {
        return new Exercise.Gap("", source.owner(slip.position()), source.identify(slip), Set.of(),
                Finding.of(kind, Place.of(slip.position()), message, "Correct it").aboutText(words), true, true, null);
    }
}
