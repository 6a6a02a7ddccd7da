package dev.synod.web.step;

import dev.synod.engine.checks.LoadRequest;
import dev.synod.engine.checks.Tool;
import dev.synod.engine.model.ModuleSource;
import dev.synod.replay.TraceWalk;
import dev.synod.replay.source.Library;
import dev.synod.replay.source.SpecBounds;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.source.SpecSource;
import dev.synod.replay.specification.LoadRequests;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.simulation.ManualRun;
import dev.synod.runtime.trace.TraceSink;
import dev.synod.spec.config.Configuration;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.manifest.ExpectedResult;
import dev.synod.spec.manifest.ManifestReader;
import dev.synod.spec.manifest.ModelConfig;
import dev.synod.spec.manifest.ModelFinder;
import dev.synod.spec.resolved.Definition;
import dev.synod.spec.resolved.Level;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import dev.synod.trace.TraceHeader;
import dev.synod.web.report.RecordedCode;
import dev.synod.web.report.SourceViews;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Opens targets. */
@NullMarked
final class Subjects {
    private Subjects() {
    }

    /** Loads a target from its files as they are now. */
    static Subject open(StepTarget target) {
        if (target instanceof StepTarget.Trace trace) {
            return trace(trace);
        }
        RunTree tree = new RunTree();
        TraceHeader header;
        Stepping stepping;
        String title;
        if (target instanceof StepTarget.Algorithm algorithm) {
            Ensemble<?, ?> ensemble = algorithm.ensemble();
            String mutant = target.options().mutant();
            Map<String, dev.synod.trace.Value> source = ManualRun.source(ensemble);
            if (mutant != null) {
                source.put("mutant", dev.synod.trace.Value.of(mutant));
            }
            header = TraceSink.header(ensemble, source);
            Path module = Optional.ofNullable(target.options().module())
                    .orElseGet(() -> target.options().specs().module(ensemble.algorithm().spec()));
            LoadRequest request = LoadRequest.of(Tool.STEPPING, LoadRequest.NO_CONFIGURATION)
                    .supplying(LoadRequests.constants(header), "the algorithm");
            stepping = new CodeStepping<>(load(module, header, SpecConfiguration.NONE, request, target), ensemble);
            title = ensemble.algorithm().name() + (mutant == null ? "" : ", mutant " + mutant);
        } else {
            StepTarget.Specification model = (StepTarget.Specification) target;
            SpecConfiguration configuration = model.config() == null ? SpecConfiguration.NONE : SpecConfiguration.of(model.configuration());
            title = ModuleSource.name(model.module());
            header = configuration.applied(TraceHeader.of(title));
            stepping = new SpecStepping(load(model.module(), header, configuration,
                    LoadRequest.of(Tool.STEPPING, model.configuration()), target));
        }
        Choices initial = stepping.initial(Map.of());
        RunTree.Node start = initial.moves().size() == 1 && initial.open().isEmpty() ? tree.take(tree.root(), initial.moves().get(0))
                : tree.root();
        return subject(title, target, new TraceRun(stepping, tree, start), header, null, new ArrayList<>());
    }

    private static LoadedSpecification load(Path module, TraceHeader header, SpecConfiguration configuration, LoadRequest request,
            StepTarget target) {
        return new LoadedSpecification(new SpecSource(module, new Library(module, target.options().library(), Set.of()), header,
                SpecBounds.NONE, configuration), request, null);
    }

    private static Subject trace(StepTarget.Trace target) {
        TraceWalk walk = target.walk();
        // The model check that has found a counterexample has honoured the whole configuration.
        boolean checked = Failures.isCounterexample(walk.header());
        List<String> notes = new ArrayList<>(walk.result().findings().stream()
                .filter(warning -> !checked || warning.kind() != FindingKind.NOT_HONOURED).map(Finding::toString).toList());
        TraceHeader header = target.withMutant(walk.header());
        Optional<Ensemble<?, ?>> machines = target.code() != null ? RecordedCode.of(header, target.code()) : RecordedCode.of(header);
        if (machines.isEmpty() && target.options().mutant() != null) {
            throw new UnusableInputException(target.name(), "the mutant " + target.options().mutant(),
                    "a mutant of the algorithm that recorded the trace", "correct the name, or leave it out");
        } else if (machines.isEmpty() && target.code() != null) {
            notes.add("The code is not run: the trace's header does not give nodes and options that fit it");
        }
        OpenedTrace trace = OpenedTrace.of(walk, machines, invariants(target, walk.specification(), header), notes::add);
        return subject(target.name(), target, new TraceRun(trace.run().stepping(), trace.run().tree(), trace.start()), header, trace,
                notes);
    }

    /** Returns the invariants that a trace names or is validated with, and those of the configuration or the models. */
    private static List<String> invariants(StepTarget target, LoadedSpecification specification, TraceHeader header) {
        SpecConfiguration configuration = specification.configuration();
        List<String> invariants = configuration.file() != null ? configuration.properties().invariants() : checkedBeside(specification);
        for (String name : invariants) {
            if (!isPredicate(specification, name)) {
                throw new SpecException("the invariant " + name + " of " + configuration.file() + " is not a state predicate of "
                        + specification.module() + ". Correct the name");
            }
        }
        List<String> named = new ArrayList<>(target instanceof StepTarget.Trace trace ? trace.validation().invariants() : List.of());
        Failures.claim(header, "violates").filter(name -> !header.source().containsKey("loop")).ifPresent(named::add);
        return Stream.concat(named.stream().filter(name -> isPredicate(specification, name)), invariants.stream()).distinct().toList();
    }

    private static Subject subject(String title, StepTarget target, TraceRun run, TraceHeader header, @Nullable OpenedTrace trace,
            List<String> notes) {
        LoadedSpecification specification = run.stepping().specification();
        List<String> invariants = invariants(target, specification, header);
        if (trace == null) {
            notes.addAll(Finding.texts(specification.notes()));
        }
        StepTarget.Options options = target.options();
        Path config = target instanceof StepTarget.Specification model && model.config() != null ? model.config().source()
                : options.config();
        SourceViews sources = new SourceViews(specification.module(), options.library(), options.specs().folders(),
                run.stepping() instanceof CodeStepping<?, ?> code ? code.ensemble() : null, header);
        sources.showReplacements(specification.configuration());
        String again = (target instanceof StepTarget.Specification || options.module() != null
                ? " --spec " + Words.shell(Words.path(specification.module())) : "")
                + (config == null || !config.toString().endsWith(".cfg") ? "" : " --cfg " + Words.shell(Words.path(config)))
                + options.library().stream().map(entry -> " --library " + Words.shell(entry)).collect(Collectors.joining());
        return new Subject(title, run.stepping(), header, run.tree(), run.last(), trace, invariants, sources, again,
                Stream.concat(sources.files().stream(), Stream.of(config, options.mapping()).filter(Objects::nonNull)).toList(), notes);
    }

    private static boolean isPredicate(LoadedSpecification specification, String name) {
        Definition definition = specification.definition(name);
        return definition != null && definition.arity() == 0 && definition.level().atMost(Level.STATE);
    }

    /** Returns the invariants of the module that the models beside it expect to hold. */
    private static List<String> checkedBeside(LoadedSpecification specification) {
        return checkedBeside(specification, Configuration.Keyword.INVARIANT).stream()
                .filter(name -> isPredicate(specification, name)).toList();
    }

    /** Returns what the passing models beside the module name under a keyword. */
    static List<String> checkedBeside(LoadedSpecification specification, Configuration.Keyword keyword) {
        Path manifest = specification.module().resolveSibling(ManifestReader.FILE_NAME);
        Path own = specification.module().resolveSibling(specification.moduleName() + ".cfg");
        try {
            return (Files.exists(manifest) ? ModelFinder.models(manifest).stream()
                    .filter(model -> model.sibling().isEmpty() && model.expectation().result() == ExpectedResult.SUCCESS)
                    .map(dev.synod.spec.manifest.Model::config) : Stream.of(own).filter(Files::exists).map(ModelConfig::of))
                    .flatMap(config -> Configuration.parse(config.place(), config.text()).names(keyword).stream())
                    .distinct().toList();
        } catch (UnusableInputException e) {
            // These files were not named, so their errors are those of another command.
            return List.of();
        }
    }
}
