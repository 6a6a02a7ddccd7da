package dev.synod.engine.vacuity;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.compile.Anomalies;
import dev.synod.engine.model.Evaluation;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.ModelEvaluator;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Evaluates the active probes on states, and retires each at its first witness. */
@NullMarked
final class Witnesses {

    private static final int PRUNE_EVERY = 8;

    /** A state with the length of the behaviour that reached it. */
    record Node(State state, int level) { }

    private final Model model;
    private final Evaluator evaluator;
    private final ModelEvaluator steps;
    private final State unknown;
    private final Probe root;
    private final List<Point> open;
    private final List<Probe> active = new ArrayList<>();
    private Optional<String> problem = Optional.empty();
    private int found;
    private int foundAtPruning;
    private long expansions;
    private long lastFoundAt;

    Witnesses(Model model, Probe root, List<Point> points) {
        this.model = model;
        evaluator = new Evaluator(model.engine());
        evaluator.watch().checkModel(new Anomalies());
        steps = new ModelEvaluator(model, evaluator);
        unknown = model.engine().unknown();
        this.root = root;
        this.open = new ArrayList<>(points);
        prune();
        active.addAll(root.children);
    }

    /** Drops the probes that can change no finding, because other occurrences of their points have a witness. */
    private void prune() {
        Set<String> exercised = open.stream().filter(point -> point.probe.witnessed).map(point -> point.key).collect(Collectors.toSet());
        open.removeIf(point -> exercised.contains(point.key));
        prune(root, open.stream().flatMap(Point::withEnclosing).map(point -> point.probe).collect(Collectors.toSet()));
        foundAtPruning = found;
    }

    /** Removes the probes that lead to no point, and returns whether this one is such. */
    private boolean prune(Probe probe, Set<Probe> needed) {
        probe.children.removeIf(child -> prune(child, needed));
        boolean needless = probe.children.isEmpty() && !needed.contains(probe);
        if (needless) {
            active.remove(probe);
        }
        return needless;
    }

    /** Makes evaluations throw a {@link LimitException} after some time. */
    void limit(Duration time) {
        evaluator.watch().limit(time.toNanos());
    }

    /** Removes the limit. A constant that is evaluated lazily would take it into the next search. */
    void unlimited() {
        evaluator.watch().unlimited();
    }

    boolean isLate() {
        return evaluator.watch().isLate();
    }

    boolean isActive(Probe probe) {
        return active.contains(probe);
    }

    boolean isDone() {
        return active.isEmpty();
    }

    /** Returns how many states had been expanded when the last witness was found. */
    long lastFoundAt() {
        return lastFoundAt;
    }

    /** Returns how many probes have been retired. */
    int found() {
        return found;
    }

    /** Returns why a probe could not be evaluated. */
    Optional<String> problem() {
        return problem;
    }

    /** Records that every state has been expanded. */
    void refuteRest() {
        active.forEach(probe -> probe.refuted = true);
    }

    /** Passes the initial states within the constraints to a sink until it returns true, and returns whether it did. */
    boolean initialStates(Predicate<Node> sink) {
        evaluator.watch().level(0);
        return steps.initialStates(unknown, state -> {
            model.requireComplete(state);
            Node node = new Node(state, 1);
            test(node, null);
            boolean stop = isWithin(node) && sink.test(node);
            evaluator.watch().level(0);
            return stop;
        });
    }

    /** Tests a state and its steps, and returns its successors within the constraints. */
    List<Node> expand(Node node) {
        List<State> successors = new ArrayList<>();
        evaluator.watch().level(node.level());
        steps.successors(node.state(), to -> !successors.add(to));
        successors.forEach(model::requireComplete);
        if (++expansions % PRUNE_EVERY == 0 && found > foundAtPruning) {
            prune();
        }
        test(node, successors);
        List<Node> kept = new ArrayList<>();
        for (State to : successors) {
            Node next = new Node(to, node.level() + 1);
            if (isWithin(node, next)) {
                kept.add(next);
            } else {
                test(next, null);
            }
        }
        return kept;
    }

    boolean isWithin(Node node) {
        evaluator.watch().level(node.level());
        return steps.allHold(model.constraints(), node.state(), unknown);
    }

    boolean isWithin(Node from, Node to) {
        if (!isWithin(to)) {
            return false;
        }
        evaluator.watch().level(from.level());
        return steps.allHold(model.actionConstraints(), from.state(), to.state());
    }

    /** Tests a state. The successors are null if the search does not go on from it. */
    void test(Node node, @Nullable List<State> successors) {
        evaluator.watch().level(node.level());
        int at = 0;
        while (at < active.size()) {
            if (isWitness(active.get(at), node, successors)) {
                active.get(at).witness = Optional.of(node.state());
                retire(active.get(at));
            } else {
                at++;
            }
        }
    }

    void retire(Probe probe) {
        if (active.remove(probe)) {
            probe.witnessed = true;
            active.addAll(probe.children);
            found++;
            lastFoundAt = expansions;
        }
    }

    private boolean isWitness(Probe probe, Node node, @Nullable List<State> successors) {
        try {
            return switch (probe.mode) {
                case INITIAL -> node.level() == 1 && holds(probe, node, unknown);
                case STATE -> holds(probe, node, unknown);
                case ACTION -> successors != null && holds(probe, node, unknown);
                case STEP -> successors != null && successors.stream().anyMatch(to -> holds(probe, node, to));
            };
        } catch (EvalException e) {
            // A probe may evaluate more than the check did. What has no value in some state cannot be called "never true".
            if (!e.isOfSpecification() && !(e instanceof EvalException.NotEnumerable)) {
                problem = Optional.of(Evaluation.message(e));
            }
            return true;
        }
    }

    private boolean holds(Probe probe, Node node, State to) {
        return evaluator.holds(probe.formula, model.engine().top(), node.state(), to);
    }
}
