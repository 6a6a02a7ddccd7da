package dev.synod.replay;

import dev.synod.replay.engine.explanation.Cause;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.validated.TraceText;
import dev.synod.replay.validated.ValidatedTrace.Suspect;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Keeps the events that stop the furthest order of merged logs, and names a suspect. It refutes nothing. */
@NullMarked
final class StuckOrder {
    /** Correct logs mostly get past such a place in fewer steps, which take a fraction of a second. */
    private static final int PATIENCE = 2_000;
    /** This part of the limit is always spent, so that a brief burst of concurrent events does not end the search. */
    private static final int SHARE_OF_LIMIT = 20;

    /** What an event contradicts, the weakest first. With none, it may only be waiting for the log that is stuck. */
    private enum Evidence { NONE, OTHER_LOG, OWN_LOG, OWN_STATE }

    private record Refusal(Cause.Origin at, SpecChecker.Session before) {}

    private final Map<Integer, Refusal> byLog = new LinkedHashMap<>();
    private long furthest;
    private long stepsInVain;
    private boolean contradictsItsNode;

    /** Notes that some order explains so many events. Prints the suspect if the search stays stuck. */
    void explained(long events) {
        if (events > furthest) {
            furthest = events;
            byLog.clear();
            stepsInVain = 0;
            contradictsItsNode = false;
        } else if (!byLog.isEmpty() && ++stepsInVain == PATIENCE) {
            suspect().ifPresent(found -> {
                contradictsItsNode = evidence(found) == Evidence.OWN_STATE;
                System.err.println("still trying other orders of the logs\n" + String.join("\n", TraceText.of(found)));
            });
        }
    }

    /**
     * Returns whether a breadth-first search should give up now instead of at its limit. Another order hardly ever
     * helps an event that contradicts what its own log did to its node's state, so going on could only refute the
     * logs. That needs every level up to the suspect, and these are estimated to cost as much as the last one.
     */
    boolean isOutOfReach(long level, long stepsOfLevel, long limit) {
        return contradictsItsNode && stepsInVain > limit / SHARE_OF_LIMIT && stepsOfLevel * (furthest - level) > limit;
    }

    /** Notes a rejected event. The session needs no copy: if it takes another event, that order is the furthest. */
    void refused(int log, Cause.Origin at, SpecChecker.Session before) {
        if (at.event().n() > furthest) {
            byLog.putIfAbsent(log, new Refusal(at, before));
        }
    }

    /** Returns the event that is most likely wrong, and among equals the earliest. */
    Optional<Suspect> suspect() {
        return byLog.values().stream().flatMap(StuckOrder::explain).max(Comparator.comparing(StuckOrder::evidence));
    }

    private static Stream<Suspect> explain(Refusal refusal) {
        SpecChecker.Session session = refusal.before().fork();
        if (session.accept(refusal.at().event(), refusal.at().line()) instanceof Verdict.Diverged diverged) {
            Cause cause = ReplaySession.cause(session, diverged.divergence());
            return Stream.of(new Suspect(refusal.at().log(), diverged.divergence(), cause));
        }
        return Stream.of();
    }

    private static Evidence evidence(Suspect suspect) {
        return suspect.cause().facts().stream().map(fact -> evidence(fact, suspect.log()))
                .filter(found -> found != Evidence.NONE).min(Comparator.naturalOrder()).orElse(Evidence.NONE);
    }

    private static Evidence evidence(Cause.Fact fact, String log) {
        Cause.Origin since = fact.since();
        if (since == null) {
            return Evidence.NONE;
        } else if (!since.log().equals(log)) {
            return Evidence.OTHER_LOG;
        }
        return fact.isLocal() ? Evidence.OWN_STATE : Evidence.OWN_LOG;
    }
}
