package dev.synod.tlc;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.tlc.result.Statistics}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface Statistics {
    Optional<dev.synod.tlc.result.Statistics.Counts> counts();

    OptionalInt depth();

    Duration duration();

    Optional<dev.synod.tlc.result.Statistics.Collision> collision();

    OptionalLong simulated();

    /** The former name of {@link dev.synod.tlc.result.Statistics.Collision}. */
    interface Collision {
        double optimistic();

        OptionalDouble actual();
    }

    /** The former name of {@link dev.synod.tlc.result.Statistics.Counts}. */
    interface Counts {
        long generated();

        long distinct();

        long queued();
    }
}
