/**
 * Checks a recorded history against a sequential specification, in which each call is one action.
 *
 * <p>{@code RecordedHistory} has the calls of the file, and {@code ActionCalls} applies them to the model. {@code HistorySearch} gives them
 * to {@code dev.synod.replay.history}, and {@code HistoryCheck} explains the verdict. {@code CellAccesses} and {@code ForgetfulCalls} are
 * the abstractions for long histories, of registers and counters and of sequences.
 *
 * <p>{@code SymbolicCalls} turns each call into {@code Transition}s: guards on {@code Location}s, and writes to them. Splitting
 * ({@code Regions}), cells, {@code Projection}s and the {@code Revision} are read off these, and so do not depend on how an action is
 * written. {@code SymbolicCallsTest} compares them with the evaluator, and {@code EquivalentFormsTest} the verdicts with brute force.
 *
 * <p>Overlapping calls on a stack or a queue leave too many orders to follow. Synod then guesses one from the later responses, and
 * replays it before it accepts the history. To refute such a history, it follows only a few values through the specification and forgets
 * the other elements of sequences. Both work best if the values are distinct. {@code synod replay} makes the same guess where nodes log
 * invocations and responses in turn, and each call is one hidden step. Equal pending calls count as one, and those that change nothing
 * are left out.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.replay.linearize;

import org.apiguardian.api.API;
