package dev.synod.tlc;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.tlc.result.ActionCoverage}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface ActionCoverage {
    String action();

    dev.synod.tlc.result.Location location();

    long distinct();

    long generated();
}
