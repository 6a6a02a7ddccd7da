package dev.synod.replay;

import dev.synod.trace.TraceHeader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The former name of {@link dev.synod.replay.result.ReplayResult}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface ReplayResult {
    double eventsPerSecond();

    long actionsCovered();

    String trace();

    @Nullable TraceHeader header();

    dev.synod.replay.result.Verdict verdict();

    boolean complete();

    long events();

    Map<String, Long> actions();

    List<String> warnings();

    Duration duration();

    dev.synod.replay.result.@Nullable Coverage coverage();
}
