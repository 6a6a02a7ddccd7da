/**
 * Proofs by induction, for any number of processes: {@link dev.synod.prove.Prover}.
 *
 * <p>What may never happen is that something false is proved. So:
 * <ul>
 *   <li>What has no translation makes the obligation unknown ({@code UntranslatableException}); nothing is left out of a goal.
 *   <li>What TLA+ leaves open, such as a function's value outside of its domain, is a {@code Need}: it must be proved that it
 *       does not matter, before anything else counts.
 *   <li>Everything that is added as a fact must be true in the standard meaning, in which terms of unknown sorts are values of
 *       TLA+ ({@code Values}). A fact that is not would make everything provable. {@code FiniteSetFacts.tla} has those about
 *       finite sets, for TLC to check.
 *   <li>What is assumed must be possible; the solver is asked for a moment whether it is not.
 *   <li>A counterexample counts only when the engine has taken the step ({@code Worlds}).
 * </ul>
 * Whoever teaches the translation an operator adds to {@code AdversaryTest} what a careless one would prove.
 *
 * <p>The way of a proof: {@code ProofModule} reads what is to be proved, {@code Evaluator} says what formulas mean, {@code
 * Steps} takes the next-state relation apart, {@code Induction} makes the obligations, {@code Solving} asks Z3.
 *
 * <p>The way of a counterexample: {@code Worlds} asks for it in one finite {@code World} after the other, the smallest first, and
 * {@code Judge} has the engine take the step and look for the state before it among those that are reached. For a conjunct that is left
 * out, {@code Weakened} keeps all parts of it but one; {@code Mixing} needs no solver, and changes reachable states a little ({@code
 * Variations}) until that conjunct alone is false. A step may also have no meaning without a conjunct. Only then must the second evaluator
 * agree, and not merely not object: TLC's fails also where a model has too few numbers. Before all that, {@code Examples} reads the states that a
 * person has written; and {@code FiniteSets} tells a conjunct that only infinite sets need, of which there is no state to look for.
 */
@API(status = API.Status.EXPERIMENTAL)
package dev.synod.prove;

import org.apiguardian.api.API;
