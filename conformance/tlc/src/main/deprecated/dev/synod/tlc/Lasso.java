package dev.synod.tlc;

import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.tlc.result.Lasso}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface Lasso {
    boolean stuttering();

    List<dev.synod.tlc.result.State> states();

    OptionalInt loopStart();

    String loopAction();
}
