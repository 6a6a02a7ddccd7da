package dev.synod.audit;

import dev.synod.audit.steps.StepCheck;
import dev.synod.explore.explorer.ExplorerModel;
import dev.synod.explore.search.ActionTests;
import dev.synod.explore.search.Faults;
import dev.synod.explore.search.Goal;
import dev.synod.explore.search.ScheduleSearch;
import dev.synod.explore.search.Script;
import dev.synod.explore.search.SearchResult;
import dev.synod.explore.search.SpecMistakes;
import dev.synod.explore.search.StatePredicates;
import dev.synod.explore.search.Strategy;
import dev.synod.replay.BoundedSpec;
import dev.synod.replay.Replayer;
import dev.synod.replay.report.TraceText;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecBounds;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.Ensemble;
import dev.synod.runtime.trace.TraceSink;
import dev.synod.spec.text.Words;
import dev.synod.trace.Value;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The part of an audit that validates adversarial schedules. If one leaves the specification, a second search looks for an invariant that
 * the code violates.
 */
@NullMarked
final class SearchCheck {
    private static final List<Integer> SIZES = List.of(2, 3, 4, 5, 6);
    private static final List<Integer> LARGE_SIZES = List.of(12, 16);
    private static final int LARGE_RUNS = 96;
    private static final int FEW_RUNS = 40;
    private static final int MANY_RUNS = 600;
    private static final int RUNS_AFTER_DEPARTURE = 3_000;
    private static final int VALIDATED_ONE_IN = 4;
    private static final int FEW_TEST_STEPS = 2_000;
    private static final long MOST_STATES = 50_000;

    private final AlgorithmProvider<?, ?> algorithm;
    private final Path specs;
    private final List<Path> library;
    private final Path failures;
    private final Findings findings;

    SearchCheck(AlgorithmProvider<?, ?> algorithm, Path specs, List<Path> library, Path failures, Findings findings) {
        this.algorithm = algorithm;
        this.specs = specs;
        this.library = library;
        this.failures = failures;
        this.findings = findings;
    }

    void run(Replayer replayer, long seed, boolean thorough) throws InterruptedException {
        Optional<SpecMistakes> mistakes = ExplorerModel.manifest(algorithm, specs).map(manifest -> new SpecMistakes(manifest, library));
        List<Script> scripts = thorough && mistakes.isPresent() ? mistakes.get().counterexamples(algorithm, MOST_STATES) : List.of();
        List<Ensemble<?, ?>> instances = ScheduleSearch.instances(algorithm, thorough ? SIZES : List.of(3, 4), Map.of(), seed).stream()
                .filter(instance -> thorough || instance.algorithm().options().stream()
                        .allMatch(option -> instance.options().text(option.name()).equals(option.defaultValue()))).toList();
        ScheduleSearch search = new ScheduleSearch(instances, seed).scripts(scripts);
        SearchResult result = search.validating(instance -> replayer, 1).run(thorough ? MANY_RUNS : FEW_RUNS);
        String extent = result.extent();
        if (thorough && result.failure().isEmpty() && result.departure().isEmpty() && instances.stream().anyMatch(SearchCheck::isSparse)) {
            result = onLargeGraphs(replayer, seed);
            extent += result.actions().isEmpty() ? "" : ", and " + result.extent();
        }
        if (result.failure().isPresent()) {
            throw result.failure().get().exception();
        } else if (result.departure().isEmpty()) {
            findings.add(new Row("adversarial schedules", "ok: " + extent + (scripts.isEmpty() ? ""
                    : ", also along " + Words.of(scripts.size(), "counterexample")), Standing.GOOD, null, result.steps(), null, null));
            testActions(instances, scripts, thorough, seed);
            return;
        }
        SearchResult.Departure departure = result.departure().get();
        boolean decided = departure.result().verdict().exitCode() == 1;
        findings.add(new Row("adversarial schedules", decided ? "FAILED: one left the specification" : "UNKNOWN",
                decided ? Standing.WRONG : Standing.UNDECIDED));
        findings.explain(algorithm.name() + ": with " + departure.run().instance() + " and " + departure.run().how() + " (seed " + seed
                + "):");
        boolean atEnd = departure.result().verdict() instanceof Verdict.Diverged diverged && diverged.divergence().atEnd();
        byte[] trace = departure.run().trace(Map.of(), atEnd);
        findings.explain(TraceText.of(departure.result(), "synod replay " + Words.shell(written("search", trace)), false));
        if (decided && !atEnd && mistakes.isPresent()) {
            consequences(search.validating(instance -> replayer, VALIDATED_ONE_IN), mistakes.get(), instances.get(0));
        }
    }

    /** Compares each action with the specification's in states that vary what it reads. Labs are graded in the same states. */
    void testActions(List<Ensemble<?, ?>> instances, List<Script> scripts, boolean thorough, long seed) {
        StepCheck<?, ?> check = new StepCheck<>(algorithm,
                new StepCheck.Specification(new SpecFolders(List.of(specs)).module(algorithm.spec()), library), false);
        int steps = thorough ? ActionTests.THOROUGH_STEPS : FEW_TEST_STEPS;
        List<ActionTests<?>> all = ActionTests.find(instances, Faults.ALL, scripts, steps, seed);
        all.forEach(tests -> check.tested(tests, seed));
        // An action that reads a set of records has most inputs, and gets a search of its own.
        for (String action : ActionTests.counts(all.stream().<ActionTests<?>>map(ActionTests::withoutRuns).toList()).keySet()) {
            if (thorough && check.result().difference().isEmpty()) {
                ActionTests.findFor(action, instances, Faults.ALL, scripts, ActionTests.FOCUSED_FACTOR * steps, seed)
                        .forEach(tests -> check.tested(tests, seed));
            }
        }
        StepCheck.Result result = check.result();
        findings.explain(result.difference());
        if (result.unsupported().isPresent()) {
            findings.omit(Omission.UNSUPPORTED_STEPS);
            findings.add(new Row("varied inputs", "not run: " + result.unsupported().get(), Standing.NOT_RUN));
        } else if (!result.difference().isEmpty()) {
            findings.add(new Row("varied inputs", "FAILED: code and specification differ", Standing.WRONG));
        } else if (result.states() == 0) {
            findings.add(new Row("varied inputs", "not run: no state was compared", Standing.NOT_RUN));
        } else {
            findings.add(new Row("varied inputs", "ok", Standing.GOOD, result.states(), null, null, null));
        }
    }

    /**
     * On a graph, one region can be several phases ahead of another only if there are many nodes and some are slow. A message that the
     * code then refuses shows at the end of the run, where the specification still has a step.
     */
    SearchResult onLargeGraphs(Replayer replayer, long seed) {
        List<Ensemble<?, ?>> graphs = ScheduleSearch.instances(algorithm, LARGE_SIZES, Map.of(), seed).stream()
                .filter(SearchCheck::isSparse).toList();
        return new ScheduleSearch(graphs, seed).strategies(List.of(Strategy.SLOW_NODE, Strategy.PRIORITIES))
                .faults(new Faults(false, false)).checkingEnds(algorithm.refined().isEmpty()).validating(instance -> replayer, 1)
                .run(LARGE_RUNS);
    }

    private static boolean isSparse(Ensemble<?, ?> instance) {
        int nodes = instance.nodes().size();
        return instance.network().isReliable() && !instance.network().inRounds() && !instance.network().isShared()
                && instance.topology().edges().size() < nodes * (nodes - 1);
    }

    private void consequences(ScheduleSearch search, SpecMistakes mistakes, Ensemble<?, ?> any) {
        Path module = new SpecFolders(List.of(specs)).module(algorithm.spec());
        List<String> invariants = mistakes.invariants(module, any);
        if (invariants.isEmpty()) {
            return;
        }
        SearchResult result = search.goal(instance -> {
            try (BoundedSpec spec = new BoundedSpec(module, library, TraceSink.header(instance, Map.of()).withInitial(Map.of()),
                    new SpecBounds(Map.of(), List.of(), Map.of(), null, List.of(), invariants))) {
                return Goal.invariants(new StatePredicates(spec.stepper(), instance, invariants));
            }
        }).run(RUNS_AFTER_DEPARTURE);
        findings.explain(algorithm.name() + ": " + result.violation()
                .map(found -> "with " + found.run().instance() + " the code violates " + found.what() + " after "
                        + Words.of(found.run().steps().size(), "step") + "; see synod step "
                        + Words.shell(written("violation", found.run().trace(Map.of("violates", Value.of(found.what())), false))))
                .orElse("no violation of " + String.join(", ", invariants) + " was found in " + result.extent()
                        + ", which does not show that the code is safe"));
    }

    private Path written(String what, byte[] trace) {
        Path file = failures.resolve(algorithm.name() + "-" + what + ".ndjson");
        Findings.write(file, trace);
        return file;
    }
}
