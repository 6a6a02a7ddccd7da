package dev.synod.replay;

import dev.synod.replay.result.KnownDivergences;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecException;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.reader.LogFiles;
import dev.synod.trace.reader.TraceSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides most changes to an accepted log without validating all of it again. A change that leaves the events as they are is accepted.
 * For any other, the search goes on from the states before the first event that differs.
 */
@NullMarked
final class SharedPrefix {
    private final SpecCache specs;
    private final Path log;
    private final TraceFormats original;
    private final TraceHeader header;
    private final boolean complete;
    private final List<TraceEvent> events = new ArrayList<>();
    /** The states after the first {@link #taken} events. Changes come in the order of their lines, so it rarely starts again. */
    private @Nullable SpecSession prefix;
    private int taken;
    private BooleanSupplier dependsOnRelease = () -> false;
    private boolean usable = true;

    private SharedPrefix(SpecCache specs, Path log, TraceFormats original) {
        this.specs = specs;
        this.log = log;
        this.original = original;
        try (TraceSource trace = original.open(log)) {
            header = trace.header();
            for (TraceEvent event = trace.next(); event != null; event = trace.next()) {
                events.add(event);
            }
            complete = trace.complete();
        }
    }

    /** Returns null if validation does more than follow the lines of the log in their order. */
    static @Nullable SharedPrefix of(SpecCache specs, Path log, TraceFormats original) {
        ReplaySettings settings = specs.settings();
        if (original.isUnordered(log) || settings.by != null || settings.examination.opinion()
                || !settings.known.equals(KnownDivergences.NONE)) {
            return null;
        }
        SharedPrefix shared = new SharedPrefix(specs, log, original);
        return LogFiles.hasIntervals(shared.header) ? null : shared;
    }

    /** Returns the outcome for a changed log; null if it takes a whole validation. */
    TamperReport.@Nullable Outcome outcome(TraceFormats changed) {
        Watchdog watchdog = new Watchdog(specs.settings().timeLimit);
        return watchdog.<Optional<TamperReport.Outcome>>run(() -> {
            try (TraceSource trace = changed.open(log)) {
                return Optional.ofNullable(trace.header().equals(header) ? compare(trace, watchdog) : null);
            } catch (TraceFormatException | SpecException e) {
                return Optional.of(TamperReport.Outcome.REJECTED);
            }
        }, () -> {
            specs.clear();
            usable = false;
            return Optional.of(TamperReport.Outcome.UNDECIDED);
        }).orElse(null);
    }

    private TamperReport.@Nullable Outcome compare(TraceSource trace, Watchdog watchdog) {
        int same = 0;
        TraceEvent event = trace.next();
        while (same < events.size() && events.get(same).equals(event)) {
            same++;
            event = trace.next();
        }
        if (event == null) {
            boolean alike = same == events.size() && trace.complete() == complete && trace.skipped().step() == null;
            return alike ? TamperReport.Outcome.ACCEPTED : null;
        }
        SpecSession session = usable ? after(same, watchdog) : null;
        for (; session != null && event != null && !session.isCrowded(); event = trace.next()) {
            watchdog.start();
            Verdict verdict = session.advance(event, trace.line());
            if (verdict != null) {
                return verdict instanceof Verdict.Diverged && !dependsOnRelease.getAsBoolean() ? TamperReport.Outcome.REJECTED : null;
            }
        }
        return null;
    }

    /** Returns a copy of the states after some of the original events; null if they are too many to follow. */
    private @Nullable SpecSession after(int count, Watchdog watchdog) {
        if (prefix == null || count < taken) {
            try (TraceSource trace = original.open(log)) {
                MappedTrace mapped = MappedTrace.of(trace, specs, watchdog);
                dependsOnRelease = mapped.spec().engine()::dependsOnRelease;
                prefix = mapped.spec().engine().open(trace.name(), mapped.header());
            }
            taken = 0;
            usable = prefix.begin() == null;
        }
        while (usable && taken < count) {
            watchdog.start();
            usable = prefix.advance(events.get(taken++), 1) == null && !prefix.isCrowded();
        }
        return usable ? prefix.fork() : null;
    }
}
