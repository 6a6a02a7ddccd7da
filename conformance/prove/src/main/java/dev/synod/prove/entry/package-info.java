/**
 * Tries to get a certificate for each theorem of a module. The command, the Maven goal, the audit, the grader, the making of labs
 * and the released {@code Prover} and {@code ProofChecker} call {@code ModuleProver}. The editor calls
 * {@code IncrementalProof}. Each of the two makes a {@code ProofRun}:
 *
 * <ol>
 *   <li>{@code ProofModules} reads each module once, and {@code ProofMethod} says how each theorem is proved.
 *   <li>{@code ModuleProofs} checks written leaves: {@code obligations} makes them, {@code search} proposes proofs, and
 *       {@code kernel} decides. {@code AutomaticProofs} runs the inductions, in stages so that none rests on itself.
 *   <li>{@code ProofRecord} hands the kernel's values to the package {@code certificate}, which alone decides what is
 *       proved. It keeps one entry for each statement, with those that it uses.
 *   <li>For a caller with formulas of its own, such as the grader, {@code Answers} derives these from the entries.
 * </ol>
 *
 * <p>Only {@code --suggest} proves something by itself: the invariant that it has inferred, from lemmas checked here.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.prove.entry;

import org.apiguardian.api.API;
