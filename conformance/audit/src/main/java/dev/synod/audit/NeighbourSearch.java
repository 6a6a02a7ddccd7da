package dev.synod.audit;

import dev.synod.check.CheckListener;
import dev.synod.check.CheckSettings;
import dev.synod.check.CheckedModel;
import dev.synod.check.Checker;
import dev.synod.check.ModelChecker;
import dev.synod.check.ModelVerdict;
import dev.synod.check.counterexample.StepNames;
import dev.synod.check.report.ModelStory;
import dev.synod.engine.Engine;
import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.model.ModelLoader;
import dev.synod.engine.model.ModuleSource;
import dev.synod.engine.search.ModelSearch;
import dev.synod.engine.search.SearchOptions;
import dev.synod.engine.search.SearchResult;
import dev.synod.engine.search.SearchResult.Verdict;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.spec.cache.ContentHash;
import dev.synod.spec.checks.RefusedException;
import dev.synod.spec.config.Configuration;
import dev.synod.spec.config.Configuration.Keyword;
import dev.synod.spec.limit.LimitClock;
import dev.synod.spec.manifest.Expectation;
import dev.synod.spec.manifest.ExpectedResult;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.SearchMode;
import dev.synod.spec.resolved.Expr;
import dev.synod.spec.resolved.Overrides;
import dev.synod.spec.resolved.ResolutionException;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.source.SharedModules;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import dev.synod.tlc.KitFingerprint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Searches the {@link Neighbour neighbours} of the quick models with the engine. Restrictions hide mistakes, but
 * without any of them a search stays too shallow to find one.
 */
@NullMarked
final class NeighbourSearch {
    static final String WHAT = "relaxed models";
    private static final long MOST_STATES = 30_000;
    /** Only for a single evaluation that does not end. */
    private static final Duration TIME = Duration.ofMinutes(1);
    private static final Set<Verdict> VIOLATIONS =
            Set.of(Verdict.INVARIANT, Verdict.INITIAL, Verdict.STEP, Verdict.LIVENESS);

    private final ModelChecks.Selection models;
    private final CheckSettings settings;
    private final Findings findings;
    private final Map<Path, ModuleSource> sources = new HashMap<>();
    private long states;
    private int complete;
    private int cut;
    private int unusable;
    private int withoutLiveness;

    NeighbourSearch(ModelChecks.Selection models, CheckSettings settings, Findings findings) {
        this.models = models;
        this.settings = settings;
        this.findings = findings;
    }

    /** Takes the module of the specification, and the folder for the configuration of a neighbour that fails. */
    void run(Path module, Path failures) throws InterruptedException {
        // The main model first, and then the smallest, whose neighbours are searched soonest.
        List<Model> quick = models.expecting(ExpectedResult.SUCCESS).stream()
                .filter(model -> !model.deep() && model.mode() instanceof SearchMode.Exhaustive)
                .sorted(Comparator.comparing((Model model) -> !isMain(model))
                        .thenComparingLong(model -> model.expectation().distinctStates().orElse(Long.MAX_VALUE)))
                .toList();
        if (quick.isEmpty()) {
            return;
        }
        try {
            Path record = record(module, quick);
            if (Files.isRegularFile(record) && !settings.rerun()) {
                findings.add(new Row(WHAT, Files.readString(record) + " (up to date)", Standing.GOOD));
                return;
            }
            ResolvedSpec spec = source(module).resolve(Overrides.NONE);
            for (Model model : quick) {
                for (Neighbour neighbour : neighbours(model, spec)) {
                    if (!passes(model, neighbour, failures)) {
                        return;
                    }
                }
            }
            if (complete + cut + unusable + withoutLiveness == 0) {
                return;
            } else if (complete + cut == 0) {
                String why = unusable > 0 ? "none of them can be evaluated" : "their liveness cannot be judged";
                findings.add(new Row(WHAT, "not run: " + why, Standing.NOT_RUN));
                return;
            }
            String verdict = "ok: " + complete + " searched completely and " + cut + " in part, "
                    + unusable + " cannot be evaluated; " + Words.of(states, "state")
                    + (withoutLiveness == 0 ? "" : "; liveness left out in " + withoutLiveness);
            findings.add(new Row(WHAT, verdict, Standing.GOOD));
            // A module may have been edited meanwhile.
            if (record.equals(record(module, quick))) {
                Findings.write(record, verdict.getBytes(StandardCharsets.UTF_8));
            }
        } catch (ResolutionException | RefusedException | UnusableInputException e) {
            findings.add(new Row(WHAT, "not run: the engine cannot load the modules", Standing.NOT_RUN));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean isMain(Model model) {
        return models.main().filter(main -> main.model().equals(model)).isPresent();
    }

    private ModuleSource source(Path module) {
        return sources.computeIfAbsent(module,
                file -> ModuleSource.of(file, SharedModules.library(file, settings.library())));
    }

    /** Returns the file for the result of the modules and models as they are now. */
    private Path record(Path module, List<Model> quick) throws IOException {
        ContentHash inputs = CitedProofs.inputs(module, settings.library())
                .add("engine", KitFingerprint.of(Engine.class, NeighbourSearch.class));
        for (Model model : models.models()) {
            inputs.add(model.name(), quick.indexOf(model) + " " + model.module() + model.expectation())
                    .add("configuration", model.refusal().orElseGet(model.config()::text));
        }
        models.main().ifPresent(main -> inputs.add(main.invariant(), new TreeSet<>(main.conditional()).toString()));
        return settings.work().resolve("neighbours").resolve(inputs.hex());
    }

    /** Returns a model's neighbours, which check only what is claimed of the unrestricted algorithm. */
    private List<Neighbour> neighbours(Model model, ResolvedSpec spec) {
        Configuration claimed = ModelChecks.configuration(model);
        for (Keyword kind : Neighbour.CHECKED) {
            claimed = Neighbour.with(claimed, kind, models.unconditional(model, kind, spec));
        }
        claimed = Neighbour.with(claimed, Keyword.POSTCONDITION, List.of());
        claimed = Neighbour.with(claimed, Keyword.CHECK_DEADLOCK, List.of("FALSE"));
        try {
            return claimed.names(Keyword.INVARIANT).isEmpty() && claimed.names(Keyword.PROPERTY).isEmpty() ? List.of()
                    : Neighbour.of(claimed, source(model.module()), spec);
        } catch (EvalException | LimitException | ResolutionException | RefusedException e) {
            // A model that only TLC can load counts as one neighbour that cannot be evaluated.
            return List.of(new Neighbour("as it is", claimed, false));
        }
    }

    private boolean passes(Model model, Neighbour neighbour, Path failures) throws InterruptedException {
        ModuleSource source = source(model.module());
        Configuration configuration = neighbour.configuration();
        AtomicLong seen = new AtomicLong();
        Runnable restoreClock = LimitClock.ofCpuTime().use();
        try {
            var loaded = ModelLoader.load(source, configuration, model.folder());
            // A constraint ends behaviours, and a reduction merges them, so neither has a fair one to judge.
            boolean live = neighbour.liveness() && loaded.constraints().isEmpty() && loaded.view() == null
                    && loaded.actionConstraints().isEmpty() && loaded.symmetry().isEmpty()
                    && !neighbour.boundsAnAction(source.root().spec());
            withoutLiveness += live || loaded.liveness().isEmpty() ? 0 : 1;
            if (loaded.checks().isEmpty() && (!live || loaded.liveness().isEmpty())) {
                return true;
            }
            // One worker, so that the same states are searched each time.
            SearchResult found = ModelSearch.run(loaded, SearchOptions.of(1, TIME, live, state -> {
                if (seen.incrementAndGet() > MOST_STATES) {
                    throw new LimitException("more than " + Words.of(MOST_STATES, "state"));
                }
            }));
            states += seen.get();
            boolean violated = VIOLATIONS.contains(found.verdict()) && neighbour.checks(found.reason());
            if (violated && isReal(found, loaded.engine(), source, neighbour)) {
                report(model, neighbour, found.reason(), failures);
                return false;
            } else if (violated) {
                return passes(model, neighbour.checking(name -> !name.equals(found.reason())), failures);
            } else if (found.verdict() == Verdict.SAFE) {
                complete++;
            } else if (seen.get() > MOST_STATES) {
                cut++;
            } else {
                unusable++;
            }
        } catch (EvalException | LimitException | ResolutionException | RefusedException e) {
            unusable++;
        } finally {
            restoreClock.run();
        }
        return true;
    }

    /**
     * Returns false if the remaining restrictions are to blame for a counterexample: without them one of its steps is
     * not a step of Next, or the invariant holds, as a type invariant does once its sets are not cut off. A scripted
     * initial state that violates an invariant of the main model may be unreachable, and is to blame too.
     */
    private boolean isReal(SearchResult found, Engine restricted, ModuleSource source, Neighbour neighbour) {
        Configuration plain = neighbour.unrestricted(source.root().spec());
        ResolvedSpec spec = source.resolve(ModelLoader.overrides(plain));
        Engine engine = ModelLoader.of(restricted).mutant(spec, plain).engine();
        List<State> run = found.behaviour();
        boolean foreignStep = IntStream.range(1, run.size()).anyMatch(i -> !run.get(i).equals(run.get(i - 1))
                && evaluate(engine, "Next", run.get(i - 1), run.get(i)).equals(Optional.of(false)));
        boolean foreignStart = !run.isEmpty() && !evaluate(engine, "Init", run.get(0), engine.unknown()).orElse(true)
                && models.first().stream().map(ModelChecks::configuration)
                        .flatMap(main -> main.names(Keyword.INVARIANT).stream())
                        .anyMatch(name -> !evaluate(engine, name, run.get(0), engine.unknown()).orElse(true));
        return !foreignStep && !foreignStart && !(found.verdict() == Verdict.INVARIANT
                && evaluate(engine, found.reason(), run.get(run.size() - 1), engine.unknown()).orElse(false));
    }

    /** Returns the value of a named formula; empty if it has none, mostly for an infinite set. */
    private static Optional<Boolean> evaluate(Engine engine, String name, State from, State to) {
        try {
            Expr formula = dev.synod.engine.model.Model.formula(engine, name);
            Evaluator evaluator = new Evaluator(engine);
            evaluator.watch().limit(TIME.toNanos());
            return Optional.of(evaluator.holds(formula, engine.top(), from, to));
        } catch (EvalException | LimitException e) {
            return Optional.empty();
        }
    }

    /** Writes the neighbour out and checks it like any model, which confirms the counterexample and explains it. */
    private void report(Model model, Neighbour neighbour, String property, Path failures) throws InterruptedException {
        Configuration only = neighbour.checking(property::equals).configuration();
        Path file = failures.resolve(model.shortName() + "Neighbour.cfg");
        Findings.write(file, Neighbour.text(only).getBytes(StandardCharsets.UTF_8));
        Checker checker = new Checker(settings, CheckListener.NONE).with(ModelChecker.SYNOD);
        Model written = Model.of(model.module(), file, Expectation.success());
        CheckedModel checked = StepNames.named(checker.run(List.of(written)), settings.library()).models().get(0);
        boolean confirmed = checked.verdict() == ModelVerdict.UNEXPECTED;
        String which = model.shortName() + " " + neighbour.change();
        String outcome = (confirmed ? "FAILED: violates " : "UNKNOWN: may violate ") + property;
        findings.add(new Row(WHAT, outcome + ": " + which, confirmed ? Standing.WRONG : Standing.UNDECIDED));
        findings.explain(property + (confirmed ? " is" : " may be") + " violated in the model " + which);
        StringBuilder again = new StringBuilder("synod check " + Words.shell(Words.path(model.module())))
                .append(" --cfg ").append(Words.shell(Words.path(file)));
        settings.library().forEach(entry -> again.append(" --library ").append(Words.shell(entry)));
        findings.explain(ModelStory.lines(ModelChecks.explained(checked, settings), again.toString()));
        findings.explain("  note      a property that is meant only for some instances belongs under \"conditional\""
                + " in the entry \"main\" of siblings.json");
    }
}
