package dev.synod.algorithms.multipaxos;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.algorithms.paxos.multipaxos.MultiPaxosProvider}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class MultiPaxosProvider extends dev.synod.algorithms.paxos.multipaxos.MultiPaxosProvider {
}
