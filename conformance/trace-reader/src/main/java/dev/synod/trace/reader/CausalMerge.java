package dev.synod.trace.reader;

import dev.synod.trace.EventDetails;
import dev.synod.trace.TraceEnding;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.mapping.MappingUse;
import dev.synod.trace.reader.merging.CausalOrder;
import dev.synod.trace.reader.merging.TimeSpan;
import dev.synod.trace.reader.syntax.ClockEntries;
import dev.synod.trace.reader.syntax.Row;
import java.io.Closeable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The logs of several processes of one run, ordered by their vector clocks and their times.
 *
 * <p>A <i>cut</i> says how many events of each log have happened. An event may come next if all events that its clock
 * knows of have happened (Mattern 1989). Which of several such events came first the clocks leave open, and so does this
 * class: {@link #enabled} names all of them.
 *
 * <p>An event with a time also comes after every event of another log that ended more than the header's skew before it started.
 *
 * <p>Each log is read as far as it is asked for, and kept from the last {@link #release} on. Each is the log of one
 * process, and every event has a clock or a time. Not safe for use by several threads at once.
 */
public class CausalMerge implements Closeable {
    private final List<Log> logs = new ArrayList<>();
    private final Map<String, Integer> byNode = new HashMap<>();
    /** The readers of the logs that have a mapping. Several logs may be parts of one file. */
    private final List<MappedLog> mapped;
    private final TraceHeader header;
    private final boolean periodic;
    /** A node whose missing events are waited for, although skipped lines may count them; null if there is none. */
    private String doubted;
    private boolean oneLogANode = true;

    /**
     * Reads the first event of each log.
     *
     * @param sources the logs, at least one, opened as parts; closed with this
     * @throws TraceFormatException if their headers differ, or two are of one process
     */
    public CausalMerge(List<? extends TraceSource> sources) {
        TraceHeader first = sources.get(0).header();
        Map<String, Set<Value>> logged = loggedIds(sources);
        Map<String, Value> constants = withLoggedIds(first, logged);
        Map<String, Value> initial = new LinkedHashMap<>();
        for (TraceSource source : sources) {
            if (!Row.variables(source.header()).isEmpty()) {
                throw new TraceFormatException(source.name(), 1, 0, "a trace with rows, which cannot be merged or reordered",
                        "one trace that has all changes of its rows in order", "Validate it by itself");
            }
            differs(source, "spec", first.spec(), source.header().spec());
            differs(source, "constants", constants, withLoggedIds(source.header(), logged));
            differs(source, "null", first.nullConstant(), source.header().nullConstant());
            differs(source, "self", first.self(), source.header().self());
            differs(source, "observed", first.observed(), source.header().observed());
            differs(source, "shared", first.shared(), source.header().shared());
            differs(source, "network", sources.get(0).header().networks(), source.header().networks());
            differs(source, TraceHeader.DROPPED_MESSAGES, sources.get(0).header().hasDroppedMessages(),
                    source.header().hasDroppedMessages());
            differs(source, "hidden", first.hidden(), source.header().hidden());
            differs(source, "optional", first.optional(), source.header().optional());
            differs(source, "absent", first.sampled(), source.header().sampled());
            differs(source, "start, others or skew", first.options(), source.header().options());
            beginning(source, initial);
            Log log = new Log(source);
            logs.add(log);
            Entry earliest = log.at(0);
            if (earliest != null) {
                Integer other = byNode.put(earliest.event.node(), logs.size() - 1);
                oneLogANode &= other == null && earliest.event.hasNode();
                if (other != null && earliest.clock != null) {
                    throw new TraceFormatException(source.name(), earliest.line, 0, "events of " + earliest.event.node(),
                            "those of another process than in " + logs.get(other).source.name(),
                            "Write one log for each process");
                }
            }
        }
        header = first.withConstants(constants).withInitial(initial);
        mapped = sources.stream().map(ForwardingTrace::origin).filter(MappedLog.class::isInstance).map(MappedLog.class::cast)
                .distinct().toList();
        periodic = mapped.stream().anyMatch(log -> log.span().isPeriodic());
    }

    /** Returns the ids of all logs, for each constant that is the set of logged ids. */
    private static Map<String, Set<Value>> loggedIds(List<? extends TraceSource> sources) {
        Map<String, Set<Value>> ids = new LinkedHashMap<>();
        sources.stream().map(TraceSource::header).forEach(own -> own.constants().forEach((name, value) -> {
            if (isLogged(own, name) && value instanceof Value.SetOf set) {
                ids.computeIfAbsent(name, key -> new LinkedHashSet<>()).addAll(set.elements());
            }
        }));
        return ids;
    }

    private static boolean isLogged(TraceHeader own, String constant) {
        return own.source().get("loggedConstants") instanceof Value.SetOf names && names.elements().contains(Value.of(constant));
    }

    private static Map<String, Value> withLoggedIds(TraceHeader own, Map<String, Set<Value>> ids) {
        Map<String, Value> constants = new LinkedHashMap<>(own.constants());
        constants.replaceAll((name, value) -> isLogged(own, name) && value instanceof Value.SetOf ? Value.set(ids.get(name)) : value);
        return constants;
    }

    /** Adds what a log says of the initial state to what others say of it. */
    private void beginning(TraceSource source, Map<String, Value> initial) {
        source.header().initial().forEach((variable, value) -> {
            Value said = initial.get(variable);
            if (said instanceof Value.Except before && value instanceof Value.Except more
                    && before.gone().isEmpty() && more.gone().isEmpty()) {
                List<Value.Entry> entries = new ArrayList<>(before.changed());
                for (Value.Entry entry : more.changed()) {
                    before.changed().stream().filter(e -> e.key().equals(entry.key())).findFirst().ifPresentOrElse(
                            e -> differs(source, "initial " + variable + " at " + e.key(), e.value(), entry.value()),
                            () -> entries.add(entry));
                }
                initial.put(variable, new Value.Except(entries, List.of()));
            } else {
                differs(source, "initial " + variable, said == null ? value : said, value);
                initial.put(variable, value);
            }
        });
    }

    private void differs(TraceSource source, String what, Object expected, Object found) {
        if (!Objects.equals(expected, found)) {
            throw new TraceFormatException(source.name(), 1, 0, "a header with other " + what + " than the first log's",
                    what + " = " + expected, "Merge only logs of the same run");
        }
    }

    /** Returns the common header of all logs. It tells all that they say of the initial state, and the source of the first. */
    public TraceHeader header() {
        return header;
    }

    /** Returns the names of the specification that the logs' mapping uses, as of a single log. */
    public List<MappedName> names() {
        return logs.get(0).source.names();
    }

    /** Returns an error in the logs' common header together with where that stands in the first of them, as of a single log. */
    public String headerError(String error) {
        return logs.get(0).source.headerError(error);
    }

    /** Returns what messages call the source of the header: "the header", or "the mapping". */
    public String headerOrigin() {
        return logs.get(0).source.headerOrigin();
    }

    /**
     * Returns how the run ended: with a failure if one of the logs has one, quietly if all of them say so. Null if they do not
     * tell, or where a log has not been read to its end.
     */
    public TraceEnding ending() {
        TraceEnding common = logs.get(0).source.ending();
        for (Log log : logs) {
            TraceEnding ending = log.source.ending();
            if (ending != null && ending.failure() != null) {
                return ending;
            }
            common = Objects.equals(common, ending) ? common : null;
        }
        return common;
    }

    /** Returns the first place where the clock of a log counts an event that the log does not have; null if there is none. */
    public String gap() {
        return logs.stream().filter(log -> log.gap != null && !mayCountSkipped(log)).map(log -> log.gap).findFirst().orElse(null);
    }

    /** Asks the reader of the whole file, because only one of a file's parts reports its skipped lines. */
    private static boolean mayCountSkipped(Log log) {
        TraceSource file = ForwardingTrace.origin(log.source);
        return file.skipped().lines() > 0 && (!(file instanceof MappedLog reader) || reader.clocks().mayCount(log.node()));
    }

    /** Returns the lines of all logs that a mapping skips, as far as these have been read. */
    public SkippedLines skipped() {
        SkippedLines lines = logs.stream().map(log -> log.source.skipped().of(log.source.name())).reduce(SkippedLines::and)
                .orElse(SkippedLines.NONE);
        if (lines.step() == null && doubted != null) {
            return new SkippedLines(lines.kinds(), lines.unmet(), "events were left out because their clocks count more events of "
                    + doubted + " than its log has, but skipped lines without a clock may be these. Log the clock in every line "
                    + "that it counts", lines.ending());
        }
        return mapped.isEmpty() ? lines : SkippedLines.of(use().suspecting(lines.skips(), isRead()));
    }

    /** Returns why the order within one of the logs may be wrong, so that a divergence shows nothing; null if there is no reason. */
    public String doubtfulOrder() {
        return logs.stream().map(log -> log.source instanceof ListedTrace listed ? listed.doubt() : null).filter(Objects::nonNull)
                .findFirst().orElse(null);
    }

    /** Returns the readers of the logs that have a mapping. */
    List<MappedLog> mapped() {
        return mapped;
    }

    private MappingUse use() {
        return MappingUse.of(mapped.stream().map(MappedLog::use).toList());
    }

    private boolean isRead() {
        return mapped.stream().allMatch(MappedLog::isRead);
    }

    private long skippedCount(String node) {
        return mapped.stream().mapToLong(log -> log.clocks().count(node)).max().orElse(0);
    }

    /** Returns what the user should know about how the logs were read. */
    public List<String> notes() {
        return Stream.concat(logs.stream().flatMap(log -> log.source.notes().stream()),
                mapped.isEmpty() || !isRead() ? Stream.empty() : use().notes().stream()).distinct().toList();
    }

    /** Returns whether the events of different logs are known to be those of different nodes. */
    public boolean hasOneLogANode() {
        return oneLogANode;
    }

    /** Returns how many logs there are. */
    public int size() {
        return logs.size();
    }

    /** Returns what errors call a log. */
    public String name(int log) {
        return logs.get(log).source.name();
    }

    /** Returns the event at a position of a log, from 0, or null at its end. */
    public TraceEvent event(int log, long position) {
        Entry entry = logs.get(log).at(position);
        return entry == null ? null : entry.event;
    }

    /** Returns the line of the event at a position of a log. */
    public long line(int log, long position) {
        return logs.get(log).at(position).line;
    }

    /**
     * Returns the logs whose next event may come next. The log whose event is earliest, or knows of the fewest others, is first.
     * Empty if none
     * may, which is so at the end, and where events wait for what an incomplete log does not have.
     *
     * @param cut how many events of each log have happened
     * @throws TraceFormatException if the clocks contradict each other; the message names two events
     */
    public List<Integer> enabled(long[] cut) {
        if (periodic) {
            TimeSpan.requireOnePeriod(mapped.stream().map(MappedLog::span).toList());
        }
        List<Integer> enabled = new ArrayList<>(cut.length);
        boolean waiting = false;
        boolean missing = false;
        for (int i = 0; i < cut.length; i++) {
            Entry entry = logs.get(i).at(cut[i]);
            if (entry != null) {
                int on = waitsFor(entry, i, cut);
                waiting = true;
                missing |= on >= 0 && logs.get(on).at(cut[on]) == null;
                if (on < 0 && entry.attached) {
                    return List.of(i);
                } else if (on < 0) {
                    int place = enabled.size();
                    while (place > 0 && next(enabled.get(place - 1), cut).knowledge > entry.knowledge) {
                        place--;
                    }
                    enabled.add(place, i);
                }
            }
        }
        if (enabled.isEmpty() && waiting && !missing) {
            throw contradiction(cut);
        }
        return enabled;
    }

    private Entry next(int log, long[] cut) {
        return logs.get(log).at(cut[log]);
    }

    /** Returns the log for which an event has to wait, because an earlier event of it is missing; -1 if there is none. */
    private int waitsFor(Entry entry, int own, long[] cut) {
        long[] known = known(entry, own);
        for (int i = 0; i < known.length; i++) {
            if (known[i] == 0) {
                continue;
            }
            Entry next = next(i, cut);
            if (next != null && next.own <= known[i]) {
                return i;
            }
            if (next == null && logs.get(i).last < known[i] && skippedCount(logs.get(i).node()) < known[i]) {
                if (logs.get(i).source.complete()) {
                    throw new TraceFormatException(name(own), entry.line, 0,
                            entry.event.node() + " knowing of event " + known[i] + " of " + logs.get(i).node(),
                            "no more than the " + logs.get(i).last + " that " + name(i) + " has",
                            "The clocks contradict each other: these are logs of different runs, or events are lost");
                } else if (ForwardingTrace.origin(logs.get(i).source) instanceof MappedLog reader && reader.clocks().mayCountMore()) {
                    doubted = logs.get(i).node();
                }
                return i;
            }
        }
        EventDetails.Time time = entry.event.details().time();
        for (int i = 0; time != null && i < cut.length; i++) {
            EventDetails.Time earliest = i == own ? null : logs.get(i).earliest(cut[i]);
            if (earliest != null && earliest.isBefore(time, header.options().skew())) {
                return i;
            }
        }
        return -1;
    }

    /** Returns how many events of each other log an event knows of. */
    private long[] known(Entry entry, int own) {
        if (entry.known == null) {
            long[] known = new long[logs.size()];
            for (Map.Entry<String, Long> e : (entry.clock == null ? Map.<String, Long>of() : entry.clock).entrySet()) {
                if (e.getValue() == 0 || e.getKey().equals(entry.event.node())) {
                    continue;
                }
                Integer log = byNode.get(e.getKey());
                if (log == null && e.getValue() <= skippedCount(e.getKey())) {
                    continue;
                } else if (log == null) {
                    throw new TraceFormatException(name(own), entry.line, 0,
                            entry.event.node() + " knowing of event " + e.getValue() + " of " + e.getKey(),
                            "only events of " + String.join(", ", byNode.keySet().stream().sorted().toList()),
                            "Give the logs of all processes of the run");
                }
                known[log] = e.getValue();
            }
            entry.known = known;
        }
        return entry.known;
    }

    private TraceFormatException contradiction(long[] cut) {
        int log = 0;
        while (logs.get(log).at(cut[log]) == null) {
            log++;
        }
        Set<Integer> seen = new HashSet<>();
        while (seen.add(log)) {
            log = waitsFor(next(log, cut), log, cut);
        }
        TraceEvent event = next(log, cut).event;
        int on = waitsFor(next(log, cut), log, cut);
        TraceEvent other = next(on, cut).event;
        if (event.details().time() != null) {
            return new TraceFormatException(name(log), line(log, cut[log]), 0, "times or clocks by which this event comes both before "
                    + "and after that at " + name(on) + ":" + line(on, cut[on]), "times that agree with the order of each log and the clocks",
                    "Raise the skew");
        }
        return new TraceFormatException(name(log), line(log, cut[log]), 0,
                "clocks that contradict each other: this event of " + event.node() + ", " + event.clock()
                        + ", comes after that of " + other.node() + " at " + name(on) + ":" + line(on, cut[on]) + ", "
                        + other.clock() + ", and that one" + (waitsFor(next(on, cut), on, cut) == log ? "" : ", transitively,")
                        + " after this one",
                "clocks of one run", "Check how the program counts its events and passes its clock on");
    }

    /** Forgets the events before a cut, which will not be asked for again. */
    public void release(long[] cut) {
        for (int i = 0; i < cut.length; i++) {
            logs.get(i).release(cut[i]);
        }
    }

    /** Returns whether every log is known to be whole; final once all have been read to their ends. */
    public boolean complete() {
        return logs.stream().allMatch(l -> l.source.complete());
    }

    /** Returns whether a log ends at a position without a footer, so that later events may be lost. */
    public boolean breaksOffAt(int log, long position) {
        TraceSource source = logs.get(log).source;
        // If a mapping names no end, none of its logs has one, and only a half line shows a kill.
        // The last step of a run is no such end, since it lies in one of the logs.
        boolean couldEnd = !(ForwardingTrace.origin(source) instanceof MappedLog reader) || reader.mapping().keys().end != null;
        return logs.get(log).at(position) == null && !source.complete() && (couldEnd || source.cutShort());
    }

    /** Returns the names of the logs whose last line was cut short. */
    public List<String> cutShort() {
        return logs.stream().filter(l -> l.source.cutShort()).map(l -> l.source.name()).toList();
    }

    /** Returns how many events are left at a cut, as far as they have been read. */
    public long left(long[] cut) {
        long left = 0;
        for (int i = 0; i < cut.length; i++) {
            left += logs.get(i).first + logs.get(i).window.size() - cut[i];
        }
        return left;
    }

    @Override
    public void close() {
        logs.forEach(l -> l.source.close());
    }

    /** An event of a log. */
    private static final class Entry {
        private final TraceEvent event;
        private final long line;
        /** The process's own count. */
        private final long own;
        /** How many events it knows of. */
        private final long knowledge;
        /** How many of each other log, once that was asked. */
        private long[] known;
        /** Whether it gives the state after the optional step before it, so that no other event comes between them. */
        private boolean attached;
        /** The clock of its line, which only the first step of a line carries; null if there is none. */
        private final Map<String, Long> clock;
        /** Of the times from this event on, the one that ends first, once that was asked. */
        private EventDetails.Time earliest;

        Entry(TraceEvent event, Map<String, Long> clock, long own, long line) {
            this.event = event;
            this.clock = clock;
            this.own = own;
            this.line = line;
            long all = 0;
            for (long count : clock == null ? List.<Long>of() : clock.values()) {
                all += count;
            }
            knowledge = event.details().time() != null ? event.details().time().start() : all;
        }
    }

    /** One process's log. */
    private static final class Log {
        private static final int MIN_RELEASED = 64;
        /** How many later events of a log may order the next one of another log. */
        private static final int MOST_AHEAD = 1_000;
        private final TraceSource source;
        private final List<Entry> window = new ArrayList<>();
        private long first;
        /** The process's own count at the event read last. */
        private long last;
        private long lastLine;
        /** The time that starts last among those read. */
        private EventDetails.Time latest;
        private TraceEvent previous;
        private String gap;
        private boolean ended;
        /** Whether the event read last is an optional step. */
        private boolean afterOptional;

        Log(TraceSource source) {
            this.source = source;
        }

        Entry at(long position) {
            while (!ended && position >= first + window.size()) {
                TraceEvent event = source.next();
                if (event == null) {
                    ended = true;
                } else {
                    boolean furtherStep = event.clock() == null && previous != null && source.line() == lastLine
                            && !ListedTrace.beginsRecord(source)
                            && event.node().equals(previous.node()) && Objects.equals(event.details().time(), previous.details().time());
                    if (!furtherStep) {
                        check(event);
                    }
                    lastLine = source.line();
                    Entry entry = new Entry(event, previous.clock(), last, lastLine);
                    entry.attached = furtherStep && afterOptional && event.details().stutter();
                    afterOptional = event.details().optional();
                    window.add(entry);
                }
            }
            return position >= first + window.size() ? null : window.get((int) (position - first));
        }

        /** Returns the time that ends first among those of the events from a position on; null if the next event has none. */
        EventDetails.Time earliest(long position) {
            Entry entry = at(position);
            if (entry == null || entry.event.details().time() == null) {
                return null;
            }
            if (entry.earliest == null) {
                entry.earliest = entry.event.details().time();
                // No event is certainly before an earlier one of its log, so the search ends at the first that is certainly later.
                for (long later = position + 1; later <= position + MOST_AHEAD && at(later) != null; later++) {
                    EventDetails.Time time = at(later).event.details().time();
                    if (time != null && entry.earliest.isBefore(time, skew())) {
                        break;
                    }
                    entry.earliest = time != null && time.end() < entry.earliest.end() ? time : entry.earliest;
                }
            }
            return entry.earliest;
        }

        private long skew() {
            return source.header().options().skew();
        }

        private void check(TraceEvent event) {
            Map<String, Long> clock = event.clock();
            EventDetails.Time time = event.details().time();
            if (clock == null && (time == null || previous != null && previous.clock() != null)) {
                throw error("an event without a clock", "a vector clock, or else a time, in every event of logs that are merged",
                        "Log one of them (in a mapping: \"clock\" or \"time\"), or write one trace of the whole run");
            }
            if (previous != null && !previous.node().equals(event.node())) {
                throw error("an event of " + event.node(), "events of " + previous.node() + " only",
                        "Write one log for each process, or let the mapping sort the lines (\"order\")");
            }
            if (time != null && latest != null && time.isBefore(latest, skew())) {
                throw error("the time " + time.end() + " behind the time " + latest.start(), "times that go back by no more than the skew",
                        Lanes.TIME_GOES_BACK);
            }
            latest = time != null && (latest == null || time.start() > latest.start()) ? time : latest;
            if (clock == null) {
                previous = event;
                return;
            } else if (previous != null && previous.clock() == null) {
                throw error("an event with a clock after one without", "a vector clock in all events or in none", "Log the clock");
            }
            Long own = clock.get(event.node());
            if (own == null || own <= last) {
                throw error("clock " + clock + " at " + event.node(), "an entry of " + event.node() + " above " + last,
                        "A process's own entry counts its events; the events are out of order, or the log was changed");
            }
            if (previous != null && !(clock instanceof ClockEntries entries && entries.isNotBelow(previous.clock()))) {
                previous.clock().forEach((node, count) -> {
                    if (clock.getOrDefault(node, 0L) < count) {
                        throw error(event.node() + " forgetting events of " + node + " in its clock " + clock,
                                "at least " + count + " of " + node, "A vector clock never goes back");
                    }
                });
            }
            gap = gap == null && own > last + 1 ? CausalOrder.gap(event.node(), last, own, source.name(), source.line()) : gap;
            last = own;
            previous = event;
        }

        String node() {
            return previous.node();
        }

        private TraceFormatException error(String found, String expected, String remedy) {
            return new TraceFormatException(source.name(), source.line(), 0, found, expected, remedy);
        }

        void release(long position) {
            long gone = Math.min(position - first, window.size());
            // Many at a time, since the rest moves.
            if (gone >= MIN_RELEASED && gone > window.size() / 2) {
                window.subList(0, (int) gone).clear();
                first += gone;
            }
        }
    }
}
