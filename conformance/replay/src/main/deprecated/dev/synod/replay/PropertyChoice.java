package dev.synod.replay;

import dev.synod.tlc.manifest.Model;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The former name of {@link dev.synod.replay.source.PropertyChoice}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface PropertyChoice {
    dev.synod.replay.source.PropertyChoice NONE = dev.synod.replay.source.PropertyChoice.NONE;

    static dev.synod.replay.source.PropertyChoice of(Model model) {
        return dev.synod.replay.source.PropertyChoice.of(model);
    }

    dev.synod.replay.source.PropertyChoice and(List<String> moreInvariants, List<String> moreProperties);

    boolean isEmpty();

    @Nullable Path module();

    List<String> invariants();

    List<String> properties();
}
