/**
 * Proofs by induction, for any number of processes: {@link dev.synod.prove.Prover}.
 *
 * <p>This package drives the stages. {@code obligations.induction} makes the obligations, {@code encoding.sorted} translates them,
 * {@code search} chooses the facts, and {@code kernel.sorted} asks Z3. {@code counterexamples} looks for a step that refutes an
 * obligation, {@code reports.induction} describes it, {@code inference} proposes
 * conjuncts, and {@code instance} tests what was proved. {@code Proving} combines the solver's answers into verdicts, and checks briefly
 * that the assumptions do not contradict each other. {@code Confirmation} then has the kernel prove the theorems again.
 */
@API(status = API.Status.EXPERIMENTAL)
package dev.synod.prove;

import org.apiguardian.api.API;
