package dev.synod.engine.search;

import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.TemporalFormula.When;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.ModelEvaluator;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Position;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One breadth-first search of a model. States are told apart by 64-bit fingerprints, as in TLC. */
@NullMarked
public final class ModelSearch {
    private static final long STACK_BYTES = 64L << 20;
    private static final int BATCH = 64;

    /** How a search ended. */
    public enum Verdict {
        /** All states were enumerated, and none violates anything. */
        SAFE,
        ASSUMPTION, VIOLATION, DEADLOCK,
        /** Something could not be evaluated, or a limit was reached. */
        UNKNOWN
    }

    /**
     * The end of a search.
     *
     * @param reason   the violated property or what could not be done; empty if safe
     * @param state    where it went wrong, if there is such a state
     * @param distinct the number of distinct states so far
     * @param depth    the number of states on the longest shortest path so far
     */
    public record Result(Verdict verdict, String reason, @Nullable State state, long distinct, int depth) {
    }

    private final Model model;
    private final Engine engine;
    private final Consumer<State> listener;
    private final @Nullable Duration limit;
    private final long start = System.nanoTime();
    private final Fingerprints seen = new Fingerprints();
    private final AtomicReference<@Nullable Result> failure = new AtomicReference<>();

    private ModelSearch(Model model, @Nullable Duration limit, Consumer<State> listener) {
        this.model = model;
        this.engine = model.engine();
        this.limit = limit;
        this.listener = listener;
    }

    /**
     * Searches a model.
     *
     * @param limit    the longest time; null for none
     * @param listener receives each distinct state, from any worker
     */
    public static Result run(Model model, int workers, @Nullable Duration limit, Consumer<State> listener) throws InterruptedException {
        ExecutorService pool = threads(workers);
        try {
            return new ModelSearch(model, limit, listener).run(pool, workers);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof OutOfMemoryError) {
                return new Result(Verdict.UNKNOWN, "the search ran out of memory", null, 0, 0);
            }
            throw new IllegalStateException(e.getCause());
        } finally {
            pool.shutdownNow();
        }
    }

    /** Returns threads whose stacks allow deeply recursive definitions. */
    public static ExecutorService threads(int count) {
        return Executors.newFixedThreadPool(count, task -> {
            Thread thread = new Thread(null, task, "synod-search", STACK_BYTES);
            thread.setDaemon(true);
            return thread;
        });
    }

    private Result run(ExecutorService pool, int count) throws InterruptedException, ExecutionException {
        List<Worker> workers = Stream.generate(Worker::new).limit(count).toList();
        pool.submit(() -> workers.get(0).guarded(null, workers.get(0)::begin)).get();
        long distinct = 0;
        int depth = 0;
        while (true) {
            Queue<List<State>> level = new java.util.concurrent.ConcurrentLinkedQueue<>();
            for (Worker worker : workers) {
                distinct += worker.found.stream().mapToLong(List::size).sum();
                level.addAll(worker.found);
                worker.found.clear();
            }
            depth += level.isEmpty() ? 0 : 1;
            Result failed = failure.get();
            if (failed != null || level.isEmpty()) {
                return failed == null ? new Result(Verdict.SAFE, "", null, distinct, depth)
                        : new Result(failed.verdict(), failed.reason(), failed.state(), distinct, depth);
            }
            for (Worker worker : workers) {
                worker.depth = depth;
            }
            List<Future<?>> running = workers.stream().limit(level.size()).<Future<?>>map(w -> pool.submit(() -> w.expand(level))).toList();
            for (Future<?> task : running) {
                task.get();
            }
        }
    }

    private final class Worker {
        private final Evaluator evaluator = new Evaluator(engine);
        private final ModelEvaluator steps = new ModelEvaluator(model, evaluator);
        private final List<List<State>> found = new ArrayList<>();
        private final Model.Check[] onStates = checks(When.ALWAYS);
        private final Model.Check[] onSteps = checks(When.STEP);
        /** Generated states that have not been looked up yet. */
        private final State[] pending = new State[BATCH];
        private final long[] fingerprints = new long[BATCH];
        private final long[] stored = new long[BATCH];
        private int waiting;
        private @Nullable StateIdentity identity;
        private boolean moved;
        /** The level of the states that are being expanded; 0 while the initial states are found. */
        private int depth;

        Worker() {
            if (limit != null) {
                evaluator.watch().limit(limit.toNanos());
            }
        }

        private Model.Check[] checks(When when) {
            return model.checks().stream().filter(check -> check.part().when() == when).toArray(Model.Check[]::new);
        }

        void guarded(@Nullable State state, Runnable work) {
            try {
                work.run();
            } catch (EvalException.FailedAssertion e) {
                fail(Verdict.VIOLATION, e.getMessage(), state);
            } catch (EvalException | LimitException e) {
                fail(Verdict.UNKNOWN, Objects.requireNonNull(e.getMessage()), state);
            }
        }

        private boolean fail(Verdict verdict, String reason, @Nullable State state) {
            failure.compareAndSet(null, new Result(verdict, reason, state, 0, 0));
            return true;
        }

        void begin() {
            Optional<Position> assumption = steps.falseAssumption();
            if (assumption.isPresent()) {
                fail(Verdict.ASSUMPTION, "the assumption at " + assumption.get(), null);
                return;
            }
            Model.Check[] initially = checks(When.INITIAL);
            steps.initialStates(engine.unknown(), state -> reach(null, state) || violates(initially, state, state));
            settle();
        }

        void expand(Queue<List<State>> level) {
            for (List<State> batch = level.poll(); batch != null && failure.get() == null; batch = level.poll()) {
                if (Thread.currentThread().isInterrupted() || limit != null && System.nanoTime() - start > limit.toNanos()) {
                    fail(Verdict.UNKNOWN, "the search takes too long", null);
                }
                for (State state : batch) {
                    guarded(state, () -> {
                        moved = false;
                        evaluator.watch().level(depth);
                        steps.successors(state, next -> reach(state, next));
                        if (!moved && model.deadlock()) {
                            fail(Verdict.DEADLOCK, "deadlock", state);
                        }
                    });
                }
                settle();
            }
        }

        /** Takes a generated state, and returns whether the search ends. One outside of the constraints is checked but not kept. */
        private boolean reach(@Nullable State from, State to) {
            moved = true;
            model.requireComplete(to);
            boolean inModel = allHold(model.constraints(), to, engine.unknown(), depth + 1)
                    && (from == null || allHold(model.actionConstraints(), from, to, depth));
            if (identity == null) {
                identity = new StateIdentity(model, evaluator);
            }
            if (inModel) {
                evaluator.watch().level(depth + 1);
                fingerprints[waiting] = identity.of(to);
                pending[waiting++] = to;
            }
            evaluator.watch().level(depth);
            return !inModel && violates(onStates, to, to) || from != null && violates(onSteps, from, to) || waiting == BATCH && settle();
        }

        /** Keeps and checks those of the pending states that are new, and returns whether the search ends. */
        private boolean settle() {
            int count = waiting;
            waiting = 0;
            for (int i = 0; i < count; i++) {
                stored[i] = seen.prefetch(fingerprints[i]);
            }
            for (int i = 0; i < count; i++) {
                State state = pending[i];
                if (stored[i] != (fingerprints[i] | 1) && seen.add(fingerprints[i])) {
                    if (found.isEmpty() || found.get(found.size() - 1).size() == BATCH) {
                        found.add(new ArrayList<>(BATCH));
                    }
                    found.get(found.size() - 1).add(state);
                    listener.accept(state);
                    guarded(state, () -> violates(onStates, state, state));
                    if (failure.get() != null) {
                        return true;
                    }
                }
            }
            return false;
        }

        private boolean violates(Model.Check[] checks, State from, State to) {
            for (Model.Check check : checks) {
                evaluator.watch().level(check.part().when() == When.STEP ? depth : depth + 1);
                boolean holds = check.part().holds(evaluator, from, to, engine.unknown());
                evaluator.watch().level(depth);
                if (!holds) {
                    return fail(Verdict.VIOLATION, check.name(), to);
                }
            }
            return false;
        }

        private boolean allHold(List<Expr> formulas, State from, State to, int level) {
            evaluator.watch().level(level);
            return steps.allHold(formulas, from, to);
        }
    }
}
