/**
 * Finds what a model does not exercise.
 *
 * <p>{@code ActionPoints} and {@code PropertyPoints} derive coverage points from the formulas. Each has a {@code Probe}: a closed formula,
 * made of a subformula and its {@code Surroundings}, that is true where the subformula matters. A probe is evaluated only from the first
 * witness of its parent until its own, so few are active at a time.
 *
 * <p>{@code Exploration} finds most witnesses within a few hundred states. {@code Refutation} gives the negations of the remaining probes
 * to the model checker as invariants. {@code UnusedActions} and {@code InstanceAssumptions} need no states.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.engine.vacuity;

import org.apiguardian.api.API;
