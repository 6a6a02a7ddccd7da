package dev.synod.step;

import dev.synod.engine.State;
import dev.synod.engine.model.ModelEvaluator;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.LimitException;
import dev.synod.replay.engine.specification.LoadedSpecification;
import dev.synod.spec.resolved.Level;
import dev.synod.tlc.Words;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A search for a position in which a predicate holds. It runs in the background until it ends or is cancelled. Breadth-first search finds
 * the shortest path, or shows that there is none; random runs between its steps find the long ones.
 */
@NullMarked
final class PathSearch {
    private static final Duration MOST_TIME = Duration.ofMinutes(10);
    /** The states that are searched before the first random run, so that a short path is the shortest. */
    private static final int HEAD_START = 500;
    /** After so many random runs, they get a tenth of their share, so that a goal which is impossible is not held up. */
    private static final int EAGER_RUNS = 3_000;

    /** The moves to a position that was found, or else why there are none. */
    record Result(@Nullable List<Move> path, String text) {
    }

    private record Reached(@Nullable Reached previous, @Nullable Move move, Position position) {
    }

    private final Stepping stepping;
    private final Expressions.Parsed goal;
    private final int most;
    private final AtomicInteger states = new AtomicInteger();
    private final CompletableFuture<Result> result;
    private volatile boolean cancelled;

    PathSearch(Stepping stepping, Position from, Expressions.Parsed goal, int most) {
        this.stepping = stepping;
        this.goal = goal;
        this.most = most;
        result = CompletableFuture.supplyAsync(() -> {
            try {
                return Limits.call(MOST_TIME, () -> cancelled, () -> search(from));
            } catch (StepException e) {
                return new Result(null, "Unknown after " + Words.of(states(), "state") + ". " + e.getMessage());
            }
        }, task -> {
            Thread thread = new Thread(task, "synod-step-search");
            thread.setDaemon(true);
            thread.start();
        });
    }

    int states() {
        return states.get();
    }

    int most() {
        return most;
    }

    boolean isDone() {
        return result.isDone();
    }

    /** Stops the search if it still runs, and returns its result. */
    Result finish() {
        cancelled = true;
        return result.join();
    }

    private Result search(Position from) {
        if (goal.level() != Level.ACTION && holds(null, from)) {
            return new Result(List.of(), "It holds in this state.");
        }
        LoadedSpecification specification = stepping.specification();
        ModelEvaluator evaluator = new ModelEvaluator(specification.loaded());
        Set<Object> seen = new HashSet<>(List.of(from.key()));
        Deque<Reached> queue = new ArrayDeque<>(List.of(new Reached(null, null, from)));
        Map<String, String> open = new TreeMap<>();
        RandomPaths random = new RandomPaths(stepping, from, (before, move) ->
                evaluator.allHold(specification.actionConstraints(), before.state(), move.to().state())
                        && evaluator.allHold(specification.constraints(), move.to().state(), specification.unknown()), this::holds);
        for (int expanded = 0; !queue.isEmpty(); expanded++) {
            LimitException.checkInterrupt();
            boolean isRandomsTurn = seen.size() > HEAD_START && (random.runs() < EAGER_RUNS || expanded % 10 == 0);
            List<Move> found = isRandomsTurn ? random.attempt().orElse(null) : null;
            if (found != null) {
                return new Result(found, "Found after " + Words.of(found.size(), "step") + ", in " + Words.of(random.runs(), "random run")
                        + " with seed " + RandomPaths.SEED + ". A shorter path may exist.");
            }
            Reached at = queue.remove();
            State state = at.position().state();
            Choices choices = stepping.moves(at.position(), null, Map.of(), true);
            open.putAll(choices.open());
            for (Move move : choices.moves()) {
                if (!evaluator.allHold(specification.actionConstraints(), state, move.to().state())) {
                    continue;
                }
                Reached next = new Reached(at, move, move.to());
                boolean isNew = seen.add(move.to().key());
                if ((isNew || goal.level() == Level.ACTION) && holds(at.position(), move.to())) {
                    List<Move> path = path(next);
                    return new Result(path, "Found after " + Words.of(path.size(), "step") + ".");
                } else if (isNew && evaluator.allHold(specification.constraints(), move.to().state(), specification.unknown())) {
                    queue.add(next);
                }
                states.set(seen.size());
                if (seen.size() > most) {
                    return new Result(null, "Unknown: not found in the first " + Words.of(most, "state") + " or in "
                            + Words.of(random.runs(), "random run") + ". It may still be possible; raise the limit.");
                }
            }
        }
        String searched = "it holds in none of " + Words.of(seen.size(), "state");
        return new Result(null, !open.isEmpty()
                ? "Unknown: " + searched + ", but not all steps of " + String.join(", ", open.keySet()) + " were tried."
                : "Not reachable from here" + (specification.isConstrained() ? " within the constraints: " : ": ") + searched + ".");
    }

    private boolean holds(@Nullable Position before, Position now) {
        return BoolValue.truth(goal.value(before, now));
    }

    private static List<Move> path(Reached end) {
        Deque<Move> path = new ArrayDeque<>();
        for (Reached at = end; at != null && at.move() != null; at = at.previous()) {
            path.addFirst(at.move());
        }
        return List.copyOf(path);
    }
}
