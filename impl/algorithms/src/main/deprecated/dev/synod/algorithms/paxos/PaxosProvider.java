package dev.synod.algorithms.paxos;

import org.jspecify.annotations.NullMarked;

/**
 * The former name of {@link dev.synod.algorithms.paxos.paxos.PaxosProvider}.
 *
 * @deprecated use that type
 */
@Deprecated
@NullMarked
public final class PaxosProvider extends dev.synod.algorithms.paxos.paxos.PaxosProvider {
}
