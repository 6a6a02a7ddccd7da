package dev.synod.engine.search;

import dev.synod.engine.Evaluator;
import dev.synod.engine.model.Model;
import dev.synod.engine.search.SearchResult.Verdict;
import dev.synod.spec.resolved.Expr;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Checks a model that has both a symmetry and temporal properties. The cycles of a reduced graph are not those of the model, so all states
 * are checked without the symmetry. If they pass, a search with it gives the counts, which are then comparable with TLC's.
 */
@NullMarked
public final class SymmetricLiveness {
    /** A larger group may save TLC more time than the engine gains. */
    private static final int LARGEST_GROUP = 24;

    private SymmetricLiveness() {
    }

    /** Returns whether a model is of this kind, has no view, and has a small group. */
    public static boolean appliesTo(Model model) {
        return !model.liveness().isEmpty() && !model.symmetry().isEmpty() && model.view() == null && !QueueCheck.appliesTo(model)
                && new StateIdentity(model, new Evaluator(model.engine())).group().size() <= LARGEST_GROUP;
    }

    /** Searches such a model in this way, and any other as usual. */
    public static SearchResult run(Model model, SearchOptions options) throws InterruptedException {
        if (!appliesTo(model)) {
            return ModelSearch.run(model, options);
        }
        SearchResult whole = ModelSearch.run(with(model, model.checks(), model.liveness(), List.of()), options);
        if (whole.verdict() != Verdict.SAFE) {
            return whole;
        }
        SearchResult reduced = ModelSearch.run(with(model, List.of(), List.of(), model.symmetry()), options.after(whole.times().total()));
        return reduced.verdict() != Verdict.SAFE ? reduced : new SearchResult(Verdict.SAFE, whole.reason(), List.of(), -1,
                reduced.counts(), whole.coverage(), null, whole.anomalies(), whole.exact(), whole.times());
    }

    private static Model with(Model model, List<Model.Check> checks, List<Model.Temporal> liveness, List<Expr> symmetry) {
        return new Model(model.engine(), model.behaviour(), model.actions(), checks, liveness, model.fairness(), model.constraints(),
                model.actionConstraints(), null, symmetry, model.deadlock());
    }
}
