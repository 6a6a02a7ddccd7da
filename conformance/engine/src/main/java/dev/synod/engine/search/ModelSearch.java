package dev.synod.engine.search;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.liveness.FailedAtom;
import dev.synod.engine.liveness.Liveness;
import dev.synod.engine.liveness.StateGraph;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.Plan;
import dev.synod.engine.search.SearchResult.Verdict;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One breadth-first search of a model, level by level. States are told apart by fingerprints, as in TLC. */
@NullMarked
public final class ModelSearch {
    private static final long STACK_BYTES = 64L << 20;
    private static final long POLL_MILLIS = 100;
    private static final int POLLS_BETWEEN_REPORTS = 10;
    /** After this time, the part of the graph that is known is checked for liveness whenever it has doubled. */
    private static final Duration EARLY_LIVENESS = Duration.ofSeconds(20);

    private final SearchState search;
    private final Model model;
    private final ExecutorService pool;
    private final List<SearchWorker> workers = new ArrayList<>();
    private final List<StateGraph.Node> graph = new ArrayList<>();
    private int initial;
    private int checkedNodes;
    private boolean vacuous;

    private ModelSearch(SearchState search, ExecutorService pool) {
        this.search = search;
        this.model = search.model;
        this.pool = pool;
    }

    /** Searches a model for violations of safety, with the whole heap. The listener receives each distinct state, from any worker. */
    public static SearchResult run(Model model, int workers, @Nullable Duration limit, Consumer<State> listener)
            throws InterruptedException {
        return run(model, SearchOptions.of(workers, limit, false, listener));
    }

    /** Searches a model. */
    public static SearchResult run(Model model, SearchOptions options) throws InterruptedException {
        return supervise(model, options, (search, pool) -> new ModelSearch(search, pool).search());
    }

    /** Runs a search in a thread with a large stack, while this thread reports its progress and keeps its time limit. */
    static SearchResult supervise(Model model, SearchOptions options, BiFunction<SearchState, ExecutorService, SearchResult> task)
            throws InterruptedException {
        ExecutorService pool = threads(options.workers());
        SearchState search = new SearchState(model, options);
        try (search) {
            Future<SearchResult> result = pool.submit(() -> task.apply(search, pool));
            for (int polls = 1; true; polls++) {
                try {
                    return result.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
                } catch (TimeoutException e) {
                    if (search.isLate()) {
                        search.stop.compareAndSet(null, outOfTime());
                    } else if (polls % POLLS_BETWEEN_REPORTS == 0) {
                        options.progress().accept(search.counts());
                    }
                }
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof OutOfMemoryError) {
                return new SearchResult(Verdict.OUT_OF_MEMORY, "the search ran out of memory", List.of(), -1, search.counts(), Map.of());
            }
            throw new IllegalStateException(e.getCause());
        } finally {
            search.stop.compareAndSet(null, outOfTime());
            pool.shutdownNow();
        }
    }

    static Stop outOfTime() {
        return new Stop(Verdict.OUT_OF_TIME, "the search takes too long", List.of());
    }

    /** Returns threads whose stacks allow deeply recursive definitions. */
    public static ExecutorService threads(int count) {
        return Executors.newFixedThreadPool(count, task -> {
            Thread thread = new Thread(null, task, "synod-search", STACK_BYTES);
            thread.setDaemon(true);
            return thread;
        });
    }

    private SearchResult search() {
        Stop stop;
        try {
            Optional<Liveness.Lasso> lasso = explore();
            return lasso.isEmpty() ? result(Verdict.SAFE, vacuous ? "no behaviour of the model is fair" : "", List.of(), -1, null)
                    : result(Verdict.LIVENESS, lasso.get().property(), lasso.get().states(), lasso.get().loop(), null);
        } catch (Stop e) {
            stop = e;
        } catch (FailedAtom e) {
            stop = Stop.of(e.failure(), e.states());
        } catch (EvalException | LimitException e) {
            stop = Stop.of(e, List.of());
        }
        stop = stop.verdict == Verdict.UNKNOWN && search.isLate() ? outOfTime() : stop;
        search.descend(Math.max(0, stop.last.size() - 1));
        return result(stop.verdict, stop.reason, stop.last.isEmpty() || search.depth == 0 ? stop.last : behaviour(stop.last), -1,
                stop.failure);
    }

    private Optional<Liveness.Lasso> explore() {
        Evaluator evaluator = search.evaluator();
        search.checkAssumptions(evaluator);
        Liveness liveness = search.options.liveness() && !model.liveness().isEmpty() ? new Liveness(model, evaluator) : null;
        if (liveness != null && (model.view() != null || !model.symmetry().isEmpty() || model.asksForLevel())) {
            throw new EvalException("the engine does not check temporal properties with SYMMETRY, VIEW or TLCGet");
        }
        LevelQueue level = search.newLevel();
        try {
            for (int i = 0; i < search.options.workers(); i++) {
                workers.add(new SearchWorker(search, level, liveness != null));
            }
            workers.get(0).begin();
            initial = (int) Math.min(Integer.MAX_VALUE, search.distinct.get());
            while (level.batches() > 0) {
                search.descend(1);
                try (LevelQueue current = level) {
                    level = search.newLevel();
                    expand(current, level);
                }
                boolean due = level.batches() == 0 || graph.size() > 2 * checkedNodes && search.elapsed().compareTo(EARLY_LIVENESS) > 0;
                if (liveness != null && due) {
                    checkedNodes = graph.size();
                    StateGraph known = new StateGraph(graph, initial);
                    Optional<Liveness.Lasso> lasso = liveness.violation(known, search::checkpoint);
                    if (lasso.isPresent()) {
                        return lasso;
                    }
                    vacuous = level.batches() == 0 && liveness.isVacuous(known, search::checkpoint);
                }
            }
            return Optional.empty();
        } finally {
            level.close();
        }
    }

    private void expand(LevelQueue level, LevelQueue next) {
        List<Future<?>> others = workers.stream().limit(level.batches()).skip(1)
                .<Future<?>>map(worker -> pool.submit(() -> expand(worker, level, next))).toList();
        expand(workers.get(0), level, next);
        try {
            for (Future<?> other : others) {
                other.get();
            }
        } catch (ExecutionException e) {
            if (e.getCause() instanceof OutOfMemoryError full) {
                throw full;
            }
            throw new IllegalStateException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw outOfTime();
        }
        search.checkpoint();
        for (SearchWorker worker : workers) {
            graph.addAll(worker.nodes);
            worker.nodes.clear();
        }
    }

    private void expand(SearchWorker worker, LevelQueue level, LevelQueue next) {
        try {
            worker.expand(level, next);
        } catch (Stop stop) {
            search.stop.compareAndSet(null, stop);
        }
    }

    /** Returns the whole behaviour that ends with some states, or only these if the path to them cannot be found again. */
    private List<State> behaviour(List<State> last) {
        List<State> states = new ArrayList<>();
        try {
            states.addAll(new PathReplay(model).before(last.get(0), search.depth - last.size() + 1, search.paths));
        } catch (Stop | EvalException | LimitException e) {
            // The finding stands, but cannot be confirmed.
            return last;
        }
        states.addAll(last);
        return states;
    }

    private SearchResult result(Verdict verdict, String reason, List<State> behaviour, int loop, @Nullable EvalException failure) {
        Map<Plan, SearchResult.Counts> coverage = new LinkedHashMap<>();
        for (int i = 0; !workers.isEmpty() && i < workers.get(0).coverage.length; i++) {
            int at = i;
            coverage.put(model.actions().plans().get(i), new SearchResult.Counts(
                    workers.stream().mapToLong(worker -> worker.coverage[at][0]).sum(),
                    workers.stream().mapToLong(worker -> worker.coverage[at][1]).sum(), 0, 0));
        }
        return new SearchResult(verdict, reason, behaviour, loop, search.counts(), coverage, failure, search.anomalies);
    }
}
