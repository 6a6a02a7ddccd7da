package dev.synod.prove.instance;

import dev.synod.engine.checks.InitialPredicates;
import dev.synod.engine.vacuity.WrittenSlips;
import dev.synod.spec.Builtin;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.resolved.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Finds the theorems {@code Spec => F} that are easy to prove because F does not say what it seems to. */
@NullMarked
final class TheoremSlips {
    private TheoremSlips() { }

    static List<Finding> in(ResolvedSpec spec) {
        List<Expr> assumptions = spec.statements().stream()
                .flatMap(step -> step.claim() instanceof Step.Assume assumed ? Stream.of(assumed.statement()) : Stream.empty()).toList();
        List<Finding> found = new ArrayList<>();
        for (Step step : spec.statements()) {
            boolean isOwn = step.position().module().equals(spec.name());
            if (!(step.claim() instanceof Step.Assert theorem) || !isOwn && step.proof() != null) {
                continue;
            }
            List<Expr> premises = premises(theorem.statement());
            if (premises.stream().anyMatch(premise -> premise.level() == Level.TEMPORAL)) {
                Expr conclusion = theorem.statement().parts().getLast();
                WrittenSlips slips = new WrittenSlips(spec, Stream.concat(premises.stream(), assumptions.stream()).toList());
                found.addAll(slips.inProperty("the theorem", conclusion, _ -> false));
                InitialPredicates.withoutBox(conclusion).filter(predicate -> isOwn && !InitialPredicates.isNamedSo(predicate))
                        .filter(predicate -> !isClaimedAlways(predicate, premises, spec))
                        .ifPresent(predicate -> found.add(initialOnly(spec, predicate)));
            }
        }
        return found.stream().distinct().toList();
    }

    /** No check is lost if another theorem has the same premises, and the same predicate after {@code []}. */
    private static boolean isClaimedAlways(Expr predicate, List<Expr> given, ResolvedSpec spec) {
        return spec.statements().stream().filter(step -> step.position().module().equals(spec.name()))
                .flatMap(step -> step.claim() instanceof Step.Assert theorem ? Stream.of(theorem.statement()) : Stream.empty())
                .filter(statement -> !premises(statement).isEmpty())
                .filter(statement -> premises(statement).stream().allMatch(own -> given.stream().anyMatch(each -> Exprs.same(own, each))))
                .flatMap(statement -> Exprs.conjuncts(statement.parts().getLast()).stream())
                .anyMatch(claim -> claim.is(Builtin.ALWAYS) && Exprs.same(claim.parts().getFirst(), predicate));
    }

    /** Returns what stands before {@code =>} or PROVE. */
    private static List<Expr> premises(Expr statement) {
        List<Expr> parts = statement.parts();
        return statement.is(Builtin.IMPLIES) || statement instanceof Expr.Sequent ? parts.subList(0, parts.size() - 1) : List.of();
    }

    private static Finding initialOnly(ResolvedSpec spec, Expr predicate) {
        String text = spec.text(predicate.position()).replaceAll("\\s+", " ");
        return Finding.of(FindingKind.INITIAL_PROPERTY, Place.of(predicate.position()),
                text + " is a state predicate, so the theorem claims it of the initial states only",
                "To claim it of all states, write [] before it").aboutText(text);
    }
}
