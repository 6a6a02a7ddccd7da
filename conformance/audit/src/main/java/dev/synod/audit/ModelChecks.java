package dev.synod.audit;

import dev.synod.audit.mutation.LivenessRecord;
import dev.synod.check.CheckSettings;
import dev.synod.check.CheckedModel;
import dev.synod.check.CheckedModels;
import dev.synod.check.ModelChecker;
import dev.synod.check.ModelVerdict;
import dev.synod.check.Outcome;
import dev.synod.check.ResultKind;
import dev.synod.check.TlcOptions;
import dev.synod.check.counterexample.StepNames;
import dev.synod.check.engine.Explanations;
import dev.synod.check.engine.ModelScope;
import dev.synod.check.expected.ExpectedViolations;
import dev.synod.check.report.ModelStory;
import dev.synod.spec.config.Configuration;
import dev.synod.spec.config.Configuration.Keyword;
import dev.synod.spec.finding.Place;
import dev.synod.spec.finding.Severity;
import dev.synod.spec.manifest.ExpectedResult;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.ModelFinder;
import dev.synod.spec.resolved.ResolvedSpec;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The part of an audit that concerns the specification: its models, and what they leave unchecked. */
@NullMarked
final class ModelChecks {
    private ModelChecks() {
    }

    /** The models of a folder, and the main one among them. */
    record Selection(List<Model> models, Optional<MainModel> main) {
        /** Returns the main model, or all if none is named. */
        List<Model> first() {
            return main.map(named -> List.of(named.model())).orElse(models);
        }

        List<Model> others() {
            return models.stream().filter(model -> !first().contains(model)).toList();
        }

        /** Returns the models of the correct algorithm that should pass, or fail. Seeded bugs have names in lower case. */
        List<Model> expecting(ExpectedResult result) {
            return models.stream().filter(model -> model.expectation().result() == result && model.refusal().isEmpty())
                    .filter(model -> model.sibling().isEmpty() || !Character.isLowerCase(model.shortName().charAt(0)))
                    .toList();
        }

        /**
         * Returns those invariants or properties of a passing model that are stated for every instance. One that only the
         * model's module defines may depend on its bounds, and one that the correct algorithm violates in another model
         * holds only under conditions. Liveness fails without fairness, so it counts only under the same SPECIFICATION.
         */
        List<String> unconditional(Model model, Keyword kind, ResolvedSpec spec) {
            Configuration own = configuration(model);
            Set<String> conditional = new HashSet<>(main.map(MainModel::conditional).orElse(Set.of()));
            Stream<Model> unlive = expecting(ExpectedResult.LIVENESS_FAILURE).stream().filter(other ->
                    configuration(other).names(Keyword.SPECIFICATION).equals(own.names(Keyword.SPECIFICATION)));
            Stream.concat(expecting(ExpectedResult.SAFETY_FAILURE).stream(), unlive).forEach(failing ->
                    conditional.addAll(failing.expectation().violates().isPresent()
                            ? ExpectedViolations.of(failing.expectation()) : configuration(failing).names(kind)));
            main.filter(MainModel::holdsInEveryRun).map(MainModel::invariant).ifPresent(conditional::remove);
            return own.names(kind).stream().filter(name -> spec.definition(name).isPresent() && !conditional.contains(name)).toList();
        }
    }

    /** Returns a model's configuration, or an empty one if only TLC can read it. */
    static Configuration configuration(Model model) {
        try {
            return Configuration.parse(model.config().place(), model.config().text());
        } catch (UnusableInputException e) {
            return Configuration.parse(model.config().place(), "");
        }
    }

    /** Returns the models of a folder. If they cannot be used, that is a finding, and there are none. */
    static Selection found(Path folder, Findings findings) {
        try {
            List<Model> all = ModelFinder.models(folder);
            return new Selection(all, MainModel.of(folder, all));
        } catch (UnusableInputException e) {
            findings.add(new Row("models", "FAILED: they are invalid", Standing.WRONG));
            findings.explain(String.valueOf(e.getMessage()));
            return new Selection(List.of(), Optional.empty());
        }
    }

    /** Adds the results of models, and returns the processor time that they took, now or when they were last run. */
    static Duration checked(CheckedModels checked, Optional<MainModel> main, CheckSettings settings, Findings findings)
            throws InterruptedException {
        List<Path> library = settings.library();
        CheckedModels report = StepNames.named(checked, library);
        long leftOut = report.models().stream().filter(CheckedModel::leftOut).count();
        if (leftOut > 0) {
            findings.omit(Omission.FAILING_MODELS);
            findings.add(new Row(leftOut + " models that are expected to fail", "not run: " + report.models().stream()
                    .filter(CheckedModel::leftOut).findFirst().orElseThrow().reasons().get(0), Standing.NOT_RUN));
        }
        // The last row that fails is the cause.
        Comparator<CheckedModel> causesLast =
                Comparator.comparing(model -> report.failures().contains(model) && breaksSpecification(model));
        for (CheckedModel model : report.models().stream().filter(m -> !m.leftOut()).sorted(causesLast).toList()) {
            Standing standing = standing(model.verdict());
            String result = result(model);
            if (standing == Standing.NOT_RUN) {
                findings.omit(Omission.DEEP_MODELS);
            }
            findings.addModel(new Row("model " + model.model().shortName(),
                    standing == Standing.NOT_RUN ? "not run" : model.verdict().label() + ": " + result
                    + (model.upToDate() ? " (up to date)" : ""),
                    standing, model.outcome().map(o -> o.distinct()).orElse(null), null, null, null));
            if (model.onlyCountsDiffer()) {
                findings.noteOutdated("pinned counts");
            }
            boolean holds = standing == Standing.GOOD || model.onlyCountsDiffer();
            if (holds && main.isPresent() && main.get().model().name().equals(model.model().name())) {
                Optional<ModelScope> scope = ModelScope.of(model.model(), library);
                findings.addMainInvariant(new MainResult(main.get(), model.outcome().map(Outcome::distinct).orElse(0L), scope));
                scope.filter(found -> !found.missing().isEmpty()).ifPresent(found -> findings.add(
                        new Row("actions that it lacks", String.join(", ", found.missing()), Standing.GOOD)));
            }
        }
        // Those without a place are about how the checker searched, which the pinned result settles.
        report.models().stream().filter(model -> model.outcome().isPresent()).flatMap(model -> model.findings().stream())
                .filter(each -> each.severity() != Severity.NOTE && !each.place().equals(Place.NONE)).distinct()
                .forEach(each -> findings.explainLast(each.labelled()));
        for (CheckedModel failure : report.failures()) {
            List<String> story = ModelStory.lines(explained(failure, settings),
                    "synod check " + failure.model().manifest().map(Words::shell).orElse("")
                            + " --model " + failure.model().name() + " --rerun"
                            + String.join("", library.stream().map(entry -> " --library " + Words.shell(entry)).toList()));
            story.forEach(breaksSpecification(failure) ? findings::explain : findings::explainLast);
        }
        return Duration.ofMillis(report.models().stream().flatMap(model -> model.outcome().stream())
                .mapToLong(Outcome::processorMillis).sum());
    }

    static CheckedModel explained(CheckedModel failure, CheckSettings settings) throws InterruptedException {
        try {
            return new Explanations(settings, ModelChecker.TLC, TlcOptions.NONE).of(failure);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String result(CheckedModel model) {
        boolean differsFromPins = model.verdict() == ModelVerdict.UNEXPECTED && !breaksSpecification(model);
        if (model.outcome().isEmpty() || differsFromPins || !model.unaccepted().isEmpty()) {
            return String.join("; ", model.reasons());
        }
        Outcome outcome = model.outcome().get();
        return outcome.properties().isEmpty() ? outcome.kind().label() : "violates " + String.join(", ", outcome.properties());
    }

    /** Returns whether a model that should pass has a counterexample or an error. */
    private static boolean breaksSpecification(CheckedModel model) {
        boolean passed = model.outcome().filter(outcome -> outcome.kind() == ResultKind.SUCCESS).isPresent();
        return model.model().expectation().result() == ExpectedResult.SUCCESS && !passed;
    }

    static void passedOver(List<String> found, Findings findings) {
        findings.add(new Row("names and properties", found.isEmpty() ? "ok: each property lists a failing model or a reason"
                : "FAILED: " + found.size() + " not checked", Standing.of(found.isEmpty())));
        found.forEach(line -> findings.explainLast("not checked: " + line));
    }

    /** Reports a user's record of the mutants of the liveness, which {@code synod mutate} has made. A stale one says nothing. */
    static void liveness(Path folder, String name, Findings findings) {
        Optional<LivenessRecord> record = LivenessRecord.read(folder);
        if (record.isEmpty()) {
            return;
        }
        List<String> found = LivenessRecord.passedOver(folder, name);
        if (!record.get().of().equals(LivenessRecord.of(folder, List.of()).of())) {
            findings.add(new Row("liveness mutants", "not run: their record is out of date", Standing.NOT_RUN));
            found.forEach(line -> findings.explainLast("note: " + line));
        } else {
            findings.add(new Row("liveness mutants", found.isEmpty() ? "ok: " + record.get().summary() + ", as recorded earlier"
                    : "FAILED: " + found.size() + " not checked", Standing.of(found.isEmpty())));
            found.forEach(line -> findings.explainLast("not checked: " + line));
        }
    }

    private static Standing standing(ModelVerdict verdict) {
        return switch (verdict) {
            case AS_EXPECTED -> Standing.GOOD;
            case UNEXPECTED, UNUSABLE -> Standing.WRONG;
            case UNDECIDED, UNSUPPORTED -> Standing.UNDECIDED;
            case SKIPPED -> Standing.NOT_RUN;
        };
    }
}
