/**
 * Strengthens an invariant until it is inductive. Nothing here is trusted: the prover checks the result.
 *
 * <p>{@code Shape} reads the types of the variables off reachable states, and {@code Vocabulary} derives atomic formulas from them.
 * {@code Enumeration} finds the universally quantified clauses over these that hold in all sampled reachable states. {@code Mutation}
 * finds counterexamples to induction, and {@code Inference} selects clauses that exclude them. The approach follows Schultz, Dardik and
 * Tripakis, Plain and Simple Inductive Invariant Inference for Distributed Protocols in TLA+, 2022.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.prove.inference;

import org.apiguardian.api.API;
