package dev.synod.tlc;

import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.tlc.result.State}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface State {
    int number();

    String action();

    Optional<dev.synod.tlc.result.Location> location();

    Map<String, dev.synod.tlc.result.TlaValue> variables();
}
