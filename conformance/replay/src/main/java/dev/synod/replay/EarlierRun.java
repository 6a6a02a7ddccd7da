package dev.synod.replay;

import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.trace.EventDetails;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.ForwardingTrace;
import dev.synod.trace.reader.TraceSource;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A run that began before its log, and starts in the state that its first line gives. That line's step cannot be checked, since the state
 * before it is unknown, so it becomes a stuttering step. Where the reachable states can be listed, they check that step too.
 */
@NullMarked
final class EarlierRun extends ForwardingTrace {
    private TraceHeader header;
    private @Nullable TraceEvent first;

    private EarlierRun(TraceSource log, TraceHeader given, LoadedSpecification specification) {
        super(log);
        header = given;
        TraceEvent event = log.next();
        first = event;
        if (event != null && givesWholeState(event, given, specification)) {
            header = given.withInitial(event.state());
            EventDetails stuttering = new EventDetails(List.of(), Map.of(), false, true, event.details().time())
                    .withInstance(event.details().instance());
            first = new TraceEvent(event.n(), event.node(), event.clock(), null, null, event.state(), stuttering).withSent(List.of());
        }
    }

    /** Returns a log with such a start if it needs one, and otherwise as it is. */
    static TraceSource of(TraceSource log, TraceHeader header, LoadedSpecification specification) {
        boolean lacksStart = header.options().midRun() && header.source().containsKey("beganEarlier") && header.initial().isEmpty();
        return lacksStart && !specification.canListReachable() ? new EarlierRun(log, header, specification) : log;
    }

    private static boolean givesWholeState(TraceEvent event, TraceHeader header, LoadedSpecification specification) {
        boolean isStep = !event.details().optional() && (event.action() == null || specification.named(event.action()) != null);
        return isStep && header.observed().isEmpty() && event.state().keySet().equals(specification.variables().keySet())
                && event.state().values().stream().allMatch(EarlierRun::isWhole);
    }

    private static boolean isWhole(Value value) {
        return !(value instanceof Value.Unlogged || value instanceof Value.Partial || value instanceof Value.Except
                || value instanceof Value.Updates);
    }

    @Override
    public TraceHeader header() {
        return header;
    }

    @Override
    public @Nullable TraceEvent next() {
        TraceEvent event = first;
        first = null;
        return event != null ? event : source.next();
    }
}
