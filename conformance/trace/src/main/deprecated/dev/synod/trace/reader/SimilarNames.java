package dev.synod.trace.reader;

import java.util.Collection;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the name that was probably meant.
 *
 * @deprecated it is for Synod's own use
 */
@Deprecated
@NullMarked
public final class SimilarNames {
    private SimilarNames() {
    }

    /** Returns the most similar of the known names, if any is similar. */
    public static Optional<String> nearest(String name, Collection<String> known) {
        return dev.synod.trace.names.SimilarNames.nearest(name, known);
    }
}
