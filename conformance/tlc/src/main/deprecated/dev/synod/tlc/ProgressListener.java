package dev.synod.tlc;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.tlc.result.ProgressListener}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface ProgressListener extends dev.synod.tlc.result.ProgressListener {
    ProgressListener NONE = new ProgressListener() { };

    @Override
    default void progress(dev.synod.tlc.result.Progress progress) {
        progress((Progress) progress);
    }

    /** Called with each report of progress. */
    default void progress(Progress progress) {
    }
}
