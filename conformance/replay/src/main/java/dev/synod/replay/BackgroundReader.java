package dev.synod.replay;

import dev.synod.spec.limit.TimedTask;
import dev.synod.trace.TraceEnding;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.reader.ForwardingTrace;
import dev.synod.trace.reader.TraceReader;
import dev.synod.trace.reader.TraceSource;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Parses a trace on a second thread while the first validates it. Errors and notes appear at the event at which the trace itself would
 * give them, so the result does not depend on how far the thread is ahead.
 */
@NullMarked
final class BackgroundReader extends ForwardingTrace {
    private static final long SMALLEST_FILE = 1 << 18;
    private static final int BATCHES = 4;
    /** A batch is what was parsed in this time, which bounds its memory whatever the size of the events. */
    private static final long BATCH_NANOS = 2_000_000;
    private static final int CLOCK_EVERY = 4;

    /** The result of one call of {@code next}, and what the trace told after it. The last has no event. */
    private record Read(@Nullable TraceEvent event, @Nullable Throwable failure, long line, @Nullable String gap, List<String> notes) {
    }

    private final BlockingQueue<List<Read>> batches = new ArrayBlockingQueue<>(BATCHES);
    private final Thread parser = TimedTask.thread("parser", this::parse);
    private List<Read> batch = List.of();
    private int taken;
    private Read last;
    private boolean ended;
    private volatile boolean closed;

    BackgroundReader(TraceReader source) {
        super(source);
        last = told(null, null);
        parser.start();
    }

    /** Returns a reader of the same events, which parses in the background if that pays. */
    static TraceSource of(TraceSource source, Path file) {
        try {
            return source instanceof TraceReader reader && Runtime.getRuntime().availableProcessors() > 1
                    && Files.size(file) >= SMALLEST_FILE ? new BackgroundReader(reader) : source;
        } catch (IOException e) {
            return source;
        }
    }

    private Read told(@Nullable TraceEvent event, @Nullable Throwable failure) {
        return new Read(event, failure, source.line(), source.gap(), source.notes());
    }

    private Read read() {
        try {
            return told(source.next(), null);
        } catch (RuntimeException | Error e) {
            return told(null, e);
        }
    }

    private void parse() {
        try {
            for (boolean more = true; more && !closed;) {
                List<Read> reads = new ArrayList<>();
                long start = System.nanoTime();
                do {
                    Read read = read();
                    reads.add(read);
                    more = read.event() != null;
                } while (more && (reads.size() % CLOCK_EVERY != 1 || System.nanoTime() - start < BATCH_NANOS));
                batches.put(reads);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (OutOfMemoryError e) {
            batches.clear();
            batches.add(List.of(told(null, e)));
        }
    }

    @Override
    public @Nullable TraceEvent next() {
        if (!ended) {
            if (taken == batch.size()) {
                batch = nextBatch();
                taken = 0;
            }
            last = batch.get(taken++);
            ended = last.event() == null;
        }
        if (last.failure() instanceof RuntimeException e) {
            throw e;
        } else if (last.failure() instanceof Error e) {
            throw e;
        }
        return last.event();
    }

    private List<Read> nextBatch() {
        try {
            return batches.take();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new UncheckedIOException(new InterruptedIOException("interrupted"));
        }
    }

    @Override
    public long line() {
        return last.line();
    }

    @Override
    public @Nullable String gap() {
        return last.gap();
    }

    @Override
    public List<String> notes() {
        return last.notes();
    }

    @Override
    public boolean complete() {
        return ended && source.complete();
    }

    @Override
    public @Nullable TraceEnding ending() {
        return ended ? source.ending() : null;
    }

    @Override
    public boolean cutShort() {
        return ended && source.cutShort();
    }

    @Override
    public void close() {
        closed = true;
        batches.clear();
        try {
            parser.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        source.close();
    }
}
