package dev.synod.audit;

import dev.synod.explore.explorer.Exploration;
import dev.synod.explore.explorer.ExplorationStory;
import dev.synod.explore.explorer.Explorer;
import dev.synod.explore.explorer.LoadedSpecs;
import dev.synod.explore.explorer.PinnedCount;
import dev.synod.replay.source.SpecFolders;
import dev.synod.runtime.AlgorithmProvider;
import dev.synod.runtime.system.SmallModel;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** The part of an audit that visits every state of an algorithm's small models. */
@NullMarked
final class ExplorerChecks {
    private final Path specs;
    private final List<Path> library;
    private final Path failures;
    /** Held while the explorer runs, since it uses all cores and much memory. */
    private final Lock machine;
    private final Findings findings;

    ExplorerChecks(Path specs, List<Path> library, Path failures, Lock machine, Findings findings) {
        this.specs = specs;
        this.library = library;
        this.failures = failures;
        this.machine = machine;
        this.findings = findings;
    }

    void run(AlgorithmProvider<?, ?> algorithm, boolean explored, LastResults results,
            Consumer<String> progress, LoadedSpecs loaded) throws InterruptedException {
        SpecFolders folders = new SpecFolders(List.of(specs)).withLibrary(library);
        OptionalLong pinned = PinnedCount.of(algorithm, specs);
        Long states = pinned.isPresent() ? pinned.getAsLong() : null;
        if (!explored) {
            findings.omit(Omission.EXPLORATION);
            findings.add(states == null ? Row.none("explorer")
                    : new Row("explorer", "not run; using the pinned count", Standing.NOT_RUN, states, null, null,
                            null));
            return;
        }
        progress.accept(algorithm.name() + ": every state of the small model");
        TakenActions taken = new TakenActions(algorithm);
        // Where a count is pinned TLC is held to it by the model's check.
        Exploration e = explore(Explorer.of(algorithm, folders).sharing(loaded).pinned(pinned).tlc(pinned.isEmpty()).progress(taken));
        results.record(e, null);
        boolean good = tell(algorithm, "explorer", e, pinned.isPresent() ? ", as pinned" : ", not pinned");
        for (Map.Entry<String, SmallModel> larger : new TreeMap<>(algorithm.largerModels()).entrySet()) {
            String what = "explorer, " + larger.getKey();
            if (good) {
                progress.accept(algorithm.name() + ": every state of the model " + larger.getKey());
                good = tell(algorithm, what, explore(Explorer.of(algorithm, folders).model(larger.getValue()).tlc(false).progress(taken)),
                        "");
            } else {
                findings.add(new Row(what, "not run: an earlier model did not pass", Standing.NOT_RUN));
            }
        }
        if (good) {
            findings.add(new Row("explored actions", taken.summary(), Standing.GOOD));
        }
    }

    /** Adds the outcome of an exploration and the size of its model, and returns whether it passed. */
    private boolean tell(AlgorithmProvider<?, ?> algorithm, String what, Exploration e, String pinned) {
        String outcome = e.outcome().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        Standing standing = switch (e.outcome().exitCode()) {
            case 0 -> Standing.GOOD;
            case 1 -> Standing.WRONG;
            default -> Standing.UNDECIDED;
        };
        findings.add(new Row(what, standing == Standing.GOOD
                ? "ok: " + outcome + pinned
                        + (e.model().possible().isEmpty() ? "" : "; always possible: " + String.join(", ", e.model().possible()))
                : (standing == Standing.WRONG ? "FAILED: " : "UNKNOWN: ") + outcome,
                standing, e.specStates(), e.transitions(), null, null));
        findings.add(new Row("what it covered", Coverage.of(algorithm, e.model()), Standing.GOOD));
        if (standing != Standing.GOOD) {
            Path file = failures.resolve(algorithm.name() + "-explored.ndjson");
            e.departure().ifPresent(d -> Findings.write(file, d.trace()));
            findings.explain(ExplorationStory.of(e, e.departure().isPresent() ? file.toString() : null));
        }
        return standing == Standing.GOOD;
    }

    private Exploration explore(Explorer explorer) throws InterruptedException {
        machine.lock();
        try {
            return explorer.run();
        } finally {
            machine.unlock();
        }
    }
}
