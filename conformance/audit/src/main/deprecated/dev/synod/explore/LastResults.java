package dev.synod.explore;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.explore.audit.LastResults}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class LastResults extends dev.synod.explore.audit.LastResults {
    public LastResults(Path work, Path specs) {
        super(work, specs);
    }
}
