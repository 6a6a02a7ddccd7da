package dev.synod.trace;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.trace.reader.TraceSource}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface TraceSource extends dev.synod.trace.reader.TraceSource {
}
