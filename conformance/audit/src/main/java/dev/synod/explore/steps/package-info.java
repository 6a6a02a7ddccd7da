/**
 * Compares the steps that machines offer with those that their specification enables, in states that are too deep for the explorer.
 *
 * <p>Trace validation sees only the steps that were taken, so it misses a guard that is too strong and a message that is never sent. Here
 * each state of the machines is translated into a state of the specification, and every action of a node is tried on both sides with the
 * same arguments. The states come from recorded traces, from simulated runs, and from random walks that start in those. Some are
 * compared once more with all their numbers raised, to find overflows.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.explore.steps;

import org.apiguardian.api.API;
