/**
 * Checks a recorded history against a sequential specification, in which each call is one action.
 *
 * <p>{@code RecordedHistory} has the calls of the file, and {@code ActionCalls} applies them to the model. {@code HistorySearch} gives them
 * to {@code dev.synod.replay.history}, and {@code HistoryCheck} explains the verdict. {@code CellAccesses} and {@code ForgetfulCalls} are
 * the abstractions for long histories, of registers and counters and of sequences.
 */
@API(status = API.Status.INTERNAL)
package dev.synod.replay.linearize;

import org.apiguardian.api.API;
