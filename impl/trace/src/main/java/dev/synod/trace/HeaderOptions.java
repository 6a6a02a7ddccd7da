package dev.synod.trace;

import org.jspecify.annotations.NullMarked;

/**
 * The keys of a header that change how the events of a trace are interpreted.
 *
 * @param midRun     whether the trace starts in the middle of a run: the header's {@code initial} gives the first state, which
 *                   need not satisfy the initial predicate
 * @param othersOpen whether each event says nothing of the other nodes' entries of observed variables
 * @param skew       the most by which the clocks of two nodes differ, in the unit of the events' times
 */
@NullMarked
public record HeaderOptions(boolean midRun, boolean othersOpen, long skew) {

    /** A trace that starts in an initial state, whose events change their own node's entries only. */
    public static final HeaderOptions DEFAULT = new HeaderOptions(false, false, 0);

    /** Rejects a negative skew. */
    public HeaderOptions {
        if (skew < 0) {
            throw new IllegalArgumentException("a negative clock skew: " + skew);
        }
    }

    /** Writes the keys of a header that differ from their defaults. */
    void writeTo(JsonText json) {
        if (midRun) {
            json.field("start");
            json.string("mid-run");
        }
        if (othersOpen) {
            json.field("others");
            json.string("any");
        }
        if (skew > 0) {
            json.field("skew");
            json.number(skew);
        }
    }
}
