package dev.synod.tlc.engine;

import dev.synod.tlc.ModelRun;
import dev.synod.tlc.result.CheckResult;
import dev.synod.tlc.result.ProgressListener;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ServiceLoader;
import org.jspecify.annotations.NullMarked;

/** Runs a model with Synod's engine. */
@NullMarked
public interface EngineRunner {
    /** The tool version of a result of the engine. */
    String TOOL = "Synod's engine";

    /** Returns the runner on the class path, or one that declines every model. */
    static EngineRunner load() {
        return ServiceLoader.load(EngineRunner.class, EngineRunner.class.getClassLoader()).findFirst().orElse((run, log, progress) -> {
            throw new Declined("dev.synod:synod-checker is not on the class path");
        });
    }

    /** Runs a model in this process, and writes a log. */
    CheckResult run(ModelRun run, Path log, ProgressListener progress) throws Declined, IOException, InterruptedException;

    /** Returns what changes whenever the engine does, so that recorded results are not reused then. */
    default String fingerprint() {
        return "none";
    }

    /** The engine has no result for a model, which TLC should check instead. The message says why. */
    final class Declined extends Exception {
        private static final long serialVersionUID = 1L;

        /** Takes the reason. */
        public Declined(String reason) {
            super(reason, null, false, false);
        }
    }
}
