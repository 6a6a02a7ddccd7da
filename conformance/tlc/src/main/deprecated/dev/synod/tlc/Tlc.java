package dev.synod.tlc;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.tlc.process.Tlc}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class Tlc extends dev.synod.tlc.process.Tlc {
    public Tlc(TlaTools tools) {
        super(tools);
    }
}
