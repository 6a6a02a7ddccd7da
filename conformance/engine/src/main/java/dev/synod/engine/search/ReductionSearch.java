package dev.synod.engine.search;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.TemporalFormula.When;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.ModelEvaluator;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.Renaming;
import dev.synod.engine.value.Value;
import dev.synod.spec.analysis.ReductionTest;
import dev.synod.spec.analysis.ReductionTest.Verdict;
import dev.synod.spec.resolved.Expr;
import dev.synod.tlc.Words;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tests a model's SYMMETRY and VIEW. They are valid for safety if the states of each class that they identify violate the same checks and
 * have successors in the same other classes.
 *
 * <p>A third of the budget goes to a search without the reduction, which settles a small model. For a large one, a third goes to the
 * reduced state space with a few states of each class, and a third to random walks, which get deeper. Both also test permuted states.
 */
@NullMarked
public final class ReductionSearch {
    private static final long SEED = 1;
    private static final int PHASES = 3;
    private static final int STATES_OF_A_CLASS = 3;
    private static final int IMAGES = 2;
    /** Bounds the memory: the most states that one phase keeps. */
    private static final int MOST_KEPT = 100_000;

    /** A state, the length of the path by which it was reached, and the fingerprint of its class. */
    private record Node(State state, int level, long identity) {
        long fingerprint() {
            return Value.mix(state.hash()) + identity;
        }
    }

    /** What a state violates, or an empty string, and its successors within the constraints. */
    private record Expansion(String violation, List<Node> successors) {
    }

    /** The first state of a class, what it violates, and a hash of the other classes that it leads to. */
    private record Representative(Node node, String violation, long successors) {
    }

    private final Model model;
    private final Evaluator evaluator;
    private final ModelEvaluator states;
    private final StateIdentity identity;
    private final boolean byLevel;
    private final long stepsOfAPhase;
    private final Duration timeOfAPhase;
    private final Random random = new Random(SEED);
    private final Map<Long, Representative> classes = new HashMap<>();
    private final Fingerprints tested = new Fingerprints();
    private long count;
    private long stepsLeft;
    private long deadline;
    private @Nullable String disagreement;
    private @Nullable String violation;

    private ReductionSearch(Model model, long steps, Duration time) {
        this.model = model;
        this.evaluator = new Evaluator(model.engine());
        this.states = new ModelEvaluator(model, evaluator);
        evaluator.watch().limit(time.multipliedBy(2).toNanos());
        this.identity = new StateIdentity(model, evaluator);
        this.byLevel = model.asksForLevel();
        this.stepsOfAPhase = steps / PHASES;
        this.timeOfAPhase = time.dividedBy(PHASES);
    }

    /**
     * Tests a model.
     *
     * @param steps about how many states may be generated
     * @param time  about how long the test may take
     * @throws EvalException  if the engine cannot evaluate the model
     * @throws LimitException if one evaluation takes too long
     */
    public static ReductionTest run(Model model, long steps, Duration time) {
        return new ReductionSearch(model, steps, time).run();
    }

    private ReductionTest run() {
        List<Node> initial = new ArrayList<>();
        boolean allInitial = initialStates(initial);
        boolean complete = breadthFirst(initial, false) && allInitial;
        if (!complete) {
            breadthFirst(initial, true);
            walk(initial);
        }
        String found = disagreement != null ? disagreement : violation;
        if (found != null) {
            return new ReductionTest(Verdict.INVALID, found);
        }
        return new ReductionTest(Verdict.PASSED, complete ? "all of the model's " + Words.of(count, "state")
                : "a sample of " + Words.of(count, "state") + " (seed " + SEED + ")");
    }

    private void beginPhase() {
        stepsLeft = stepsOfAPhase;
        deadline = System.nanoTime() + timeOfAPhase.toNanos();
    }

    private boolean isOver() {
        LimitException.checkInterrupt();
        return disagreement != null || stepsLeft <= 0 || System.nanoTime() - deadline > 0;
    }

    /** Collects the initial states, and returns whether these are all. TLC checks a property's initial predicate once for each class. */
    private boolean initialStates(List<Node> found) {
        beginPhase();
        Map<Long, Representative> first = new HashMap<>();
        return !states.initialStates(model.engine().unknown(), state -> {
            stepsLeft--;
            if (allHold(model.constraints(), state, model.engine().unknown(), 1)) {
                Node node = node(state, 1);
                found.add(node);
                compare(first, node.identity(), new Representative(node, violated(When.INITIAL, state, state, 1), 0));
            }
            return isOver() || found.size() >= MOST_KEPT;
        });
    }

    /** Returns whether the search reached its end. */
    private boolean breadthFirst(List<Node> initial, boolean reduced) {
        beginPhase();
        Fingerprints seen = new Fingerprints();
        Map<Long, Integer> sizes = new HashMap<>();
        Queue<Node> queue = new ArrayDeque<>();
        int kept = 0;
        for (List<Node> found = initial; ; found = visit(queue.remove(), reduced)) {
            for (Node node : found) {
                if (kept < MOST_KEPT && seen.add(node.fingerprint())
                        && (!reduced || sizes.merge(node.identity(), 1, Integer::sum) <= STATES_OF_A_CLASS)) {
                    queue.add(node);
                    kept++;
                }
            }
            if (queue.isEmpty() || isOver()) {
                return queue.isEmpty() && kept < MOST_KEPT;
            }
        }
    }

    /** Each walk goes on until all successors are already on it. A sibling of each step is tested too, since it may share a class. */
    private void walk(List<Node> initial) {
        beginPhase();
        long most = count + MOST_KEPT;
        for (int length = 1 << 6; !initial.isEmpty() && !isOver() && count < most; length += length / 8) {
            Fingerprints path = new Fingerprints();
            List<Node> choices = new ArrayList<>(initial);
            for (int steps = 0; steps < length && !choices.isEmpty() && !isOver() && count < most; ) {
                Node node = choices.remove(random.nextInt(choices.size()));
                if (path.add(node.fingerprint())) {
                    if (!choices.isEmpty()) {
                        visit(choices.get(random.nextInt(choices.size())), false);
                    }
                    choices = new ArrayList<>(visit(node, true));
                    steps++;
                }
            }
            length = Math.min(length, MOST_KEPT);
        }
    }

    /** Compares a state, and perhaps some permutations of it, with the first of its class. Returns its successors. */
    private List<Node> visit(Node node, boolean withImages) {
        List<Node> successors = visit(node);
        List<Map<Value, Value>> group = identity.group();
        for (int i = 0; withImages && i < Math.min(IMAGES, group.size() - 1); i++) {
            Map<Value, Value> permutation = group.get(1 + random.nextInt(group.size() - 1));
            State image = new State(Arrays.stream(node.state().toArray())
                    .map(value -> Renaming.apply(value, atom -> permutation.getOrDefault(atom, atom))).toArray(Value[]::new));
            if (!image.equals(node.state())) {
                visit(new Node(image, node.level(), node.identity()));
            }
        }
        return successors;
    }

    private List<Node> visit(Node node) {
        Expansion expansion = expand(node);
        count += tested.add(node.fingerprint()) ? 1 : 0;
        long successors = classesAfter(node, expansion).stream().mapToLong(Value::mix).sum();
        // Where a formula asks for the level, states on different levels differ without the reduction too.
        compare(classes, node.identity() + (byLevel ? Value.mix(node.level()) : 0),
                new Representative(node, expansion.violation(), successors));
        return expansion.violation().isEmpty() ? expansion.successors() : List.of();
    }

    private static Set<Long> classesAfter(Node node, Expansion expansion) {
        return expansion.successors().stream().map(Node::identity).filter(other -> other != node.identity()).collect(Collectors.toSet());
    }

    private void compare(Map<Long, Representative> known, long key, Representative now) {
        if (violation == null && !now.violation().isEmpty()) {
            violation = "without it, the state " + shown(now.node()) + " is reached, which " + now.violation();
        }
        Representative first = known.putIfAbsent(key, now);
        if (first == null || disagreement != null) {
            return;
        }
        if (first.violation().isEmpty() != now.violation().isEmpty()) {
            disagreement = first.violation().isEmpty() ? onlyViolatedBy(first.node(), now) : onlyViolatedBy(now.node(), first);
        } else if (now.violation().isEmpty() && first.successors() != now.successors()) {
            disagreement = onlyAfter(first.node(), now.node()).or(() -> onlyAfter(now.node(), first.node()))
                    .orElseThrow(() -> new EvalException("the successors of a state are not the same each time"));
        }
    }

    private Optional<String> onlyAfter(Node one, Node other) {
        Set<Long> shared = classesAfter(one, expand(one));
        return expand(other).successors().stream().filter(next -> next.identity() != other.identity() && !shared.contains(next.identity()))
                .findFirst().map(next -> identified(one, other).ofSuccessor(next.state()));
    }

    private String onlyViolatedBy(Node one, Representative other) {
        return identified(one, other.node()).ofViolation(other.violation(), () -> expand(other.node()));
    }

    private Asymmetry identified(Node one, Node other) {
        evaluator.watch().level(other.level());
        return new Asymmetry(model, states, one.state(), other.state());
    }

    private String shown(Node node) {
        return "(" + model.shown(node.state()) + ")";
    }

    private Node node(State state, int level) {
        evaluator.watch().level(level);
        return new Node(state, level, identity.of(state));
    }

    private Expansion expand(Node node) {
        State from = node.state();
        int level = node.level();
        stepsLeft--;
        try {
            String own = violated(When.ALWAYS, from, from, level);
            if (!own.isEmpty()) {
                return new Expansion(own, List.of());
            }
            List<State> generated = new ArrayList<>();
            evaluator.watch().level(level);
            states.successors(from, to -> !generated.add(to));
            stepsLeft -= generated.size();
            return generated.isEmpty() && model.deadlock() ? new Expansion("is a deadlock", List.of()) : checked(from, generated, level);
        } catch (EvalException.FailedAssertion e) {
            return new Expansion("fails an assertion (" + Objects.requireNonNull(e.getMessage()) + ")", List.of());
        }
    }

    /** As in TLC, a successor outside the constraints is checked but not kept. */
    private Expansion checked(State from, List<State> generated, int level) {
        List<Node> successors = new ArrayList<>();
        for (State to : generated) {
            model.requireComplete(to);
            boolean kept = allHold(model.constraints(), to, model.engine().unknown(), level + 1)
                    && allHold(model.actionConstraints(), from, to, level);
            String found = violated(When.STEP, from, to, level);
            if (found.isEmpty() && !kept) {
                found = violated(When.ALWAYS, to, to, level + 1);
            }
            if (!found.isEmpty()) {
                return new Expansion("has a step that " + found, List.of());
            } else if (kept) {
                successors.add(node(to, level + 1));
            }
        }
        return new Expansion("", successors);
    }

    private String violated(When when, State from, State to, int level) {
        evaluator.watch().level(level);
        for (Model.Check check : model.checks()) {
            if (check.part().when() == when && !check.part().holds(evaluator, from, to, model.engine().unknown())) {
                return "violates " + check.name();
            }
        }
        return "";
    }

    private boolean allHold(List<Expr> formulas, State from, State to, int level) {
        evaluator.watch().level(level);
        return states.allHold(formulas, from, to);
    }
}
