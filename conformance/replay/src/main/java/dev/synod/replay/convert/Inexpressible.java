package dev.synod.replay.convert;

import dev.synod.replay.source.SpecException;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.mapping.StateLine;
import dev.synod.trace.reader.syntax.Row;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Refuses the features of a trace that the module for stock TLC does not express, so that none is silently dropped. */
@NullMarked
final class Inexpressible {
    private Inexpressible() {}

    static void check(LoggedTrace trace) {
        TraceHeader header = trace.header();
        refuse(trace, !Row.variables(header).isEmpty(), "rows");
        refuse(trace, header.options().instances() != null, "instances");
        refuse(trace, header.options().midRun(), "a start in the middle of a run");
        refuse(trace, header.initial().values().stream().anyMatch(Value.Partial.class::isInstance), "partial values");
        for (TraceEvent event : trace.events()) {
            refuse(trace, header.leavesOthersOpen(event) && !header.observed().isEmpty(), "events that leave other nodes open");
            refuse(trace, !event.details().checks().isEmpty(), "logged expressions");
            refuse(trace, event.details().stutter() || event.details().optional() || StateLine.is(event),
                    "stuttering or optional steps");
            refuse(trace, Stream.concat(Stream.ofNullable(event.args()), Stream.of(event.state())).flatMap(all -> all.values().stream())
                    .anyMatch(Value.Partial.class::isInstance), "partial values");
            refuse(trace, !trace.header().networks().isEmpty()
                    && event.sent().stream().anyMatch(sent -> sent.message() instanceof Value.Partial),
                    "partial messages");
            refuse(trace, !event.failed().isEmpty(), "sends that failed");
        }
    }

    private static void refuse(LoggedTrace trace, boolean used, String feature) {
        if (used) {
            throw new SpecException(trace.name() + ": a module for TLC cannot express " + feature + ". Validate it with synod replay");
        }
    }
}
