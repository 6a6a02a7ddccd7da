package dev.synod.audit;

import dev.synod.audit.ProgressRun.Outcome;
import dev.synod.explore.Schedule;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.system.Chance;
import dev.synod.runtime.values.NodeId;
import dev.synod.spec.text.Words;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that an algorithm makes progress once faults end, under each policy and setting, while nodes stop at any step.
 * Progress is stated, and never inferred from the code: see {@link Goal}.
 */
@NullMarked
final class ProgressCheck {
    private static final String WHAT = "progress";
    private static final List<Integer> SIZES = List.of(3, 5, 8);
    private static final long FAULTS_END = 500;
    /** Validated runs cost more, so they have fewer nodes and an earlier end of the faults. */
    private static final int MOST_VALIDATED_NODES = 5;
    private static final int VALIDATED_FAULTS_END = 200;
    /** A run gets this many steps for each pair of nodes. */
    private static final long STEPS = 400;
    /** A thorough audit takes so many times as many steps. */
    private static final int THOROUGH = 6;
    /** Starting a run costs about as much as so many steps. */
    private static final int RUN_COST = 40;
    private static final FaultPlan DELAYS = FaultPlan.parse("delay=1..10");
    private static final List<FaultPlan> FAULTS = List.of(FaultPlan.ALL, DELAYS,
            FaultPlan.parse("loss=0.4,delay=1..10"), FaultPlan.parse("crash=0.01,downtime=1..30,delay=1..10"));

    /** What a run must reach, and the steps that all runs for it share. */
    private enum Goal {
        /** {@link AlgorithmProvider#done}, after the last stop, if {@link AlgorithmProvider#mostDown} promises it. */
        DONE(100_000),
        /** The {@link LeadsTo} properties of the models. */
        PROPERTIES(10_000),
        /** With that promise and no node down, one that is {@link AlgorithmProvider#recovering} takes part again. */
        REJOINING(60_000);

        private final long steps;

        Goal(long steps) {
            this.steps = steps;
        }
    }

    /** Nodes with one setting, and how many of them may stop; empty if nothing is promised under faults. */
    private record Instance(Ensemble<?, ?> ensemble, Map<String, String> setting, OptionalInt mostDown) {
    }

    private final AlgorithmProvider<?, ?> algorithm;
    private final LeadsTo properties;
    private final Path failures;
    /** The report of a run without progress, for each policy that has one. */
    private final Map<String, String> stuck = new LinkedHashMap<>();
    private final Set<String> reached = new LinkedHashSet<>();
    private int runs;
    private long spent;
    private int mostDown;

    /** Takes, among others, the folder for the trace of a run without progress. */
    ProgressCheck(AlgorithmProvider<?, ?> algorithm, LeadsTo properties, Path failures) {
        this.failures = failures;
        this.algorithm = algorithm;
        this.properties = properties;
    }

    void run(long seed, boolean thorough, Findings findings) {
        Set<String> excused = algorithm.livelocking().orElse(Set.of());
        if (!algorithm.policies().containsAll(excused)) {
            findings.add(new Row(WHAT, "FAILED: livelocking() names an unknown policy", Standing.WRONG));
            findings.explain(algorithm.name() + ": livelocking() has " + excused + ", expected some of "
                    + algorithm.policies() + ". Correct the name");
            return;
        }
        List<String> policies = algorithm.policies().stream().filter(policy -> !excused.contains(policy)).toList();
        int mayBeStuck = algorithm.livelocking().isPresent() ? 0 : policies.size() - 1;
        List<Instance> instances = instances();
        for (Goal goal : Goal.values()) {
            List<Instance> fitting = instances.stream().filter(instance -> fits(goal, instance)).toList();
            for (Instance instance : fitting) {
                // The policies without progress here. Another setting may need another policy.
                int failing = 0;
                long steps = goal.steps * (thorough ? THOROUGH : 1) / fitting.size() / Math.max(1, policies.size());
                for (String policy : policies) {
                    if (!sample(goal, instance, policy, seed, steps) && ++failing > mayBeStuck) {
                        stuck.values().forEach(findings::explain);
                        findings.add(new Row(WHAT, "FAILED: none after the faults have ended", Standing.WRONG));
                        return;
                    }
                }
            }
        }
        stuck.values().forEach(line -> {
            findings.omit(Omission.STUCK_POLICIES);
            findings.explainLast("note: " + line + ". If that is by design, name the policy in livelocking()");
        });
        passed(instances, policies.stream().filter(policy -> !stuck.containsKey(policy)).toList(), findings);
    }

    private void passed(List<Instance> instances, List<String> policies, Findings findings) {
        reached.addAll(properties.served());
        String unchecked = String.join(", ", properties.unchecked());
        String rest = unchecked.isEmpty() ? "" : "; not checked: " + unchecked;
        if (reached.isEmpty()) {
            findings.omit(Omission.UNSTATED_PROGRESS, "no goal is promised, and no P ~> Q was pending in a run" + rest);
            return;
        } else if (!rest.isEmpty()) {
            findings.omit(Omission.UNCHECKED_PROPERTIES);
        }
        String under = policies.isEmpty() ? "a policy for each setting" : String.join(", ", policies);
        String down = mostDown == 0 ? "" : ", with up to " + Words.of(mostDown, "node") + " down";
        findings.add(new Row(WHAT, (rest.isEmpty() ? "ok: " : "ok in part: ") + String.join(", ", reached) + " in "
                + Words.of(runs, "run") + " under " + under + down + rest, Standing.GOOD));
        boolean promised = instances.stream().anyMatch(instance -> instance.mostDown().isPresent());
        if (!promised && (!algorithm.network().isReliable() || instances.get(0).ensemble().crashes())) {
            findings.omit(Omission.UNDECLARED_PROGRESS);
        }
    }

    private List<Instance> instances() {
        List<Instance> instances = new ArrayList<>();
        for (int nodes : SIZES) {
            List<Map<String, String>> settings = Sizes.ensemble(algorithm, nodes, Map.of()).isEmpty() ? List.of()
                    : Stream.concat(Stream.of(Map.<String, String>of()), algorithm.settings(algorithm.nodes(nodes)).stream()).toList();
            for (Map<String, String> setting : settings) {
                Sizes.ensemble(algorithm, nodes, setting).ifPresent(ensemble -> {
                    OptionalInt tolerated = ensemble.network().inRounds() ? OptionalInt.empty()
                            : algorithm.mostDown(ensemble.nodes(), ensemble.options());
                    instances.add(new Instance(ensemble, setting, tolerated));
                });
            }
        }
        // Without any promise only the defaults are run, since a setting may leave the conditions of a property.
        boolean promised = instances.stream().anyMatch(instance -> instance.mostDown().isPresent());
        instances.removeIf(instance -> promised ? instance.mostDown().isEmpty() : !instance.setting().isEmpty());
        return instances;
    }

    private boolean fits(Goal goal, Instance instance) {
        int nodes = instance.ensemble().nodes().size();
        return switch (goal) {
            case DONE -> instance.mostDown().isPresent()
                    && (!isDoneConstant() || goalOf(instance.ensemble()).isPresent());
            case PROPERTIES -> nodes <= MOST_VALIDATED_NODES && !properties.isEmpty();
            case REJOINING -> instance.mostDown().isPresent() && algorithm.forgetting().isPresent()
                    && nodes == SIZES.get(0) && instance.setting().isEmpty();
        };
    }

    private static <S extends Record> Optional<Predicate<Map<NodeId, S>>> goalOf(Ensemble<S, ?> ensemble) {
        return ensemble.algorithm().goal(ensemble.nodes(), ensemble.options());
    }

    /**
     * Returns whether {@code done} answers without any states, and so cannot depend on them. That holds for the
     * default, for {@code return false}, and for a method that delegates to either.
     */
    private boolean isDoneConstant() {
        try {
            algorithm.done(null);
            return true;
        } catch (RuntimeException | AssertionError needsStates) {
            return false;
        }
    }

    /**
     * Runs each seed without stops, and again with stops within the steps that it took, until the steps are spent.
     * Returns whether all runs made progress.
     */
    private boolean sample(Goal goal, Instance instance, String policy, long seed, long steps) {
        int nodes = instance.ensemble().nodes().size();
        long limit = spent + steps;
        for (boolean first = true; spent < limit && !(goal == Goal.PROPERTIES && properties.isEmpty()); first = false) {
            FaultPlan faults = instance.mostDown().isEmpty() ? DELAYS : FAULTS.get(runs / 2 % FAULTS.size());
            Schedule schedule = new Schedule(nodes, faults.possible(instance.ensemble()), policy, seed + runs,
                    goal == Goal.REJOINING ? goal.steps : STEPS * nodes * nodes, instance.setting());
            long end = goal == Goal.PROPERTIES ? new Chance(seed + runs).between(1, VALIDATED_FAULTS_END) : FAULTS_END;
            long before = spent;
            if (!succeeds(goal, new ProgressRun(schedule, end, Map.of()))) {
                return false;
            }
            Map<NodeId, Long> stops = stops(instance, first, spent - before, schedule.seed());
            if (goal != Goal.REJOINING && !stops.isEmpty() && !succeeds(goal, new ProgressRun(schedule, end, stops))) {
                return false;
            }
            spent += RUN_COST;
        }
        return true;
    }

    /** Draws the nodes that stop. The first time they are the first ones, among which the first leader usually is. */
    private static Map<NodeId, Long> stops(Instance instance, boolean first, long length, long seed) {
        Ensemble<?, ?> ensemble = instance.ensemble();
        List<NodeId> left = new ArrayList<>(ensemble.possibleTraitors().isEmpty() ? ensemble.nodes()
                : ensemble.possibleTraitors().stream().map(ensemble.nodes()::get).toList());
        Chance chance = new Chance(seed).split("down");
        Map<NodeId, Long> stops = new TreeMap<>();
        while (stops.size() < instance.mostDown().orElse(0) && !left.isEmpty()) {
            stops.put(left.remove(first ? 0 : chance.below(left.size())), (long) chance.below((int) length + 1));
        }
        return stops;
    }

    private boolean succeeds(Goal goal, ProgressRun run) {
        Simulation<?, ?> simulation = run.of(algorithm);
        Outcome outcome = switch (goal) {
            case DONE -> reach(run.of(algorithm), run);
            case PROPERTIES -> properties.check(algorithm, run);
            case REJOINING -> rejoin(simulation);
        };
        SimulationResult<?> result = outcome.result();
        runs++;
        spent += result.events();
        // A node that has lost its storage may need all others to rejoin, and is one more that is down until then.
        boolean forgot = algorithm.forgetting().map(result.actions()::get).orElse(0L) > 0;
        if (outcome.missing().isEmpty()) {
            mostDown = Math.max(mostDown, result.stopped().size());
            return true;
        } else if (forgot && !result.stopped().isEmpty()) {
            return true;
        }
        String stops = result.stopped().stream().map(node -> "; " + node + " stops after step " + run.stops().get(node))
                .collect(Collectors.joining());
        String story = outcome.missing().get() + " after " + result.events() + " steps of the run with "
                + run.schedule().arguments() + ", though the faults end at tick " + run.faultsEnd() + stops;
        String policy = run.schedule().policy();
        ByteArrayOutputStream trace = new ByteArrayOutputStream();
        simulation.steps(Math.max(result.events(), run.schedule().steps()))
                .note("failure", "No progress: " + story).record(trace);
        Path file = failures.resolve(algorithm.name() + "-" + policy + "-no-progress.ndjson");
        Findings.write(file, trace.toByteArray());
        stuck.put(policy, algorithm.name() + ": no progress: " + story + "; see synod step " + Words.shell(file));
        return false;
    }

    /** Runs until {@code done}, and then again with ever more steps while the provider's goal demands more. */
    private <S extends Record> Outcome reach(Simulation<S, ?> simulation, ProgressRun run) {
        boolean awaitsDone = !isDoneConstant();
        reached.add(awaitsDone ? "done()" : "goal()");
        SimulationResult<S> result = simulation.untilDone().run();
        if (awaitsDone && result.ending() != SimulationResult.Ending.DONE) {
            return new Outcome(result, Optional.of("done() is false"));
        }
        Predicate<Map<NodeId, S>> goal = goalOf(simulation.ensemble()).orElse(states -> true);
        for (long steps = result.events(); !goal.test(loyalAndUp(result));) {
            if (steps >= run.schedule().steps()) {
                return new Outcome(result, Optional.of("goal() is false"));
            }
            steps = 2 * steps + 1;
            result = run.of(simulation.ensemble().algorithm()).steps(steps).run();
        }
        return new Outcome(result, Optional.empty());
    }

    private static <S extends Record> Map<NodeId, S> loyalAndUp(SimulationResult<S> result) {
        Map<NodeId, S> states = new LinkedHashMap<>(result.states());
        states.keySet().removeIf(node -> result.stopped().contains(node) || result.traitors().contains(node));
        return states;
    }

    /** Only a policy loses a node's storage, and rarely. So the run is long, and half of it is the time to rejoin. */
    private <S extends Record> Outcome rejoin(Simulation<S, ?> simulation) {
        AlgorithmProvider<S, ?> provider = simulation.ensemble().algorithm();
        Map<NodeId, Long> since = new TreeMap<>();
        SimulationResult<S> result = simulation.run(event -> {
            if (provider.recovering(event.after())) {
                since.putIfAbsent(event.node(), event.n());
            } else if (since.remove(event.node()) != null) {
                reached.add("rejoining");
            }
        });
        long latest = result.ending() == SimulationResult.Ending.STEPS ? result.events() / 2 : result.events();
        return new Outcome(result, since.entrySet().stream().filter(node -> node.getValue() <= latest).findFirst()
                .map(node -> node.getKey() + " has been recovering since step " + node.getValue() + ", and still is"));
    }
}
