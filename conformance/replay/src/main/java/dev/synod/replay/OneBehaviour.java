package dev.synod.replay;

import dev.synod.replay.result.KnownDivergences;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecException;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.TraceSource;
import java.io.Closeable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Searches depth-first for one behaviour that explains a trace. It needs all events at once, so it reads the file again when it is first
 * asked, and keeps them for later searches.
 */
@NullMarked
final class OneBehaviour implements Closeable {
    @SuppressWarnings("ArrayRecordComponent")
    private record Read(MappedTrace trace, List<TraceEvent> coming, List<TraceEvent> events, long[] lines, LineOrder order,
            @Nullable Verdict malformed) {}

    private final Supplier<TraceSource> file;
    private final SpecCache specs;
    private final Watchdog watchdog;
    private @Nullable TraceSource opened;
    private @Nullable Read read;

    OneBehaviour(Supplier<TraceSource> file, SpecCache specs, Watchdog watchdog) {
        this.file = file;
        this.specs = specs;
        this.watchdog = watchdog;
    }

    /**
     * Searches, and explains the verdict.
     *
     * @param brief whether to give up early, because another search is still to come
     * @param start the value of {@link System#nanoTime} from which the time is counted
     */
    ReplayResult result(boolean brief, long start) {
        read = read != null ? read : read();
        MappedTrace trace = read.trace();
        SpecEngine engine = trace.spec().engine();
        SpecSession session = InstanceSession.of(engine.openAgain(trace.events().name(), trace.header()), engine, specs.engines(),
                trace.events().name(), trace.header(), read.coming(), false);
        SpecSession.Witness found = search(read, session, brief);
        watchdog.stop();
        return new Findings(found.verdict(), found.events(), List.of(), false).explained(trace, session, read.order(),
                KnownDivergences.NONE, Duration.ofNanos(System.nanoTime() - start));
    }

    private SpecSession.Witness search(Read all, SpecSession session, boolean brief) {
        TraceSource reader = all.trace().events();
        try {
            watchdog.start();
            Verdict against = all.malformed() != null ? all.malformed() : session.begin();
            if (against != null) {
                return new SpecSession.Witness(0, against);
            }
            watchdog.start();
            SpecSession.Witness found = session.findWitness(all.events(), all.lines(), brief);
            return found.verdict() != null ? found
                    : new SpecSession.Witness(found.events(), session.ended(reader.ending(), all.events().size(), reader.line()));
        } catch (TraceFormatException | SpecException e) {
            return new SpecSession.Witness(0, Findings.malformed(e, reader));
        }
    }

    private Read read() {
        opened = file.get();
        MappedTrace trace = MappedTrace.of(opened, specs, watchdog);
        TraceSource reader = trace.events();
        List<TraceEvent> coming = trace.coming();
        List<TraceEvent> events = new ArrayList<>();
        LongStream.Builder lines = LongStream.builder();
        LineOrder order = new LineOrder(trace.header());
        Verdict malformed = null;
        try {
            for (TraceEvent event = reader.next(); event != null; event = reader.next()) {
                events.add(event);
                lines.add(reader.line());
                order.add(event, reader.line());
            }
        } catch (TraceFormatException | SpecException e) {
            malformed = Findings.malformed(e, reader);
        }
        return new Read(trace, coming, events, lines.build().toArray(), order, malformed);
    }

    @Override
    public void close() {
        if (opened != null) {
            opened.close();
        }
    }
}
