/**
 * Enumerates the reachable states of a model breadth-first and checks its properties, with TLC's conventions for constraints, views,
 * symmetry and deadlock.
 *
 * <p>{@code ModelSearch} runs the levels, and each {@code SearchWorker} asks its {@code StateSpace} about states. The first states of a
 * search are kept as values, and then suggest a {@code Packing}. From there on, decision trees answer for every state that has a packed
 * form, and a {@code SpotCheck} compares a sample of their answers with the plain evaluator's.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.engine.search;

import org.apiguardian.api.API;
