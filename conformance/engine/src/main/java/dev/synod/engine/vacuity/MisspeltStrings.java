package dev.synod.engine.vacuity;

import dev.synod.engine.model.Model;
import dev.synod.engine.value.LimitException;
import dev.synod.spec.analysis.Exercise;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.resolved.Expr;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds misspelt strings in a property or a constraint without a search, whatever operator they stand in. */
@NullMarked
public final class MisspeltStrings {
    private MisspeltStrings() { }

    /**
     * Returns the findings about a property that is judged on traces.
     *
     * @param mayOccur whether a trace can have a string that no action mentions
     */
    public static List<Finding> inProperty(Model model, String name, Expr formula, Predicate<String> mayOccur) {
        Vocabulary vocabulary = new Vocabulary(model, Set.of());
        List<Vocabulary.Slip> slips = vocabulary.slipsInProperty(formula).filter(slip -> !mayOccur.test(slip.text())).toList();
        if (slips.isEmpty()) {
            return List.of();
        }
        PropertyPoints points = new PropertyPoints(model, new Source(model.engine().spec(), List.of(formula)), vocabulary, Probe.root(),
                new SizeLimit());
        try {
            points.add(name, formula, true);
        } catch (LimitException e) {
            // A string that the walk has not reached is not excused, and so is reported.
        }
        return firstOfEachString(slips.stream().filter(slip -> !points.isHarmless(slip)))
                .map(slip -> finding(name, slip).about(List.of(name))).toList();
    }

    /** Returns the findings about a model's formula that none of its points would report. */
    static List<Exercise.Gap> withoutPoint(Source source, Vocabulary vocabulary, PropertyPoints points, String name, Expr formula) {
        return firstOfEachString(vocabulary.slipsInProperty(formula).filter(slip -> !points.isHarmless(slip) && !points.isProbed(slip)))
                .map(slip -> new Exercise.Gap("", source.owner(slip.literal().position()), source.identify(slip.literal()), Set.of(),
                        finding(name, slip), true, true, null)).toList();
    }

    /** An acceptance quotes the string, so it could not tell two copies apart. */
    private static Stream<Vocabulary.Slip> firstOfEachString(Stream<Vocabulary.Slip> slips) {
        return slips.collect(Collectors.toMap(Vocabulary.Slip::text, slip -> slip, (first, later) -> first, LinkedHashMap::new))
                .values().stream();
    }

    private static Finding finding(String name, Vocabulary.Slip slip) {
        return Finding.of(FindingKind.ABSENT_VALUE, Place.of(slip.literal().position()),
                "in " + name + ", the string \"" + slip.text() + "\" occurs in no action" + slip.hint(), "Correct it");
    }
}
