/**
 * Checks proofs that are written in TLA+'s own proof language: {@link dev.synod.prove.language.ProofChecker}.
 *
 * <p>This package drives the stages and reports their results. {@code obligations} reduces a proof to its leaves, {@code temporal}
 * decides propositional temporal logic, {@code schemas} instantiates induction rules, {@code encoding} writes SMT-LIB, and {@code solver}
 * runs Z3. {@link dev.synod.prove.entailment.Entailment}, the sorted encoding, is tried too and finds counterexamples.
 *
 * <p>A leaf that is not understood is reported as not checked. A theorem that uses an unproved one is proved up to that. When you add a
 * construct, add to {@code WrongProofsTest} what a careless reading of it would accept, and add it to {@code TheoremGenerator}.
 */
@API(status = API.Status.EXPERIMENTAL)
package dev.synod.prove.language;

import org.apiguardian.api.API;
