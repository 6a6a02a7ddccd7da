package dev.synod.replay;

import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.SpecException;
import dev.synod.trace.TraceEnding;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/**
 * Traces of which many begin alike, such as a good one and the bad ones that were made of it. A specification judges each beginning
 * once ({@link Verdicts}).
 */
public final class TraceTree {
    private final Map<TraceHeader, Node> beginnings = new HashMap<>();

    /** What traces have in common: a header, and the events up to one. */
    private static final class Node {
        private final TraceHeader header;
        /** Without the last event; null if there is none. */
        private final Node before;
        private final TraceEvent event;
        private final Map<TraceEvent, Node> after = new HashMap<>();
        private int ends;

        Node(TraceHeader header, Node before, TraceEvent event) {
            this.header = header;
            this.before = before;
            this.event = event;
        }

        boolean isShared() {
            return after.size() + ends > 1;
        }
    }

    /** A trace in the tree. */
    public static final class End {
        private final Node last;
        private final TraceEnding ending;

        private End(Node last, TraceEnding ending) {
            this.last = last;
            this.ending = ending;
        }
    }

    /**
     * What a specification says of a trace, without an explanation.
     *
     * @param word  the verdict's {@link Verdict#word()}
     * @param event the number of the event at which the trace leaves the specification; null if it does not
     */
    public record Outcome(String word, Long event) {

        /** Returns the outcome of a verdict that has its explanation. */
        public static Outcome of(Verdict verdict) {
            return new Outcome(verdict.word(), verdict instanceof Verdict.Diverged diverged ? diverged.divergence().event().n() : null);
        }
    }

    /**
     * Adds a trace.
     *
     * @param events numbered from 1
     * @param ending how the run ended, or null if the trace does not say
     */
    public End add(TraceHeader header, List<TraceEvent> events, TraceEnding ending) {
        // No verdict depends on where a trace comes from.
        Node last = beginnings.computeIfAbsent(header.withSource(Map.of()), h -> new Node(h, null, null));
        for (TraceEvent event : events) {
            Node before = last;
            last = before.after.computeIfAbsent(event, e -> new Node(before.header, before, e));
        }
        last.ends++;
        return new End(last, ending);
    }

    /**
     * What one specification says of traces. A step is refused here on the word of its compiled form alone, so whoever wants to be sure
     * replays the trace.
     */
    public static final class Verdicts {
        private final Replayer replayer;
        /** The sessions that have seen what several traces have in common. */
        private final Map<Node, SpecSession> reached = new IdentityHashMap<>();
        private final Map<Node, Outcome> refused = new IdentityHashMap<>();
        /** The specification that the sessions are of. */
        private SpecEngine checker;

        /** @param replayer replays nothing else by other constants in the meantime, if it reuses classes */
        public Verdicts(Replayer replayer) {
            this.replayer = replayer;
        }

        /** Returns what the specification says of a trace. */
        public Outcome of(End end) {
            for (Node at = end.last; at != null; at = at.before) {
                if (refused.containsKey(at)) {
                    return refused.get(at);
                }
            }
            try {
                SpecEngine now = replayer.checker(end.last.header);
                if (now != checker) {
                    reached.clear();
                    checker = now;
                }
            } catch (SpecException e) {
                return Outcome.of(new Verdict.Malformed(e.getMessage()));
            }
            Deque<Node> way = new ArrayDeque<>();
            Node at = end.last;
            for (; at != null && !reached.containsKey(at); at = at.before) {
                way.addFirst(at);
            }
            SpecSession session = at == null ? null : reached.get(at).fork();
            for (Node next : way) {
                Verdict verdict;
                try {
                    if (next.event == null) {
                        session = checker.open("a trace", next.header);
                        verdict = session.begin();
                    } else {
                        verdict = session.advance(next.event, next.event.n());
                    }
                } catch (SpecException | TraceFormatException e) {
                    verdict = new Verdict.Malformed(e.getMessage());
                }
                if (verdict != null) {
                    refused.put(next, verdict instanceof Verdict.Diverged ? new Outcome(verdict.word(), next.event == null ? 0 : next.event.n())
                            : Outcome.of(verdict));
                    return refused.get(next);
                }
                if (next.isShared()) {
                    reached.put(next, session);
                    session = session.fork();
                }
            }
            long events = end.last.event == null ? 0 : end.last.event.n();
            Verdict verdict = session.ended(end.ending, events, events);
            return Outcome.of(verdict == null ? new Verdict.Ok() : verdict);
        }
    }
}
