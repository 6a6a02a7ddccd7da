package dev.synod.explore.steps;

import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.explore.Schedule;
import dev.synod.explore.steps.Comparison.DifferenceException;
import dev.synod.explore.steps.Translation.UnsupportedException;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.Machine;
import dev.synod.runtime.MachineAction;
import dev.synod.runtime.Treason;
import dev.synod.runtime.network.Network;
import dev.synod.runtime.system.Chance;
import dev.synod.runtime.trace.StepEvent;
import dev.synod.runtime.values.NodeId;
import dev.synod.spec.resolved.Overrides;
import dev.synod.spec.resolved.ResolutionException;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.sany.ResolvedReader;
import dev.synod.tlc.SharedModules;
import dev.synod.tlc.Words;
import dev.synod.trace.Printable;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.reader.TraceReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Compares the steps of an algorithm's machines with those of its specification, until the first difference. */
@NullMarked
public final class StepCheck<S extends Record, M> {

    /** How many states of one simulated run are compared, about. */
    private static final int PER_RUN = 60;
    private static final int WALK = 30;
    /** Up to this event of a recorded trace every state is compared; later only a sample, and the last one. */
    private static final int RECORDED = 60;
    private static final int STEPS_SHOWN = 10;
    private static final int TREASON_ONE_IN = 4;

    private final AlgorithmProvider<S, M> algorithm;
    private final Specification specification;
    private final Comparison.Tally tally = new Comparison.Tally();
    private final Map<List<Object>, Comparison<S>> comparisons = new HashMap<>();
    private String origin = "";
    private int followed;
    private Optional<String> unsupported = Optional.empty();
    private List<String> difference = List.of();

    /**
     * The outcome.
     *
     * @param states      how often the steps of a node were compared
     * @param steps       how many instances of actions were tried in all
     * @param traces      how many recorded traces the machines followed to their last valid event
     * @param notCompared the actions that were never enabled, or could not be evaluated in some state, each with the reason
     * @param unsupported why nothing more was compared, if the specification does not have the form that is needed
     * @param difference  the diagnostic of the first difference; empty if there is none
     */
    public record Result(long states, long steps, int traces, List<String> notCompared, Optional<String> unsupported,
            List<String> difference) {
    }

    /** A specification that is read once, however many checks use it. */
    public static final class Specification {
        private final Path module;
        private final Map<Set<String>, ResolvedSpec> read = new HashMap<>();

        /** Creates the specification in a file. */
        public Specification(Path module) {
            this.module = module;
        }

        private ResolvedSpec withConstants(Set<String> constants) {
            return read.computeIfAbsent(constants, names -> ResolvedReader.read(module,
                    SharedModules.library(module, List.of()).stream().filter(Files::isDirectory).toList(),
                    new Overrides(Map.of(), names.stream().map(Overrides.Name::of).collect(Collectors.toSet())), false));
        }
    }

    /** Creates a check that has compared nothing yet. */
    public StepCheck(AlgorithmProvider<S, M> algorithm, Specification specification) {
        this.algorithm = algorithm;
        this.specification = specification;
    }

    /**
     * Compares steps in the states of recorded traces and of simulated runs.
     *
     * @param module    the file of the algorithm's specification
     * @param traces    recorded traces, each with the number of its events that the specification allows
     * @param schedules the runs to simulate; their seeds also decide which states are compared
     * @param walks     how many random walks start in states of each trace and run
     */
    public static <S extends Record, M> Result run(AlgorithmProvider<S, M> algorithm, Path module, Map<Path, Long> traces,
            List<Schedule> schedules, int walks) {
        StepCheck<S, M> check = new StepCheck<>(algorithm, new Specification(module));
        traces.forEach((trace, events) -> check.recorded(trace, events, walks));
        schedules.forEach(schedule -> check.simulated(schedule, walks));
        return check.result();
    }

    /** Compares steps along the first events of a recorded trace and on walks from them. Returns whether no difference is known. */
    public boolean recorded(Path trace, long events, int walks) {
        return attempt(() -> follow(trace, events, walks));
    }

    /** Compares steps along a simulated run and on walks from it. Returns whether no difference is known. */
    public boolean simulated(Schedule schedule, int walks) {
        return attempt(() -> follow(schedule, walks));
    }

    private boolean attempt(Runnable comparing) {
        try {
            if (difference.isEmpty() && unsupported.isEmpty()) {
                comparing.run();
            }
        } catch (DifferenceException e) {
            difference = story(e);
        } catch (UnsupportedException | ResolutionException | EvalException | LimitException e) {
            unsupported = Optional.of(Printable.line(String.valueOf(e.getMessage())));
        }
        return difference.isEmpty();
    }

    /** Returns the outcome of all comparisons so far. */
    public Result result() {
        List<String> notCompared = comparisons.values().stream().flatMap(comparison -> comparison.ensemble().actions().stream())
                .filter(action -> !action.isEnvironment()).map(MachineAction::name).distinct().sorted()
                .filter(action -> !tally.agreed.contains(action) || tally.skipped.containsKey(action))
                .map(action -> action + " (" + tally.skipped.getOrDefault(action, "never enabled") + ")").toList();
        return new Result(tally.states, tally.steps, followed, notCompared, unsupported, difference);
    }

    private Comparison<S> comparison(Ensemble<S, M> ensemble) {
        return comparisons.computeIfAbsent(List.of(ensemble.nodes(), ensemble.options().values()), key -> {
            Machine<S, M> machine = ensemble.machines().get(0);
            Set<String> constants = new HashSet<>(machine.constants().keySet());
            Optional.ofNullable(machine.nullConstant()).ifPresent(constants::add);
            return new Comparison<>(specification.withConstants(constants), ensemble, tally);
        });
    }

    private void follow(Path trace, long events, int walks) {
        origin = "the recorded trace " + Words.path(trace);
        try (TraceReader reader = TraceReader.of(trace)) {
            Optional<Ensemble<S, M>> ensemble = RecordedRun.ensemble(algorithm, reader.header());
            if (ensemble.isEmpty()) {
                return;
            }
            Comparison<S> comparison = comparison(ensemble.get());
            Chance chance = new Chance(events);
            List<World<S>> worlds = new ArrayList<>(List.of(World.initial(comparison.ensemble())));
            while (worlds.size() <= events) {
                World<S> world = worlds.get(worlds.size() - 1);
                TraceEvent event = reader.next();
                int node = event == null ? -1 : comparison.ensemble().nodes().stream().map(NodeId::name).toList().indexOf(event.node());
                if (node < 0) {
                    break;
                } else if (events <= RECORDED || chance.below((int) Math.min(events, Integer.MAX_VALUE)) < RECORDED) {
                    comparison.compare(world, node, events <= RECORDED, chance);
                }
                Optional<World<S>> next = RecordedRun.after(world, event);
                if (next.isEmpty()) {
                    break;
                }
                worlds.add(next.get());
            }
            followed += worlds.size() > events ? 1 : 0;
            finish(comparison, worlds, walks, chance);
        }
    }

    private void follow(Schedule schedule, int walks) {
        origin = "synod run " + algorithm.name() + " " + schedule.arguments();
        Comparison<S> comparison = comparison(schedule.of(algorithm).ensemble());
        List<StepEvent<S>> events = new ArrayList<>();
        schedule.of(algorithm).record(event -> events.add(own(event)));
        Chance chance = new Chance(schedule.seed()).split("steps");
        List<World<S>> worlds = new ArrayList<>(List.of(World.initial(comparison.ensemble())));
        for (StepEvent<S> event : events) {
            int node = comparison.ensemble().position(event.node());
            // The simulation has machines of its own, whose actions are other objects.
            MachineAction.Transition<S> step = new MachineAction.Transition<>(comparison.ensemble().machines().get(node)
                    .action(event.action()), event.transition().arguments(), event.transition().step());
            Optional<World<S>> next = worlds.get(worlds.size() - 1).after(node, step);
            if (next.isEmpty()) {
                break;
            }
            worlds.add(next.get());
        }
        for (int i = 1; i < worlds.size(); i++) {
            if (chance.below(worlds.size()) < PER_RUN) {
                comparison.compare(worlds.get(i), comparison.ensemble().position(events.get(i - 1).node()), false, chance);
            }
        }
        finish(comparison, worlds, walks, chance);
    }

    @SuppressWarnings("unchecked") // A simulation reports the states of its own machines.
    private StepEvent<S> own(StepEvent<? extends S> event) {
        return (StepEvent<S>) event;
    }

    /** Compares all nodes in the last state, where a guard that is too strong leaves them waiting, and then takes the walks. */
    private void finish(Comparison<S> comparison, List<World<S>> worlds, int walks, Chance chance) {
        World<S> last = worlds.get(worlds.size() - 1);
        for (int node = 0; node < last.states().size(); node++) {
            comparison.compare(last, node, last.steps() <= RECORDED, chance);
        }
        String run = origin;
        for (int walk = 0; walk < walks; walk++) {
            World<S> world = worlds.get(chance.below(worlds.size()));
            origin = "a random walk from step " + world.steps() + " of " + run;
            for (int i = 0; i < WALK * world.states().size() / 2; i++) {
                world = step(comparison, world, chance.below(world.states().size()), chance);
            }
        }
    }

    /** Returns the world after a random step of a node, which no policy restricts; the same world if it has none. */
    private World<S> step(Comparison<S> comparison, World<S> world, int node, Chance chance) {
        Treason<S, ?> treason = new Treason<>(world.ensemble());
        if (world.traitors().contains(node) || (treason.mayBetray(world.traitors(), node) && chance.oneIn(WALK))) {
            return betray(treason, world, node, chance);
        }
        List<List<World<S>>> actions = comparison.compare(world, node, false, chance);
        if (actions.isEmpty()) {
            return world;
        }
        List<World<S>> next = actions.get(chance.below(actions.size()));
        return next.get(chance.below(next.size()));
    }

    private World<S> betray(Treason<S, ?> treason, World<S> world, int node, Chance chance) {
        S state = world.states().get(node);
        if (!world.network().inRounds()) {
            return !chance.oneIn(TREASON_ONE_IN) ? world
                    : world.after(node, treason.any(world.traitors(), node, state, List.of(), List.of(), null, chance), List.of());
        }
        return world.network().offered(node, Network.NONE_WAITS).stream().findFirst().flatMap(taken -> RecordedRun.round(world, node)
                .map(honest -> treason.any(world.traitors(), node, state, taken, List.of(honest), honest, chance))
                .map(lie -> world.after(node, lie, taken))).orElse(world);
    }

    private List<String> story(DifferenceException found) {
        List<String> story = new ArrayList<>(found.lines.stream().map(Printable::line).toList());
        story.set(0, algorithm.name() + ": " + story.get(0));
        story.add("  after     " + Words.of(found.world.steps(), "step") + " of " + origin);
        int at = story.size();
        for (World.Past<?> past = found.world.past(); past != null && story.size() < at + STEPS_SHOWN; past = past.before()) {
            story.add(at, String.format(Locale.ROOT, "  %8d  %s", past.count(), Printable.line(past.step().toString())));
        }
        return story;
    }
}
