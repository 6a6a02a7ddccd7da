package dev.synod.engine.search;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.liveness.StateGraph;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.ModelEvaluator;
import dev.synod.engine.model.Transition;
import dev.synod.engine.search.SearchResult.Verdict;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Expands states for one thread of a search. Its methods throw a {@link Stop} where the search ends. */
@NullMarked
final class SearchWorker {
    private static final int BATCH = 256;
    /** So many generated states are looked up together. */
    private static final int LOOKUPS = 64;
    private static final int REACHED = 1 << 17;

    /** The expanded states with their successors, if liveness is checked. */
    final List<StateGraph.Node> nodes = new ArrayList<>();
    /** For each disjunct, how many states it generated and how many of them were new; empty unless coverage is asked for. */
    final long[][] coverage;

    private final SearchState search;
    private final Model model;
    private final Evaluator evaluator;
    private final ModelEvaluator steps;
    private final SafetyChecks checks;
    private final StateIdentity identity;
    private final FiniteStates finite = new FiniteStates();
    private final boolean keepsGraph;
    /** The plain hashes of recent states within the constraints, if fingerprints are costly because of a symmetry; else empty. */
    private final long[] reached;
    private final Evaluator.Sink successor = this::reach;

    /** Generated states that have not been looked up yet, each with its predecessor and its disjunct. */
    private final Batch pending = new Batch(LOOKUPS);
    private final State[] sources = new State[LOOKUPS];
    private final long[] sourceFingerprints = new long[LOOKUPS];
    private final int[] disjuncts = new int[LOOKUPS];
    private final long[] stored = new long[LOOKUPS];
    private Batch found = new Batch(BATCH);
    private final long[] predecessors = new long[BATCH];
    private long[] successors = new long[LOOKUPS];
    private int edges;
    private long generated;
    private long reported;

    private LevelQueue next;
    private int depth;
    private State from;
    private long fromFingerprint = PathLog.NONE;
    private int disjunct;

    SearchWorker(SearchState search, LevelQueue first, boolean keepsGraph) {
        this.search = search;
        this.model = search.model;
        this.next = first;
        this.keepsGraph = keepsGraph;
        evaluator = search.evaluator();
        steps = new ModelEvaluator(model, evaluator);
        checks = new SafetyChecks(model, evaluator);
        identity = new StateIdentity(model, evaluator);
        reached = new long[model.symmetry().isEmpty() || model.asksForLevel() ? 0 : REACHED];
        from = model.engine().unknown();
        coverage = new long[search.options.coverage() && !model.behaviour().next().isEmpty() ? model.actions().plans().size() : 0][2];
    }

    /** Finds the initial states. */
    void begin() {
        try {
            steps.initialStates(from, state -> {
                reach(state);
                evaluator.watch().level(1);
                fail(Verdict.INITIAL, checks.ofInitial(state), from, state);
                evaluator.watch().level(0);
                return false;
            });
            settle();
        } finally {
            flush();
        }
    }

    /** Expands states of a level until none is left. */
    void expand(LevelQueue level, LevelQueue following) {
        next = following;
        depth = search.depth;
        try {
            for (Batch batch = level.poll(); batch != null; batch = level.poll()) {
                search.checkpoint();
                for (int i = 0; i < batch.size; i++) {
                    expand(batch.states[i], batch.fingerprints[i]);
                }
                search.expanded.addAndGet(batch.size);
            }
            settle();
        } finally {
            flush();
        }
    }

    private void expand(State state, long fingerprint) {
        from = state;
        fromFingerprint = fingerprint;
        edges = 0;
        long before = generated;
        try {
            evaluator.watch().level(depth);
            if (coverage.length == 0) {
                steps.successors(state, successor);
            }
            for (disjunct = 0; disjunct < coverage.length; disjunct++) {
                for (Transition step : steps.transitions(state, model.actions().plans().get(disjunct))) {
                    coverage[disjunct][0]++;
                    reach(step.to());
                }
            }
        } catch (EvalException | LimitException e) {
            settle();
            throw Stop.of(e, List.of(state));
        }
        if (generated == before && model.deadlock()) {
            settle();
            throw new Stop(Verdict.DEADLOCK, "deadlock", List.of(state));
        } else if (keepsGraph) {
            nodes.add(new StateGraph.Node(state, fingerprint, Arrays.copyOf(successors, edges)));
        }
    }

    /** Takes a generated state. One outside of the constraints is checked but not kept. */
    private boolean reach(State to) {
        generated++;
        model.requireComplete(to);
        try {
            take(to);
        } catch (EvalException | LimitException e) {
            settle();
            throw Stop.of(e, last(from, to));
        }
        return false;
    }

    private void take(State to) {
        evaluator.watch().level(depth + 1);
        boolean inModel = checks.isWithinConstraints(to);
        evaluator.watch().level(depth);
        inModel = inModel && (depth == 0 || steps.allHold(model.actionConstraints(), from, to));
        evaluator.watch().level(depth + 1);
        if (!inModel) {
            fail(Verdict.INVARIANT, checks.ofState(to), from, to);
        } else if (reached.length == 0 || !wasReached(to.hash() | 1)) {
            keep(to, identity.of(to) | 1);
        }
        evaluator.watch().level(depth);
        String property = depth == 0 ? null : checks.ofStep(from, to);
        if (property != null || pending.size == LOOKUPS) {
            settle();
            fail(Verdict.STEP, property, from, to);
        }
    }

    private boolean wasReached(long hash) {
        int slot = (int) (hash >>> Integer.SIZE) & REACHED - 1;
        boolean known = reached[slot] == hash;
        reached[slot] = hash;
        return known;
    }

    private void keep(State to, long fingerprint) {
        sources[pending.size] = from;
        sourceFingerprints[pending.size] = fromFingerprint;
        disjuncts[pending.size] = disjunct;
        pending.add(to, fingerprint);
        if (keepsGraph && depth > 0) {
            successors = edges < successors.length ? successors : Arrays.copyOf(successors, 2 * edges);
            successors[edges++] = fingerprint;
        }
    }

    /** Keeps and checks those of the pending states that are new. */
    private void settle() {
        int count = pending.size;
        pending.size = 0;
        for (int i = 0; i < count; i++) {
            stored[i] = search.seen.prefetch(pending.fingerprints[i]);
        }
        evaluator.watch().level(depth + 1);
        for (int i = 0; i < count; i++) {
            if (stored[i] != pending.fingerprints[i] && search.seen.add(pending.fingerprints[i])) {
                State state = pending.states[i];
                predecessors[found.size] = sourceFingerprints[i];
                if (found.add(state, pending.fingerprints[i])) {
                    flush();
                    search.checkpoint();
                }
                if (coverage.length > 0 && depth > 0) {
                    coverage[disjuncts[i]][1]++;
                }
                search.options.states().accept(state);
                try {
                    finite.require(state);
                    fail(Verdict.INVARIANT, checks.ofState(state), sources[i], state);
                } catch (EvalException | LimitException e) {
                    throw Stop.of(e, last(sources[i], state));
                }
            }
        }
        evaluator.watch().level(depth);
    }

    private void fail(Verdict verdict, @Nullable String property, State source, State state) {
        if (property != null) {
            throw new Stop(verdict, property, last(source, state));
        }
    }

    private List<State> last(State source, State state) {
        return depth == 0 ? List.of(state) : List.of(source, state);
    }

    private void flush() {
        search.generated.addAndGet(generated - reported);
        reported = generated;
        if (found.size > 0) {
            Batch full = found;
            found = new Batch(BATCH);
            search.distinct.addAndGet(full.size);
            search.paths.add(full, predecessors);
            next.add(full);
        }
    }
}
