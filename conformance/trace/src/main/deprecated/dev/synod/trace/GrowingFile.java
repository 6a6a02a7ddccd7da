package dev.synod.trace;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.trace.reader.GrowingFile}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class GrowingFile extends dev.synod.trace.reader.GrowingFile {
    public GrowingFile(Path file, Duration idle) {
        super(file, idle);
    }
}
