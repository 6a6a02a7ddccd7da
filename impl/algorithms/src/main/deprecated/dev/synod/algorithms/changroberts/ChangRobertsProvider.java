package dev.synod.algorithms.changroberts;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.algorithms.election.changroberts.ChangRobertsProvider}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class ChangRobertsProvider extends dev.synod.algorithms.election.changroberts.ChangRobertsProvider {
}
