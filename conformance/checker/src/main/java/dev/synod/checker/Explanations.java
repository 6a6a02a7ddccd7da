package dev.synod.checker;

import dev.synod.engine.model.Evaluation;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.ModelLoader;
import dev.synod.engine.search.ModelSearch;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.spec.finding.Remarks;
import dev.synod.spec.resolved.ResolutionException;
import dev.synod.tlc.Configuration;
import dev.synod.tlc.ModelRun;
import dev.synod.tlc.UnusableInputException;
import dev.synod.tlc.check.CheckSettings;
import dev.synod.tlc.check.ModelChecker;
import dev.synod.tlc.check.ModelReport;
import dev.synod.tlc.check.ModelVerdict;
import dev.synod.tlc.check.Outcome;
import dev.synod.tlc.check.TlcOptions;
import dev.synod.tlc.engine.EngineRunner;
import dev.synod.tlc.result.CheckResult;
import dev.synod.tlc.result.ProgressListener;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.NullMarked;

/** Adds to a report the cause of each unexpected failure, and whether the engine can check a model that TLC cannot. */
@NullMarked
public final class Explanations {
    private static final Duration TRIAL = Duration.ofSeconds(2);

    private final CheckSettings settings;
    private final ModelChecker checker;
    private final TlcOptions options;

    /** Takes what the models were checked with. */
    public Explanations(CheckSettings settings, ModelChecker checker, TlcOptions options) {
        this.options = options;
        this.settings = settings;
        this.checker = checker;
    }

    /** Returns a report with a note, if there is something to add. Its verdict stays. */
    public ModelReport of(ModelReport report) throws IOException, InterruptedException {
        CheckResult result = report.result().orElse(null);
        Optional<Finding> note = Optional.empty();
        if (result instanceof CheckResult.Unsupported && checker == ModelChecker.TLC) {
            note = remedy(report);
        } else if (result != null && report.verdict() != ModelVerdict.AS_EXPECTED && Cause.appliesTo(result)) {
            note = cause(report, result);
        }
        return note.map(found -> new ModelReport(report.model(), report.verdict(), report.reasons(),
                Remarks.of(List.of(found)).plus(report.notes()), report.outcome(), report.upToDate(), report.result(), report.log()))
                .orElse(report);
    }

    private Optional<Finding> cause(ModelReport report, CheckResult result) throws InterruptedException {
        ExecutorService thread = ModelSearch.threads(1);
        try {
            return thread.submit(() -> {
                Configuration configuration = Configuration.parse(report.model().config().place(), report.model().config().text());
                Model model = ModelLoader.load(report.model().module(), configuration, settings.library());
                if (Support.impureOperator(model, configuration).isPresent()) {
                    return Optional.<Finding>empty();
                }
                Cause cause = new Cause(model);
                return new PrintedStates(model, result).find(configuration.name(Configuration.Keyword.ALIAS),
                        states -> cause.of(result, report.outcome().orElseThrow().properties(), states));
            }).get();
        } catch (ExecutionException e) {
            // The failure is reported all the same if the engine cannot load or evaluate the model.
            Throwable why = Objects.requireNonNull(e.getCause());
            return Evaluation.isEvaluationError(why) || why instanceof ResolutionException || why instanceof UnusableInputException
                    ? Optional.empty() : Optional.of(Finding.of(FindingKind.CHECKER_NOTE, "the search for the cause failed with " + why));
        } finally {
            thread.shutdownNow();
        }
    }

    /** Tries the engine briefly, so that it is recommended only where it works. */
    private Optional<Finding> remedy(ModelReport report) throws IOException, InterruptedException {
        ModelRun run = ModelRun.of(report.model().module(), report.model().config().file(settings.work())).library(settings.library())
                .timeLimit(TRIAL).build();
        Path log = report.log().orElseThrow();
        try {
            CheckResult result = new EngineChecker().run(run, log.resolveSibling("engine-" + log.getFileName()), ProgressListener.NONE);
            boolean unfinished = result instanceof CheckResult.LimitReached;
            return unfinished && Objects.requireNonNullElse(Outcome.of(result, 1).distinct(), 0L) == 0 ? Optional.empty()
                    : Optional.of(Finding.of(FindingKind.CHECKER_NOTE, Place.NONE,
                            EngineRunner.TOOL + (unfinished ? " can search this model" : " decides this model"),
                            "Check it with --engine synod (in Maven, -Dsynod.engine=synod)"));
        } catch (EngineRunner.Declined e) {
            return Optional.empty();
        }
    }
}
