package dev.synod.engine.vacuity;

import dev.synod.spec.Builtin;
import dev.synod.spec.analysis.Acceptance;
import dev.synod.spec.config.Configuration;
import dev.synod.spec.config.Configuration.Keyword;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Position;
import dev.synod.spec.resolved.ResolvedSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The findings about an EXCEPT that has no effect, and about an UNCHANGED that contradicts its action. Each is accepted by its
 * definition and its text, whichever model checker has met it, so that an acceptance excuses no later slip.
 */
@NullMarked
public final class StepSlips {
    private final Source source;
    private final Map<Position, Set<String>> contradicted;

    /** Takes a model's specification, with its configuration's overrides applied. */
    public StepSlips(ResolvedSpec spec, Configuration configuration) {
        source = new Source(spec, named(spec, configuration, Keyword.values()));
        contradicted = Contradictions.in(new Source(spec, named(spec, configuration, Keyword.SPECIFICATION, Keyword.NEXT)).used);
    }

    private static List<Expr> named(ResolvedSpec spec, Configuration configuration, Keyword... keywords) {
        return Stream.of(keywords).flatMap(keyword -> configuration.names(keyword).stream())
                .flatMap(name -> spec.definition(name).stream()).filter(definition -> definition.arity() == 0).map(Exprs::name).toList();
    }

    /** Returns the findings that the text of the actions shows. A search misses some of them, depending on the order of the conjuncts. */
    public List<Finding> written() {
        return contradicted.entrySet().stream().map(slip -> changedAt(slip.getKey(), slip.getValue().iterator().next())).toList();
    }

    /** Returns the finding about the EXCEPT around a position. Takes the key that is not in the domain, or words for it. */
    public Finding absentAt(Position at, String key) {
        // The checkers name different parts of nested clauses, but agree on the outermost expression.
        Optional<Expr> except = all(part -> part instanceof Expr.Except && part.position().contains(at)).stream()
                .reduce((one, other) -> one.position().contains(other.position()) ? one : other);
        return finding(FindingKind.EXCEPT_OUTSIDE_DOMAIN, except, at, "EXCEPT has no effect, because " + key + " is not in the domain",
                "Correct the field or index, or add the entry with @@");
    }

    /** Returns the finding about an UNCHANGED, given its position or that of the variable, which may be in a definition such as vars. */
    public Finding changedAt(Position at, String variable) {
        List<Expr> candidates = all(part -> part.is(Builtin.UNCHANGED)
                && (part.position().contains(at) || Logic.reaches(part, inner -> isVariableAt(inner, at))));
        boolean isUnique = candidates.stream().map(Expr::position).distinct().count() == 1;
        Optional<Expr> unchanged = candidates.stream()
                .filter(candidate -> isUnique || contradicted.getOrDefault(candidate.position(), Set.of()).contains(variable)).findFirst()
                .or(() -> all(part -> isVariableAt(part, at)).stream().findFirst());
        return finding(FindingKind.CHANGED_AND_UNCHANGED, unchanged, at,
                "the variable " + variable + " is changed and also UNCHANGED, so the step is not taken",
                "Remove it from UNCHANGED if the action should change it");
    }

    private static boolean isVariableAt(Expr part, Position at) {
        return part.parts().isEmpty() && part.position().contains(at);
    }

    /** A slip that the search's formulas do not have, such as one in an assumption, is accepted by its line. */
    private Finding finding(FindingKind kind, Optional<Expr> slip, Position at, String message, String remedy) {
        return Finding.of(kind, Place.of(slip.map(Expr::position).orElse(at)), message, remedy)
                .about(slip.map(known -> List.of(source.owner(known.position()), source.identify(known)))
                        .orElseGet(() -> Acceptance.namesOfLine(at.module(), at.line())));
    }

    private List<Expr> all(Predicate<Expr> test) {
        return source.formulas.stream().flatMap(formula -> Logic.reached(formula, test).stream()).toList();
    }
}
