package dev.synod.check.engine;

import dev.synod.engine.Evaluator;
import dev.synod.engine.compile.Anomalies;
import dev.synod.engine.model.Model;
import dev.synod.engine.search.QueueCheck;
import dev.synod.engine.search.SymmetricLiveness;
import dev.synod.engine.vacuity.StepSlips;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.SetValue;
import dev.synod.engine.value.ValueText;
import dev.synod.spec.config.Configuration;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Exprs;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.tlc.engine.EngineRunner;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The warnings of a search by the engine, which are those that TLC gives, and the errors that only TLC stops at. */
@NullMarked
final class Warnings {
    private Warnings() {
    }

    static List<Finding> of(Model model, Configuration configuration, Anomalies met) {
        List<Finding> all = new ArrayList<>();
        ResolvedSpec spec = model.engine().spec();
        if (!met.changed().isEmpty() || !met.absent().isEmpty()) {
            StepSlips slips = new StepSlips(spec, configuration);
            met.changed().forEach((at, variable) -> all.add(slips.changedAt(at, model.engine().variables().get(variable).name())));
            met.absent().forEach((at, key) -> all.add(slips.absentAt(at, ValueText.brief(key))));
        }
        met.undefined().forEach((at, error) -> all.add(Finding.of(FindingKind.UNDEFINED_ELEMENT, Place.of(at),
                "the expression is undefined for an element or a disjunct (" + error + "). Another one decides, but TLC can fail here",
                "Correct it, or exclude that case with IF")));
        all.sort(Comparator.comparing((Finding found) -> found.place().file()).thenComparingInt(found -> found.place().line())
                .thenComparingInt(found -> found.place().column()));
        boolean checksLiveness = !model.liveness().isEmpty() && !QueueCheck.appliesTo(model);
        if (checksLiveness && !(model.constraints().isEmpty() && model.actionConstraints().isEmpty())) {
            all.add(Finding.of(FindingKind.LIVENESS_UNDER_CONSTRAINT, Place.NONE, "a constraint can hide a violation of liveness, because"
                    + " behaviours that leave it are not checked (Specifying Systems, 14.3.5)", "Bound the model in its actions instead"));
        }
        if (SymmetricLiveness.appliesTo(model)) {
            all.add(Finding.of(FindingKind.CHECKED_WITHOUT_SYMMETRY, "the states were checked without SYMMETRY, because it is unsound for"
                    + " temporal properties; if the model holds, the counts are those with it"));
        }
        model.symmetry().forEach(symmetry -> Exprs.reach(symmetry, new HashSet<>(), part -> {
            if (part instanceof Expr.Call call && call.symbol() instanceof Definition used && used.is("TLC", "Permutations")
                    && hasAtMostOne(model, call.arguments().get(0))) {
                all.add(Finding.of(FindingKind.TRIVIAL_SYMMETRY, Place.of(part.position()), "the symmetry set "
                        + spec.text(call.arguments().get(0).position()) + " has fewer than two elements", ""));
            }
        }));
        if (Support.prints(model, configuration)) {
            all.add(Finding.of(FindingKind.CHECKER_NOTE, "Print and PrintT print nothing with " + EngineRunner.TOOL));
        }
        return all;
    }

    private static boolean hasAtMostOne(Model model, Expr set) {
        try {
            return SetValue.cast(new Evaluator(model.engine()).value(set)).bound() <= 1;
        } catch (EvalException e) {
            // The set depends on a parameter, or the search has reported the error.
            return false;
        }
    }
}
