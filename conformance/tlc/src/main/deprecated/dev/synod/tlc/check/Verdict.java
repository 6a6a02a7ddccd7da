package dev.synod.tlc.check;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The former name of {@link dev.synod.tlc.check.ModelVerdict}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface Verdict {
    ModelVerdict AS_EXPECTED = dev.synod.tlc.check.ModelVerdict.AS_EXPECTED;

    ModelVerdict UNEXPECTED = dev.synod.tlc.check.ModelVerdict.UNEXPECTED;

    ModelVerdict UNUSABLE = dev.synod.tlc.check.ModelVerdict.UNUSABLE;

    ModelVerdict UNDECIDED = dev.synod.tlc.check.ModelVerdict.UNDECIDED;

    ModelVerdict UNSUPPORTED = dev.synod.tlc.check.ModelVerdict.UNSUPPORTED;

    ModelVerdict SKIPPED = dev.synod.tlc.check.ModelVerdict.SKIPPED;

    static ModelVerdict[] values() {
        return dev.synod.tlc.check.ModelVerdict.values();
    }

    static ModelVerdict valueOf(String name) {
        return dev.synod.tlc.check.ModelVerdict.valueOf(name);
    }

    @Nullable String label();

    String name();

    int ordinal();
}
