package dev.synod.cluster;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.cluster.ledger.RawCommits}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class RawCommits {
    private RawCommits() {
    }

    public static double perSecond(Path folder, Duration length) throws IOException {
        return dev.synod.cluster.ledger.RawCommits.perSecond(folder, length);
    }
}
