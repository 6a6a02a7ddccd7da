package dev.synod.cluster;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The former name of {@link dev.synod.cluster.ledger.LedgerException}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public class LedgerException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public LedgerException(String message) {
        super(message);
    }

    protected LedgerException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
