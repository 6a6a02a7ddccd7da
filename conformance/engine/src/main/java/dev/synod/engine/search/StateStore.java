package dev.synod.engine.search;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.TemporalFormula;
import dev.synod.engine.liveness.IntPages;
import dev.synod.engine.liveness.Liveness;
import dev.synod.engine.liveness.StateGraph;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.Plan;
import dev.synod.engine.packed.Tables;
import dev.synod.engine.search.SearchResult.Verdict;
import dev.synod.engine.tree.Budgets;
import dev.synod.engine.tree.PackedState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What a breadth-first search has found. Its workers add to it; its fields are replaced only while they pause. */
@NullMarked
final class StateStore implements AutoCloseable {
    /** The fingerprints may take this share of the memory, and each of the two levels that exist at a time that share. */
    private static final double FOR_FINGERPRINTS = 0.62;
    private static final double FOR_A_LEVEL = 0.04;
    /** The shares of the graph's steps and of their analysis. The rest of both is on disk. */
    private static final double FOR_STEPS = 0.03;
    private static final double FOR_ANALYSIS = 0.15;
    /** A generated state costs about this part of a distinct one, unless every step is checked. */
    private static final int GENERATED_PER_STATE = 5;
    /** Hashing so many images of a state under a symmetry costs as much as the state itself. A layout still needs its sample. */
    private static final int IMAGES_PER_STATE = 100;
    private static final int HEAVIEST_STATE = 8;
    /** A model of which less than this part is on the queue may be nearly finished, and must be so many times as large. */
    private static final int SHORT_QUEUE = 4;
    /** Tables that have gained more values are frozen if most states bring a new one, as with a history. */
    private static final int MANY_VALUES = 6_000;
    /** Once the tables are frozen, states are kept as values, and keeping more than about these bytes slows the collector. */
    private static final long EXACT_VALUES = 100L << 20;

    /** The disjuncts, if coverage is asked for, and for each how many states it generated and how many of them were new. */
    final List<Plan> plans;
    final long[][] coverage;
    final boolean keepsGraph;
    final @Nullable QueueCheck queueCheck;
    final StateGraph.Steps graph;
    /** The memory in which the graph is analyzed. */
    final IntPages analysis;
    final ExpandedBatches reached;
    SeenStates seen;
    PathLog paths;
    Frontier current;
    Frontier next;
    @Nullable Packing packing;
    /** The temporal properties, if the graph is kept. */
    @Nullable Liveness liveness;

    private final SearchState search;
    private final WorkerThreads threads;
    private final Budgets budgets;
    private final SpillFile graphFile;
    private final boolean canPack;
    private final int stepsPerState;
    private final ValueBytes unpacked = new ValueBytes();
    /** The states that were found before packing, in the order of the path log. */
    private final List<State> early = new ArrayList<>();
    private int sampledValues;

    StateStore(SearchState search, WorkerThreads threads) {
        this.threads = threads;
        this.search = search;
        Model model = search.model;
        budgets = search.options.budgets();
        plans = search.options.coverage() && !model.behaviour().next().isEmpty() ? model.actions().plans() : List.of();
        coverage = new long[plans.size()][2];
        queueCheck = search.options.liveness() && QueueCheck.appliesTo(model) ? new QueueCheck(search) : null;
        keepsGraph = search.options.liveness() && !model.liveness().isEmpty() && queueCheck == null;
        graphFile = new SpillFile(search.options);
        graph = new StateGraph.Steps(new IntPages((long) (search.options.memoryBytes() * FOR_STEPS), graphFile::map));
        analysis = new IntPages((long) (search.options.memoryBytes() * FOR_ANALYSIS), graphFile::map);
        canPack = model.behaviour().next().size() == 1 && !model.engine().variables().isEmpty();
        stepsPerState = stepsPerState(model);
        reached = new ExpandedBatches(search.options);
        seen = emptySet();
        paths = new PathLog(search.options);
        current = newLevel();
        next = newLevel();
    }

    /** Returns how many generated states count as a distinct one for the start of packing. */
    static int stepsPerState(Model model) {
        return model.checks().stream().anyMatch(check -> check.part().when() == TemporalFormula.When.STEP) ? 1 : GENERATED_PER_STATE;
    }

    private SeenStates emptySet() {
        int workers = search.options.workers();
        return new SeenStates(StateSpace.isReduced(search.model) ? null : new ExactStates(workers), workers);
    }

    private Frontier newLevel() {
        return new Frontier(search.options, search.model.engine().atoms(), (long) (search.options.memoryBytes() * FOR_A_LEVEL));
    }

    StateSpace newSpace(Evaluator evaluator) {
        return new StateSpace(search.model, evaluator, plans, budgets, packing);
    }

    void descend() {
        current.close();
        current = next;
        next = newLevel();
        search.descend(1);
    }

    /** Queues some new states, given the fingerprints of their predecessors. */
    void add(int worker, Batch batch, long[] predecessors) {
        batch.early = packing == null;
        for (int row = 0; batch.early && canPack && row < batch.size(); row++) {
            early.add(Objects.requireNonNull(batch.rows.values(row)));
        }
        if (batch.early || seen.exact != null && batch.rows.values.length > 0) {
            unpacked.add(batch.rows);
        }
        paths.add(worker, batch.fingerprints, predecessors, batch.size());
        next.of(worker).add(batch);
        if (packing != null && packing.layout.tables().size() - sampledValues > Math.max(MANY_VALUES, search.distinct.sum() / 2)) {
            packing.layout.tables().freeze();
        }
        if (seen.bytes() > search.options.memoryBytes() * FOR_FINGERPRINTS) {
            search.suspend(new Stop(Verdict.OUT_OF_MEMORY, "the fingerprints of the states fill the memory", List.of()));
        } else if (search.reserve.isSpent()) {
            search.suspend(new Stop(Verdict.OUT_OF_MEMORY, "the search ran out of memory", List.of()));
        } else if (hasTooManyExact()) {
            search.pauseWanted = true;
        }
    }

    private boolean hasTooManyExact() {
        boolean frozen = packing != null && packing.layout.tables().isFrozen();
        long budget = frozen ? Math.min(EXACT_VALUES, budgets.exactBytes()) : budgets.exactBytes();
        return !keepsGraph && seen.exact != null && seen.exact.exceeds(budget - unpacked.total());
    }

    /** Returns whether the model has proved large enough for packing to start. */
    boolean isPackingDue(StateSpace plain) {
        if (packing != null || !canPack) {
            return false;
        } else if (unpacked.total() > budgets.exactBytes() / 2) {
            return true;
        }
        SearchResult.Counts counts = search.counts();
        int weight = Math.min(HEAVIEST_STATE, 1 + plain.identity.group().size() / IMAGES_PER_STATE);
        long size = weight * Math.max(counts.distinct(), counts.generated() / stepsPerState);
        return sizeForPacking(size, counts.distinct(), counts.queued()) >= budgets.packAfter();
    }

    /** Discounts the size of a search that may be nearly finished. */
    static long sizeForPacking(long size, long distinct, long queued) {
        return queued * SHORT_QUEUE < distinct ? size / SHORT_QUEUE : size;
    }

    /**
     * Starts to pack states and stops to store them exactly, as far as either is due.
     *
     * @return the state space that replaces the first worker's
     */
    StateSpace reorganize(StateSpace space, boolean packNow) {
        StateSpace present = packing == null && !early.isEmpty() && (packNow || isPackingDue(space)) ? pack(space) : space;
        if (hasTooManyExact()) {
            keepOnlyFingerprints();
        }
        return present;
    }

    /** Gives the states so far their packed forms and new fingerprints. They keep their numbers. */
    private StateSpace pack(StateSpace plain) {
        packing = Packing.of(search.model, early, plain.identity.group(), budgets);
        StateSpace space = newSpace(plain.steps.evaluator());
        seen = emptySet();
        Map<Long, long[]> fingerprintAndLevel = new HashMap<>(Map.of(PathLog.NONE, new long[] {PathLog.NONE, 0}));
        Iterator<State> states = early.iterator();
        PackedState[] buffers = {new PackedState(), new PackedState()};
        try (PathLog old = paths) {
            paths = new PathLog(search.options);
            old.forEach((fingerprint, predecessor) -> {
                long[] before = Objects.requireNonNull(fingerprintAndLevel.get(predecessor));
                PackedState state = buffers[0];
                space.level((int) before[1] + 1);
                space.load(states.next(), buffers[1], state);
                state.fingerprint = space.fingerprint(state, null);
                seen.add(0, state, space.width());
                paths.add(state.fingerprint, before[0]);
                fingerprintAndLevel.put(fingerprint, new long[] {state.fingerprint, before[1] + 1});
                buffers[0] = buffers[1];
                buffers[1] = state;
            });
        }
        early.clear();
        Tables tables = Objects.requireNonNull(packing).layout.tables();
        sampledValues = tables.size();
        if (!tables.isFrozen()) {
            unpacked.clear();
        }
        return space;
    }

    /** Rebuilds the set of seen states from the fingerprints in the path log. */
    void keepOnlyFingerprints() {
        int workers = search.options.workers();
        // The old set must be garbage before the new one is allocated.
        seen = new SeenStates(null, workers);
        seen = SeenStates.ofFingerprints(workers, search.distinct.sum());
        Queue<Supplier<ByteBuffer>> blocks = new ConcurrentLinkedQueue<>(paths.blocks());
        threads.run(workers, worker -> {
            for (Supplier<ByteBuffer> block = blocks.poll(); block != null; block = blocks.poll()) {
                seen.addAll(worker, PathLog.fingerprints(block.get()));
            }
        });
    }

    @Override
    public void close() {
        graphFile.close();
        paths.close();
        current.close();
        next.close();
    }
}
