package dev.synod.replay;

import dev.synod.replay.source.SpecSource;
import java.util.ServiceLoader;
import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;

/** Loads specifications. The implementation is a service, so that this package does not depend on those that implement its interfaces. */
@API(status = API.Status.INTERNAL)
@NullMarked
public interface SpecCheckers {
    /** Loads a specification with the properties to judge, and says whether to count coverage. */
    SpecChecker load(SpecSource source, ReplayLimits limits, dev.synod.replay.source.PropertyChoice properties, boolean coverage);

    /** Returns the implementation. */
    static SpecCheckers engine() {
        return ServiceLoader.load(SpecCheckers.class, SpecCheckers.class.getClassLoader()).findFirst().orElseThrow();
    }
}
