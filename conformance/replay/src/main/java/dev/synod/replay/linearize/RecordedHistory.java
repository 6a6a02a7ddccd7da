package dev.synod.replay.linearize;

import dev.synod.replay.history.History;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.text.Words;
import dev.synod.trace.EventDetails;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.LogFiles;
import dev.synod.trace.reader.TraceSource;
import dev.synod.trace.reader.history.Call;
import dev.synod.trace.reader.history.Operations;
import dev.synod.trace.reader.syntax.Records;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The calls in a file: invocations and completions as Jepsen writes them, or a trace whose events have times.
 *
 * @param header   that of a trace; null for the other format
 * @param notes    what was left out
 * @param complete whether the file is known to be whole
 */
@NullMarked
record RecordedHistory(String name, @Nullable TraceHeader header, List<Entry> calls, List<Finding> notes, boolean complete) {
    /**
     * One call.
     *
     * @param named    the arguments that a trace gives
     * @param logged   the invocation and the completion; null in a trace
     * @param optional whether it may have had no effect although it has ended
     */
    record Entry(long line, History.Interval interval, String function, Map<String, Value> named, @Nullable Call logged,
            boolean optional) {
        /** Returns its interval by a coarse clock, which may leave the order of some events open. */
        History.Interval ticks() {
            return logged == null ? interval : new History.Interval(interval.thread(), logged.startTick(), logged.endTick());
        }
    }

    static RecordedHistory read(Path file) throws IOException {
        String name = Words.path(file);
        Optional<Records> operations = LogFiles.operations(Files.newInputStream(file), name);
        if (operations.isPresent()) {
            return of(Operations.read(operations.get(), name));
        }
        try (TraceSource trace = LogFiles.open(Files.newInputStream(file), name, Map.of(), false)) {
            return ofTrace(name, trace);
        }
    }

    private static RecordedHistory ofTrace(String name, TraceSource trace) {
        TraceHeader header = trace.header();
        if (!header.observed().isEmpty() || !header.shared().isEmpty() || header.options().midRun()) {
            throw new TraceFormatException(name, 1, 0, "a trace of states", "only calls, with their arguments and times",
                    "Use synod replay --merge");
        }
        List<Entry> calls = new ArrayList<>();
        boolean onlyTimes = Value.of(true).equals(header.source().get("intervals"));
        Map<String, Long> stamps = new HashMap<>();
        for (TraceEvent event = trace.next(); event != null; event = trace.next()) {
            EventDetails details = event.details();
            EventDetails.Time time = details.time();
            if (time == null || event.action() == null || !event.state().isEmpty() || !details.checks().isEmpty() || details.stutter()
                    || !event.sent().isEmpty()
                    || details.ifEnabled() || event.clock() != null && !Set.of(event.node()).containsAll(event.clock().keySet())) {
                throw new TraceFormatException(name, trace.line(), 0, "an event that is not a call",
                        "an action with its arguments and a time, and no state, checks or messages", "Use synod replay for other traces");
            } else if (!onlyTimes && time.start() == time.end() && stamps.merge(event.node(), time.end(), Math::max) > time.end()) {
                throw new TraceFormatException(name, trace.line(), 0, "a time of " + event.node() + " that goes back",
                        "the calls of each node in their order", "Sort the lines, or log times from a clock that is never set back");
            }
            calls.add(new Entry(trace.line(), new History.Interval(event.node(), time.start(), time.end()), event.action(),
                    Objects.requireNonNullElse(event.args(), Map.of()), null, details.optional()));
        }
        calls.sort(Comparator.<Entry>comparingLong(call -> call.interval().start()).thenComparingLong(call -> call.interval().end()));
        return new RecordedHistory(name, header, calls, Finding.each(FindingKind.INPUT_WARNING, trace.notes()), trace.complete());
    }

    private static RecordedHistory of(Operations operations) {
        List<Entry> calls = operations.calls().stream().filter(call -> !call.failed())
                .map(call -> new Entry((call.succeeded() ? call.last() : call.invocation()).line(),
                        new History.Interval(call.invocation().process(), call.start(), call.end()), call.invocation().function(), Map.of(),
                        call, false)).toList();
        List<Finding> notes = new ArrayList<>(Finding.each(FindingKind.INPUT_WARNING, operations.notes()));
        operations.skipped().forEach((what, count) -> notes.add(Finding.of(FindingKind.SKIPPED_CALLS,
                "skipped " + Words.of(count, "line") + " (" + what + ")")));
        if (calls.size() < operations.calls().size()) {
            notes.add(Finding.of(FindingKind.SKIPPED_CALLS,
                    "skipped calls that failed without effect: " + (operations.calls().size() - calls.size())));
        }
        return new RecordedHistory(operations.name(), null, calls, notes, !operations.cutShort());
    }
}
