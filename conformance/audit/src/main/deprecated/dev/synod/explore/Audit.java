package dev.synod.explore;

import dev.synod.tlc.check.CheckSettings;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.explore.audit.Audit}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class Audit extends dev.synod.explore.audit.Audit {
    public Audit(Path specs, Path traces, CheckSettings settings, Path failures) {
        super(specs, traces, settings, failures);
    }
}
