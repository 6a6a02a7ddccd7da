package dev.synod.replay;

import dev.synod.replay.source.SpecConfiguration;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.ItfReader;
import dev.synod.trace.reader.MappedReader;
import dev.synod.trace.reader.Mapping;
import dev.synod.trace.reader.TraceLimits;
import dev.synod.trace.reader.TraceReader;
import dev.synod.trace.reader.TraceSource;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * How files are read as traces: by a mapping, if there is one; else as states of the Informal Trace Format, if the file's
 * name ends in {@code .itf.json}; else as traces of this project.
 */
public final class TraceFormats {
    /** This project's own format, and states of the Informal Trace Format. */
    public static final TraceFormats OWN = new TraceFormats(null, Map.of());

    private static final String ITF = ".itf.json";

    private final Mapping mapping;
    private final Map<String, Value> constants;

    private TraceFormats(Mapping mapping, Map<String, Value> constants) {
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
        return new TraceFormats(mapping, new LinkedHashMap<>(constants));
    }

    /** Returns whether files are read by a mapping, and so are not written in this project's format. */
    public boolean isMapped() {
        return mapping != null;
    }

    /** Returns whether a file gives states, of which none can be left out, rather than events. */
    public boolean hasStates(Path file) {
        return mapping == null ? file.toString().endsWith(ITF) : mapping.hasStates();
    }

    /**
     * Returns the traces in and below a folder, in the order of their paths: files that end in {@code .ndjson}, {@code .jsonl} or {@code
     * .itf.json}, with a mapping those that end in {@code .log}, and other files whose content is a trace.
     *
     * @param warnings receives a line that names the files which are left out, apart from modules, configurations and mappings
     * @throws dev.synod.tlc.UnusableInputException if there is no trace
     * @throws IOException                          if the folder cannot be read
     */
    public List<Path> tracesIn(Path folder, Consumer<String> warnings) throws IOException {
        return TraceFiles.in(folder, isMapped(), isMapped() && mapping.hasStates(), warnings);
    }

    /**
     * Copies those lines of a log that tell some of its events.
     *
     * @param events the events, with the clocks that the lines are to have, by the numbers of their lines
     * @throws IOException if the log cannot be read or the part not written
     */
    public void copy(Path log, Map<Long, TraceEvent> events, OutputStream part) throws IOException {
        try (InputStream in = new BufferedInputStream(TraceLimits.open(log))) {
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
        return open(stream(file), file.toString(), false, false);
    }

    /** Opens the file of one process among several. */
    public TraceSource openPart(Path file) {
        return open(stream(file), file.toString(), true, false);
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
        } else if (name.endsWith(ITF)) {
            return ItfReader.of(in, name, constants);
        }
        TraceReader reader = part ? TraceReader.ofPart(in, name)
                : live ? TraceReader.ofLive(in, name) : TraceReader.of(in, name);
        return constants.isEmpty() ? reader : configured(reader);
    }

    /** Returns a trace with constants added to those of its header. */
    private TraceSource configured(TraceReader reader) {
        Map<String, Value> all = new LinkedHashMap<>(reader.header().constants());
        constants.forEach((constant, value) -> {
            boolean isNull = constant.equals(reader.header().nullConstant()) && value.equals(new Value.Model(constant));
            Value own = isNull ? value : all.put(constant, value);
            if (own != null && !own.equals(value)) {
                reader.close();
                throw new TraceFormatException(reader.name(), 1, 0, constant + " = " + own + " in the header, and "
                        + constant + " = " + value + " in the configuration (--cfg)", "each constant's value once",
                        "Correct one of them");
            }
        });
        TraceHeader header = reader.header().withConstants(all);
        return new TraceSource() {
            @Override
            public String name() {
                return reader.name();
            }

            @Override
            public TraceHeader header() {
                return header;
            }

            @Override
            public TraceEvent next() {
                return reader.next();
            }

            @Override
            public long line() {
                return reader.line();
            }

            @Override
            public boolean complete() {
                return reader.complete();
            }

            @Override
            public boolean cutShort() {
                return reader.cutShort();
            }

            @Override
            public void close() {
                reader.close();
            }
        };
    }

    private static InputStream stream(Path file) {
        try {
            return TraceLimits.open(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @deprecated use the type of the same name in {@code dev.synod.trace.reader} */
    @Deprecated
    public static TraceFormats of(dev.synod.trace.Mapping mapping, Map<String, Value> constants) {
        return of((Mapping) mapping, constants);
    }

    /** @deprecated use {@link SpecConfiguration#read} */
    @Deprecated
    public static Map<String, Value> constants(Path config) {
        return SpecConfiguration.read(config).constants();
    }
}
