package dev.synod.replay;

import dev.synod.spec.text.Words;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.EditableRun;
import dev.synod.trace.reader.ForwardingTrace;
import dev.synod.trace.reader.LogFiles;
import dev.synod.trace.reader.LogRun;
import dev.synod.trace.reader.MappedReader;
import dev.synod.trace.reader.Mapping;
import dev.synod.trace.reader.RotatedLogs;
import dev.synod.trace.reader.TraceLimits;
import dev.synod.trace.reader.TraceReader;
import dev.synod.trace.reader.TraceSource;
import dev.synod.trace.reader.mapping.SkipWatch;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/**
 * How files are read as traces: by a mapping, if there is one; else by their content, as traces of this project, states of the
 * Informal Trace Format, counterexamples of TLC, histories of Jepsen, or logs for ShiViz.
 */
public final class TraceFormats {
    /** This project's own format, and states of the Informal Trace Format. */
    public static final TraceFormats OWN = new TraceFormats(null, Map.of(), Map.of());

    private static final String ITF = ".itf.json";

    private final Mapping mapping;
    private final Map<String, Value> constants;
    /** The files of each rotated log, oldest first, by its newest file. */
    private final Map<Path, List<Path>> rotated;

    /** The run to which the files are confined; null if they are read whole. */
    private final Run run;

    /** A run with its name, and the way to open each of its files, alone or as one part of several. */
    private record Run(String name, BiFunction<String, Boolean, TraceSource> opener, LongFunction<Optional<String>> advice) {}

    private TraceFormats(Mapping mapping, Map<String, Value> constants, Map<Path, List<Path>> rotated) {
        this(mapping, constants, rotated, null);
    }

    private TraceFormats(Mapping mapping, Map<String, Value> constants, Map<Path, List<Path>> rotated, Run run) {
        this.run = run;
        this.rotated = rotated;
        this.mapping = mapping;
        this.constants = constants;
    }

    /**
     * Returns the formats with which foreign logs are read.
     *
     * @param mapping   how they are read, or null if their names say it
     * @param constants the values of the specification's constants that logs do not hold
     */
    public static TraceFormats of(Mapping mapping, Map<String, Value> constants) {
        return new TraceFormats(mapping, new LinkedHashMap<>(constants), Map.of());
    }

    /**
     * Returns these formats for files that are the parts of rotated logs, such as {@code app.log.1} and {@code app.log}. Opening the
     * newest file of a log reads all of its parts; {@link #logs} returns the newest files.
     *
     * @param oneLog whether all files are one log. If their names do not show their order, they are read in the given order
     * @throws TraceFormatException if a part is missing
     */
    public TraceFormats withRotated(List<Path> files, boolean oneLog) {
        List<List<Path>> logs = RotatedLogs.grouped(files);
        Map<Path, List<Path>> parts = new LinkedHashMap<>();
        (oneLog && logs.size() > 1 ? List.of(List.copyOf(files)) : logs).forEach(log -> parts.put(log.get(log.size() - 1), log));
        return new TraceFormats(mapping, constants, parts);
    }

    /** Returns the files without those that are older parts of a rotated log. */
    public List<Path> logs(List<Path> files) {
        if (rotated.isEmpty() && mapping != null && mapping.isRotated()) {
            return withRotated(files, false).logs(files);
        }
        return rotated.isEmpty() ? files : files.stream().filter(rotated::containsKey).toList();
    }

    /** Returns whether a smaller trace can be made of a file by leaving out lines. */
    public boolean canMinimise(Path file) {
        return rotated.isEmpty() && (mapping == null ? LogFiles.format(file) == LogFiles.Format.TRACE : mapping.canCopy());
    }

    /** Returns whether the lines of a file are in no particular order, so that all orders that its clocks or times allow count. */
    boolean isUnordered(Path file) {
        return mapping == null ? LogFiles.isUnordered(file) : mapping.isUnordered();
    }

    /** Returns whether files are read by a mapping, and so are not written in this project's format. */
    public boolean isMapped() {
        return mapping != null;
    }

    /** Returns whether a mapping splits the files into runs. */
    public boolean hasRuns() {
        return mapping != null && mapping.hasRuns();
    }

    /** Returns whether a file gives states, of which none can be left out, rather than events. */
    public boolean hasStates(Path file) {
        return mapping == null ? file.toString().endsWith(ITF) || LogFiles.format(file) == LogFiles.Format.STATES : mapping.hasStates();
    }

    /**
     * Returns the traces in and below a folder, in the order of their paths: files that end in {@code .ndjson}, {@code .jsonl} or {@code
     * .itf.json}, with a mapping those that end in {@code .log} or like a file that it reads, and other files whose content is a trace.
     *
     * @param warnings receives a line that names the files which are left out, apart from modules, configurations and mappings
     * @throws dev.synod.spec.text.UnusableInputException if there is no trace
     * @throws IOException                          if the folder cannot be read
     */
    public List<Path> tracesIn(Path folder, Consumer<String> warnings) throws IOException {
        return logs(TraceFiles.in(folder, mapping, warnings));
    }

    /**
     * Copies those lines of a log that tell some of its events.
     *
     * @param events the events, with the clocks that the lines are to have, by the numbers of their lines
     * @throws IOException if the log cannot be read or the part not written
     */
    public void copy(Path log, Map<Long, TraceEvent> events, OutputStream part) throws IOException {
        if (!isMapped()) {
            throw new IllegalStateException(log + " has no mapping, so its lines cannot be copied. Write its events with a TraceWriter");
        }
        try (InputStream in = TraceLimits.open(log)) {
            mapping.copy(in, events, part);
        }
    }

    /**
     * Opens a file.
     *
     * @throws TraceFormatException if its beginning is malformed
     * @throws UncheckedIOException if it cannot be read
     */
    public TraceSource open(Path file) {
        return open(file, false);
    }

    /** Opens the file of one process among several. */
    public TraceSource openPart(Path file) {
        return open(file, true);
    }

    /**
     * Returns readers of a file that needs no mapping and is one run in the order of its lines. The first is the reader that found this
     * out, so the caller must take and close it. Empty for all other files, and for one whose beginning cannot be read.
     */
    Optional<Supplier<TraceSource>> readersInOrder(Path file) {
        if (mapping != null || !rotated.isEmpty()) {
            return Optional.empty();
        }
        try {
            return LogFiles.openInOrder(LogFiles.bytes(file), file.toString(), constants).map(this::withConstants).map(reader -> {
                AtomicBoolean taken = new AtomicBoolean();
                return () -> taken.getAndSet(true) ? open(file) : reader;
            });
        } catch (IOException | UncheckedIOException | TraceFormatException e) {
            return Optional.empty();
        }
    }

    /** Reports each run in some logs, at least one, as the formats that read only its lines. */
    void eachRun(List<Path> logs, Consumer<TraceFormats> found) {
        if (mapping != null ? !mapping.isReadAhead() : !logs.stream().allMatch(log -> LogFiles.format(log) == LogFiles.Format.SHIVIZ)) {
            found.accept(this);
            return;
        }
        LogRun.each(mapping, texts(logs), each -> found.accept(new TraceFormats(mapping, constants, rotated,
                new Run(each.name(), (file, part) -> each.open(file, constants, part), each::advice))));
    }

    private Map<String, Supplier<InputStream>> texts(List<Path> logs) {
        Map<String, Supplier<InputStream>> texts = new LinkedHashMap<>();
        logs.forEach(log -> texts.put(log.toString(), () -> text(log)));
        return texts;
    }

    /** Reads each run of some logs into memory. */
    void eachEditableRun(List<Path> logs, Consumer<EditableRun> found) {
        Map<String, Supplier<InputStream>> texts = texts(logs);
        if (mapping == null) {
            found.accept(EditableRun.ofTraces(texts));
        } else {
            LogRun.each(mapping, texts, each -> found.accept(EditableRun.of(each, texts.keySet())));
        }
    }

    /** Returns the formats that read an edited run in the place of its files. */
    TraceFormats edited(EditableRun original, EditableRun.Edit edit) {
        return new TraceFormats(mapping, constants, rotated,
                new Run("", (file, part) -> withConstants(original.open(file, edit, constants, part)), events -> Optional.empty()));
    }

    /**
     * Returns the header of a file, or of its first run.
     *
     * @throws TraceFormatException if the file is malformed
     * @throws UncheckedIOException if it cannot be read
     */
    public TraceHeader header(Path file) {
        List<TraceHeader> headers = new ArrayList<>();
        eachRun(List.of(file), each -> {
            if (headers.isEmpty()) {
                try (TraceSource source = each.openPart(file)) {
                    headers.add(source.header());
                }
            }
        });
        return headers.get(0);
    }

    /** Returns advice on the mapping if the run that is read diverges after some events. */
    Optional<String> advice(long explained) {
        return run == null ? Optional.empty() : run.advice().apply(explained);
    }

    /** Returns what tells the run that is read from the others in its files; empty if there are none. */
    String runName() {
        return run == null ? "" : run.name();
    }

    private List<Path> parts(Path file) throws IOException {
        return rotated.containsKey(file) ? rotated.get(file)
                : mapping != null && mapping.isRotated() ? RotatedLogs.partsOf(file) : List.of(file);
    }

    private InputStream text(Path file) {
        try {
            List<Path> parts = parts(file);
            return parts.size() == 1 ? LogFiles.bytes(file) : RotatedLogs.joined(parts, mapping == null ? null : mapping.encoding());
        } catch (IOException e) {
            throw new TraceFormatException(file.toString(), 1, 0, "a file that cannot be read (" + Words.why(e) + ")", "a log",
                    "Check its name and permissions");
        }
    }

    private TraceSource open(Path file, boolean part) {
        if (run != null) {
            return run.opener().apply(file.toString(), part);
        }
        try {
            List<Path> parts = parts(file);
            return parts.size() == 1 ? open(LogFiles.bytes(file), file.toString(), part, false)
                    : RotatedLogs.open(parts, mapping == null ? null : mapping.encoding(), in -> open(in, file.toString(), part, false));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Opens a stream, which the trace closes.
     *
     * @param name what errors call it; its ending may tell the format
     */
    public TraceSource open(InputStream in, String name) {
        return open(in, name, false, false);
    }

    /** Opens a stream into which a trace is still being written; the trace ends with its footer. */
    public TraceSource openLive(InputStream in, String name) {
        return open(in, name, false, true);
    }

    private TraceSource open(InputStream in, String name, boolean part, boolean live) {
        if (mapping != null) {
            return MappedReader.open(mapping, in, name, constants, part, live);
        } else if (name.endsWith(ITF) && live) {
            throw new TraceFormatException(name, 1, 0, "a file of states, which is not written line by line",
                    "a trace of events", "Replay it when it is written");
        }
        return withConstants(live ? TraceReader.ofLive(in, name) : LogFiles.open(in, name, constants, part));
    }

    private TraceSource withConstants(TraceSource reader) {
        return constants.isEmpty() || !(reader instanceof TraceReader) ? reader : configured(reader);
    }

    /** Returns a trace with constants added to those of its header. */
    private TraceSource configured(TraceSource reader) {
        Map<String, Value> all = new LinkedHashMap<>(reader.header().constants());
        constants.forEach((constant, value) -> {
            boolean isNull = constant.equals(reader.header().nullConstant()) && value.equals(new Value.Model(constant));
            Value own = isNull ? value : all.put(constant, value);
            if (own != null && !SkipWatch.normal(own).equals(SkipWatch.normal(value))) {
                reader.close();
                throw new TraceFormatException(reader.name(), 1, 0, constant + " = " + own + " in the header, and "
                        + constant + " = " + value + " in the configuration (--cfg)", "each constant's value once",
                        "Correct one of them");
            }
        });
        TraceHeader header = reader.header().withConstants(all);
        return new ForwardingTrace(reader) {
            @Override
            public TraceHeader header() {
                return header;
            }
        };
    }
}
