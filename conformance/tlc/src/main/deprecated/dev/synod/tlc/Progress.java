package dev.synod.tlc;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.tlc.result.Progress}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface Progress {
    int depth();

    long generated();

    long distinct();

    long queued();
}
