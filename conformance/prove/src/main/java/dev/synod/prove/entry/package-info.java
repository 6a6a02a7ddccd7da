/**
 * Decides which theorems of a module are proved. The command, the Maven goal, the audit, the grader, the making of labs
 * and the released {@code Prover} and {@code ProofChecker} call {@code ModuleProver}. The editor calls
 * {@code IncrementalProof}. Each of the two makes a {@code ProofRun}:
 *
 * <ol>
 *   <li>{@code ProofModules} reads each module once, and {@code ProofMethod} says how each theorem is proved.
 *   <li>{@code ModuleProofs} checks written leaves: {@code obligations} makes them, {@code search} proposes proofs, and
 *       {@code kernel} decides. {@code AutomaticProofs} runs the inductions, in stages so that none rests on itself.
 *   <li>{@code ProofRecord} keeps one entry for each statement, with those that it uses.
 *   <li>{@code RecordCheck} checks that record against the parser's tree.
 * </ol>
 *
 * <p>Only {@code --suggest} proves something by itself: the invariant that it has inferred, from lemmas checked here.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.prove.entry;

import org.apiguardian.api.API;
