/**
 * Checks proofs that are written in TLA+'s own proof language: {@link dev.synod.prove.language.ProofChecker}.
 *
 * <p>This package drives the stages and tracks which theorems rest on which. {@code obligations} reduces a proof to its leaves,
 * {@code search} proposes how to prove each, and {@code kernel} decides, through {@code temporal}, {@code encoding} and {@code solver}.
 * {@code entailment} tries the sorted encoding too. {@code counterexamples.leaves} and {@code reports} explain a failure.
 *
 * <p>A leaf that is not understood is reported as not checked. A theorem that uses an unproved one is proved up to that. When you add a
 * construct, add to {@code WrongProofsTest} what a careless reading of it would accept, and add it to {@code TheoremGenerator}.
 */
@API(status = API.Status.EXPERIMENTAL)
package dev.synod.prove.language;

import org.apiguardian.api.API;
