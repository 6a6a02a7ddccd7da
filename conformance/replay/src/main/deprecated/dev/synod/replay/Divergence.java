package dev.synod.replay;

import dev.synod.trace.TraceEvent;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.replay.result.Divergence}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface Divergence {
    dev.synod.replay.result.Attempt closest();

    TraceEvent event();

    long line();

    List<dev.synod.replay.result.Attempt> attempts();

    long candidates();

    int orbits();

    Map<String, String> before();

    List<dev.synod.replay.result.Divergence.Possible> possible();

    dev.synod.replay.result.Divergence.Enabled enabled();

    /** The former name of {@link dev.synod.replay.result.Divergence.Enabled}. */
    interface Enabled {
        List<String> here();

        long elsewhere();

        List<String> open();

        boolean cut();
    }

    /** The former name of {@link dev.synod.replay.result.Divergence.Possible}. */
    interface Possible {
        String expression();

        List<String> values();

        int more();
    }
}
