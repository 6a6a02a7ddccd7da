package dev.synod.engine.vacuity;

import dev.synod.engine.State;
import dev.synod.engine.TemporalFormula.Part;
import dev.synod.engine.TemporalFormula.When;
import dev.synod.engine.model.Model;
import dev.synod.engine.search.ModelSearch;
import dev.synod.engine.search.ReachedStates;
import dev.synod.engine.search.SearchOptions;
import dev.synod.engine.search.SearchResult;
import dev.synod.engine.vacuity.Witnesses.Node;
import dev.synod.engine.value.LimitException;
import dev.synod.spec.Builtin;
import dev.synod.spec.analysis.VacuityAnalysis;
import dev.synod.spec.resolved.Expr;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Shows that some probes have no witness. If the check's states are at hand, one pass over them does that: a probe implies its parent, so
 * it has no witness before its parent's first. Otherwise it model-checks their negations, and begins again after each counterexample.
 */
@NullMarked
final class Refutation {

    /** The time for the states after a witness, where the witnesses of the next probes tend to be. */
    private static final Duration NEARBY = Duration.ofMillis(30);

    private final Model model;
    private final Witnesses witnesses;
    private final boolean reductions;
    private final VacuityAnalysis.Resources resources;
    private final Optional<ReachedStates> reached;
    private final Map<Probe, ReachedStates.Test> tests = new HashMap<>();
    private final long start = System.nanoTime();
    private long states;
    private boolean finished;

    Refutation(Model model, Witnesses witnesses, boolean reductions, VacuityAnalysis.Resources resources,
            Optional<ReachedStates> reached) {
        this.reached = reached;
        this.model = model;
        this.witnesses = witnesses;
        this.reductions = reductions;
        this.resources = resources;
    }

    /** Returns the number of states of the largest search. */
    long states() {
        return states;
    }

    /** Returns whether a search has covered as many states as the check. */
    boolean isFinished() {
        return finished;
    }

    /** Searches until each point is decided or the time is up. Returns what else has ended the search. */
    Optional<String> decide(List<Point> points) throws InterruptedException {
        Invariance invariance = new Invariance(model);
        if (reached.isPresent() && (isConstrained() || points.stream().anyMatch(point -> point.probe.mode == Probe.Mode.INITIAL))) {
            // The pass has no initial state that the constraints exclude.
            witnesses.limit(resources.time());
            witnesses.initialStates(node -> false);
        }
        while (true) {
            List<Probe> probes = points.stream().filter(Point::isPending).map(point -> point.probe.obstacle()).distinct()
                    .filter(witnesses::isActive).toList();
            Duration left = resources.time().minusNanos(System.nanoTime() - start);
            if (probes.isEmpty() || left.isNegative()) {
                return Optional.empty();
            }
            witnesses.unlimited();
            boolean symmetric = reductions && invariance.underSymmetry(probes);
            // A probe that the symmetry does not preserve may have its only witness in a state that the check has left out.
            if (reached.isPresent() && (symmetric || model.symmetry().isEmpty())) {
                Pass pass = pass(reached.get(), probes, left);
                // The pass may have met the first choice that depends on the order.
                if (pass == Pass.WITNESS || pass == Pass.END && !invariance.underSymmetry(probes)) {
                    continue;
                } else if (pass == Pass.END) {
                    refute(probes, invariance);
                }
                return Optional.empty();
            }
            SearchResult result = ModelSearch.run(denying(probes, symmetric), new SearchOptions(resources.workers(), left,
                    resources.memoryBytes(), resources.folder(), resources.diskReserve(), false, false, SearchOptions.NO_LISTENER,
                    counts -> { }));
            states = Math.max(states, result.distinct() - result.counts().queued());
            if (result.verdict() == SearchResult.Verdict.SAFE) {
                if (symmetric && !invariance.underSymmetry(probes)) {
                    continue;
                }
                refute(probes, invariance);
                return Optional.empty();
            } else if (result.verdict() == SearchResult.Verdict.OUT_OF_TIME) {
                return Optional.empty();
            } else if (!learn(result, probes, left)) {
                return Optional.of(result.reason());
            }
        }
    }

    private void refute(List<Probe> probes, Invariance invariance) {
        finished = true;
        // The model may be infinite without its view, so the view stays even where it hides what a probe reads.
        probes.forEach(probe -> probe.refuted = model.view() == null || reductions && invariance.underView(probe.formula));
    }

    private boolean isConstrained() {
        return !model.constraints().isEmpty() || !model.actionConstraints().isEmpty();
    }

    /** Where a pass over the check's states has stopped. */
    private enum Pass { WITNESS, END, LIMIT }

    private Pass pass(ReachedStates all, List<Probe> probes, Duration left) {
        List<ReachedStates.Test> open = probes.stream().filter(probe -> probe.mode != Probe.Mode.INITIAL)
                .map(probe -> tests.computeIfAbsent(probe, this::test)).toList();
        Optional<ReachedStates.Found> found;
        try {
            found = all.next(model, open, left);
        } catch (LimitException e) {
            return Pass.LIMIT;
        } finally {
            states = Math.max(states, all.visited());
        }
        witnesses.limit(left);
        found.ifPresent(at -> witnesses.expand(new Node(at.state(), at.level())));
        return found.isPresent() ? Pass.WITNESS : Pass.END;
    }

    private ReachedStates.Test test(Probe probe) {
        Model.Check denied = new Model.Check("a probe", denial(probe, List.of()));
        return new ReachedStates.Test(denied, probe.mode == Probe.Mode.STATE && isConstrained());
    }

    /** Takes the constraints, if the formula is also tested on states outside of them, which take no steps. */
    private Part denial(Probe probe, List<Expr> constraints) {
        When when = switch (probe.mode) {
            case INITIAL -> When.INITIAL;
            case STATE, ACTION -> When.ALWAYS;
            case STEP -> When.STEP;
        };
        boolean needsStep = probe.mode == Probe.Mode.ACTION && !constraints.isEmpty();
        Expr formula = needsStep ? Logic.op(Builtin.AND, Logic.and(constraints), probe.formula) : probe.formula;
        return new Part(when, Logic.not(formula), model.engine().top(), List.of());
    }

    /** Returns the model whose only properties are that the probes are false. Each is named by its index. */
    private Model denying(List<Probe> probes, boolean symmetric) {
        List<Model.Check> checks = new ArrayList<>();
        for (Probe probe : probes) {
            checks.add(new Model.Check(Integer.toString(checks.size()), denial(probe, model.constraints())));
        }
        return new Model(model.engine(), model.behaviour(), model.actions(), checks, List.of(), List.of(), model.constraints(),
                model.actionConstraints(), model.view(), symmetric ? model.symmetry() : List.of(), false);
    }

    /** Takes the witnesses from a counterexample, and returns whether it had any. */
    private boolean learn(SearchResult result, List<Probe> probes, Duration left) {
        int before = witnesses.found();
        switch (result.verdict()) {
            case INITIAL, INVARIANT, STEP -> {
                Probe probe = probes.get(Integer.parseInt(result.reason()));
                probe.witness = result.behaviour().stream().reduce((earlier, later) -> later);
                witnesses.retire(probe);
            }
            default -> { }
        }
        witnesses.limit(left);
        Node last = null;
        for (State state : result.behaviour()) {
            Node node = new Node(state, last == null ? 1 : last.level() + 1);
            if (last == null ? !witnesses.isWithin(node) : !witnesses.isWithin(last, node)) {
                witnesses.test(node, null);
                break;
            }
            witnesses.expand(node);
            last = node;
        }
        if (last != null && !model.asksForLevel()) {
            Exploration nearby = new Exploration(model, witnesses);
            nearby.allow(NEARBY);
            witnesses.limit(left);
            nearby.from(last);
        }
        return witnesses.found() > before;
    }
}
