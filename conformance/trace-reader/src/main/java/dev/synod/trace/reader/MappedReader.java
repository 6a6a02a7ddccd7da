package dev.synod.trace.reader;

import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.mapping.EventMapper;
import dev.synod.trace.reader.mapping.LoadedMapping;
import dev.synod.trace.reader.mapping.MappingUse;
import dev.synod.trace.reader.mapping.Rule;
import dev.synod.trace.reader.mapping.SetupLines;
import dev.synod.trace.reader.mapping.SkipWatch;
import dev.synod.trace.reader.merging.CausalOrder;
import dev.synod.trace.reader.merging.SkippedClocks;
import dev.synod.trace.reader.merging.TimeSpan;
import dev.synod.trace.reader.syntax.LogRecords;
import dev.synod.trace.reader.syntax.Mismatch;
import dev.synod.trace.reader.syntax.Records;
import dev.synod.trace.reader.syntax.WholeRecords;
import java.io.InputStream;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import synod.shaded.jackson.databind.JsonNode;
import synod.shaded.jackson.databind.node.MissingNode;

/**
 * Reads a log that another program wrote, as a mapping says. Of a log with one record a line it holds one line in memory, unless
 * messages have lines of their own.
 */
public final class MappedReader extends MappedLog implements TraceSource {
    private final Records records;
    private final String name;
    private final LoadedMapping mapping;
    private final EventMapper mapper;
    private final TraceHeader header;
    private final CausalOrder order;
    private final boolean live;
    private final PendingEvents coming;
    private final SkipWatch skips;
    private final MappingUse use;
    private final SkippedClocks clocks;
    private final TimeSpan span;
    private final boolean part;
    private final SetupLines setup;
    /** Whether the clocks also count the events of other objects. */
    private boolean sharesClocks;
    private List<String> valueNotes = List.of();
    private List<RunLines.Line> otherEnds = List.of();
    private List<MappedName> names;
    /** Whether the last step of the run was read. */
    private boolean finished;
    private long events;
    private boolean complete;
    private boolean endSeen;
    private boolean exhausted;

    private MappedReader(Records records, String name, LoadedMapping mapping, TraceHeader header, boolean part, boolean live) {
        this.records = records;
        this.name = name;
        this.mapping = mapping;
        this.mapper = new EventMapper(mapping, name);
        this.header = header.withNetworks(mapping.keys().networks);
        this.setup = new SetupLines(mapping, mapper);
        this.skips = new SkipWatch(mapping, mapper, header.initial());
        this.use = new MappingUse(mapping);
        this.clocks = new SkippedClocks(mapping, mapper);
        this.span = new TimeSpan(name, mapping.keys().shuffled);
        this.coming = new PendingEvents(name, mapping.keys().hasSendLines());
        this.part = part;
        this.live = live;
        this.order = part || mapping.keys().unordered ? null : new CausalOrder(name);
    }

    /**
     * Opens a log.
     *
     * @param mapping   says how it is read
     * @param in        the log; closed with the trace
     * @param trace     what errors call it
     * @param constants values of the specification's constants besides those in the mapping
     * @param part      whether it is the log of one process among several, whose clocks know of events elsewhere
     * @param live      whether it is being written, so that nothing behind its end is waited for
     * @throws TraceFormatException if a constant has two values, or the log's beginning is malformed
     */
    public static TraceSource open(Mapping mapping, InputStream in, String trace, Map<String, Value> constants, boolean part,
            boolean live) {
        return open(mapping.loaded(), in, trace, constants, part, live);
    }

    private static TraceSource open(LoadedMapping mapping, InputStream in, String trace, Map<String, Value> constants, boolean part,
            boolean live) {
        if (mapping.keys().states && live) {
            throw mapping.error("/log", "states, which are not written line by line", "a log of events",
                    "Replay the file when it is written");
        }
        if (live && (mapping.keys().unordered || !LogRecords.isStreamed(mapping.keys().syntax))) {
            throw mapping.error(mapping.keys().unordered ? "/order" : "/log", "a log that is read whole", "one that is read line by line",
                    "Replay the file when it is written");
        }
        if (live && mapping.keys().hasSendLines()) {
            throw mapping.error("/rules", "lines that only send, for which their step would have to wait",
                    "messages in the line of their step", "Replay the file when it is written");
        }
        if (mapping.keys().hasRuns() || mapping.keys().hasLoggedValues()) {
            if (live) {
                throw mapping.error(mapping.keys().hasRuns() ? "/runs" : "", "runs, or values that the lines give", "neither in a log "
                        + "that is still being written", "Replay the file when it is written");
            }
            return of(RunFinder.only(mapping, in, trace), trace, constants, part);
        }
        Map<String, Value> all = mapping.constants(constants);
        if (mapping.keys().states) {
            return new ItfReader(in, trace, mapping, all);
        }
        return ordered(new MappedReader(LogRecords.of(in, trace, mapping.keys().syntax), trace, mapping, mapping.header(all, Map.of()),
                part, live), mapping, part);
    }

    /** Opens the part of a run that is in a log. */
    static TraceSource of(RunRecords run, String trace, Map<String, Value> constants, boolean part) {
        LoadedMapping mapping = run.mapping();
        TraceHeader header = run.header(trace, constants);
        List<JsonNode> others = run.part(trace).otherClocks();
        MappedReader reader = new MappedReader(run.part(trace).records().get(), trace, mapping, header, part, false);
        others.forEach(line -> reader.clocks.skipped(line, 1));
        reader.otherEnds = run.part(trace).otherEnds();
        reader.valueNotes = run.notes();
        run.describe(trace, reader.use);
        run.countUnowned(trace, reader.skips);
        reader.names = run.names;
        reader.sharesClocks = !others.isEmpty();
        return ordered(reader, mapping, part);
    }

    private static TraceSource ordered(TraceSource events, LoadedMapping mapping, boolean part) {
        if (!mapping.logsEarlierValues()) {
            return mapping.keys().unordered && !part ? sorted(events) : events;
        } else if (part || mapping.keys().unordered) {
            events.close();
            throw mapping.error("/before", "values before an action in one of several logs", "values after it, since other "
                    + "processes may have changed them", "Log the values after the action");
        }
        return new EarlierValues(events, mapping);
    }

    private static TraceSource sorted(TraceSource events) {
        try (events) {
            return Lanes.sorted(events);
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public TraceHeader header() {
        return header;
    }

    @Override
    public TraceEvent next() {
        while (!coming.hasFinished() && !complete && !exhausted) {
            JsonNode json = records.next();
            if (json == null) {
                exhausted = true;
                complete = endSeen || finished && !records.cutShort() || records.isWhole() && !mapping.needsEnd();
                if (!complete) {
                    coming.cutOff();
                }
            } else {
                LineErrors.reading(name, records.line(), json.isString() ? () -> text(json.stringValue()) : () -> take(json));
            }
        }
        return coming.poll();
    }

    @Override
    void expectActions(Collection<String> actions) {
        skips.expect(actions);
    }

    private void text(String text) {
        JsonNode hidden = LogRecords.recordIn(text, mapping.keys().syntax);
        skips.text(text, hidden, records.line());
        if (mapping.keys().syntax.multiline() != null) {
            text.lines().forEach(one -> skips.behindText(LogRecords.recordIn(one, mapping.keys().syntax), records.line()));
        }
        clocks.skipped(MissingNode.getInstance(), records.line());
    }

    private void take(JsonNode json) throws Mismatch {
        long line = records.line();
        RelativeValues.refuseInMappedLog(json, name, line);
        if (mapping.ends(json)) {
            endSeen = true;
            otherEnds.forEach(end -> skips.ended(end.json(), end.number()));
            skips.ended(json, line);
            clocks.skipped(json, line);
            // In a log without order, the line that ends it need not be the last.
            complete = !mapping.keys().unordered;
            if (complete) {
                requireEnd();
            }
            return;
        }
        if (setup.accept(json, line)) {
            skips.setup(json, line);
            clocks.skipped(json, line);
            return;
        }
        finished |= mapping.keys().runs != null && mapping.keys().runs.finishes(json);
        Rule rule = mapping.rule(json);
        LoadedMapping.Skipped skipped = mapping.skipped(json, rule);
        if (skipped != null) {
            skips.skipped(skipped, json, line);
            clocks.skipped(json, line);
            return;
        }
        List<TraceEvent> steps = mapper.events(events + 1, json, line, rule);
        if (json instanceof WholeRecords.Unfinished) {
            steps = steps.stream().map(TraceEvent::asInterrupted).toList();
        }
        TraceEvent last = steps.get(steps.size() - 1);
        if (rule != null && rule.onlySends()) {
            use.met(rule, steps, json);
            clocks.skipped(json, line);
            coming.addSends(last, line);
            return;
        }
        skips.met(last, json);
        use.met(rule, steps, json);
        clocks.met(last);
        if (mapping.keys().time != null) {
            span.add(mapping.keys().time, json, last, line);
        }
        if (order != null) {
            order.check(steps.get(0), line, clocks::count);
        }
        events += steps.size();
        coming.addAll(steps, line);
    }

    @Override
    boolean beginsRecord() {
        return coming.beginsRecord();
    }

    @Override
    LoadedMapping mapping() {
        return mapping;
    }

    @Override
    MappingUse use() {
        return use;
    }

    @Override
    SkippedClocks clocks() {
        return clocks;
    }

    @Override
    TimeSpan span() {
        return span;
    }

    @Override
    boolean isRead() {
        return exhausted || complete;
    }

    @Override
    boolean isShuffled() {
        return mapping.keys().shuffled;
    }

    private void requireEnd() {
        for (JsonNode more = live ? null : records.next(); more != null || records.cutShort(); more = records.next()) {
            if (more == null || !more.isString()) {
                throw new TraceFormatException(name, records.line(), 0, "another line",
                        "the end of the file after the line that ends the log",
                        "Correct the mapping's \"end\", or say \"runs\":\"end\" if the file has several runs");
            }
            text(more.stringValue(null));
        }
    }

    @Override
    public List<String> notes() {
        // Another log of the same run may use what this one does not, so the merge reports on parts.
        List<String> unused = part || !isRead() ? List.of() : use.notes();
        return Stream.of(records.notes(), valueNotes, unused).flatMap(List::stream).toList();
    }

    @Override
    public List<MappedName> names() {
        return names != null ? names : new MappingNames(mapping.keys()).names();
    }

    @Override
    public List<String> expressions() {
        return mapping.expressions();
    }

    @Override
    public String headerError(String error) {
        return mapping.headerError(error);
    }

    @Override
    public String headerOrigin() {
        return LoadedMapping.ORIGIN;
    }

    @Override
    public long line() {
        return coming.line() > 0 ? coming.line() : records.line();
    }

    @Override
    public boolean complete() {
        return complete;
    }

    @Override
    public String missingEnd() {
        return mapping.missingEnd();
    }

    @Override
    public SkippedLines skipped() {
        return SkippedLines.of(part ? skips.lines() : use.suspecting(skips.lines(), isRead()));
    }

    /** The clocks of lines that are skipped count them, too. */
    @Override
    public String gap() {
        return order == null || sharesClocks || SkippedLines.of(skips.lines()).lines() > 0 ? null : order.gap();
    }

    @Override
    public boolean cutShort() {
        return records.cutShort();
    }

    @Override
    public void close() {
        records.close();
    }
}
