package dev.synod.engine.vacuity;

import dev.synod.engine.State;
import dev.synod.engine.TemporalFormula.Part;
import dev.synod.engine.TemporalFormula.When;
import dev.synod.engine.model.Model;
import dev.synod.engine.search.ModelSearch;
import dev.synod.engine.search.SearchOptions;
import dev.synod.engine.search.SearchResult;
import dev.synod.engine.vacuity.Witnesses.Node;
import dev.synod.spec.Builtin;
import dev.synod.spec.analysis.VacuityAnalysis;
import dev.synod.spec.resolved.Expr;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Model-checks that some probes have no witness. A counterexample is a witness, after which the search begins again with the rest. */
@NullMarked
final class Refutation {

    /** The time for the states after a witness, where the witnesses of the next probes tend to be. */
    private static final Duration NEARBY = Duration.ofMillis(30);

    private final Model model;
    private final Witnesses witnesses;
    private final boolean reductions;
    private final VacuityAnalysis.Resources resources;
    private final long start = System.nanoTime();
    private long states;
    private boolean finished;

    Refutation(Model model, Witnesses witnesses, boolean reductions, VacuityAnalysis.Resources resources) {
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
        while (true) {
            List<Probe> probes = points.stream().filter(Point::isPending).map(point -> point.probe.obstacle()).distinct()
                    .filter(witnesses::isActive).toList();
            Duration left = resources.time().minusNanos(System.nanoTime() - start);
            if (probes.isEmpty() || left.isNegative()) {
                return Optional.empty();
            }
            witnesses.unlimited();
            boolean symmetric = reductions && probes.stream().allMatch(probe -> invariance.underSymmetry(probe.formula));
            SearchResult result = ModelSearch.run(denying(probes, symmetric), new SearchOptions(resources.workers(), left,
                    resources.memoryBytes(), resources.folder(), resources.diskReserve(), false, false, SearchOptions.NO_LISTENER,
                    counts -> { }));
            states = Math.max(states, result.distinct() - result.counts().queued());
            if (result.verdict() == SearchResult.Verdict.SAFE) {
                finished = true;
                // The model may be infinite without its view, so the view stays even where it hides what a probe reads.
                probes.forEach(probe -> probe.refuted = model.view() == null || reductions && invariance.underView(probe.formula));
                return Optional.empty();
            } else if (result.verdict() == SearchResult.Verdict.OUT_OF_TIME) {
                return Optional.empty();
            } else if (!learn(result, probes, left)) {
                return Optional.of(result.reason());
            }
        }
    }

    /** Returns the model whose only properties are that the probes are false. Each is named by its index. */
    private Model denying(List<Probe> probes, boolean symmetric) {
        List<Model.Check> checks = new ArrayList<>();
        for (Probe probe : probes) {
            When when = switch (probe.mode) {
                case INITIAL -> When.INITIAL;
                case STATE, ACTION -> When.ALWAYS;
                case STEP -> When.STEP;
            };
            Expr formula = probe.formula;
            if (probe.mode == Probe.Mode.ACTION) {
                formula = Logic.op(Builtin.AND, Logic.and(model.constraints()), formula);
            }
            Part denial = new Part(when, Logic.not(formula), model.engine().top(), List.of());
            checks.add(new Model.Check(Integer.toString(checks.size()), denial));
        }
        return new Model(model.engine(), model.behaviour(), model.actions(), checks, List.of(), List.of(), model.constraints(),
                model.actionConstraints(), model.view(), symmetric ? model.symmetry() : List.of(), false);
    }

    /** Takes the witnesses from a counterexample, and returns whether it had any. */
    private boolean learn(SearchResult result, List<Probe> probes, Duration left) {
        int before = witnesses.found();
        switch (result.verdict()) {
            case INITIAL, INVARIANT, STEP -> witnesses.retire(probes.get(Integer.parseInt(result.reason())));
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
