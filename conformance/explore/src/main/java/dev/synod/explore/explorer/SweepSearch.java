package dev.synod.explore.explorer;

import dev.synod.explore.explorer.Exploration.Outcome;
import dev.synod.explore.explorer.Exploration.Refusal;
import dev.synod.explore.explorer.LoadedModel.Instance;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.stepping.Stepper;
import dev.synod.spec.text.UnusableInputException;
import java.nio.IntBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Explores all instances of a model, over one and the same specification. */
@NullMarked
final class SweepSearch<S extends Record, M> {
    private final LoadedModel<S, M> loaded;
    private final SearchSettings settings;
    private final List<Instance<S, M>> instances;
    private final Stepper stepper;
    private final long start = System.nanoTime();

    SweepSearch(LoadedModel<S, M> loaded) {
        this.loaded = loaded;
        settings = loaded.settings();
        instances = loaded.instances();
        stepper = loaded.stepper();
    }

    /**
     * Explores each instance separately: its machines must reach exactly the states that the specification reaches from their
     * initial state. No state may be that of two instances, so that the states of all can be counted; and the instances of
     * the specification must be those of the machines.
     */
    Exploration explore() throws InterruptedException {
        if (!settings.model().isSweep()) {
            return new InstanceSearch<>(new InstanceStates<>(loaded, instances.get(0)), settings.mostStates(),
                    settings.mostTime().toNanos()).explore();
        }
        StateTable all = new StateTable(stepper.width());
        Map<IntBuffer, String> whose = new HashMap<>();
        Exploration sum = null;
        boolean cut = false;
        for (Instance<S, M> instance : instances) {
            String name = settings.model().difference(instance.model());
            InstanceStates<S, M> states = new InstanceStates<>(loaded, instance);
            for (int[] beginning : states.beginnings()) {
                String other = whose.putIfAbsent(IntBuffer.wrap(beginning), name);
                if (other != null) {
                    throw shared(name, other, beginning);
                }
            }
            InstanceSearch<S, M> search = new InstanceSearch<>(states, settings.mostStates() - all.size(),
                    settings.mostTime().toNanos() - (System.nanoTime() - start));
            Exploration e;
            try {
                e = search.explore();
            } catch (SpecException wrong) {
                throw new SpecException("in the instance " + name + ": " + wrong.getMessage());
            }
            sum = sum == null ? e : sum.and(e);
            if (e.outcome() != Outcome.EQUAL) {
                return sum.in(settings.model(), e, name);
            }
            cut |= search.isCut();
            states.specTable.forEach(state -> {
                if (all.add(state, -1) < 0) {
                    throw shared(name, "another one", state);
                }
            });
        }
        return judged(Objects.requireNonNull(sum).in(settings.model(), sum, null), whose.keySet(), cut);
    }

    private UnusableInputException shared(String name, String other, int[] state) {
        return new UnusableInputException("the sweep of " + settings.algorithm().name(), "the instance " + name + " and " + other
                + " reach the same state of the specification, " + stepper.show(state),
                "a specification whose states distinguish the instances",
                "let a variable that no action changes hold what differs, such as the neighbours of each node");
    }

    /** @param begun the initial states in which an instance begins */
    private Exploration judged(Exploration sum, Set<IntBuffer> begun, boolean cut) throws InterruptedException {
        String within = cut ? " within " + settings.mostDepth() + " steps" : "";
        List<int[]> missing = stepper.initial().stream().map(IntBuffer::wrap).distinct()
                .filter(initial -> stepper.inModel(initial.array()) && !begun.contains(initial))
                .map(IntBuffer::array).toList();
        // Whoever looks at some of the instances asks nothing of the others.
        boolean part = !missing.isEmpty() && !settings.model().equals(settings.algorithm().smallModel());
        if (!missing.isEmpty() && !part) {
            return sum.refusing(new Refusal(List.of(loaded.beginning(missing.get(0)).orElse("Init")), missing.size()),
                    "the specification has " + missing.size() + " more initial states than the sweep has instances");
        }
        if (settings.tlc() && !cut && !part) {
            TlcCount.Result counted = settings.counter().count(stepper.model(), loaded.module(), settings.workers(), settings.mostTime(),
                    sum.specStates() <= SearchSettings.FEW_STATES);
            if (counted.problem() != null) {
                return sum.counted(OptionalLong.empty(), counted.duration())
                        .as(Outcome.UNDECIDED, "TLC did not count the states: " + counted.problem());
            }
            sum = sum.counted(OptionalLong.of(counted.states()), counted.duration());
            if (counted.states() != sum.specStates()) {
                return sum.as(Outcome.TLC_DIFFERS, "TLC finds " + counted.states() + " states of the specification, the"
                        + " explorer " + sum.specStates() + " in all instances: please report this defect");
            }
        }
        if (!cut && settings.pinned().isPresent() && settings.pinned().getAsLong() != sum.specStates()) {
            return sum.as(Outcome.NOT_AS_PINNED, "the code reaches exactly the states of the specification, but the "
                    + "manifest pins " + settings.pinned().getAsLong() + " for this model: pin the new count if you can explain the"
                    + " change");
        }
        return sum.as(Outcome.EQUAL, "in each of " + instances.size() + " instances the code reaches exactly the states"
                + " of the specification" + within + (cut || settings.pinned().isEmpty() ? "" : ", the pinned number")
                + (part ? "; " + missing.size() + " other initial states of the specification were skipped" : "")
                + settings.possible(cut));
    }
}
