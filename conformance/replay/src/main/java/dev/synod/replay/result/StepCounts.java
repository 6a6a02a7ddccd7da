package dev.synod.replay.result;

/**
 * How often an action was evaluated from a state.
 *
 * @param compiled the number of evaluations
 */
public record StepCounts(long compiled) {}
