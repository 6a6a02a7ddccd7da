package dev.synod.replay;

import dev.synod.tlc.result.TlaValue;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The former name of {@link dev.synod.replay.result.KnownDivergences}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface KnownDivergences {
    dev.synod.replay.result.KnownDivergences NONE = dev.synod.replay.result.KnownDivergences.NONE;

    String FORMAT = dev.synod.replay.result.KnownDivergences.FORMAT;

    List<dev.synod.replay.result.KnownDivergences.Entry> unused(Collection<dev.synod.replay.result.KnownDivergences.Met> met);

    static dev.synod.replay.result.KnownDivergences read(Path file) {
        return dev.synod.replay.result.KnownDivergences.read(file);
    }

    @Nullable Path file();

    List<dev.synod.replay.result.KnownDivergences.Entry> entries();

    /** The former name of {@link dev.synod.replay.result.KnownDivergences.Entry}. */
    interface Entry {
        String spec();

        String action();

        String conjunct();

        Map<String, TlaValue> args();

        String reason();

        long line();
    }

    /** The former name of {@link dev.synod.replay.result.KnownDivergences.Met}. */
    interface Met {
        dev.synod.replay.result.KnownDivergences.Entry entry();

        dev.synod.replay.result.Divergence divergence();
    }
}
