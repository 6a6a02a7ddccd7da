package dev.synod.replay;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.replay.result.VariableDifference}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface VariableDifference {
    String variable();

    String before();

    String expected();

    String logged();
}
