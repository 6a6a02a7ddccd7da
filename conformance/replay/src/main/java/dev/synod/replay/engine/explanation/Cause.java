package dev.synod.replay.engine.explanation;

import dev.synod.trace.TraceEvent;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What lies behind a false guard.
 *
 * @param rule  the name and the comment of the definition that the guard comes from; empty if it has no comment
 * @param facts the parts of the state that decide it
 */
@NullMarked
public record Cause(String rule, List<Fact> facts) {
    /** Says nothing. */
    public static final Cause NONE = new Cause("", List.of());

    /** A value in the state, and the event since which it holds; null if none is known. */
    public record Fact(String text, @Nullable TraceEvent since) {
    }
}
