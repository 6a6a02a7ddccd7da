package dev.synod.replay;

import dev.synod.replay.report.TraceText;
import dev.synod.replay.result.Cause;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.result.VerdictDetail.Suspect;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.reader.CausalMerge;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps, for each merged log, the first line that no tried order has explained, and names one of them as the suspect.
 * It refutes nothing, and never ends a search: an order that was not tried may explain any of these lines.
 */
@NullMarked
final class StuckOrder {
    /** Correct logs mostly get past such a line in fewer steps, which take a fraction of a second. */
    private static final int PATIENCE = 2_000;
    /** The most logs that {@link #describe} names. */
    private static final int MAX_STOPS = 8;

    /** What an event contradicts, the weakest first. With none, it may only be waiting for the log that is stuck. */
    private enum Evidence { NONE, OTHER_LOG, OWN_LOG, OWN_STATE }

    /**
     * The latest attempt at a line.
     *
     * @param cut          the events of each log before it
     * @param before       the states that rejected it; null if it was undecided or could not be read
     * @param firstAttempt the number that the event had when it first stopped an order
     */
    record Stop(int log, List<Long> cut, TraceEvent event, Cause.Origin at, @Nullable SpecSession before, long firstAttempt) {
        /** Returns the position of the line's event in its log, from 0. */
        long position() {
            return cut.get(log);
        }

        /** Returns how many events of all logs came before it. */
        long behind() {
            return at.event().n() - 1;
        }
    }

    /** The stops by log, in the order of their attempts. */
    private final Map<Integer, Stop> stops = new LinkedHashMap<>();
    /** For each log, how many of its events some order has explained. */
    private final long[] explained;
    /** For each log, the fewest events of all logs with which an order has come that far in it. */
    private final long[] explainedAfter;
    private long furthest;
    private long stepsInVain;

    StuckOrder(int logs) {
        explained = new long[logs];
        explainedAfter = new long[logs];
    }

    /** Returns the most events that one order has explained. */
    long furthest() {
        return furthest;
    }

    /** Returns whether some order has explained the event at a position of a log. */
    boolean isExplained(int log, long position) {
        return position < explained[log];
    }

    /**
     * Returns the files without a footer whose events some order has all explained before its n-th event. Their lost events may
     * come before that one too. The lost events of any other file come after a line that is not explained.
     */
    List<String> brokenOffBefore(long n, CausalMerge merge) {
        Map<String, Boolean> files = new LinkedHashMap<>();
        for (int log = 0; log < explained.length; log++) {
            files.merge(merge.name(log), explainedAfter[log] < n && merge.breaksOffAt(log, explained[log]), Boolean::logicalAnd);
        }
        return files.entrySet().stream().filter(Map.Entry::getValue).map(Map.Entry::getKey).toList();
    }

    /**
     * Notes that an order has explained so many events of a log. Prints the suspect if the search stays stuck.
     *
     * @param total the events of all logs that this order has explained
     */
    void explained(int log, long events, long total) {
        if (events >= explained[log]) {
            explainedAfter[log] = events > explained[log] ? total : Math.min(explainedAfter[log], total);
            explained[log] = events;
        }
        if (total > furthest) {
            furthest = total;
            stepsInVain = 0;
        } else if (++stepsInVain == PATIENCE) {
            suspect().ifPresent(found -> System.err.println(
                    "still trying other orders of the logs\n" + String.join("\n", TraceText.of(found))));
        }
    }

    /**
     * Notes that an order did not explain the next event of a log at a cut.
     *
     * @param before the states that rejected it; null if it was undecided or could not be read
     */
    void stopped(int log, long[] cut, TraceEvent event, Cause.Origin at, @Nullable SpecSession before) {
        long position = cut[log];
        Stop known = stops.get(log);
        boolean isFurther = known == null || known.position() < position
                || known.position() == position && known.at().event().n() < at.event().n();
        if (isFurther && !isExplained(log, position)) {
            stops.remove(log);
            long firstAttempt = known != null && known.position() == position ? known.firstAttempt() : event.n();
            stops.put(log, new Stop(log, Arrays.stream(cut).boxed().toList(), event, at, before == null ? null : before.fork(),
                    firstAttempt));
        }
    }

    /** Returns the lines that all tried orders reject. The one that stopped first comes first, since the others may wait for it. */
    List<Stop> rejected() {
        return unexplained().values().stream().filter(stop -> stop.before() != null)
                .sorted(Comparator.comparingLong(Stop::firstAttempt)).toList();
    }

    /**
     * Returns the unexplained line that is most likely wrong: among those that were tried behind the most events, the
     * one with the strongest evidence, and among equals the earliest.
     */
    Optional<Suspect> suspect() {
        List<Stop> rejected = unexplained().values().stream().filter(stop -> stop.before() != null).toList();
        long latest = rejected.stream().mapToLong(Stop::behind).max().orElse(0);
        return rejected.stream().filter(stop -> stop.behind() == latest).flatMap(StuckOrder::explain)
                .max(Comparator.comparing(StuckOrder::evidence));
    }

    /** Returns how far the tried orders came, and which line of each log none of them explains. */
    String describe() {
        String reach = "The orders that were tried explain up to " + furthest + " events";
        Map<Integer, Stop> byLog = new TreeMap<>(unexplained());
        if (byLog.isEmpty()) {
            return reach;
        }
        String lines = byLog.values().stream().limit(MAX_STOPS).map(StuckOrder::describe)
                .collect(Collectors.joining(", nor "));
        int more = byLog.size() - MAX_STOPS;
        String others = more > 0 ? ", nor the next events of " + more + " other logs" : "";
        return reach + "; none of them explains " + lines + others;
    }

    private static String describe(Stop stop) {
        Cause.Origin at = stop.at();
        return at.log() + ":" + at.line() + " (" + at.event().describe() + " at " + at.event().node()
                + ", tried behind up to " + stop.behind() + " events)";
    }

    /** What one order rejected and another explained has stopped nothing. */
    private Map<Integer, Stop> unexplained() {
        stops.entrySet().removeIf(stop -> isExplained(stop.getKey(), stop.getValue().position()));
        return stops;
    }

    private static Stream<Suspect> explain(Stop stop) {
        SpecSession before = stop.before();
        if (before == null) {
            return Stream.of();
        }
        SpecSession session = before.fork();
        if (session.accept(stop.event(), stop.at().line()) instanceof Verdict.Diverged diverged) {
            Cause cause = ReplaySession.cause(session, diverged.divergence());
            return Stream.of(new Suspect(stop.at().log(), diverged.divergence(), cause));
        }
        return Stream.of();
    }

    private static Evidence evidence(Suspect suspect) {
        return suspect.cause().facts().stream().map(fact -> evidence(fact, suspect.log()))
                .filter(found -> found != Evidence.NONE).min(Comparator.naturalOrder()).orElse(Evidence.NONE);
    }

    private static Evidence evidence(Cause.Fact fact, String log) {
        Cause.Origin since = fact.setBy();
        if (since == null) {
            return Evidence.NONE;
        } else if (!since.log().equals(log)) {
            return Evidence.OTHER_LOG;
        }
        return fact.isLocal() ? Evidence.OWN_STATE : Evidence.OWN_LOG;
    }
}
