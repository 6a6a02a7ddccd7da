package dev.synod.cluster.ledger;

import org.jspecify.annotations.NullMarked;

/**
 * An event that was recorded in an earlier ledger format, and so by an earlier version of the algorithm.
 *
 * @param action the action's name
 * @param args   its arguments, as a JSON object
 */
@NullMarked
public record EarlierEvent(String action, String args) {
}
