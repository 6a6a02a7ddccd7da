package dev.synod.algorithms.synod;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.algorithms.paxos.synod.SynodProvider}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class SynodProvider extends dev.synod.algorithms.paxos.synod.SynodProvider {
}
