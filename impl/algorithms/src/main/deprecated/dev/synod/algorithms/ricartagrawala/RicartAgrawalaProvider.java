package dev.synod.algorithms.ricartagrawala;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.algorithms.mutex.ricartagrawala.RicartAgrawalaProvider}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class RicartAgrawalaProvider extends dev.synod.algorithms.mutex.ricartagrawala.RicartAgrawalaProvider {
}
