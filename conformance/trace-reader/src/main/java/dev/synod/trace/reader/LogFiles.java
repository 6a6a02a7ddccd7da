package dev.synod.trace.reader;

import dev.synod.trace.EventDetails;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.history.Operations;
import dev.synod.trace.reader.mapping.LoadedMapping;
import dev.synod.trace.reader.mapping.MappingGap;
import dev.synod.trace.reader.mapping.MappingUse;
import dev.synod.trace.reader.syntax.DamagedInput;
import dev.synod.trace.reader.syntax.EdnRecords;
import dev.synod.trace.reader.syntax.InputLimits;
import dev.synod.trace.reader.syntax.JepsenLines;
import dev.synod.trace.reader.syntax.LineRecords;
import dev.synod.trace.reader.syntax.LogSyntax;
import dev.synod.trace.reader.syntax.Records;
import dev.synod.trace.reader.syntax.ShiVizRecords;
import dev.synod.trace.reader.syntax.TlcCounterexample;
import dev.synod.trace.reader.syntax.Utf8Input;
import dev.synod.trace.reader.syntax.WholeFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Recognises the format of a trace by its content, and opens it. */
@NullMarked
public final class LogFiles {
    private static final int HEAD = 1 << 12;
    /** How far into a text the first state or operation is looked for. */
    private static final int PREAMBLE = 16 << 20;
    private static final Pattern ITF_NAME = Pattern.compile("(?i).*\\.itf\\.json(\\.\\w+)?");
    private static final Pattern JSON = Pattern.compile("[\\s\u001e]*+\\[?\\s*+\\{\\s*+\"");
    private static final Pattern STATES = Pattern.compile(
            "\\s*+\\[?\\s*+\\{\\s*+\"(?:(?:#meta|vars|states|params|loop|counterexample)\"|(?:action|state)\"\\s*+:\\s*+\\[)");
    private static final Pattern JSON_HISTORY = Pattern.compile("\"type\"\\s*+:\\s*+\"invoke\"");
    private static final Pattern EDN = Pattern.compile("(?:\\s|;[^\\n]*+)*+[\\[(]?(?:\\s|;[^\\n]*+)*+(?:#[\\w./-]++\\s*+)?\\{\\s*+:");

    /** The formats that need no mapping. */
    public enum Format { TRACE, STATES, SHIVIZ, EDN_HISTORY, JSON_HISTORY, LOGGED_HISTORY, WRITTEN }

    private record Recognised(Format format, InputStream text) {}

    private LogFiles() {}

    /** Opens a file as it is, and refuses a folder, a pipe or a device. */
    public static InputStream bytes(Path file) throws IOException {
        return InputLimits.openBytes(file);
    }

    /** Returns the format of a file; {@link Format#TRACE} if it has none of the others or cannot be read. */
    public static Format format(Path file) {
        try (InputStream in = bytes(file)) {
            return recognised(in, file.toString()).format();
        } catch (IOException | UncheckedIOException | TraceFormatException e) {
            return Format.TRACE;
        }
    }

    /** Returns whether the clocks or times of a file order its events, and not its lines; false if it cannot be read. */
    public static boolean isUnordered(Path file) {
        try (InputStream in = bytes(file)) {
            Recognised read = recognised(in, file.toString());
            if (read.format() != Format.TRACE) {
                return read.format() == Format.SHIVIZ;
            }
            try (TraceSource trace = TraceReader.of(read.text(), file.toString())) {
                return Lanes.hasIntervals(trace.header());
            }
        } catch (IOException | UncheckedIOException | TraceFormatException e) {
            return false;
        }
    }

    /** Returns whether a header says that steps whose times overlap may have happened in either order. */
    public static boolean hasIntervals(TraceHeader header) {
        return Lanes.hasIntervals(header) || Lanes.mayOverlap(header);
    }

    /** Reads a trace, and returns whether its times allow another order than that of its lines. */
    public static boolean hasOverlaps(TraceSource trace) {
        long end = Long.MIN_VALUE;
        for (TraceEvent event = trace.next(); event != null; event = trace.next()) {
            EventDetails.Time time = event.details().time();
            if (time == null || time.start() <= end) {
                return time != null;
            }
            end = time.end();
        }
        return false;
    }

    /** Returns one of several logs, without its times if they only count within its own process. */
    public static TraceSource amongOthers(TraceSource log) {
        return !Lanes.mayOverlap(log.header()) ? log : new ForwardingTrace(log) {
            @Override
            public @Nullable TraceEvent next() {
                TraceEvent event = super.next();
                return event == null ? null : event.withDetails(event.details().withTime(null));
            }
        };
    }

    /**
     * Opens a trace in any format that needs no mapping; it closes the stream.
     *
     * @param constants values of constants; those of a {@link Format#TRACE} are its header's
     * @param part      whether it is one of several logs of a run
     */
    public static TraceSource open(InputStream in, String name, Map<String, Value> constants, boolean part) {
        return open(recognised(in, name), name, constants, part);
    }

    /** Opens a trace that is one run in the order of its lines; empty, with the stream closed, if clocks or times order it. */
    public static Optional<TraceSource> openInOrder(InputStream in, String name, Map<String, Value> constants) throws IOException {
        Recognised file = recognised(in, name);
        if (file.format() == Format.SHIVIZ) {
            file.text().close();
            return Optional.empty();
        }
        TraceSource trace = open(file, name, constants, false);
        if (file.format() == Format.TRACE && Lanes.hasIntervals(trace.header())) {
            trace.close();
            return Optional.empty();
        }
        return Optional.of(trace);
    }

    private static TraceSource open(Recognised file, String name, Map<String, Value> constants, boolean part) {
        InputStream text = file.text();
        return switch (file.format()) {
            case TRACE -> part ? TraceReader.ofPart(text, name) : TraceReader.of(text, name);
            case STATES -> ItfReader.of(text, name, constants);
            case SHIVIZ -> part ? new ShiVizCalls(text, name, constants) : Lanes.sorted(new ShiVizCalls(text, name, constants));
            case WRITTEN -> new WrittenRunReader(WholeFile.text(text, name, null), name, constants);
            case EDN_HISTORY, JSON_HISTORY, LOGGED_HISTORY ->
                    new HistoryReader(Operations.read(operations(text, name, file.format()), name), constants);
        };
    }

    /** Returns another reader of a trace that is a history in one of Jepsen's formats; empty for any other trace. */
    public static Optional<TraceSource> history(TraceSource trace) {
        return ForwardingTrace.origin(trace) instanceof HistoryReader reader ? Optional.of(reader.again()) : Optional.empty();
    }

    /** Returns the time of the last event of a {@link #history}. Events of different processes with one tick have no known order. */
    public static long tick(TraceSource history) {
        return ((HistoryReader) history).tick();
    }

    /** Opens the records of a history in one of Jepsen's formats; empty, with the stream closed, if the file has another format. */
    public static Optional<Records> operations(InputStream in, String name) throws IOException {
        Recognised file = recognised(in, name);
        if (!List.of(Format.EDN_HISTORY, Format.JSON_HISTORY, Format.LOGGED_HISTORY).contains(file.format())) {
            file.text().close();
            return Optional.empty();
        }
        return Optional.of(operations(file.text(), name, file.format()));
    }

    private static Records operations(InputStream text, String name, Format format) {
        return switch (format) {
            case EDN_HISTORY -> new EdnRecords(WholeFile.text(text, name, null), name);
            case LOGGED_HISTORY -> new JepsenLines(WholeFile.text(text, name, null), name);
            default -> new LineRecords(text, name, LogSyntax.JSON);
        };
    }

    private static Recognised recognised(InputStream in, String name) {
        InputStream text = Utf8Input.of(in, null);
        try {
            byte[] head = text.readNBytes(HEAD);
            InputStream read = new ByteArrayInputStream(head);
            String start = new String(head, StandardCharsets.UTF_8);
            if (head.length == HEAD && !JSON.matcher(start).lookingAt()) {
                byte[] more = text.readNBytes(PREAMBLE);
                read = new SequenceInputStream(read, new ByteArrayInputStream(more));
                start += new String(more, StandardCharsets.UTF_8);
            }
            return new Recognised(ITF_NAME.matcher(name).matches() ? Format.STATES : formatOf(start),
                    Utf8Input.converted(new SequenceInputStream(read, text)));
        } catch (IOException e) {
            try {
                text.close();
            } catch (IOException suppressed) {
                e.addSuppressed(suppressed);
            }
            throw DamagedInput.reported(e, name, 1);
        }
    }

    private static Format formatOf(String start) {
        if (JSON.matcher(start).lookingAt()) {
            return start.contains("\"synod-") ? Format.TRACE : STATES.matcher(start).lookingAt() ? Format.STATES
                    : JSON_HISTORY.matcher(start).find() && start.contains("\"process\"") && start.contains("\"f\"") ? Format.JSON_HISTORY
                    : Format.TRACE;
        }
        return EDN.matcher(start).lookingAt() ? Format.EDN_HISTORY
                : ShiVizRecords.hasPattern(start.lines().findFirst().orElse("")) ? Format.SHIVIZ
                : TlcCounterexample.isIn(start) ? Format.STATES : JepsenLines.isIn(start) ? Format.LOGGED_HISTORY
                : WrittenRunReader.isIn(start) ? Format.WRITTEN : Format.TRACE;
    }

    /** Reads a log whose lines are in no particular order, and returns the sequences to merge: as a rule, one for each node. */
    public static List<TraceSource> lanes(TraceSource log) {
        return lanes(log, () -> true);
    }

    /** Does the same, and asks whether to sort the lines of each node if the file looks shuffled without its mapping saying so. */
    public static List<TraceSource> lanes(TraceSource log, BooleanSupplier maySort) {
        return Lanes.of(log, maySort);
    }

    /** Reads such a log, and returns it in one of the orders that its clocks and times allow. */
    public static TraceSource sorted(TraceSource log) {
        return Lanes.sorted(log);
    }

    /** Tells the reader of a log which actions the specification has, so that it reports a skipped line that begins like one. */
    public static void expectActions(TraceSource log, Collection<String> actions) {
        if (ForwardingTrace.origin(log) instanceof MappedLog reader) {
            reader.expectActions(actions);
        }
    }

    /** Tells the same to the readers of several logs. */
    public static void expectActions(CausalMerge logs, Collection<String> actions) {
        logs.mapped().forEach(log -> log.expectActions(actions));
    }

    /** Returns what the mapping of a log that was read to its end did not check; nothing for a trace without a mapping. */
    public static List<MappingGap> gaps(TraceSource log) {
        TraceSource origin = ForwardingTrace.origin(log);
        if (origin instanceof ItfReader states) {
            return states.gaps();
        }
        return origin instanceof MappedLog reader && reader.isRead() ? reader.use().gaps() : List.of();
    }

    /** Returns the same for several logs together. */
    public static List<MappingGap> gaps(CausalMerge logs) {
        return logs.mapped().isEmpty() ? List.of() : MappingUse.of(logs.mapped().stream().map(MappedLog::use).toList()).gaps();
    }

    /** Returns the mapping of a log of events; null if it has none. */
    public static @Nullable LoadedMapping mapping(TraceSource log) {
        return ForwardingTrace.origin(log) instanceof MappedLog reader ? reader.mapping() : null;
    }

    /** Returns the mapping of several logs; null if they have none. */
    public static @Nullable LoadedMapping mapping(CausalMerge logs) {
        return logs.mapped().isEmpty() ? null : logs.mapped().get(0).mapping();
    }

    /** Returns whether a trace is read from a file in the Informal Trace Format. */
    public static boolean isItf(TraceSource trace) {
        return ForwardingTrace.origin(trace) instanceof ItfReader && !trace.header().source().containsKey("tool");
    }

    /**
     * Returns such a trace in the terms of a specification.
     *
     * @param variables  its variables
     * @param isFunction whether it represents the variant with a tag as a function from the tag, as Apalache's module Variants does
     */
    public static TraceSource inTermsOf(TraceSource states, List<String> variables, Predicate<String> isFunction) {
        return new ItfStates(states, variables, isFunction);
    }
}
