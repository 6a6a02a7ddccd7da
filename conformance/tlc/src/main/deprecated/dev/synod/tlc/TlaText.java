package dev.synod.tlc;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.tlc.TlaSource}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class TlaText {
    private TlaText() {
    }

    public static String withoutComments(String text) {
        return dev.synod.tlc.TlaSource.withoutComments(text);
    }
}
