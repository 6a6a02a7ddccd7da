package dev.synod.explore.audit;

import dev.synod.tlc.check.Checker;
import dev.synod.tlc.manifest.ExpectedResult;
import dev.synod.tlc.manifest.Model;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Chooses the one model that stands for a specification in the shortest audit. */
@NullMarked
final class ModelSample {

    /** TLC generates about so many states in the time that it takes to start. */
    private static final long SMALL = 1_000;

    private ModelSample() {
    }

    /** Returns the largest small model that should hold, or else the smallest; all models if none should hold. */
    static List<Model> of(List<Model> models) {
        List<Model> holding = models.stream()
                .filter(model -> !model.deep() && model.expectation().result() == ExpectedResult.SUCCESS).toList();
        Comparator<Model> bySize = Comparator.comparingLong(ModelSample::size);
        return holding.stream().filter(model -> size(model) <= SMALL).max(bySize).or(() -> holding.stream().min(bySize))
                .map(List::of).orElse(models);
    }

    /** Returns whether a model is small enough to be checked beside those of other specifications. */
    static boolean needsOneCore(Model model) {
        return size(model) <= Checker.FEW_STATES;
    }

    private static long size(Model model) {
        return model.expectation().totalStates().orElse(Long.MAX_VALUE);
    }
}
