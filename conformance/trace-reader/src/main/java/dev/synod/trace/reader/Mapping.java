package dev.synod.trace.reader;

import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.mapping.LineCopier;
import dev.synod.trace.reader.mapping.LoadedMapping;
import dev.synod.trace.reader.mapping.MappingKeys;
import dev.synod.trace.reader.mapping.Rule;
import dev.synod.trace.reader.syntax.LogRecords;
import dev.synod.trace.reader.syntax.LogSyntax;
import dev.synod.trace.reader.syntax.Records;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import synod.shaded.jackson.databind.JsonNode;

/**
 * Tells how to read the log of another program as a trace: where in a line the node, the action, its arguments, the clock and the
 * variables stand, and of which type they are. {@code conformance/docs/mappings.md} describes the file.
 *
 * <p>A mapping accounts for everything in a line: what it neither reads nor lists under {@code ignore} is an error, since
 * a misspelt place would hide what the program did.
 */
public final class Mapping {
    /** The format's name and version, the value of {@code format}. */
    public static final String FORMAT = MappingKeys.FORMAT;

    private final LoadedMapping loaded;
    private final MappingKeys keys;

    private Mapping(LoadedMapping loaded) {
        this.loaded = loaded;
        keys = loaded.keys();
    }

    /**
     * Reads a mapping.
     *
     * @throws TraceFormatException if it is malformed
     * @throws UncheckedIOException if it cannot be read
     */
    public static Mapping of(Path file) {
        try {
            return of(Files.readAllBytes(file), file.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Reads a mapping.
     *
     * @param name what errors call it
     */
    public static Mapping of(byte[] bytes, String name) {
        return new Mapping(LoadedMapping.of(bytes, name));
    }

    /**
     * Copies some lines of a log, with the clocks of the given events instead of their own.
     *
     * @param log    the log; stays open
     * @param events the events that the lines are to tell, by the numbers of the lines
     * @throws IOException if the log cannot be read or the part not written
     */
    public void copy(InputStream log, Map<Long, TraceEvent> events, OutputStream part) throws IOException {
        LineCopier.copy(log, keys, events, part);
    }

    /**
     * Returns whether a text has a record in this mapping's syntax, with an action if the mapping says where that stands.
     *
     * @throws TraceFormatException if something else comes first that the mapping does not skip
     */
    public boolean readsARecord(InputStream text) {
        try (Records records = LogRecords.of(text, "log", keys.syntax)) {
            JsonNode record = records.next();
            while (record != null && !loaded.isRecordOfLog(record)) {
                record = records.next();
            }
            return record != null;
        }
    }

    /** Returns whether {@link #copy} can make a smaller log: each event is one line of one file, and its clock can be replaced. */
    public boolean canCopy() {
        LogSyntax syntax = keys.syntax;
        boolean plain = syntax.isJson() && !syntax.prefixed() && syntax.embedded().isEmpty();
        return List.of("ndjson", "logfmt", "regex", "tla").contains(syntax.log()) && (plain || keys.clock == null) && !keys.unordered
                && !keys.hasRuns() && !keys.hasLoggedValues() && keys.setup == null && syntax.multiline() == null
                && !keys.hasSendLines() && !keys.rotated && syntax.encoding() == null && syntax.records() == null
                && keys.allRules().allMatch(rule -> rule.steps().size() <= 1 && rule.steps().stream().noneMatch(Rule.Step::optional));
    }

    /** Returns whether the lines of a log are in no particular order, and its clocks or times order the events. */
    public boolean isUnordered() {
        return keys.unordered;
    }

    /** Returns whether a log continues the files that were rotated out of it. */
    public boolean isRotated() {
        return keys.rotated;
    }

    /** Returns the encoding that the mapping names, or null. */
    public Charset encoding() {
        return keys.syntax.encoding();
    }

    /** Returns whether a file may hold several runs, or its lines give constants or initial values. It is then read more than once. */
    public boolean isReadAhead() {
        return keys.hasRuns() || keys.hasLoggedValues();
    }

    /** Returns whether the mapping splits a file into runs. */
    public boolean hasRuns() {
        return keys.runs != null;
    }

    /** Returns whether the file gives states, of which none can be left out. */
    public boolean hasStates() {
        return keys.states;
    }

    LoadedMapping loaded() {
        return loaded;
    }
}
