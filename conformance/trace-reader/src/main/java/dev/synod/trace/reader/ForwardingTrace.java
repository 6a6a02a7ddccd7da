package dev.synod.trace.reader;

import dev.synod.trace.TraceEnding;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import java.util.List;

/**
 * A trace that is read by way of another one. Whoever looks on while a trace is read extends it, so that nothing of what the trace tells is
 * lost: a replay that does not hear how the run ended says ok of a program that failed.
 */
public abstract class ForwardingTrace implements TraceSource {
    /** The trace that is read. */
    protected final TraceSource source;

    /** @param source the trace that is read; closed with this one */
    protected ForwardingTrace(TraceSource source) {
        this.source = source;
    }

    /** Returns the reader behind all forwarding traces. */
    static TraceSource origin(TraceSource trace) {
        return trace instanceof ForwardingTrace forwarding ? origin(forwarding.source) : trace;
    }

    @Override
    public String name() {
        return source.name();
    }

    @Override
    public TraceHeader header() {
        return source.header();
    }

    @Override
    public TraceEvent next() {
        return source.next();
    }

    @Override
    public long line() {
        return source.line();
    }

    @Override
    public boolean complete() {
        return source.complete();
    }

    @Override
    public String missingEnd() {
        return source.missingEnd();
    }

    @Override
    public TraceEnding ending() {
        return source.ending();
    }

    @Override
    public SkippedLines skipped() {
        return source.skipped();
    }

    @Override
    public String gap() {
        return source.gap();
    }

    @Override
    public List<MappedName> names() {
        return source.names();
    }

    @Override
    public List<String> expressions() {
        return source.expressions();
    }

    @Override
    public String headerError(String error) {
        return source.headerError(error);
    }

    @Override
    public String headerOrigin() {
        return source.headerOrigin();
    }

    @Override
    public List<String> notes() {
        return source.notes();
    }

    @Override
    public boolean cutShort() {
        return source.cutShort();
    }

    @Override
    public void close() {
        source.close();
    }
}
