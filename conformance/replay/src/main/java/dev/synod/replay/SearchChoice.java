package dev.synod.replay;

import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.reader.LogFiles;
import dev.synod.trace.reader.TraceSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Chooses the searches for a trace whose events are in order. The package's description says what each of them is needed for. */
@NullMarked
final class SearchChoice {
    private final SpecCache specs;
    private final ReplaySettings settings;
    private final Watchdog watchdog;

    SearchChoice(SpecCache specs, Watchdog watchdog) {
        this.specs = specs;
        this.watchdog = watchdog;
        settings = specs.settings();
    }

    /**
     * Decides a history of a bundled specification as such, and any other trace by its behaviours, in parts if it is partitioned.
     *
     * @param verdictOnly whether nobody needs the states after each event
     * @param again       reads the trace anew, for a search for one behaviour; null if there is to be none
     */
    ReplayResult decide(MappedTrace trace, ReplayListener listener, boolean verdictOnly, @Nullable Supplier<TraceSource> again) {
        String name = trace.events().name();
        List<TraceEvent> coming = trace.coming();
        SpecEngine engine = trace.spec().engine();
        String log = LogFiles.mapping(trace.events()) == null ? "" : name;
        SpecSession whole = engine.open(name, trace.header());
        SpecSession session = InstanceSession.of(whole, engine, specs.engines(), name, trace.header(), coming, false);
        ReplaySession.reading(log, session);
        boolean mayBeHistory = verdictOnly && trace.header().options().instances() == null;
        Optional<ReplayResult> history = !mayBeHistory ? Optional.empty() : HistoryReplay.of(trace, settings, () -> {
            listener.explained(0, session);
            watchdog.start();
        });
        if (history.isPresent()) {
            watchdog.stop();
            return history.get();
        }
        if (trace.spec().opinion() != null) {
            trace.spec().opinion().begin();
        }
        long start = System.nanoTime();
        AllBehaviours all = new AllBehaviours(trace, session, settings.known, listener, watchdog);
        if (again == null) {
            return all.result(start);
        }
        try (OneBehaviour one = new OneBehaviour(again, specs, watchdog)) {
            return search(all, one, start);
        }
    }

    /**
     * Follows all behaviours, and pauses for a search for one: a brief one when the states have become many, and a full one when some
     * had to be dropped. The first verdict that is not unknown counts.
     */
    private ReplayResult search(AllBehaviours all, OneBehaviour one, long start) {
        boolean mayPause = !settings.needsAllBehaviours();
        if (mayPause && !settings.examination.opinion() && all.followUntil(states -> states.isCrowded() || states.hasDroppedStates())
                && !all.hasDroppedStates()) {
            ReplayResult brief = all.noted(() -> one.result(true, start));
            if (isDecided(brief)) {
                return brief;
            }
        }
        ReplayResult full = mayPause && all.followUntil(SpecSession::hasDroppedStates)
                ? all.noted(() -> one.result(false, start)) : null;
        if (full != null && isDecided(full)) {
            return full;
        }
        ReplayResult followed = all.result(start);
        if (!all.hadTooManyStates()) {
            return followed;
        }
        full = full != null ? full : all.noted(() -> one.result(false, start));
        return isDecided(full) || full.events() > followed.events() ? full : followed;
    }

    static boolean isDecided(ReplayResult result) {
        return !(result.verdict() instanceof Verdict.Unknown);
    }
}
