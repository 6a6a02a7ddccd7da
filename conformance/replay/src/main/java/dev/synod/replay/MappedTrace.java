package dev.synod.replay;

import dev.synod.replay.source.SpecConfiguration;
import dev.synod.replay.source.SpecException;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.reader.LogFiles;
import dev.synod.trace.reader.TraceSource;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A trace in the terms of its specification: with the configuration's constants, and with values of the types that the specification
 * gives them.
 */
@NullMarked
record MappedTrace(TraceSource events, TraceHeader header, SpecCache.Spec spec) {
    /**
     * Loads the specification of a trace, and maps the trace to it.
     *
     * @throws SpecException        if the specification cannot be loaded with the header's constants
     * @throws TraceFormatException if the trace or its mapping names what the specification does not have
     */
    static MappedTrace of(TraceSource given, SpecCache specs, Watchdog watchdog) {
        SpecConfiguration configuration = specs.settings().configuration;
        TraceHeader header = configuration.applied(given.header());
        boolean itf = LogFiles.isItf(given);
        SpecCache.Spec spec = itf ? ofItf(given, header, specs, watchdog) : specs.get(header, given.headerOrigin(), watchdog);
        TraceSource plain = itf ? LogFiles.inTermsOf(given, spec.engine().outline().variables(), spec.engine()::isFunctionVariant)
                : AliasedStates.plain(given, spec.engine());
        if (!plain.equals(given)) {
            header = configuration.applied(plain.header());
            // Variants among the constants may have changed.
            spec = specs.get(header, given.headerOrigin(), watchdog);
        }
        SpecEngine engine = spec.engine();
        engine.checkNames(given.names());
        engine.expect(given.expressions());
        engine.specification().readBy(LogFiles.mapping(given));
        LogFiles.expectActions(given, engine.specification().actionsAndHelpers());
        TraceSource typed = EarlierRun.of(UntypedStates.restored(plain, engine, header), header, engine.specification());
        return new MappedTrace(typed, typed.equals(plain) ? header : typed.header(), spec);
    }

    /** Loads the specification of an ITF file, whose ASSUMEs may hold only if the variants among the constants are functions. */
    private static SpecCache.Spec ofItf(TraceSource states, TraceHeader header, SpecCache specs, Watchdog watchdog) {
        try {
            return specs.get(header, states.headerOrigin(), watchdog);
        } catch (SpecException e) {
            TraceHeader other = specs.settings().configuration.applied(LogFiles.inTermsOf(states, List.of(), tag -> true).header());
            if (other.constants().equals(header.constants())) {
                throw e;
            }
            try {
                return specs.get(header.withConstants(other.constants()), states.headerOrigin(), watchdog);
            } catch (SpecException again) {
                e.addSuppressed(again);
                throw e;
            }
        }
    }

    /** Returns all events if the trace is read ahead and is not too long; otherwise none. */
    List<TraceEvent> coming() {
        return events instanceof ReadAhead ahead ? ahead.coming() : List.of();
    }
}
