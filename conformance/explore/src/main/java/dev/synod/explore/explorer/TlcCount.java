package dev.synod.explore.explorer;

import dev.synod.files.OutputFile;
import dev.synod.files.TemporaryFiles;
import dev.synod.replay.specification.ModelFiles;
import dev.synod.spec.source.Folders;
import dev.synod.spec.source.SharedModules;
import dev.synod.tlc.ModelRun;
import dev.synod.tlc.TlaTools;
import dev.synod.tlc.process.Tlc;
import dev.synod.tlc.result.CheckResult;
import dev.synod.tlc.result.ProgressListener;
import dev.synod.tlc.result.Statistics;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Asks TLC, in a process of its own, how many states a model has. */
final class TlcCount {
    private TlcCount() {}

    /**
     * The count of TLC.
     *
     * @param states   distinct states
     * @param duration from the start of its process to its end
     * @param problem  why there is no count; null if there is one
     */
    record Result(long states, Duration duration, String problem) {}

    /** Counts the states of a model, as {@link TlcCount#of} does. */
    interface TlcCounter {
        Result count(ModelFiles model, Path module, int workers, Duration limit, boolean brief) throws InterruptedException;
    }

    static Result of(ModelFiles model, Path module, List<Path> library, int workers, Duration limit, boolean brief)
            throws InterruptedException {
        try {
            Path folder = TemporaryFiles.directory("synod-explore");
            try {
                Path root = OutputFile.writeString(folder.resolve(model.name() + ".tla"), model.module());
                Path config = OutputFile.writeString(folder.resolve(model.name() + ".cfg"), model.config());
                ModelRun run = ModelRun.of(root, config)
                        .workers(workers)
                        .deadlock(false)
                        .brief(brief)
                        .timeLimit(limit)
                        .library(library)
                        .modules(SharedModules.library(module, List.of(module.toAbsolutePath().getParent())))
                        .build();
                CheckResult result = new Tlc(TlaTools.bundled())
                        .run(run, folder.resolve("tlc.log"), ProgressListener.NONE);
                Statistics statistics = result.details().statistics();
                if (result instanceof CheckResult.Success && statistics.counts().isPresent()) {
                    return new Result(statistics.counts().get().distinct(), statistics.duration(), null);
                }
                return new Result(0, statistics.duration(), words(result));
            } finally {
                Folders.delete(folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns why a run has not counted the states. */
    private static String words(CheckResult result) {
        if (result instanceof CheckResult.ToolCrash crash) {
            return crash.reason() + crash.tail().stream().findFirst().map(line -> " (" + line.strip() + ")").orElse("");
        } else if (result instanceof CheckResult.LimitReached limit) {
            return limit.message();
        } else if (result instanceof CheckResult.SpecError error) {
            return error.message();
        } else if (result instanceof CheckResult.Unsupported unsupported) {
            return unsupported.reason();
        }
        return result.toString();
    }
}
