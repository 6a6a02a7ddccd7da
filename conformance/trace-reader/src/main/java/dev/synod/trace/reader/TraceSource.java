package dev.synod.trace.reader;

import dev.synod.trace.TraceEnding;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import java.io.Closeable;
import java.util.List;

/**
 * A trace that is read event by event, in whatever format it is written.
 *
 * <p>Not safe for use by several threads at once.
 */
public interface TraceSource extends Closeable {

    /** Returns the name of this trace in error messages. */
    String name();

    /** Returns the trace's header, never null. */
    TraceHeader header();

    /**
     * Returns the next event, or null at the end of the trace. Events are numbered from 1 without gaps.
     *
     * @throws TraceFormatException          if what stands there is no event
     * @throws java.io.UncheckedIOException if the input cannot be read
     */
    TraceEvent next();

    /** Returns the line of the last event, from 1. The format decides what counts as a line. */
    long line();

    /**
     * Returns whether the trace is known to be complete and not only the beginning of a run; final once {@link #next} is null.
     */
    boolean complete();

    /** Returns what a trace lacks that is not {@link #complete}. */
    default String missingEnd() {
        return "the trace has no footer";
    }

    /** Returns how the run ended; null unless the trace is known to be whole and tells. Final once {@link #next} is null. */
    default TraceEnding ending() {
        return null;
    }

    /** Returns the lines before {@link #line} that a mapping skips as no events; none in formats without one. */
    default SkippedLines skipped() {
        return SkippedLines.NONE;
    }

    /**
     * Returns the first place where a node's vector clock counts an event that the trace does not have; null if there is none. Final once
     * {@link #next} is null.
     */
    default String gap() {
        return null;
    }

    /** Returns the names of the specification that a mapping uses; none in formats without one, where the header and the events have them. */
    default List<MappedName> names() {
        return List.of();
    }

    /** Returns the TLA+ expressions that events may log, as far as they are known in advance. */
    default List<String> expressions() {
        return List.of();
    }

    /**
     * Returns an error in the header together with where that stands. A log that is read by a mapping has its header there.
     *
     * @param error what is wrong with "the header"
     */
    default String headerError(String error) {
        return name() + ":1: " + error;
    }

    /** Returns what messages call the source of the header: "the header", or "the mapping". */
    default String headerOrigin() {
        return "the header";
    }

    /** Returns what the user should know about how the trace was read, a sentence each. Final once {@link #next} is null. */
    default List<String> notes() {
        return List.of();
    }

    /** Returns whether the last line was cut short, as by a crash, and left out. */
    boolean cutShort();

    @Override
    void close();
}
