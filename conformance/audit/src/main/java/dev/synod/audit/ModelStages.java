package dev.synod.audit;

import dev.synod.check.CheckSettings;
import dev.synod.check.CheckedModels;
import dev.synod.check.Checker;
import dev.synod.spec.manifest.ExpectedResult;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.manifest.ModelFinder;
import dev.synod.spec.text.Words;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Checks the models of a specification in two stages of an audit: the main model early, and the others late. */
@NullMarked
final class ModelStages {
    /** Runs the model checker. */
    interface Runner {
        CheckedModels run(List<Model> models) throws InterruptedException;
    }

    private final Path folder;
    private final CheckSettings settings;
    private final Runner runner;
    private final Findings findings;
    private ModelChecks.Selection selection = new ModelChecks.Selection(List.of(), Optional.empty());
    private Duration processorTime = Duration.ZERO;

    ModelStages(Path folder, CheckSettings settings, Runner runner, Findings findings) {
        this.folder = folder;
        this.settings = settings;
        this.runner = runner;
        this.findings = findings;
    }

    /** Finds the models, and checks the main one, or all if none is named. */
    void main() throws InterruptedException {
        selection = ModelChecks.found(folder, findings);
        check(selection.first());
    }

    /** Checks the remaining models unless only the main one is asked for, and in any case that of the explorer. */
    void others(boolean onlyMain, Checker.Later ofExplorer) throws InterruptedException {
        List<Model> models = new ArrayList<>(selection.others());
        if (onlyMain && !models.isEmpty()) {
            findings.omit(Omission.OTHER_MODELS);
            if (models.stream().anyMatch(Model::deep)) {
                findings.omit(Omission.DEEP_MODELS);
            }
            findings.add(new Row(Words.of(models.size(), "other model"),
                    "not run: only the main model was asked for", Standing.NOT_RUN));
            models.clear();
        }
        List<Model> passing = models.stream()
                .filter(model -> !model.deep() && model.expectation().result() == ExpectedResult.SUCCESS)
                .sorted(Comparator.comparing(model -> model.runtime().orElse(Duration.ZERO))).toList();
        // A few at a time, the quickest first, so that a counterexample spares the rest.
        for (int from = 0; from < passing.size(); from += settings.cores()) {
            List<Model> batch = passing.subList(from, Math.min(passing.size(), from + settings.cores()));
            findings.check("other models", () -> check(batch));
        }
        models.removeAll(passing);
        findings.check("other models", () -> {
            models.addAll(ofExplorer.models());
            check(models);
        });
    }

    private void check(List<Model> models) throws InterruptedException {
        if (!models.isEmpty()) {
            Duration taken = ModelChecks.checked(runner.run(models), selection.main(), settings, findings);
            processorTime = processorTime.plus(taken);
        }
    }

    /** Returns the specification of a folder without a machine: the module that is named after it, in camel case. */
    Optional<Path> specification() {
        String name = folder.getFileName().toString().replace("-", "") + ".tla";
        return ModelFinder.modulesBelow(folder, path -> false).stream()
                .filter(module -> module.getFileName().toString().equalsIgnoreCase(name))
                .min(Comparator.comparingInt(Path::getNameCount));
    }

    ModelChecks.Selection selection() {
        return selection;
    }

    /** Returns the processor time that the models took, now or when they were last run. */
    Duration processorTime() {
        return processorTime;
    }
}
