package dev.synod.tlc;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.tlc.process.ModuleTools}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class ModuleTools extends dev.synod.tlc.process.ModuleTools {
    public ModuleTools(TlaTools tools, List<Path> library, Path logs, Optional<Duration> timeLimit) {
        super(tools, library, logs, timeLimit);
    }
}
