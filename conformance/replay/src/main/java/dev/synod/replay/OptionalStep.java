package dev.synod.replay;

import dev.synod.replay.search.EventReader;
import dev.synod.replay.search.ReducedStates;
import dev.synod.replay.search.TraceSearch.Refused;
import dev.synod.trace.EventDetails;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * An optional step that was just taken. It is never refused itself: the stuttering step is, which carries the state of its line.
 *
 * @param from the states before it
 */
@NullMarked
record OptionalStep(TraceEvent event, long line, ReducedStates from) {
    /** Returns whether this is a repetition of another step on its line. */
    boolean repeats(@Nullable OptionalStep other) {
        return other != null && Objects.equals(event.action(), other.event.action());
    }

    /** Returns what to explain for a refused event: this step with the logged state, if the event only carries that state. */
    Refused blamed(Refused refused, long refusedLine, EventReader reader) {
        TraceEvent carrier = refused.event().event();
        if (refusedLine != line || !carrier.details().stutter() || !carrier.details().checks().isEmpty()) {
            return refused;
        }
        EventDetails own = event.details();
        // The carrier's names say that the line ends here.
        Map<String, Value> names = new LinkedHashMap<>(own.bindings());
        names.putAll(carrier.details().bindings());
        EventDetails details = new EventDetails(own.checks(), names, own.othersOpen(), own.stutter(), own.time(), true, false,
                own.instance());
        TraceEvent whole = event.withN(carrier.n()).withState(carrier.state()).withDetails(details);
        return new Refused(reader.read(whole, line, from.states().get(0)), from);
    }
}
