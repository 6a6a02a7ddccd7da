package dev.synod.audit;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One line of the result of an audit.
 *
 * @param what    what was examined
 * @param verdict what came of it, in a word or two
 * @param standing what that means for the whole
 * @param states  distinct states found by TLC or the explorer, or null
 * @param events  events explained, or null
 * @param rate    events a second, or null
 * @param actions the specification's actions taken, {@code 14 of 14}, or null
 */
@NullMarked
public record Row(String what, String verdict, Standing standing, @Nullable Long states, @Nullable Long events,
        @Nullable Double rate, @Nullable String actions) {
    Row(String what, String verdict, Standing standing) {
        this(what, verdict, standing, null, null, null, null);
    }

    static Row none(String what) {
        return new Row(what, "none", Standing.NONE);
    }
}
