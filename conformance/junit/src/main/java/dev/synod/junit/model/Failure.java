package dev.synod.junit.model;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A failed run.
 *
 * @param kind    what shrinking preserves: the class of an exception, a violated invariant, or a difference
 * @param calls   the calls from the constructor's to the failing one
 * @param details lines that explain the failure
 * @param cause   what the driver threw, if it did
 */
@NullMarked
record Failure(String kind, List<Call> calls, List<String> details, @Nullable Throwable cause) {
}
