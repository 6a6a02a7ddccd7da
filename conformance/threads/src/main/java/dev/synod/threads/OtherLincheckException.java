package dev.synod.threads;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reports that Lincheck's internal classes are not the expected ones. */
@NullMarked
final class OtherLincheckException extends IllegalStateException {
    private static final long serialVersionUID = 1;

    OtherLincheckException(@Nullable Throwable cause) {
        super("synod-threads does not contain the version of Lincheck that it needs. Build it again with Maven", cause);
    }
}
