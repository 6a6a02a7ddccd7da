package dev.synod.explore.audit;

import dev.synod.explore.Schedule;
import dev.synod.explore.audit.ProgressRun.Outcome;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.simulation.FaultPlan;
import dev.synod.runtime.simulation.Simulation;
import dev.synod.runtime.simulation.SimulationResult;
import dev.synod.runtime.system.Chance;
import dev.synod.runtime.values.NodeId;
import dev.synod.tlc.Words;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Checks that an algorithm makes progress once faults end, under each policy and setting, while nodes stop at any step.
 *
 * <p>Progress is stated, and never inferred from the code: it is {@link AlgorithmProvider#done} if the provider
 * promises that with {@link AlgorithmProvider#mostDown}, and otherwise the {@link LeadsTo} properties of the models.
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
    /** The steps that all simulated runs, or all validated ones, share; and the factor for a thorough audit. */
    private static final long SIMULATED_STEPS = 100_000;
    private static final long VALIDATED_STEPS = 10_000;
    private static final int THOROUGH = 6;
    /** Starting a run costs about as much as so many steps. */
    private static final int RUN_COST = 40;
    private static final FaultPlan DELAYS = FaultPlan.parse("delay=1..10");
    private static final List<FaultPlan> FAULTS = List.of(FaultPlan.ALL, DELAYS,
            FaultPlan.parse("loss=0.4,delay=1..10"), FaultPlan.parse("crash=0.01,downtime=1..30,delay=1..10"));

    /** Nodes with one setting, and how many of them may stop; empty if nothing is promised under faults. */
    private record Instance(Ensemble<?, ?> ensemble, Map<String, String> setting, OptionalInt mostDown, boolean byGoal) {
    }

    private record Stuck(Simulation<?, ?> run, String story) {
    }

    private final AlgorithmProvider<?, ?> algorithm;
    private final LeadsTo properties;
    /** A run without progress of each policy that has one. */
    private final Map<String, Stuck> stuck = new LinkedHashMap<>();
    /** The policies without progress in the present instance. Another setting may need another policy. */
    private final Set<String> stuckHere = new HashSet<>();
    private int runs;
    private int mostDown;

    ProgressCheck(AlgorithmProvider<?, ?> algorithm, LeadsTo properties) {
        this.algorithm = algorithm;
        this.properties = properties;
    }

    /** Takes, among others, the folder for the trace of a run without progress. */
    void run(long seed, boolean thorough, Path failures, Findings findings) {
        Set<String> excused = algorithm.livelocking().orElse(Set.of());
        if (!algorithm.policies().containsAll(excused)) {
            findings.add(new Finding(WHAT, "FAILED: livelocking() names an unknown policy", Grade.WRONG));
            findings.explain(algorithm.name() + ": livelocking() has " + excused + ", expected some of "
                    + algorithm.policies() + ". Correct the name");
            return;
        }
        List<String> policies = algorithm.policies().stream().filter(policy -> !excused.contains(policy)).toList();
        int mayBeStuck = algorithm.livelocking().isPresent() ? 0 : policies.size() - 1;
        List<Instance> instances = instances();
        boolean fails = false;
        for (Instance instance : instances) {
            stuckHere.clear();
            long all = (instance.byGoal() ? SIMULATED_STEPS : VALIDATED_STEPS) * (thorough ? THOROUGH : 1);
            for (String policy : policies) {
                if (!fails && stuckHere.size() <= mayBeStuck) {
                    sample(instance, policy, seed, all / instances.size() / policies.size());
                }
            }
            fails |= !stuckHere.isEmpty() && stuckHere.size() > mayBeStuck;
        }
        report(fails, failures, findings);
        if (fails) {
            findings.add(new Finding(WHAT, "FAILED: none after the faults have ended", Grade.WRONG));
        } else {
            passed(instances, policies.stream().filter(policy -> !stuck.containsKey(policy)).toList(), findings);
        }
    }

    private void report(boolean fails, Path failures, Findings findings) {
        properties.unevaluated().forEach(name -> findings.explainLast("note: " + algorithm.name() + ": " + name
                + " is not checked, because it cannot be evaluated in a simulated run"));
        stuck.forEach((policy, first) -> {
            ByteArrayOutputStream trace = new ByteArrayOutputStream();
            first.run().note("failure", "No progress: " + first.story()).record(trace);
            Path file = failures.resolve(algorithm.name() + "-" + policy + "-no-progress.ndjson");
            Findings.write(file, trace.toByteArray());
            String line = algorithm.name() + ": no progress: " + first.story() + "; see synod step " + Words.shell(file);
            if (fails) {
                findings.explain(line);
            } else {
                findings.omit(Omission.STUCK_POLICIES);
                findings.explainLast("note: " + line + ". If that is by design, name the policy in livelocking()");
            }
        });
    }

    private void passed(List<Instance> instances, List<String> policies, Findings findings) {
        List<String> goals = new ArrayList<>(properties.served());
        if (runs > 0 && instances.stream().anyMatch(Instance::byGoal)) {
            goals.add(0, "done()");
        }
        if (goals.isEmpty()) {
            findings.omit(Omission.UNSTATED_PROGRESS, "no goal is promised, and no P ~> Q was pending in a run");
            return;
        }
        String down = mostDown == 0 ? "" : ", with up to " + Words.of(mostDown, "node") + " down";
        findings.add(new Finding(WHAT, "ok: " + String.join(", ", goals) + " in " + Words.of(runs, "run") + " under "
                + (policies.isEmpty() ? "a policy for each setting" : String.join(", ", policies)) + down, Grade.GOOD));
        boolean promised = instances.stream().anyMatch(instance -> instance.mostDown().isPresent());
        if (!promised && (!algorithm.network().isReliable() || instances.get(0).ensemble().crashes())) {
            findings.omit(Omission.UNDECLARED_PROGRESS);
        }
    }

    private List<Instance> instances() {
        List<Instance> instances = new ArrayList<>();
        boolean hasGoal = hasGoal(algorithm);
        for (int nodes : SIZES) {
            List<Map<String, String>> settings = Sizes.ensemble(algorithm, nodes, Map.of()).isEmpty() ? List.of()
                    : Stream.concat(Stream.of(Map.<String, String>of()), algorithm.settings(algorithm.nodes(nodes)).stream()).toList();
            for (Map<String, String> setting : settings) {
                Sizes.ensemble(algorithm, nodes, setting).ifPresent(ensemble -> {
                    OptionalInt tolerated = ensemble.network().inRounds() ? OptionalInt.empty()
                            : algorithm.mostDown(ensemble.nodes(), ensemble.options());
                    instances.add(new Instance(ensemble, setting, tolerated, hasGoal && tolerated.isPresent()));
                });
            }
        }
        // Without any promise only the defaults are run, since a setting may leave the conditions of a property.
        boolean promised = instances.stream().anyMatch(instance -> instance.mostDown().isPresent());
        instances.removeIf(instance -> promised ? instance.mostDown().isEmpty() : !instance.setting().isEmpty());
        instances.removeIf(instance -> !instance.byGoal()
                && (instance.ensemble().nodes().size() > MOST_VALIDATED_NODES || properties.isEmpty()));
        return instances;
    }

    /** Returns whether {@code done} reads the states. Unlike reflection, this sees through providers that delegate. */
    private static <S extends Record> boolean hasGoal(AlgorithmProvider<S, ?> algorithm) {
        try {
            algorithm.done(new AbstractList<>() {
                @Override
                public S get(int index) {
                    throw new UnsupportedOperationException();
                }

                @Override
                public int size() {
                    throw new UnsupportedOperationException();
                }
            });
            return false;
        } catch (UnsupportedOperationException e) {
            return true;
        }
    }

    /** Runs each seed without stops, and again with stops within the steps that it took, until the steps are spent. */
    private void sample(Instance instance, String policy, long seed, long steps) {
        int nodes = instance.ensemble().nodes().size();
        for (long spent = 0, i = 0; spent < steps && !stuckHere.contains(policy); i++) {
            FaultPlan faults = instance.mostDown().isEmpty() ? DELAYS : FAULTS.get(runs / 2 % FAULTS.size());
            Schedule schedule = new Schedule(nodes, faults.possible(instance.ensemble()), policy, seed + runs,
                    STEPS * nodes * nodes, instance.setting());
            long faultsEnd = instance.byGoal() ? FAULTS_END : new Chance(schedule.seed()).between(1, VALIDATED_FAULTS_END);
            long length = attempt(instance, new ProgressRun(schedule, faultsEnd, Map.of()));
            spent += length + RUN_COST;
            if (instance.mostDown().orElse(0) > 0 && !stuckHere.contains(policy)) {
                Map<NodeId, Long> stops = stops(instance, i == 0, length, schedule.seed());
                spent += attempt(instance, new ProgressRun(schedule, faultsEnd, stops));
            }
        }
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

    private long attempt(Instance instance, ProgressRun run) {
        Simulation<?, ?> simulation = instance.byGoal() ? run.of(algorithm).untilDone() : run.of(algorithm);
        Outcome outcome = instance.byGoal() ? reach(simulation) : properties.check(algorithm, run);
        runs++;
        mostDown = Math.max(mostDown, run.stops().size());
        outcome.missing().ifPresent(missing -> {
            StringBuilder story = new StringBuilder(missing + " after " + outcome.steps() + " steps of the run with ")
                    .append(run.schedule().arguments()).append(", though the faults end at tick ").append(run.faultsEnd());
            run.stops().forEach((node, step) -> story.append("; ").append(node).append(" stops after step ").append(step));
            simulation.steps(Math.max(outcome.steps(), run.schedule().steps()));
            stuckHere.add(run.schedule().policy());
            stuck.put(run.schedule().policy(), new Stuck(simulation, story.toString()));
        });
        return outcome.steps();
    }

    private static Outcome reach(Simulation<?, ?> simulation) {
        SimulationResult<?> result = simulation.run();
        boolean done = result.ending() == SimulationResult.Ending.DONE;
        return new Outcome(result.events(), done ? Optional.empty() : Optional.of("done() is false"));
    }
}
