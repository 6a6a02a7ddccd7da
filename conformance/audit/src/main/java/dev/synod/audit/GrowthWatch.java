package dev.synod.audit;

import dev.synod.check.CheckListener;
import dev.synod.check.CheckSettings;
import dev.synod.check.CheckedModel;
import dev.synod.check.CheckedModels;
import dev.synod.check.Checker;
import dev.synod.check.Vacuity;
import dev.synod.check.expected.PinCommand;
import dev.synod.spec.manifest.Model;
import dev.synod.spec.text.Words;
import dev.synod.tlc.result.Progress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Stops a check in which a model far outgrows its pinned count, as one does that a mistake has made infinite. That is
 * never a false alarm, because the count would fail the model in the end.
 */
@NullMarked
final class GrowthWatch implements CheckListener {
    private static final long FACTOR = 10;
    private static final long MARGIN = 200_000;

    private final CheckListener listener;
    private final Checker checker;
    /** A model's later searches, such as one without its symmetry, may be larger, and have a time limit. */
    private final List<String> searches = new ArrayList<>();
    private volatile String outgrown = "";
    private volatile String howToPin = "";

    GrowthWatch(CheckSettings settings, CheckListener listener) {
        this.listener = listener;
        this.checker = new Checker(settings, this).analyzing(Vacuity.ofGaps());
    }

    Checker checker() {
        return checker;
    }

    /** Applies the findings of the checker's models to their verdicts. */
    CheckedModels judged(CheckedModels searched) throws InterruptedException {
        try {
            return checker.vacuity().judge(searched);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void report(Findings findings) {
        if (!outgrown.isEmpty()) {
            findings.add(new Row("size of a model", "FAILED: " + outgrown, Standing.WRONG));
            findings.explain(outgrown + ", so its search was stopped. Look for an action that can repeat"
                    + " forever; if the change is intended, update the counts " + howToPin);
        }
    }

    @Override
    public void running(Model model) {
        searches.add(model.name());
        tell(() -> listener.running(model));
    }

    @Override
    public void progress(Model model, Progress progress) {
        model.expectation().distinctStates().ifPresent(pinned -> {
            if (progress.distinct() > FACTOR * pinned + MARGIN && Collections.frequency(searches, model.name()) == 1) {
                outgrown = model.shortName() + " has far more than its " + Words.of(pinned, "pinned state");
                howToPin = PinCommand.advice(model);
                checker.stop();
            }
        });
        tell(() -> listener.progress(model, progress));
    }

    @Override
    public void started(int models) {
        tell(() -> listener.started(models));
    }

    @Override
    public void note(Model model, String note) {
        tell(() -> listener.note(model, note));
    }

    @Override
    public void checked(CheckedModel result) {
        tell(() -> listener.checked(result));
    }

    /** Several audits share the listener. */
    private void tell(Runnable event) {
        synchronized (listener) {
            event.run();
        }
    }
}
