package dev.synod.replay;

import dev.synod.replay.result.KnownDivergences;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecException;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.trace.reader.LogFiles;
import dev.synod.trace.reader.TraceSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a search found, before it is put into words.
 *
 * @param against what speaks against the trace; null if nothing does but the known divergences
 * @param events  how many events were explained
 * @param met     the known divergences that the trace has
 * @param stopped whether it was not followed beyond the last of these
 * @param unread  whether events come after that
 */
@NullMarked
record Findings(@Nullable Verdict against, long events, List<KnownDivergences.Met> met, boolean stopped, boolean unread) {
    Findings(@Nullable Verdict against, long events, List<KnownDivergences.Met> met, boolean stopped) {
        this(against, events, met, stopped, false);
    }

    static final Finding CUT_SHORT = Finding.of(FindingKind.TRUNCATED_LINE, "the last line is cut short and was left out");
    static final Finding NO_SUCCESS = Finding.of(FindingKind.NO_SUCCESSFUL_CALL, "no call has succeeded, so no result was checked");

    /** Returns the verdict on input that turned out to be unusable during a search. */
    static Verdict malformed(RuntimeException error, TraceSource events) {
        return new Verdict.Malformed(error instanceof SpecException ? events.name() + ":" + events.line() + ": " + error.getMessage()
                : error.getMessage());
    }

    /** Returns the result for the user: the verdict with its warnings and counts. */
    ReplayResult explained(MappedTrace trace, SpecSession session, LineOrder order, KnownDivergences known, Duration duration) {
        TraceSource reader = trace.events();
        SpecCache.Spec spec = trace.spec();
        Verdict verdict = against != null ? against : accepted();
        List<Finding> warnings = new ArrayList<>(spec.engine().findings());
        long line = verdict instanceof Verdict.Diverged at ? at.divergence().line() : 0;
        if (spec.earlier() != null) {
            warnings.add(Finding.of(FindingKind.EARLIER_SPECIFICATION,
                    "the header fits an earlier version of the specification, which was used: " + spec.earlier()));
        }
        long earlierRows = ReplaySession.earlierRows(session);
        if (earlierRows > 0) {
            warnings.add(Finding.of(FindingKind.MID_RUN_START, (earlierRows == 1 ? "1 row starts" : earlierRows + " rows start")
                    + " at a logged old value, so it is not checked that the first state is reachable"));
        }
        if (verdict.exitCode() == 0) {
            warnings.addAll(Finding.each(FindingKind.UNSEEN_ROW, ReplaySession.uncheckedByRows(session)));
            LogFiles.history(reader).filter(history -> !hasSuccess(history)).ifPresent(history -> warnings.add(NO_SUCCESS));
        }
        warnings.addAll(MappingFindings.of(reader.notes(), verdict, () -> LogFiles.gaps(reader)));
        String besides = verdict instanceof Verdict.Diverged diverged
                ? new KnownEntries(known, trace.header(), diverged.divergence(), session).unlisted() : null;
        if (besides != null) {
            warnings.add(Finding.of(FindingKind.PARTLY_KNOWN_DIVERGENCE,
                    "that conjunct is a known divergence, but " + besides + " is false, too").atLine(line));
        }
        if (against == null && unread) {
            KnownDivergences.Met last = met.get(met.size() - 1);
            warnings.add(Finding.of(FindingKind.UNCHECKED_EVENTS, Place.NONE, "the events after the known divergence of "
                    + last.entry().action() + " were not checked, because the next state is unknown", "Log every variable")
                    .about(List.of(last.entry().action())).atLine(last.divergence().line()));
        }
        if (against == null && reader.cutShort()) {
            warnings.add(CUT_SHORT.atLine(reader.line()));
        }
        if (against == null && !reader.complete() && !stopped) {
            warnings.add(Finding.of(FindingKind.INCOMPLETE_TRACE, reader.missingEnd() + ": it may be a prefix of the run")
                    .atLine(reader.line()));
        }
        TypeHints.of(verdict, reader.names(), session).forEach(hint -> warnings.add(hint.atLine(line)));
        warnings.addAll(order.findings(verdict));
        return spec.judged(new ReplayResult(reader.name(), trace.header(), verdict, reader.complete(), events,
                session.coverage(), warnings, duration, session.places(), spec.engine().steps())
                .with(ReplaySession.causes(session, verdict))
                .leaving(session.unlogged().withGap(reader.gap()), reader.skipped()));
    }

    /** Reads the history itself, because a session counts steps by the names in the specification, which may be the user's. */
    private static boolean hasSuccess(TraceSource history) {
        return Stream.generate(history::next).takeWhile(Objects::nonNull).anyMatch(event -> "Return".equals(event.action()));
    }

    private Verdict accepted() {
        return met.isEmpty() ? new Verdict.Ok() : new Verdict.Known(met, stopped);
    }
}
