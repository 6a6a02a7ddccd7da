/**
 * The search for the states that explain a trace. {@code TraceSearch} keeps them from event to event, {@code EventReader} reads what
 * the trace says, {@code Successors} finds next states, and the other classes keep the number of states small. Whatever may miss a
 * state notes it in {@code SearchNotes}; a trace of which something was missed is never called diverged.
 *
 * <p>The way of a line of the trace to the verdict:
 * <ol>
 *   <li>{@code TraceReader} makes an event of the line, and {@code AllBehaviours} gives it to the {@code ReplaySession}.
 *   <li>The session gives it to {@code TraceSearch}, which keeps the states that explain the events before.
 *   <li>{@code EventReader} decodes its values, and finds the disjuncts of {@code Next} that it may be. For each of the states it
 *       also says what the event fixes in the next one.
 *   <li>{@code Successors} finds the next states by these disjuncts: {@code Binding} binds the arguments, and the engine evaluates
 *       the action. The search keeps the states that are found,
 *       and {@code AllBehaviours} takes the next line.
 *   <li>If there are none, the session gives the event to {@code Refutation}. That asks {@code Explainer} for the reason, and
 *       {@code Findings} makes the result of the verdict.
 * </ol>
 *
 * <p>How a step is evaluated:
 * <ul>
 *   <li>{@code Successors} is the one place where a step of a trace is judged.
 *   <li>The logged variables are fixed in the next state before the action is evaluated, so that the evaluator compares
 *       instead of enumerating. Only the variables that the trace does not log come out of the evaluation.
 *   <li>A {@code Partial} value is a filter on a variable's next value, and {@code Checks} evaluates the logged expressions.
 *   <li>{@code SendCheck} compares the logged messages with what the step adds to the network.
 *   <li>Coverage evaluates each accepted step once more, in a program that records which arms it takes.
 * </ul>
 *
 * <p>How the states are kept that may explain a trace:
 * <ul>
 *   <li>From 500 states on, those that differ only in names which the specification cannot tell apart are followed as one
 *       ({@code ReducedStates}). {@code Symmetry} says what breaks this, and does not apply where it meets something unknown.
 *       Whoever adds an operator in Java asks whether it looks inside a string or knows an order of strings.
 *   <li>Each state has what is known of properties on the ways to it ({@code PropertyTracker}): kept, violated, or not to be
 *       judged. The model's module is an instance in the wrapper, so that nothing that bounds the model bounds the trace.
 *   <li>Hidden steps are followed in every direction up to the limit {@code hiddenSteps}. Only where none of them explains
 *       the event are those followed further that may matter to it. What was left out is noted ({@code lost}), and after that
 *       there is no divergence, only an unknown.
 *   <li>What a replay spends on hidden steps is not taken from what it spends on the event itself; otherwise a higher
 *       limit could lose a verdict. A session with a constraint uses neither symmetry nor independence.
 *   <li>Where there are too many states to keep, {@code WitnessSearch} looks for one behaviour that explains the trace.
 * </ul>
 *
 * <p>The packages of trace validation, each of which knows only those before it: {@code values}, {@code specification}, {@code analysis},
 * {@code messages}, {@code search}, {@code explanation}, {@code stepping}. None knows {@code dev.synod.replay}, where
 * {@code SpecEngine} and {@code ReplaySession} adapt them to the public interfaces.
 */
package dev.synod.replay.search;
