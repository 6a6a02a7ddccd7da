package dev.synod.cluster;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.cluster.processes.Times}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class Times {
    private Times() {
    }

    public static Duration parse(String text) {
        return dev.synod.cluster.processes.Times.parse(text);
    }

    public static String text(Duration length) {
        return dev.synod.cluster.processes.Times.text(length);
    }
}
