package dev.synod.replay;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.replay.result.Operand}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface Operand {
    String expression();

    String value();
}
