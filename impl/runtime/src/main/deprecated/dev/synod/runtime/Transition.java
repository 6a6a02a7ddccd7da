package dev.synod.runtime;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The former name of {@link dev.synod.runtime.MachineAction.Transition}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public interface Transition<S extends Record> {
    MachineAction<S> action();

    @Nullable List<Object> arguments();

    Step<S> step();
}
