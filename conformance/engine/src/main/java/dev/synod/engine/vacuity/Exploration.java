package dev.synod.engine.vacuity;

import dev.synod.engine.model.Model;
import dev.synod.engine.vacuity.Witnesses.Node;
import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.Value;
import dev.synod.spec.resolved.Expr;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * One search for witnesses that ignores SYMMETRY and VIEW. It takes random paths through new states, because the last actions of a
 * protocol lie too deep for a short breadth-first search. No state is expanded twice, so it is complete when none is left.
 */
@NullMarked
final class Exploration {

    /** Only the order of the states depends on it. */
    private static final long SEED = 1;
    private static final int LONGEST_PATH = 300;
    private static final int MOST_KEPT = 100_000;
    private static final int MOST_INITIAL = 5_000;
    /** On a busy machine, the processor time of a search may be so many times shorter than its elapsed time. */
    private static final int SLOWDOWN = 8;
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private final Witnesses witnesses;
    private final boolean byLevel;
    private final boolean viewHasLevel;
    private final long deadline;
    private final Set<Long> seen = new HashSet<>();
    private final Set<Long> expanded = new HashSet<>();
    private final List<Node> waiting = new ArrayList<>();
    private int taken;

    /** The limit is processor time, so that the result depends little on what else the machine does. */
    Exploration(Model model, Witnesses witnesses, Duration time) {
        this.witnesses = witnesses;
        byLevel = model.asksForLevel();
        viewHasLevel = model.view() != null && Logic.reaches(model.view(), part -> part instanceof Expr.Call call && call.asksForLevel());
        deadline = clock() + time.toNanos();
        witnesses.limit(time.multipliedBy(SLOWDOWN));
    }

    private static long clock() {
        return THREADS.isCurrentThreadCpuTimeSupported() && THREADS.isThreadCpuTimeEnabled() ? THREADS.getCurrentThreadCpuTime()
                : System.nanoTime();
    }

    private boolean isOver() {
        LimitException.checkInterrupt();
        return witnesses.isDone() || clock() - deadline > 0;
    }

    /** Returns the number of distinct states that have been tested, counting no more than it can keep. */
    long states() {
        return expanded.size();
    }

    /** Searches from the initial states, and returns whether it has expanded every state. */
    boolean all() {
        boolean whole = begin();
        return spread() && whole;
    }

    /** Searches from a state within the constraints. */
    void from(Node node) {
        add(node);
        spread();
    }

    private boolean begin() {
        long halfway = clock() + (deadline - clock()) / 2;
        return !witnesses.initialStates(node -> {
            add(node);
            return waiting.size() > MOST_INITIAL || clock() - halfway > 0 || isOver();
        });
    }

    private long identity(Node node) {
        return node.state().hash() + (viewHasLevel ? Value.mix(node.level()) : 0);
    }

    private void add(Node node) {
        if (seen.add(identity(node))) {
            waiting.add(node);
        }
    }

    private boolean spread() {
        Random random = new Random(SEED);
        while (taken < waiting.size() && seen.size() < MOST_KEPT && !isOver()) {
            // Half of the paths begin at the oldest state. Levels are right only in breadth-first order.
            if (!byLevel && random.nextBoolean()) {
                follow(waiting.get(random.nextInt(taken, waiting.size())), random);
            }
            follow(waiting.get(taken++), random);
        }
        return expanded.size() == seen.size();
    }

    private void follow(Node start, Random random) {
        Node node = start;
        for (int length = 0; length < LONGEST_PATH && !expanded.contains(identity(node)); length++) {
            List<Node> next = witnesses.expand(node);
            expanded.add(identity(node));
            next.removeIf(successor -> expanded.contains(identity(successor)));
            next.forEach(this::add);
            if (byLevel || next.isEmpty() || isOver()) {
                return;
            }
            node = next.get(random.nextInt(next.size()));
        }
    }

    /** Follows random behaviours of at most so many states, and returns whether there was time for all. */
    boolean simulate(long behaviours, int depth, long seed) {
        Random random = new Random(seed);
        begin();
        for (long count = 0; count < behaviours && !waiting.isEmpty() && !isOver(); count++) {
            List<Node> choices = waiting;
            while (!choices.isEmpty() && !isOver()) {
                Node node = choices.get(random.nextInt(choices.size()));
                if (node.level() < depth) {
                    choices = witnesses.expand(node);
                } else {
                    witnesses.test(node, null);
                    choices = List.of();
                }
                if (expanded.size() < MOST_KEPT) {
                    expanded.add(identity(node));
                }
            }
        }
        return !isOver();
    }
}
