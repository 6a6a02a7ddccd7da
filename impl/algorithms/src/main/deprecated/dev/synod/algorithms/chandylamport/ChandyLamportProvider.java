package dev.synod.algorithms.chandylamport;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.algorithms.time.chandylamport.ChandyLamportProvider}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class ChandyLamportProvider extends dev.synod.algorithms.time.chandylamport.ChandyLamportProvider {
}
