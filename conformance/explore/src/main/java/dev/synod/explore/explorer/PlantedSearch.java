package dev.synod.explore.explorer;

import dev.synod.explore.explorer.LoadedModel.Instance;
import dev.synod.replay.stepping.Stepper;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.MachineAction;
import dev.synod.runtime.PlantedSend;
import dev.synod.spec.text.UnusableInputException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Plants mistakes into what the machines send, and looks for each on random walks. */
@NullMarked
final class PlantedSearch<S extends Record, M> {
    private final SearchSettings settings;
    private final List<Instance<S, M>> instances;
    private final Stepper stepper;

    PlantedSearch(LoadedModel<S, M> loaded) {
        settings = loaded.settings();
        instances = loaded.instances();
        stepper = loaded.stepper();
    }

    /** Plants mistakes into what the actions send whose names pass a test. */
    PlantedSends planted(int walks, int steps, long seed, Predicate<String> into) {
        List<Ensemble<S, M>> ensembles = instances.stream().map(Instance::ensemble).toList();
        Probe<S, M> asItIs = new Probe<>(ensembles, stepper, settings.model(), true);
        boolean everyStep = asItIs.search(walks, steps, seed).isEmpty();
        if (!everyStep) {
            asItIs = new Probe<>(ensembles, stepper, settings.model(), false);
            asItIs.search(walks, steps, seed).ifPresent(finding -> {
                throw new UnusableInputException(settings.algorithm().name() + " as it is", finding.what() + ", after "
                        + finding.steps(), "machines that agree with their specification",
                        "explore them without --planted first");
            });
        }
        Probe<S, M> right = asItIs;
        List<PlantedSends.Result> results = new ArrayList<>();
        right.sendings().entrySet().stream().filter(e -> into.test(e.getKey().action()))
                .sorted(Comparator.comparing(e -> e.getKey().action() + " " + e.getKey().message()))
                .forEach(e -> PlantedSends.mistakes(e.getKey(), e.getValue()).forEach(mistake -> results.add(
                        planted(mistake, e.getValue(), everyStep, right.fresh().get(e.getKey()), walks, steps, seed))));
        List<String> never = new ArrayList<>();
        List<String> leftOut = new ArrayList<>(settings.model().without());
        for (MachineAction<S> action : ensembles.get(0).actions()) {
            if (!action.isEnvironment() && into.test(action.name()) && !leftOut.contains(action.name())
                    && !right.possible().contains(action.name())) {
                // What it receives may be what the model does not let anybody send.
                boolean waits = !settings.model().without().isEmpty() && action.receives() && right.sendings().keySet().stream()
                        .noneMatch(sending -> action.parameters().stream()
                                .anyMatch(p -> p.type().getSimpleName().equals(sending.message())));
                (waits ? leftOut : never).add(action.name());
            }
        }
        return new PlantedSends(settings.algorithm().name(), everyStep, never, leftOut, results);
    }

    /**
     * Looks for one mistake.
     *
     * @param receivers to how many nodes it is sent at most
     * @param fresh     a walk on which what is sent there makes a difference to the network; null if there is none
     */
    private PlantedSends.Result planted(PlantedSend mistake, int receivers, boolean everyStep, Probe.@Nullable Start fresh,
            int walks, int steps, long seed) {
        List<Ensemble<S, M>> ensembles = instances.stream().map(Instance::ensemble).toList();
        if (mistake.mistake() == PlantedSend.Mistake.TWICE && !ensembles.get(0).network().countsCopies()) {
            return same(mistake, ensembles.get(0).network().isShared() ? "writing a value twice has the same effect as writing it once"
                    : "the network is a set, so a duplicate has no effect");
        }
        if (fresh == null) {
            // The walks with the mistake would be the same walks.
            return same(mistake, "the network is a set, and on every walk it already held the messages sent there");
        }
        // All ways are tried on each walk, since who leaves out a receiver that has no use for the message is never found.
        List<PlantedSend> ways = mistake.ways(receivers);
        List<Probe<S, M>> probes = ways.stream().map(way -> way.in(instances.get(0).ensemble().algorithm()))
                .map(wrong -> new Probe<>(instances.stream().map(i -> LoadedModel.ensemble(wrong, i.model())).toList(),
                        stepper, settings.model(), everyStep)).toList();
        for (int walk = -1; walk < walks; walk++) {
            for (int way = 0; way < ways.size(); way++) {
                Optional<Probe.Finding> found = walk < 0 ? probes.get(way).repeat(fresh, steps)
                        : probes.get(way).search(1, steps, seed + walk);
                if (found.isPresent()) {
                    return new PlantedSends.Result(ways.get(way), Optional.empty(), found.get().steps(),
                            Optional.of(found.get().what()));
                }
            }
        }
        return new PlantedSends.Result(mistake, Optional.empty(), List.of(), Optional.empty());
    }

    private PlantedSends.Result same(PlantedSend mistake, String why) {
        return new PlantedSends.Result(mistake, Optional.of(why), List.of(), Optional.empty());
    }
}
