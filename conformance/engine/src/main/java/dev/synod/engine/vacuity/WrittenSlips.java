package dev.synod.engine.vacuity;

import dev.synod.engine.checks.Formulas;
import dev.synod.engine.compile.Context.Item;
import dev.synod.engine.model.Model;
import dev.synod.spec.Builtin;
import dev.synod.spec.analysis.Exercise;
import dev.synod.spec.config.Configuration.Keyword;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.ResolvedSpec;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the slips that can keep a trace or a proof from failing, from the text of the specification alone. */
@NullMarked
public final class WrittenSlips {
    private final ResolvedSpec spec;
    private final List<Expr> next;
    private final Vocabulary vocabulary;

    /** Takes the specification against which traces are validated. */
    public WrittenSlips(Model model) {
        spec = model.engine().spec();
        next = model.behaviour().next().stream().map(Item::expr).toList();
        vocabulary = new Vocabulary(model, Set.of());
    }

    /** Takes what a theorem assumes: its specification, and the assumptions about the constants. */
    public WrittenSlips(ResolvedSpec spec, List<Expr> assumed) {
        this.spec = spec;
        next = List.of();
        vocabulary = new Vocabulary(spec, assumed, Set.of());
    }

    /**
     * Returns the findings about a property.
     *
     * @param mayOccur whether a state can have a string that no action mentions
     */
    public List<Finding> inProperty(String name, Expr formula, Predicate<String> mayOccur) {
        return in(spec, name, formula, mayOccur);
    }

    /**
     * Returns the findings about the invariants and properties that a tool checks, and about the actions.
     *
     * @param mayOccur as for {@link #inProperty}
     * @param isGiven  as for {@link #inActions}
     */
    public List<Finding> inModel(Formulas formulas, Predicate<String> mayOccur, Predicate<String> isGiven) {
        Stream<Finding> ofFormulas = Stream.of(Keyword.INVARIANT, Keyword.PROPERTY)
                .flatMap(keyword -> formulas.under(keyword).entrySet().stream())
                .flatMap(named -> inProperty(named.getKey(), named.getValue(), mayOccur).stream());
        return Stream.concat(ofFormulas, inActions(isGiven).stream()).toList();
    }

    /**
     * Returns the findings about a trace's check, which a module defines that extends the specification.
     *
     * @param ofStep whether the check may have primes
     */
    public List<Finding> inCheck(ResolvedSpec extended, String text, Expr check, boolean ofStep, Predicate<String> mayOccur) {
        Expr variables = Logic.op(Builtin.TUPLE, extended.variables().stream().map(Exprs::name).toArray(Expr[]::new));
        Expr claim = ofStep ? Logic.op(Builtin.BOX_ACTION, check, variables) : check;
        return in(extended, "the check " + text, claim, mayOccur.or(string -> isComparedWithParameter(string, check))).stream()
                .map(found -> Finding.of(found.kind(), Place.NONE, found.message(), found.remedy()).about(found.names())).toList();
    }

    /** A check's parameters are fields of the log, which may have any string. */
    private static boolean isComparedWithParameter(String string, Expr check) {
        return Logic.reaches(check, part -> Stream.of(Builtin.EQUAL, Builtin.UNEQUAL, Builtin.IN, Builtin.NOT_IN).anyMatch(part::is)
                && part.level() == Level.CONSTANT
                && Logic.reaches(part, inner -> inner instanceof Expr.Literal literal && literal.value().equals(string)));
    }

    private List<Finding> in(ResolvedSpec module, String name, Expr formula, Predicate<String> mayOccur) {
        return new PropertySlips(next, new Source(module, List.of(formula)), vocabulary)
                .withoutSearch(name, formula, mayOccur.or(vocabulary::mayBeComposed)).stream().map(Exercise.Gap::finding).toList();
    }

    /**
     * Returns the findings about misspelt fields after EXCEPT. Such an action leaves its variable as it is, which a trace shows only if
     * it logs that variable.
     *
     * @param isGiven whether a value that the trace gives may have a field
     */
    public List<Finding> inActions(Predicate<String> isGiven) {
        return next.stream().flatMap(vocabulary::slipsInExcept).filter(slip -> !isGiven.test(slip.text()))
                .map(slip -> Finding.of(FindingKind.EXCEPT_OUTSIDE_DOMAIN, Place.of(slip.literal().position()),
                        "EXCEPT has no effect, because no value has the field " + slip.text() + slip.hint(), "Correct it")
                        .aboutText(slip.text())).distinct().toList();
    }
}
