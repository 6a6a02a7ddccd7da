package dev.synod.replay;

import dev.synod.trace.TraceEvent;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The former name of {@link dev.synod.replay.result.Violation}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface Violation {
    String property();

    String kind();

    dev.synod.replay.result.SourceLocation definition();

    @Nullable TraceEvent event();

    long line();

    boolean hidden();

    String conjunct();

    dev.synod.replay.result.SourceLocation location();

    String reason();

    List<dev.synod.replay.result.Operand> operands();

    Map<String, String> before();

    Map<String, String> after();

    List<String> reads();

    int explanations();
}
