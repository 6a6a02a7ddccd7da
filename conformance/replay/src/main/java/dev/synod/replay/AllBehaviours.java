package dev.synod.replay;

import dev.synod.replay.result.KnownDivergences;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecException;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.reader.TraceSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Follows all behaviours that explain a trace, event by event as they are read. It can pause between two events. */
@NullMarked
final class AllBehaviours {
    private final MappedTrace trace;
    private final TraceSource reader;
    private final SpecSession session;
    private final KnownDivergences known;
    private final @Nullable SecondOpinion opinion;
    private final ReplayListener listener;
    private final Watchdog watchdog;
    private final LineOrder order;
    private final SlowGuards slow;
    private final List<KnownDivergences.Met> met = new ArrayList<>();
    private boolean begun;
    private long events;
    /** Null until the search has ended. */
    private @Nullable Findings findings;

    AllBehaviours(MappedTrace trace, SpecSession session, KnownDivergences known, ReplayListener listener, Watchdog watchdog) {
        this.trace = trace;
        this.session = session;
        this.known = known;
        this.listener = listener;
        this.watchdog = watchdog;
        reader = trace.events();
        opinion = trace.spec().opinion();
        order = new LineOrder(trace.header());
        slow = new SlowGuards(trace.spec().engine().specification(), reader.name());
    }

    /** Goes on until a condition holds of the states, and returns true, or until there is a verdict, and returns false. */
    boolean followUntil(Predicate<SpecSession> pause) {
        try {
            if (!begun) {
                begin();
            }
            while (findings == null && (events == 0 || !pause.test(session))) {
                take(reader.next());
            }
        } catch (TraceFormatException | SpecException e) {
            end(Findings.malformed(e, reader));
        }
        return findings == null;
    }

    /** Goes on until there is a verdict, and explains it. The time is counted from a value of {@link System#nanoTime}. */
    ReplayResult result(long start) {
        followUntil(states -> false);
        ReplayResult result = Objects.requireNonNull(findings)
                .explained(trace, session, order, known, Duration.ofNanos(System.nanoTime() - start));
        return slow.noted(result);
    }

    /** Runs a search for one behaviour of the same trace, and adds the note on slow steps to its result. */
    ReplayResult noted(Supplier<ReplayResult> search) {
        return slow.noted(slow.uncounted(search));
    }

    boolean hasDroppedStates() {
        return session.hasDroppedStates();
    }

    /** Returns whether the verdict is unknown only because of a limit on the states or on hidden steps. */
    boolean hadTooManyStates() {
        return findings != null && findings.against() instanceof Verdict.Unknown && session.hasTooManyStates();
    }

    private void begin() {
        begun = true;
        watchdog.start();
        Verdict against = session.begin();
        if (against != null) {
            end(against);
            return;
        }
        if (opinion != null) {
            watchdog.start();
            if (trace.header().options().midRun() || ReplaySession.earlierRows(session) > 0) {
                opinion.explained(session.states());
            } else {
                opinion.beginning(session.states());
            }
        }
        watchdog.stop();
        listener.explained(0, session);
    }

    private void take(@Nullable TraceEvent event) {
        watchdog.start();
        if (event == null) {
            end(session.ended(reader.ending(), events, reader.line()));
            return;
        }
        if (opinion != null) {
            opinion.expect(event);
        }
        order.add(event, reader.line());
        Verdict against = session.accept(event, reader.line());
        if (against == null) {
            slow.announce(++events);
            if (opinion != null && opinion.hasInvariants()) {
                watchdog.start();
                opinion.explained(session.states());
            }
            watchdog.stop();
            listener.explained(events, session);
        } else if (!isKnown(against)) {
            end(against);
        } else if (session.adopt(event, reader.line())) {
            watchdog.stop();
        } else {
            watchdog.start();
            Verdict finished = session.finish();
            watchdog.stop();
            findings = new Findings(finished, events, met, true, finished == null && reader.next() != null);
        }
    }

    /** Returns whether a verdict is a known divergence, and notes it if so. */
    private boolean isKnown(Verdict verdict) {
        if (!(verdict instanceof Verdict.Diverged diverged)) {
            return false;
        }
        List<KnownDivergences.Entry> allowed = new KnownEntries(known, trace.header(), diverged.divergence(), session).allowing();
        allowed.forEach(entry -> met.add(new KnownDivergences.Met(entry, diverged.divergence())));
        return !allowed.isEmpty();
    }

    private void end(@Nullable Verdict against) {
        watchdog.stop();
        findings = new Findings(against, events, met, false);
    }
}
