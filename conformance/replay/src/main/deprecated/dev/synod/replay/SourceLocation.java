package dev.synod.replay;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The former name of {@link dev.synod.replay.result.SourceLocation}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface SourceLocation {
    String module();

    @Nullable Path file();

    int line();

    int column();
}
