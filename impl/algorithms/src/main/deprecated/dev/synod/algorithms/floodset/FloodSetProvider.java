package dev.synod.algorithms.floodset;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.algorithms.agreement.floodset.FloodSetProvider}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class FloodSetProvider extends dev.synod.algorithms.agreement.floodset.FloodSetProvider {
}
