package dev.synod.replay;

import dev.synod.replay.result.Cause;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.StepCounts;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.result.VerdictDetail.Rejection;
import dev.synod.replay.source.SpecException;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.text.Words;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.reader.CausalMerge;
import dev.synod.trace.reader.LogFiles;
import dev.synod.trace.reader.TraceSource;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Replays the logs of several processes of one run, ordered by their vector clocks or times.
 *
 * <p>The clocks leave open in which order events came that know nothing of each other. Where that matters to the
 * specification, one order may be a behaviour of it and another not. The logs are ok if <i>some</i> order that the clocks
 * allow is a behaviour: the run had one of them, which nobody logged. So one order is followed as long as it goes; where it
 * fails, others are tried around that place, and at last all.
 *
 * <p>All orders are tried cut by cut: of a cut (so many events of each log) the states that explain any order of its
 * events are kept together, and from the cuts of {@code n} events come those of {@code n + 1}. Two orders that lead to the
 * same cut and the same state go on alike, so nothing is lost. Logs diverge only if this search has refuted every order;
 * where it is cut short, the verdict is unknown.
 *
 * <p>Where the specification shows that nothing is lost if an event comes first ({@link
 * SpecSession#mayComeFirst}), no order is tried in which it comes later. Of a specification whose actions speak of
 * their own node and of a set of messages that only grows one order is left, and it refutes the logs as well.
 *
 * <p>A search that stays stuck at a line ends if {@link OrderlessRefutation} shows that no order can explain that line.
 *
 * <p>As for a single log, a depth-first search for one behaviour is made briefly when the states have become many, and in full when some
 * had to be dropped or a limit was reached. It goes through all orders too.
 *
 * <p>Joining the states of many instances at a cut may {@linkplain InstanceSession#wouldMix mix orders}. That refutes logs quickly and
 * soundly. Logs that it accepts are searched again for one order of all instances, with such states kept apart.
 */
final class MergedReplay {
    /** Events between two places to which the search can go back. */
    private static final int STRIDE = 64;
    private static final int MAX_CHECKPOINTS = 32;

    /** Loads the specification that a header names. */
    private final BiFunction<TraceHeader, String, Loaded> specifications;
    /** Who else judges the logs; null for nobody. */
    private SecondOpinion opinion;
    private final ReplayLimits limits;
    private final long maxSteps;
    /** Whether properties are judged. Then all behaviours that explain the logs count, and not only one. */
    private final boolean judges;
    /** The notes on what is not judged of the properties. */
    private List<Finding> notes = List.of();
    private Supplier<StepCounts> counts = () -> null;
    private Set<String> actions = Set.of();
    private TraceHeader header;
    private String logsName = "";
    /** Whether states are kept apart where a join would mix the orders of instances. */
    private boolean keepsOrdersApart;
    /** Whether the specification has properties, which a search that keeps orders apart does not judge again. */
    private boolean hasProperties;
    /** The loaded specification; null before. */
    private Loaded loaded;
    /** The session that has taken all events; null if none has. */
    private SpecSession atEnd;
    private long steps;
    private long allowed;
    /** Whether a complete search has failed, so that no order explains the logs. */
    private boolean refuted;
    /** Whether some event was taken before others only because their order makes no difference. */
    private boolean reduced;
    /** Why the search may have missed orders; null as long as it is complete. */
    private String lost;
    /** Searches depth-first, briefly or not; returns null if that decides nothing. */
    private Function<Boolean, ReplayResult> depthFirst = brief -> null;
    /** The depth-first searches that were made, by whether they were brief. */
    private final Set<Boolean> searched = new HashSet<>();
    private ReplayResult decided;
    /** Whether a limit on states or steps was reached. */
    private boolean crowded;
    /** Whether a search of all orders had too many states. One that starts earlier has these too, unless orders are left out. */
    private boolean tooWide;
    private StuckOrder stuck;
    /** Null for logs with instances. */
    private OrderlessRefutation orderless;
    /** Whether the furthest failure is known to be impossible in all orders, of which some were not tried. */
    private boolean impossible;
    /** Null until the specification is loaded. */
    private SlowGuards slow;
    private Failure furthest;
    private long level;
    /** For each log, why its furthest event could not be read in some order, with its position. */
    private final Map<Integer, Map.Entry<Long, TraceFormatException>> unreadable = new TreeMap<>();

    /**
     * A specification that is loaded.
     *
     * @param header  the logs' header, with the constants that a configuration gives
     * @param opinion who else judges the logs; null for nobody
     */
    record Loaded(TraceHeader header, SpecEngine checker, SecondOpinion opinion, InstanceSetup.Engines engines) {}

    MergedReplay(BiFunction<TraceHeader, String, Loaded> specifications, ReplayLimits limits, long maxSteps, boolean judges) {
        this.judges = judges;
        hasProperties = judges;
        this.specifications = specifications;
        this.limits = limits;
        this.maxSteps = maxSteps;
    }

    /** A point in the search for an order: the number of events that have happened in each log, and the states that explain them. */
    private record Reached(long[] cut, SpecSession session) {
        long events() {
            long events = 0;
            for (long count : cut) {
                events += count;
            }
            return events;
        }
    }

    /**
     * An event that a cut's states do not explain.
     *
     * @param inAny      whether none would explain it behind other nodes' events either
     * @param inMessages whether only its messages are wrong. Then the other logs may be stuck because they wait for these
     */
    private record Failure(long level, SpecSession session, TraceEvent event, String log, long line,
            TraceFormatException unfit, boolean inAny, boolean inMessages, Rejection place) {
        /** Returns whether this failure says more about the logs than another one. */
        boolean tellsMoreThan(Failure other) {
            return other == null || other.level < level
                    || other.level == level && (other.unfit != null && unfit == null || !other.inAny && inAny
                            || !other.inAny && !other.inMessages && inMessages);
        }
    }

    /**
     * A cut, comparable by its counts and by the line that is half taken there, which may be null.
     *
     * @param variant numbers the sessions that are kept apart there
     */
    private record Cut(long[] counts, Object line, int variant) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Cut cut && Arrays.equals(counts, cut.counts) && Objects.equals(line, cut.line)
                    && variant == cut.variant;
        }

        @Override
        public int hashCode() {
            return 31 * Arrays.hashCode(counts) + variant;
        }
    }

    /** Returns what results call some logs. */
    static String name(List<Path> files) {
        return files.size() == 1 ? files.get(0).toString() : files.size() + " logs, " + files.get(0) + " and others";
    }

    /** Validates logs. Where sorting a file that looks shuffled gives a divergence, the order of its lines is tried too. */
    ReplayResult replay(List<Path> files, TraceFormats formats) {
        AtomicBoolean guessed = new AtomicBoolean();
        ReplayResult sorted = replay(files, formats, () -> {
            guessed.set(true);
            return true;
        });
        if (!guessed.get() || !(sorted.verdict() instanceof Verdict.Diverged)) {
            return sorted;
        }
        ReplayResult asWritten = new MergedReplay(specifications, limits, maxSteps, judges).replay(files, formats, () -> false);
        return asWritten.verdict() instanceof Verdict.Ok ? asWritten : sorted;
    }

    private ReplayResult replay(List<Path> files, TraceFormats formats, BooleanSupplier maySort) {
        return replay(name(files), () -> open(files, formats, maySort));
    }

    static CausalMerge open(List<Path> files, TraceFormats formats, BooleanSupplier maySort) {
        List<TraceSource> sources = new ArrayList<>();
        Path opened = files.get(0);
        try {
            for (Path file : files) {
                opened = file;
                if (files.size() == 1 || formats.isUnordered(file)) {
                    try (TraceSource log = formats.openPart(file)) {
                        sources.addAll(LogFiles.lanes(log, maySort));
                    }
                } else {
                    sources.add(LogFiles.amongOthers(formats.openPart(file)));
                }
            }
            return new CausalMerge(sources);
        } catch (UncheckedIOException e) {
            sources.forEach(TraceSource::close);
            throw new TraceFormatException(opened.toString(), 1, 0, "a file that cannot be read (" + Words.why(e.getCause()) + ")",
                    "a log", "Check its name and permissions");
        } catch (RuntimeException e) {
            sources.forEach(TraceSource::close);
            throw e;
        }
    }

    /** @param logs opens the logs; more than once where all orders have to be tried */
    ReplayResult replay(String name, Supplier<CausalMerge> logs) {
        long start = System.nanoTime();
        ReplayResult result = decide(name, logs);
        if (result.verdict() instanceof Verdict.Ok && atEnd instanceof InstanceSession instances && instances.isMixed()) {
            ReplayResult byInstances = result;
            result = slow.uncounted(() -> inOneOrder(byInstances, name, logs, start));
        }
        return slow == null ? result : slow.noted(result);
    }

    /** Returns a result that accepts each instance in some order, if one order also explains them all. */
    private ReplayResult inOneOrder(ReplayResult accepted, String name, Supplier<CausalMerge> logs, long start) {
        try (CausalMerge merge = reopened(logs)) {
            if (InstanceOrders.alwaysCombine(merge)) {
                return accepted;
            }
            // The properties hold in all orders already, so one order is enough, and the second evaluator has seen its states.
            MergedReplay apart = new MergedReplay((same, origin) -> new Loaded(header, loaded.checker(), null, loaded.engines()), limits,
                    maxSteps, false);
            apart.keepsOrdersApart = true;
            apart.hasProperties = hasProperties;
            ReplayResult found = apart.decide(name, logs);
            if (found.verdict() instanceof Verdict.Ok) {
                return accepted;
            }
            return apart.atEnd == null && !(found.verdict() instanceof Verdict.Unknown) ? found
                    : result(name, merge, new Verdict.Unknown("each instance is a behaviour in some order that the clocks allow, but no "
                            + "order was found for all of them together" + (apart.lost == null ? "" : ": " + apart.lost), List.of()),
                            atEnd, accepted.events(), start);
        }
    }

    private ReplayResult decide(String name, Supplier<CausalMerge> logs) {
        long start = System.nanoTime();
        logsName = name;
        Function<SpecException, String> headerError = error -> name + ": " + error.getMessage();
        try (CausalMerge merge = logs.get()) {
            headerError = error -> merge.headerError(error.messageFor(merge.headerOrigin()));
            loaded = specifications.apply(merge.header(), merge.headerOrigin());
            header = loaded.header();
            opinion = loaded.opinion();
            SpecEngine checker = loaded.checker();
            checker.checkNames(merge.names());
            checker.specification().readBy(LogFiles.mapping(merge));
            notes = checker.findings();
            actions = checker.specification().actionsAndHelpers();
            LogFiles.expectActions(merge, actions);
            counts = checker::steps;
            // Properties are judged on all behaviours; to explain the logs one is enough.
            SpecSession whole = hasProperties || !merge.hasOneLogANode() ? checker.open(name, header) : checker.openMerged(name, header);
            SpecSession origin = InstanceSession.of(whole, checker, loaded.engines(), name, header, List.of(), true);
            stuck = new StuckOrder(merge.size());
            slow = new SlowGuards(checker.specification(), name);
            Verdict begun = origin.begin();
            if (begun != null) {
                return result(name, merge, begun, origin, 0, start);
            }
            if (opinion != null) {
                opinion.beginning(origin.states());
            }
            if (origin.fork() instanceof ReplaySession initial) {
                orderless = new OrderlessRefutation(() -> reopened(logs), initial::impossibleEvents);
            }
            if (judges) {
                allowed = maxSteps;
                Reached end = search(merge, new Reached(new long[merge.size()], origin), Long.MAX_VALUE);
                return end != null ? ok(name, merge, end, start) : failed(name, merge, origin, start);
            }
            SpecSession first = origin.fork();
            // Trying again around a place must leave enough for trying all orders from the beginning.
            allowed = maxSteps / 2;
            if (origin instanceof ReplaySession) {
                depthFirst = brief -> depthFirst(name, logs, checker, brief, start);
            }
            Reached end = follow(merge, new Reached(new long[merge.size()], first));
            if (end != null) {
                return ok(name, merge, end, start);
            }
            if (impossible) {
                return failed(name, merge, origin, start);
            }
            if (crowded && isDecidedDepthFirst(true) || decided != null) {
                return decided;
            }
            if (refuted || tooWide) {
                return lost != null && crowded && isDecidedDepthFirst(false) ? decided : failed(name, merge, origin, start);
            }
            furthest = null;
            lost = null;
            steps = 0;
            allowed = maxSteps;
            try (CausalMerge again = reopened(logs)) {
                end = search(again, new Reached(new long[again.size()], origin), Long.MAX_VALUE);
                if (end == null && lost != null && crowded && isDecidedDepthFirst(false)) {
                    return decided;
                }
                return end != null ? ok(name, again, end, start) : failed(name, again, origin, start);
            }
        } catch (TraceFormatException e) {
            return ReplayResult.unusable(name, e.getMessage());
        } catch (SpecException e) {
            return ReplayResult.unusable(name, headerError.apply(e)).refusedBy(e);
        }
    }

    private CausalMerge reopened(Supplier<CausalMerge> logs) {
        CausalMerge merge = logs.get();
        try {
            LogFiles.expectActions(merge, actions);
            return merge;
        } catch (RuntimeException e) {
            merge.close();
            throw e;
        }
    }

    // -- one behaviour -----------------------------------------------------------------------------------------------

    private boolean isDecidedDepthFirst(boolean brief) {
        if (decided == null && !(brief && opinion != null) && !searched.contains(false) && searched.add(brief)) {
            decided = slow.uncounted(() -> depthFirst.apply(brief));
        }
        return decided != null;
    }

    private ReplayResult depthFirst(String name, Supplier<CausalMerge> logs, SpecEngine checker, boolean brief, long start) {
        try (CausalMerge merge = reopened(logs)) {
            MergedEvents all = new MergedEvents(merge, maxSteps);
            if (!(checker.openAgain(name, header) instanceof ReplaySession session) || session.begin() != null) {
                return null;
            }
            SpecSession origin = session.fork();
            SpecSession.Witness found;
            try {
                found = session.witness(all.events, all.lines, all, brief);
            } catch (MergedEvents.TooManySteps e) {
                // The search through all states reports the limit.
                all.report(stuck, origin);
                return null;
            }
            if (found.verdict() == null) {
                return ok(name, merge, new Reached(all.end, session), start);
            }
            if (found.verdict() instanceof Verdict.Diverged diverged && merge.doubtfulOrder() == null) {
                if (!merge.complete()) {
                    all.report(stuck, origin);
                    Verdict excused = LostTails.ofRejection(diverged, all.logOf(diverged.divergence().event()), stuck, merge);
                    if (excused != null) {
                        return result(name, merge, excused, session, found.events(), start);
                    }
                }
                return result(all.logOf(diverged.divergence().event()), merge, diverged, session, found.events(), start, List.of(
                        Finding.of(FindingKind.MERGED_ORDER, "no order that the clocks allow explains more than " + found.events()
                        + " events of these " + merge.size() + " logs; event numbers are those of one of the orders")));
            }
            all.report(stuck, origin);
            return null;
        } catch (TraceFormatException | SpecException e) {
            // The search through all states reports what is wrong with the input.
            return null;
        }
    }

    // -- one order ---------------------------------------------------------------------------------------------------

    /** Follows one order, and tries others around the place where it fails; returns null if none was found to the end. */
    private Reached follow(CausalMerge merge, Reached from) {
        ArrayDeque<Reached> checkpoints = new ArrayDeque<>();
        Reached at = from;
        long events = at.events();
        // Whether another order could have been taken: since the last checkpoint, and before the first.
        boolean chosen = false;
        boolean chosenBefore = false;
        while (true) {
            if (events % STRIDE == 0) {
                if (!chosen) {
                    checkpoints.pollLast();
                }
                checkpoints.add(new Reached(at.cut().clone(), at.session().fork()));
                chosen = false;
                if (checkpoints.size() > MAX_CHECKPOINTS) {
                    checkpoints.removeFirst();
                    chosenBefore = true;
                }
                merge.release(checkpoints.peekFirst().cut());
            }
            List<Integer> enabled = merge.enabled(at.cut());
            if (enabled.isEmpty()) {
                return at;
            }
            if (at.session().isCrowded() && isDecidedDepthFirst(true) || at.session().hasDroppedStates() && isDecidedDepthFirst(false)) {
                return null;
            }
            int taken = -1;
            String lostBefore = lost;
            for (int log : enabled) {
                boolean explained = advance(merge, at, log, at.session());
                boolean first = at.session().mayComeFirst();
                if (explained) {
                    taken = log;
                    chosen |= !first && enabled.size() > 1;
                }
                if (first) {
                    reduced |= enabled.size() > 1;
                    lost = lostBefore;
                }
                if (explained || first) {
                    break;
                }
            }
            if (taken >= 0) {
                at.cut()[taken]++;
                events++;
            } else if (!chosen && checkpoints.size() == 1 && !chosenBefore) {
                refuted = true;
                level = events;
                return null;
            } else if (crowded && isDecidedDepthFirst(true)) {
                return null;
            } else {
                at = around(merge, checkpoints, events, !chosenBefore);
                if (at == null) {
                    return null;
                }
                chosenBefore = true;
                events = at.events();
                checkpoints.clear();
                checkpoints.add(new Reached(at.cut().clone(), at.session().fork()));
                chosen = false;
            }
        }
    }

    /**
     * Tries all orders from a little before the place where one failed, then from further before.
     *
     * @param all whether those from the first checkpoint are all that there are
     */
    private Reached around(CausalMerge merge, ArrayDeque<Reached> checkpoints, long failed, boolean all) {
        List<Reached> places = new ArrayList<>(checkpoints);
        for (int back = 1; ; back *= 4) {
            Reached from = places.get(Math.max(0, places.size() - back));
            lost = null;
            Reached found = search(merge, new Reached(from.cut().clone(), from.session().fork()), failed + STRIDE);
            if (found != null || steps >= allowed || tooWide || impossible) {
                return found;
            }
            if (back >= places.size()) {
                refuted = all && lost == null;
                return null;
            }
        }
    }

    // -- all orders --------------------------------------------------------------------------------------------------

    /**
     * Tries all orders, breadth first.
     *
     * @param until the number of events at which to stop
     * @return the end, or a cut of that many events; null if no order leads there, or the search was cut short, in which
     *         case {@link #lost} says why
     */
    private Reached search(CausalMerge merge, Reached from, long until) {
        Map<Cut, SpecSession> now = new LinkedHashMap<>();
        now.put(new Cut(from.cut(), from.session().unfinishedLine(), 0), from.session());
        level = from.events();
        while (level < until) {
            Map<Cut, SpecSession> next = new LinkedHashMap<>();
            long candidates = 0;
            for (Map.Entry<Cut, SpecSession> e : now.entrySet()) {
                Reached at = new Reached(e.getKey().counts(), e.getValue());
                List<Integer> enabled = merge.enabled(at.cut());
                if (enabled.isEmpty()) {
                    return at;
                }
                for (Map.Entry<Integer, SpecSession> way : ways(merge, at, enabled).entrySet()) {
                    SpecSession session = way.getValue();
                    long[] cut = at.cut().clone();
                    cut[way.getKey()]++;
                    SpecSession other = next.putIfAbsent(placeFor(session, cut, next), session);
                    candidates += session.candidates();
                    if (other != null) {
                        int before = other.candidates();
                        other.join(session);
                        candidates += other.candidates() - before - session.candidates();
                    }
                }
                if (findsImpossibleEvent(enabled.size())) {
                    return null;
                }
                crowded |= candidates > limits.candidates() || steps >= allowed;
                if (candidates > limits.candidates()) {
                    tooWide = !reduced;
                    lost = "more than " + limits.candidates() + " states explain the orders of " + (level + 1) + " events "
                            + ReplayLimits.limit("candidates", limits.candidates());
                    return null;
                } else if (steps >= allowed) {
                    lost = "not all orders were tried: that takes more than " + maxSteps + " steps "
                            + ReplayLimits.limit("merge-steps", maxSteps);
                    return null;
                }
            }
            if (next.isEmpty()) {
                return null;
            }
            now = next;
            level++;
            if (judges && opinion != null) {
                // Each behaviour that explains the logs goes through one of them.
                opinion.explained(now.values().stream().flatMap(session -> session.states().stream()).distinct().toList());
            }
            if (from.events() == 0) {
                merge.release(least(now));
            }
        }
        Map.Entry<Cut, SpecSession> any = now.entrySet().iterator().next();
        return new Reached(any.getKey().counts(), any.getValue());
    }

    /** Counts steps of the search, and returns whether a line is now known that no order explains. It becomes the failure. */
    private boolean findsImpossibleEvent(int tried) {
        StuckOrder.Stop stop = orderless == null ? null : slow.uncounted(() -> orderless.after(tried, stuck));
        if (stop != null) {
            impossible = true;
            lost = null;
            furthest = new Failure(stop.behind(), stop.before(), stop.event(), stop.at().log(), stop.at().line(), null, true, false,
                    new Rejection(stop.cut(), stop.log()));
        }
        return impossible;
    }

    /** Returns the first place at a cut that is free, or whose session another one may join. Each comparison counts as a step. */
    private Cut placeFor(SpecSession session, long[] counts, Map<Cut, SpecSession> sessions) {
        Cut place = new Cut(counts, session.unfinishedLine(), 0);
        while (keepsOrdersApart && sessions.get(place) instanceof InstanceSession there && there.wouldMix((InstanceSession) session)) {
            place = new Cut(counts, place.line(), place.variant() + 1);
            steps++;
        }
        return place;
    }

    /** Returns the logs whose next event is explained and has to be tried next, with what is known behind it. */
    private Map<Integer, SpecSession> ways(CausalMerge merge, Reached at, List<Integer> enabled) {
        Map<Integer, SpecSession> ways = new LinkedHashMap<>();
        String lostBefore = lost;
        for (int log : enabled) {
            SpecSession session = at.session().fork();
            boolean explained = advance(merge, at, log, session);
            if (session.mayComeFirst()) {
                reduced |= enabled.size() > 1;
                lost = lostBefore;
                return explained ? Map.of(log, session) : Map.of();
            } else if (explained) {
                ways.put(log, session);
            }
        }
        return ways;
    }

    private static long[] least(Map<Cut, SpecSession> cuts) {
        long[] least = null;
        for (Cut cut : cuts.keySet()) {
            least = least == null ? cut.counts().clone() : least;
            for (int i = 0; i < least.length; i++) {
                least[i] = Math.min(least[i], cut.counts()[i]);
            }
        }
        return least;
    }

    /** Returns whether the log's next event is explained at the cut. */
    private boolean advance(CausalMerge merge, Reached at, int log, SpecSession session) {
        steps++;
        long position = at.cut()[log];
        TraceEvent event = merge.event(log, position).withN(at.events() + 1);
        long line = merge.line(log, position);
        if (!session.admits(event)) {
            return false;
        }
        TraceFormatException unfit = null;
        Verdict verdict = null;
        try {
            verdict = ReplaySession.reading(merge.name(log), session).advance(event, line);
        } catch (TraceFormatException e) {
            // The session calls all logs by one name.
            unfit = e.line() != line || !e.trace().equals(logsName) ? e
                    : new TraceFormatException(merge.name(log), line, e.column(), e.found(), e.expected(), e.remedy());
            unreadable.merge(log, Map.entry(position, unfit), (one, other) -> one.getKey() >= other.getKey() ? one : other);
        }
        slow.announce(event.n());
        if (verdict == null && unfit == null) {
            stuck.explained(log, position + 1, event.n());
            return true;
        }
        boolean rejected = unfit == null && !(verdict instanceof Verdict.Unknown);
        stuck.stopped(log, at.cut(), event, new Cause.Origin(event, merge.name(log), line),
                rejected ? at.session() : null);
        if (verdict instanceof Verdict.Unknown unknown) {
            crowded |= session.hasTooManyStates();
            lost = lost == null ? "in one of the orders " + unknown.reason() : lost;
            return false;
        }
        boolean inMessages = session instanceof ReplaySession own && own.hasRefusedMessages(event);
        Failure failure = new Failure(at.events(), at.session(), event, merge.name(log), line, unfit, session.mayComeFirst(),
                inMessages, null);
        if (failure.tellsMoreThan(furthest)) {
            furthest = new Failure(at.events(), at.session().fork(), event, merge.name(log), line, unfit, failure.inAny(), inMessages,
                    new Rejection(Arrays.stream(at.cut()).boxed().toList(), log));
        }
        return false;
    }

    // -- results -----------------------------------------------------------------------------------------------------

    private ReplayResult ok(String name, CausalMerge merge, Reached end, long start) {
        atEnd = end.session();
        List<Finding> warnings = new ArrayList<>();
        long left = merge.left(end.cut());
        if (left > 0) {
            warnings.add(Finding.of(FindingKind.UNREPLAYED_EVENTS,
                    left + " or more events wait for others that the logs do not have, and were not replayed"));
        }
        Verdict judged = end.session().ended(left > 0 ? null : merge.ending(), end.events(), 1);
        if (judged instanceof Verdict.Violated violated) {
            judged = Objects.requireNonNullElse(LostTails.ofViolation(violated, stuck, merge), judged);
        }
        if (judges && lost != null) {
            judged = new Verdict.Unknown("not every order that the clocks allow could be checked: " + lost, List.of());
        }
        return result(name, merge, judged == null ? new Verdict.Ok() : judged, end.session(), end.events(), start, warnings);
    }

    private ReplayResult failed(String name, CausalMerge merge, SpecSession origin, long start) {
        if (lost != null) {
            return result(name, merge, new Verdict.Unknown("no order that the clocks allow was found to be a behaviour, but "
                    + lost + ". " + stuck.describe(), List.of()), origin, stuck.furthest(), start)
                    .with(stuck.suspect().orElse(null));
        }
        // An event that could not be read has refuted no order, unless another order shows that it is well-formed.
        TraceFormatException unfit = unreadable.entrySet().stream().filter(e -> !stuck.isExplained(e.getKey(), e.getValue().getKey()))
                .map(e -> e.getValue().getValue()).findFirst().orElse(furthest.unfit());
        if (unfit != null && !impossible) {
            return result(name, merge, new Verdict.Malformed(unfit.getMessage()), furthest.session(), level, start);
        }
        if (merge.doubtfulOrder() != null) {
            return result(name, merge, new Verdict.Malformed(furthest.log() + ":" + furthest.line() + ": no order explains this line, but "
                    + merge.doubtfulOrder() + "; otherwise raise the skew"), furthest.session(), level, start);
        }
        Verdict verdict = furthest.session().accept(furthest.event(), furthest.line());
        // An event that fails behind any events of other nodes fails behind their lost ones too.
        Verdict excused = verdict instanceof Verdict.Diverged diverged && !furthest.inAny()
                ? LostTails.ofRejection(diverged, furthest.log(), stuck, merge) : null;
        if (excused != null) {
            return result(name, merge, excused, furthest.session(), furthest.level(), start);
        }
        return result(furthest.log(), merge, verdict, furthest.session(), furthest.level(), start,
                List.of(Finding.of(FindingKind.MERGED_ORDER, reduced || impossible ? "no order of the events of these " + merge.size()
                        + " logs that the clocks allow is a behaviour; event numbers are those of one of them"
                        : "no order that the clocks allow explains more than " + furthest.level() + " events of these "
                        + merge.size() + " logs; event numbers are those of one that goes as far"))).with(furthest.place());
    }

    private ReplayResult result(String name, CausalMerge merge, Verdict verdict, SpecSession session, long events,
            long start) {
        return result(name, merge, verdict, session, events, start, List.of());
    }

    private ReplayResult result(String name, CausalMerge merge, Verdict verdict, SpecSession session,
            long events, long start, List<Finding> more) {
        List<Finding> warnings = new ArrayList<>(notes);
        warnings.addAll(MappingFindings.of(merge.notes(), verdict, () -> LogFiles.gaps(merge)));
        warnings.addAll(more);
        warnings.addAll(TypeHints.of(verdict, merge.names(), session));
        boolean complete = merge.complete();
        if (verdict instanceof Verdict.Ok) {
            merge.cutShort().forEach(log -> warnings.add(Finding.of(FindingKind.TRUNCATED_LINE,
                    "the last line of " + log + " is cut short and was left out")));
            if (!complete) {
                warnings.add(Finding.of(FindingKind.INCOMPLETE_TRACE, "a log has no footer: the logs may be prefixes"));
            }
        }
        ReplayResult result = new ReplayResult(name, header, verdict, complete, events, session.coverage(), warnings,
                Duration.ofNanos(System.nanoTime() - start), session.places(), counts.get());
        boolean isOneFile = IntStream.range(0, merge.size()).mapToObj(merge::name).anyMatch(name::equals);
        return result.named(name, isOneFile ? name : "").with(ReplaySession.causes(session, verdict))
                .leaving(session.unlogged().withGap(merge.gap()), merge.skipped());
    }
}
