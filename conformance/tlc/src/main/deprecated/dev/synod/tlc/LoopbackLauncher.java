package dev.synod.tlc;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.tlc.process.LoopbackLauncher}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class LoopbackLauncher {
    private LoopbackLauncher() {
    }

    public static void main(String[] arguments) throws Throwable {
        dev.synod.tlc.process.LoopbackLauncher.main(arguments);
    }
}
