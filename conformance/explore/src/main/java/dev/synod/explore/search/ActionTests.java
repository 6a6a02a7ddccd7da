package dev.synod.explore.search;

import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.FailedMachineException;
import dev.synod.runtime.system.Chance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tests of single actions in one instance. Running one costs a single evaluation, however long the run to its state is.
 *
 * @param recombined further tests, whose states have no run and may be unreachable
 */
@NullMarked
public record ActionTests<S extends Record>(Ensemble<S, ?> instance, List<ActionTest<S>> tests, List<ActionTest<S>> recombined) {
    /** The steps of a thorough search for tests, in grading and in an audit. */
    public static final int THOROUGH_STEPS = 12_000;
    /** The search for one action gets so many times the steps of that for all. */
    public static final int FOCUSED_FACTOR = 6;

    private static final int STEPS_PER_RECOMBINED = 30;
    private static final int STEPS_PER_FOCUSED = 8;

    private ActionTests(Ensemble<S, ?> instance, List<ActionTest<S>> tests) {
        this(instance, tests, List.of());
    }

    /**
     * Finds states that vary what each action reads. Instances of three nodes get most of the steps.
     *
     * @param scripts runs whose states are taken first, such as those that tell the specification from its mutants
     * @param steps   how many steps the search takes at most; it keeps at most as many tests
     */
    public static List<ActionTests<?>> find(List<Ensemble<?, ?>> instances, Faults faults, List<Script> scripts, int steps, long seed) {
        return find(instances, faults, scripts, null, steps, seed);
    }

    private static List<ActionTests<?>> find(List<Ensemble<?, ?>> instances, Faults faults, List<Script> scripts, @Nullable String focus,
            int steps, long seed) {
        double total = instances.stream().mapToDouble(instance -> InstanceRuns.weight(instances, instance)).sum();
        List<ActionTests<?>> all = new ArrayList<>();
        for (Ensemble<?, ?> instance : instances) {
            all.add(find(instance, faults, scripts, focus, (int) (steps * InstanceRuns.weight(instances, instance) / total),
                    new Chance(seed).split("inputs " + all.size())));
        }
        return all;
    }

    private static <S extends Record> ActionTests<S> find(Ensemble<S, ?> instance, Faults faults, List<Script> scripts,
            @Nullable String focus, int steps, Chance chance) {
        Set<ActionTest<S>> distinct = Collections.newSetFromMap(new IdentityHashMap<>());
        InputSearch<S> search = new InputSearch<>(instance, faults, focus, chance);
        List<ActionTest<S>> tests = inTurn(search.run(scripts, steps)).stream().filter(distinct::add)
                .limit(focus == null ? steps : steps / STEPS_PER_FOCUSED).toList();
        return new ActionTests<>(instance, tests, focus == null ? search.recombined(tests, steps / STEPS_PER_RECOMBINED) : List.of());
    }

    /** Finds states that vary what one action reads, in the smallest instances with more than two nodes. */
    public static List<ActionTests<?>> findFor(String action, List<Ensemble<?, ?>> instances, Faults faults, List<Script> scripts,
            int steps, long seed) {
        int most = instances.stream().mapToInt(instance -> instance.nodes().size()).filter(size -> size > 2).min().orElse(2);
        return find(instances.stream().filter(instance -> instance.nodes().size() == most).toList(), faults, scripts, action, steps, seed);
    }

    /** Returns the recombined tests in the place of the others. */
    public ActionTests<S> withoutRuns() {
        return new ActionTests<>(instance, recombined);
    }

    /** Returns how many tests each action has, by its name in order. */
    public static Map<String, Long> counts(List<ActionTests<?>> all) {
        Map<String, Long> counts = new TreeMap<>();
        all.forEach(some -> some.tests.forEach(test -> counts.merge(test.action(), 1L, Long::sum)));
        return counts;
    }

    /**
     * Returns the tests in which other machines for the same states and messages take other steps, or throw an exception. The kinds of
     * difference take turns, so that a harmless one in every step does not hide a rare one.
     */
    public static List<ActionTests<?>> failedBy(AlgorithmProvider<?, ?> other, List<ActionTests<?>> all) {
        List<ActionTests<?>> failed = new ArrayList<>();
        for (ActionTests<?> some : all) {
            if (!some.addFailed(other, failed)) {
                break;
            }
        }
        return failed;
    }

    /** Returns false after an exception, which may be a timeout that further tests would repeat. */
    private boolean addFailed(AlgorithmProvider<?, ?> other, List<ActionTests<?>> failed) {
        LocalSteps<S> steps = new LocalSteps<>(in(other, Map.of()).instance);
        Map<List<Object>, List<ActionTest<S>>> kinds = new LinkedHashMap<>();
        for (ActionTest<S> test : tests) {
            List<Move<S>> answer;
            try {
                answer = test.answer(steps);
            } catch (FailedMachineException e) {
                failed.add(new ActionTests<>(instance, List.of(test)));
                return false;
            }
            List<String> differences = answer.stream().flatMap(move -> test.differences(move, instance.network().isReliable()).stream())
                    .distinct().toList();
            if (!differences.isEmpty() || answer.size() < test.expected().size()) {
                kinds.computeIfAbsent(List.of(test.action(), differences), key -> new ArrayList<>()).add(test);
            }
        }
        failed.add(new ActionTests<>(instance, inTurn(kinds.values())));
        return true;
    }

    /** Returns these tests for other machines, with some options replaced. */
    @SuppressWarnings("unchecked") // The machines have the same states.
    public ActionTests<S> in(AlgorithmProvider<?, ?> other, Map<String, String> options) {
        Map<String, String> merged = new LinkedHashMap<>(instance.options().values());
        merged.putAll(options);
        return new ActionTests<>((Ensemble<S, ?>) Ensemble.of(other, instance.nodes().size(), merged), tests);
    }

    /** Returns some of the tests. */
    public ActionTests<S> only(Predicate<ActionTest<?>> wanted) {
        return new ActionTests<>(instance, tests.stream().filter(wanted).toList());
    }

    private static <T> List<T> inTurn(Collection<List<T>> lists) {
        int longest = lists.stream().mapToInt(List::size).max().orElse(0);
        return IntStream.range(0, longest).boxed().flatMap(i -> lists.stream().filter(list -> i < list.size()).map(list -> list.get(i)))
                .toList();
    }
}
