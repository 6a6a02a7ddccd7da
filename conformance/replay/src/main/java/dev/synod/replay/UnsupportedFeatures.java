package dev.synod.replay;

import dev.synod.replay.source.SpecException;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Refuses the features of the trace format that the engine does not evaluate, so that none is silently ignored. */
@NullMarked
final class UnsupportedFeatures {
    private UnsupportedFeatures() {}

    /** Throws a {@link SpecException} if the header uses such a feature. */
    static void check(TraceHeader header) {
        refuse(header.options().midRun(), "a start in the middle of a run");
        refuse(header.options().othersOpen(), "\"others\":\"any\"");
        refuse(hasPartial(header.initial()), "partial values");
    }

    /** Throws a {@link SpecException} if the event uses such a feature. */
    static void check(TraceEvent event) {
        refuse(!event.details().checks().isEmpty(), "logged expressions");
        refuse(event.details().othersOpen(), "\"others\":\"any\"");
        refuse(event.details().optional(), "optional steps");
        refuse(event.details().stutter(), "stuttering steps");
        refuse(hasPartial(event.args()) || hasPartial(event.state()), "partial values");
    }

    private static boolean hasPartial(@Nullable Map<String, Value> values) {
        if (values != null) {
            for (Value value : values.values()) {
                if (value instanceof Value.Partial) {
                    return true;
                }
            }
        }
        return false;
    }

    private static void refuse(boolean used, String feature) {
        if (used) {
            throw new SpecException("replay does not support " + feature);
        }
    }
}
