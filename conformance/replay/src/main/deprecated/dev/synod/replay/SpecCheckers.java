package dev.synod.replay;

import dev.synod.replay.source.SpecSource;
import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;

/**
 * Loads specifications.
 *
 * @deprecated use {@link Replayer} or {@link BoundedSpec}
 */
@Deprecated
@API(status = API.Status.INTERNAL)
@NullMarked
public interface SpecCheckers {
    /** Loads a specification with the properties to judge, and says whether to count coverage. */
    SpecChecker load(SpecSource source, ReplayLimits limits, dev.synod.replay.source.PropertyChoice properties, boolean coverage);

    /** Returns the implementation. */
    static SpecCheckers engine() {
        return SpecEngine::new;
    }
}
