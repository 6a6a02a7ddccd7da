package dev.synod.trace;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.trace.reader.CausalMerge}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class CausalMerge extends dev.synod.trace.reader.CausalMerge {
    public CausalMerge(List<? extends dev.synod.trace.reader.TraceSource> sources) {
        super(sources);
    }
}
