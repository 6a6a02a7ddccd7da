package dev.synod.explore.explorer;

import dev.synod.replay.source.SpecBounds;
import dev.synod.replay.stepping.Stepper;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.simulation.ManualRun;
import dev.synod.runtime.system.SmallModel;
import dev.synod.runtime.trace.TraceSink;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The machines of all instances of a model, with the specification that they share. */
@NullMarked
record LoadedModel<S extends Record, M>(SearchSettings settings, List<Instance<S, M>> instances, Path module, Stepper stepper) {
    /** The machines of one instance of the model; of a model that is no sweep there is one. */
    record Instance<S extends Record, M>(SmallModel model, Ensemble<S, M> ensemble, TraceHeader header) {}

    static <S extends Record, M> Ensemble<S, M> ensemble(AlgorithmProvider<S, M> algorithm, SmallModel model) {
        try {
            SmallModel first = model.instances().get(0);
            Ensemble<S, M> ensemble = Ensemble.of(algorithm, first.nodes(), first.options());
            model.without().forEach(ensemble::action);
            return ensemble;
        } catch (IllegalArgumentException e) {
            throw new UnusableInputException("the model of " + algorithm.name(), e.getMessage(),
                    "nodes and options that the algorithm can run with",
                    "the model keeps its own options unless you change them with --option; see synod explore --help and synod list");
        }
    }

    /** Creates the machines, and loads the specification unless it is kept already. */
    static <S extends Record, M> LoadedModel<S, M> of(AlgorithmProvider<S, M> provider, SearchSettings settings, LoadedSpecs loaded) {
        SmallModel model = settings.model();
        List<Instance<S, M>> instances = new ArrayList<>();
        for (SmallModel one : model.instances()) {
            Ensemble<S, M> ensemble = ensemble(provider, one);
            Map<String, Value> source = ManualRun.source(ensemble);
            source.put("runtime", Value.of("explorer"));
            if (model.isSweep()) {
                source.put("instance", Value.of(model.difference(one)));
            }
            instances.add(new Instance<>(one, ensemble, TraceSink.header(ensemble, source)));
        }
        TraceHeader header = instances.get(0).header();
        if (model.isSweep()) {
            header = header.withConstants(SweepConstants.of(provider.name(), model, instances.stream().map(Instance::header).toList()))
                    .withInitial(Map.of());
        }
        Path module = settings.specs().module(provider.spec());
        SpecBounds bounds = new SpecBounds(model.bounds(), model.without(), model.atMost(), model.constraint(), model.symmetry(),
                model.possible());
        return new LoadedModel<>(settings, instances, module, loaded.stepper(module, settings.specs().library(), header, bounds));
    }

    /** Returns the variables in which an initial state differs from the others, if there are several. */
    Optional<String> beginning(int[] initial) {
        List<int[]> all = stepper.initial();
        Map<String, String> shown = stepper.show(initial);
        List<String> choices = new ArrayList<>();
        for (int i = 0; i < stepper.variables().size(); i++) {
            int at = i;
            if (all.stream().anyMatch(other -> other[at] != initial[at])) {
                choices.add(stepper.variables().get(i) + " = " + shown.get(stepper.variables().get(i)));
            }
        }
        return choices.isEmpty() ? Optional.empty() : Optional.of("Init with " + String.join(", ", choices));
    }
}
