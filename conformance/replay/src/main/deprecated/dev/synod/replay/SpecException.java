package dev.synod.replay;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.replay.source.SpecException}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public class SpecException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public SpecException(String message) {
        super(message);
    }
}
