package dev.synod.replay;

import dev.synod.replay.result.KnownDivergences;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.Library;
import dev.synod.replay.source.PropertyChoice;
import dev.synod.replay.source.SpecBounds;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.source.SpecFolders;
import dev.synod.replay.source.SpecSource;
import dev.synod.tlc.Words;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.Value;
import dev.synod.trace.reader.LogFiles;
import dev.synod.trace.reader.TraceSource;
import java.io.Closeable;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Replays traces against their specifications.
 *
 * <p>Every event must be one step of the specification's next-state relation, from a state that explains the events
 * before. The set of all such states is kept, so that a trace which leaves variables out is decided exactly. What cannot
 * be decided is {@link Verdict.Unknown}, never {@link Verdict.Ok}.
 *
 * <p>Specifications stay loaded, up to a small number; {@link #close()} lets them go. Not safe for use by several threads
 * at once: give each a replayer of its own.
 */
public final class Replayer implements Closeable {
    /** How many seconds loading a specification, or one event, may take unless chosen otherwise. */
    public static final int TIME_LIMIT_SECONDS = 60;

    private static final int MAX_LOADED = 4;
    private static final String OTHER_RELEASE = "a CHOOSE picks among records or functions with different domains, which the bundled "
            + "TLC 2.18 and later releases order differently";

    private final SpecFolders folders;
    private final Path module;
    private List<Path> library = List.of();
    private Set<String> java = Set.of();
    private ReplayLimits limits = ReplayLimits.DEFAULT;
    private Duration timeLimit = Duration.ofSeconds(TIME_LIMIT_SECONDS);
    private Examination examination = Examination.NONE;
    private KnownDivergences known = KnownDivergences.NONE;
    private Search search = Search.ALL;
    /** Why the last pass over a trace ended as it did. */
    private End end = End.VERDICT;
    /** Whether choices follow the releases of TLC after the bundled one. */
    private boolean laterTlc;
    /** The replayer whose choices do; null until one is needed. */
    private Replayer laterReleases;
    /** The specification of the trace at hand; null before the first. */
    private SpecChecker current;

    /** Which behaviours a pass over a trace follows. A pass over all may stop where a search for one is likely to be quicker. */
    private enum Search { ALL, ALL_UNTIL_CROWDED, ALL_UNTIL_DROPPED, ONE_BRIEFLY, ONE }
    /** Why a pass ended. Only after {@link #VERDICT} is a search for one behaviour of no use. */
    private enum End { VERDICT, CROWDED, DROPPED_STATES, TOO_MANY_STATES }

    /** A pass over a trace. */
    private record Pass(ReplayResult result, End end) {}

    /** The argument by whose value the events are separated, or null. */
    private String by;
    private SpecConfiguration configuration = SpecConfiguration.NONE;
    private final Map<Key, SpecChecker> loaded = new LinkedHashMap<>(8, 0.75f, true);
    /** The modules that were found, by the names in a header, which select the version. */
    private final Map<List<Object>, Path> modules = new HashMap<>();
    private final Map<Key, SecondOpinion> opinions = new HashMap<>();
    /** Who else judges the trace at hand; null for nobody. */
    private SecondOpinion opinion;
    /** The earlier version of its module that the trace at hand selects; null if it selects none. */
    private Path earlier;

    /** The order of the constants counts: it decides what CHOOSE takes. */
    private record Key(Path module, List<Map.Entry<String, Value>> constants, String nullConstant) {}

    private Replayer(SpecFolders folders, Path module) {
        this.folders = folders;
        this.module = module;
    }

    /** Copies the settings of another replayer, but nothing that it has loaded. */
    private Replayer(Replayer other) {
        this(other.folders, other.module);
        library = other.library;
        java = other.java;
        limits = other.limits;
        timeLimit = other.timeLimit;
        examination = other.examination;
        known = other.known;
        by = other.by;
        laterTlc = other.laterTlc;
        configuration = other.configuration;
    }

    private Replayer changed(Consumer<Replayer> change) {
        Replayer copy = new Replayer(this);
        change.accept(copy);
        return copy;
    }

    /** Returns a replayer that finds each trace's specification by the name in its header. */
    public static Replayer of(SpecFolders folders) {
        return new Replayer(folders, null);
    }

    /** Returns a replayer that checks all traces against one module, whatever their headers name. */
    public static Replayer ofModule(Path module) {
        return new Replayer(null, module);
    }

    /**
     * Returns a replayer that also looks for modules, and for Java classes that implement their operators, in the given folders
     * and jars. From no other place are such classes taken.
     */
    public Replayer withLibrary(List<Path> entries) {
        return changed(copy -> copy.library = List.copyOf(entries));
    }

    /**
     * Returns a replayer that lets operators of these modules be Java code that starts programs, reads the environment or writes
     * files. A specification that uses such an operator of any other module is refused.
     *
     * @param modules the modules' names, such as {@code IOUtils}
     */
    public Replayer withJava(Set<String> modules) {
        return changed(copy -> copy.java = Set.copyOf(modules));
    }

    /** Returns a replayer with other limits. */
    public Replayer withLimits(ReplayLimits limits) {
        return changed(copy -> copy.limits = limits);
    }

    /**
     * Returns a replayer with another time limit for loading a specification and for each event. Beyond it the verdict is unknown. A long
     * trace that makes progress, or one that is waited for, never reaches it.
     *
     * @param limit {@value #TIME_LIMIT_SECONDS} seconds if not chosen; zero for none
     * @throws IllegalArgumentException if it is negative
     */
    public Replayer withTimeLimit(Duration limit) {
        if (limit.isNegative()) {
            throw new IllegalArgumentException("a negative time limit: " + limit.toSeconds() + " s");
        }
        return changed(copy -> copy.timeLimit = limit);
    }

    /** Returns a replayer with the same settings. The size has no effect: large sets always share their structure. */
    public Replayer withSharingFrom(int size) {
        return changed(copy -> { });
    }

    /**
     * Returns a replayer that also checks properties of the behaviours that explain a whole trace. If all of them violate one,
     * the verdict is {@link Verdict.Violated}; if some do, or if a property cannot be evaluated, {@link Verdict.Unknown}. What
     * cannot be judged on a finite trace is listed in the result's warnings.
     */
    public Replayer withProperties(PropertyChoice properties) {
        PropertyChoice configured = configuration.properties();
        PropertyChoice all = properties.and(configured.invariants(), configured.properties());
        return changed(copy -> copy.examination = examination.with(all));
    }

    /**
     * Returns a replayer that also counts which places of the next-state relation the events take, for {@link
     * ReplayResult#coverage()}.
     */
    public Replayer withCoverage() {
        return changed(copy -> copy.examination = examination.withCoverage());
    }

    /** Returns a replayer that accepts a step only if another judge accepts it, too. */
    public Replayer withSecondJudge(StepJudge judge) {
        return changed(copy -> copy.examination = examination.with(judge));
    }

    /**
     * Returns a replayer that also asks a second evaluator, which shares no code with the engine. It judges the initial states and steps
     * that the engine accepts, the event that it refuses, and the invariants that are asked for. Where the two disagree the
     * verdict is {@link Verdict.Unknown}. {@link ReplayResult#second()} tells how much was judged by both.
     */
    public Replayer withSecondOpinion() {
        return changed(copy -> copy.examination = examination.withOpinion());
    }

    /** Returns a replayer that allows known divergences. A trace that has no others ends in {@link Verdict.Known}. */
    public Replayer withKnown(KnownDivergences divergences) {
        return changed(copy -> copy.known = divergences);
    }

    /**
     * Returns a replayer that separates the events of a trace by the value of one argument, and explains each part alone. It
     * changes no verdict but unknown: a specification that does not consist of such parts, which have nothing to do with each
     * other, is refused, and so is a trace that logs variables. Where it does, what explains one part no longer multiplies with
     * what explains the others. And unless somebody listens to the events, an explanation of each part is guessed first: that is
     * quick where very many states explain a part's beginning.
     *
     * @param argument the argument's name, which all actions have
     */
    public Replayer separatedBy(String argument) {
        return changed(copy -> copy.by = argument);
    }

    /**
     * Returns a replayer that takes the specification from a module as a configuration says. Its invariants and properties are
     * judged besides those chosen.
     */
    public Replayer withConfiguration(SpecConfiguration configuration) {
        PropertyChoice own = configuration.properties();
        return changed(copy -> {
            copy.examination = examination.with(examination.properties().and(own.invariants(), own.properties()));
            copy.configuration = configuration;
        });
    }

    /** Returns a replayer with the same settings. The classes have no effect. */
    public Replayer withClasses(ReusedClasses reused) {
        return changed(copy -> { });
    }

    /** Replays the trace in a file. */
    public ReplayResult replay(Path trace) {
        return replay(trace, TraceFormats.OWN);
    }

    /** Replays the trace in a file of one of these formats. */
    public ReplayResult replay(Path trace, TraceFormats formats) {
        return formats.isUnordered(trace) ? replayMerged(List.of(trace), formats)
                : inEitherRelease(replayer -> replayer.replayInOrder(trace, formats));
    }

    private ReplayResult replayInOrder(Path trace, TraceFormats formats) {
        boolean searchable = known == KnownDivergences.NONE && Files.isRegularFile(trace);
        Pass all = pass(!searchable || !examination.properties().isEmpty() || examination.coverage() ? Search.ALL
                : examination.opinion() ? Search.ALL_UNTIL_DROPPED : Search.ALL_UNTIL_CROWDED, trace, formats);
        if (all.end() == End.CROWDED) {
            Pass quick = pass(Search.ONE_BRIEFLY, trace, formats);
            all = quick.result().verdict() instanceof Verdict.Unknown ? pass(Search.ALL_UNTIL_DROPPED, trace, formats) : quick;
        }
        ReplayResult one = all.end() == End.DROPPED_STATES ? pass(Search.ONE, trace, formats).result() : null;
        if (one != null && !(one.verdict() instanceof Verdict.Unknown)) {
            return one;
        }
        Pass first = one != null ? pass(Search.ALL, trace, formats) : all;
        ReplayResult best = decided(replayer -> replayer == this ? first.result() : replayer.replayOnce(trace, formats));
        if (!searchable || !(best.verdict() instanceof Verdict.Unknown) || first.end() != End.TOO_MANY_STATES) {
            return best;
        }
        one = one != null ? one : pass(Search.ONE, trace, formats).result();
        return one.verdict() instanceof Verdict.Unknown && one.events() <= best.events() ? best : one;
    }

    private Pass pass(Search how, Path trace, TraceFormats formats) {
        search = how;
        end = End.VERDICT;
        try {
            ReplayResult result = replayOnce(trace, formats);
            return new Pass(result, end);
        } finally {
            search = Search.ALL;
        }
    }

    /** Lets a trace fail only if it also fails with the choices of the other releases of TLC, where these differ. */
    private ReplayResult inEitherRelease(Function<Replayer, ReplayResult> how) {
        ReplayResult bundled = how.apply(this);
        if (!dependsOnRelease(bundled)) {
            return bundled;
        }
        laterReleases = laterReleases != null ? laterReleases : changed(copy -> copy.laterTlc = true);
        ReplayResult later = how.apply(laterReleases);
        if (later.exitCode() == 0 && bundled.verdict() instanceof Verdict.Diverged) {
            return amended(later, later.verdict(), List.of(OTHER_RELEASE + ". The trace follows the later releases"));
        } else if (later.verdict() instanceof Verdict.Malformed) {
            return later;
        }
        return later.exitCode() == 1 ? bundled : undecidedByRelease(bundled);
    }

    private boolean dependsOnRelease(ReplayResult result) {
        return (result.verdict() instanceof Verdict.Diverged || result.verdict() instanceof Verdict.Violated) && current != null
                && current.dependsOnRelease();
    }

    private static ReplayResult undecidedByRelease(ReplayResult result) {
        return amended(result, new Verdict.Unknown("the trace fails after " + result.events() + " events, but " + OTHER_RELEASE
                + ". Make the choice unique", List.of()), List.of());
    }

    private static ReplayResult amended(ReplayResult of, Verdict verdict, List<String> warnings) {
        return new ReplayResult(of.trace(), of.header(), verdict, of.complete(), of.events(), of.actions(),
                Stream.concat(of.warnings().stream(), warnings.stream()).toList(), of.duration(), of.coverage(), of.second(), of.steps(),
                of.open(), of.skipped());
    }

    /**
     * Returns the first result that is decided, with these limits or, if they were raised, with lower ones; else the result with
     * these limits.
     */
    private ReplayResult decided(Function<Replayer, ReplayResult> how) {
        ReplayResult first = how.apply(this);
        ReplayResult result = first;
        for (ReplayLimits less = limits.less(); result.verdict() instanceof Verdict.Unknown && less != null;
                less = less.less()) {
            try (Replayer replayer = withLimits(less)) {
                result = how.apply(replayer);
            }
        }
        return result.verdict() instanceof Verdict.Unknown ? first : result;
    }

    private ReplayResult replayOnce(Path trace, TraceFormats formats) {
        try (TraceSource reader = BackgroundReader.of(formats.open(trace), trace)) {
            return validate(ahead(reader), ReplayListener.NONE);
        } catch (TraceFormatException e) {
            return ReplayResult.unusable(trace.toString(), null, e.getMessage());
        } catch (UncheckedIOException e) {
            return ReplayResult.unusable(trace.toString(), null, trace + ": the file cannot be read ("
                    + Words.why(e.getCause()) + "). Check its name and permissions");
        }
    }

    /** Returns the argument by which the events of a trace are partitioned: the chosen one, or that of a history. Null for none. */
    private String by(TraceHeader header) {
        return by == null && header.source().get("partition") instanceof Value.Str argument && !examination.coverage()
                && examination.properties().isEmpty() ? argument.value() : by;
    }

    /**
     * Replays the logs of several processes of one run, each with a vector clock or a time in every event. They are ok if some order
     * of their events that the clocks allow is a behaviour of the specification, and diverge if none is.
     *
     * @param logs    one for each process
     * @param formats how they are read
     */
    public ReplayResult replayMerged(List<Path> logs, TraceFormats formats) {
        return inEitherRelease(release -> release.decided(replayer -> replayer.mergeOnce(logs, formats)));
    }

    private ReplayResult mergeOnce(List<Path> logs, TraceFormats formats) {
        Watchdog watchdog = new Watchdog(timeLimit);
        return watchdog.run(() -> {
            Supplier<ReplayResult> merge = () -> new MergedReplay(header -> loaded(header, watchdog), limits, limits.mergeSteps(),
                    !examination.properties().isEmpty()).replay(logs, formats);
            ReplayResult result = merge.get();
            if (result.verdict() instanceof Verdict.Diverged && loaded.values().stream().anyMatch(SpecChecker::hasRevokedOrders)) {
                result = merge.get();
            }
            watchdog.stop();
            return judged(result);
        }, () -> timedOut(MergedReplay.name(logs), null, 0, "loading the specification or one event"));
    }

    /** Returns the result of a replay that was given up. Its thread may still use the engine, so no later trace gets that. */
    private ReplayResult timedOut(String trace, TraceHeader header, long events, String what) {
        close();
        opinion = null;
        return new ReplayResult(trace, header, new Verdict.Unknown(what + " takes too long "
                + ReplayLimits.limit("time-limit", timeLimit.toSeconds()), List.of()), false, events, Map.of(), List.of(), Duration.ZERO);
    }

    /** Replays the rest of a trace; it stays open. */
    public ReplayResult replay(TraceSource reader) {
        return replay(ahead(reader), ReplayListener.NONE);
    }

    /** Who listens wants to hear of an event as soon as it is there, so only a trace without a listener is read ahead. */
    private TraceSource ahead(TraceSource reader) {
        return by(reader.header()) == null ? reader : new ReadAhead(reader);
    }

    /** Replays the rest of a trace, and tells the listener after each event; the trace stays open. */
    public ReplayResult replay(TraceSource reader, ReplayListener listener) {
        ReplayResult result = validate(reader, listener);
        // The trace cannot be read again.
        return dependsOnRelease(result) ? undecidedByRelease(result) : result;
    }

    private ReplayResult validate(TraceSource reader, ReplayListener listener) {
        Watchdog watchdog = new Watchdog(timeLimit);
        AtomicLong explained = new AtomicLong(-1);
        ReplayListener counting = (events, session) -> {
            explained.lazySet(events);
            listener.explained(events, session);
        };
        return watchdog.run(() -> replay(reader, counting, watchdog), () -> timedOut(reader.name(), reader.header(),
                Math.max(0, explained.get()), explained.get() < 0 ? "loading the specification"
                        : "the step after event " + explained.get()));
    }

    private ReplayResult replay(TraceSource given, ReplayListener listener, Watchdog watchdog) {
        TraceSource reader = given;
        TraceHeader header = reader.header();
        SpecChecker checker;
        SpecChecker.Session session;
        try {
            header = configuration.applied(header);
            checker = LogFiles.isItf(given) ? checkerOfItf(given, header, watchdog) : checker(header, watchdog);
            TraceSource plain = LogFiles.isItf(given) ? LogFiles.inTermsOf(given, checker.outline().variables(), checker::isFunctionVariant)
                    : AliasedStates.plain(given, checker);
            if (plain != given) {
                header = configuration.applied(plain.header());
                // Variants among the constants may have changed.
                checker = checker(header, watchdog);
            }
            checker.checkNames(reader.names());
            checker.expect(reader.expressions());
            LogFiles.expectActions(given, checker.outline().actions().keySet());
            reader = UntypedStates.restored(plain, checker, header);
            header = reader == plain ? header : reader.header();
            session = session(checker, reader.name(), header, reader instanceof ReadAhead ahead ? ahead.coming() : List.of());
        } catch (SpecException e) {
            return ReplayResult.unusable(reader.name(), header, reader.headerError(e.getMessage()));
        } catch (TraceFormatException e) {
            return ReplayResult.unusable(reader.name(), header, e.getMessage());
        }
        long start = System.nanoTime();
        LineOrder order = new LineOrder(header);
        Followed followed = follow(reader, header, session, listener, watchdog, order);
        Duration duration = Duration.ofNanos(System.nanoTime() - start);
        Verdict verdict = followed.verdict();
        List<String> warnings = new ArrayList<>(checker.notes());
        if (earlier != null) {
            warnings.add("the header fits an earlier version of the specification, which was used: " + earlier);
        }
        warnings.addAll(reader.notes());
        String besides = verdict instanceof Verdict.Diverged diverged ? known.besides(header, diverged.divergence()) : null;
        if (besides != null) {
            warnings.add("that conjunct is a known divergence, but " + besides + " is false, too");
        }
        if (verdict == null) {
            verdict = followed.met().isEmpty() ? new Verdict.Ok() : new Verdict.Known(followed.met(), followed.stopped());
            if (reader.cutShort()) {
                warnings.add("the last line is cut short and was left out");
            }
            if (!reader.complete() && !followed.stopped()) {
                warnings.add(reader.missingEnd() + ": it may be a prefix of the run");
            }
        }
        warnings.addAll(TypeHints.of(verdict, reader.names(), session));
        warnings.addAll(order.notes(verdict));
        return judged(new ReplayResult(reader.name(), header, verdict, reader.complete(), followed.events(), session.coverage(),
                warnings, duration, session.places(), checker.steps()).leaving(session.unlogged().withGap(reader.gap()), reader.skipped()));
    }

    /**
     * How far a trace was followed.
     *
     * @param verdict the verdict; null if nothing speaks against the trace but the known divergences
     * @param events  how many events were explained
     * @param met     the known divergences that it has
     * @param stopped whether it was not followed beyond the last of these
     */
    private record Followed(Verdict verdict, long events, List<KnownDivergences.Met> met, boolean stopped) {}

    private Followed follow(TraceSource reader, TraceHeader header, SpecChecker.Session session, ReplayListener listener,
            Watchdog watchdog, LineOrder order) {
        long events = 0;
        Verdict verdict;
        List<KnownDivergences.Met> met = new ArrayList<>();
        boolean stopped = false;
        try {
            watchdog.start();
            verdict = session.begin();
            watchdog.start();
            if (verdict == null) {
                if (opinion != null) {
                    opinion.beginning(session.states());
                }
                watchdog.stop();
                listener.explained(0, session);
            }
            if (verdict == null && (search == Search.ONE || search == Search.ONE_BRIEFLY)) {
                return witnessed(reader, session, watchdog, order);
            }
            for (TraceEvent event = verdict == null ? reader.next() : null; event != null;
                    event = verdict == null && !stopped ? reader.next() : null) {
                watchdog.start();
                if (opinion != null) {
                    opinion.expect(event);
                }
                order.add(event, reader.line());
                verdict = session.accept(event, reader.line());
                end = verdict == null ? reasonToStop(session) : End.VERDICT;
                if (end != End.VERDICT) {
                    verdict = new Verdict.Unknown("too many states to follow them all", List.of());
                }
                if (verdict == null) {
                    events++;
                    if (opinion != null && opinion.hasInvariants()) {
                        watchdog.start();
                        opinion.explained(session.states());
                    }
                    watchdog.stop();
                    listener.explained(events, session);
                } else if (verdict instanceof Verdict.Diverged diverged) {
                    List<KnownDivergences.Entry> allowed = known.find(header, diverged.divergence());
                    if (!allowed.isEmpty()) {
                        allowed.forEach(entry -> met.add(new KnownDivergences.Met(entry, diverged.divergence())));
                        stopped = !session.adopt(event, reader.line());
                        verdict = null;
                        watchdog.stop();
                    }
                }
            }
            if (verdict == null) {
                watchdog.start();
                verdict = stopped ? session.finish() : session.ended(reader.ending(), events, reader.line());
            }
        } catch (TraceFormatException e) {
            verdict = new Verdict.Malformed(e.getMessage());
        } catch (SpecException e) {
            verdict = new Verdict.Malformed(reader.name() + ":" + reader.line() + ": " + e.getMessage());
        }
        watchdog.stop();
        if (end == End.VERDICT && verdict instanceof Verdict.Unknown && session.hasTooManyStates()) {
            end = End.TOO_MANY_STATES;
        }
        return new Followed(verdict, events, met, stopped);
    }

    /** Returns why a pass over all behaviours should give way to a search for one; {@link End#VERDICT} if it should go on. */
    private End reasonToStop(SpecChecker.Session session) {
        if (search != Search.ALL && session.hasDroppedStates()) {
            return End.DROPPED_STATES;
        }
        return search == Search.ALL_UNTIL_CROWDED && session.isCrowded() ? End.CROWDED : End.VERDICT;
    }

    private Followed witnessed(TraceSource reader, SpecChecker.Session session, Watchdog watchdog, LineOrder order) {
        List<TraceEvent> events = new ArrayList<>();
        LongStream.Builder lines = LongStream.builder();
        for (TraceEvent event = reader.next(); event != null; event = reader.next()) {
            events.add(event);
            lines.add(reader.line());
            order.add(event, reader.line());
        }
        watchdog.start();
        SpecChecker.Witness found = session.witness(events, lines.build().toArray(), search == Search.ONE_BRIEFLY);
        Verdict verdict = found.verdict() == null ? session.ended(reader.ending(), events.size(), reader.line()) : found.verdict();
        watchdog.stop();
        return new Followed(verdict, found.events(), List.of(), false);
    }

    private ReplayResult judged(ReplayResult result) {
        return opinion == null ? result : opinion.judged(result);
    }

    /** @param coming all events of the trace, or none where they are not known */
    private SpecChecker.Session session(SpecChecker checker, String trace, TraceHeader header, List<TraceEvent> coming) {
        SpecChecker.Session whole = checker.open(trace, header);
        String by = by(header);
        if (by == null) {
            return whole;
        }
        if (!header.observed().isEmpty() || !header.shared().isEmpty()) {
            throw new SpecException("the events cannot be partitioned by their argument " + by + ": the trace logs "
                    + "variables (observed or shared). Replay it as a whole (without --by)");
        }
        if (examination.coverage() || !examination.properties().isEmpty()) {
            throw new SpecException("the events cannot be partitioned by their argument " + by + " when properties"
                    + " or coverage are checked. Replay the trace as a whole (without --by)");
        }
        checker.checkSeparable(by);
        return new SeparateSession(whole, trace, by, coming);
    }

    /**
     * Returns the events that are in the same part of a separated trace as the last one; all events if the trace is not
     * separated.
     */
    public List<TraceEvent> partOfLast(List<TraceEvent> events) {
        if (by == null || events.isEmpty()) {
            return events;
        }
        Value part = part(events.get(events.size() - 1));
        return events.stream().filter(event -> Objects.equals(part, part(event))).toList();
    }

    private Value part(TraceEvent event) {
        return event.args() == null ? null : event.args().get(by);
    }

    /**
     * Replays the events one by one, skips those that are not explained, and returns the others.
     *
     * @return the events taken; empty as well where one cannot be decided or used
     */
    public List<TraceEvent> taken(TraceHeader header, List<TraceEvent> events) {
        List<TraceEvent> taken = new ArrayList<>();
        try {
            TraceHeader applied = configuration.applied(header);
            SpecChecker.Session session = session(checker(applied), "events", applied, List.of());
            if (session.begin() != null) {
                return List.of();
            }
            for (TraceEvent event : events) {
                Verdict verdict = session.advance(event, event.n());
                if (verdict == null) {
                    taken.add(event);
                } else if (!(verdict instanceof Verdict.Diverged)) {
                    return List.of();
                }
            }
        } catch (TraceFormatException | SpecException e) {
            return List.of();
        }
        return taken;
    }

    /**
     * Returns the names of the variables and actions of a header's specification.
     *
     * @throws SpecException if it cannot be loaded with the header's constants
     */
    public SpecOutline outline(TraceHeader header) {
        return checker(configuration.applied(header)).outline();
    }

    /** Returns the specification of the header of logs, loaded. */
    MergedReplay.Loaded loaded(TraceHeader given) {
        return loaded(given, new Watchdog(Duration.ZERO));
    }

    private MergedReplay.Loaded loaded(TraceHeader given, Watchdog watchdog) {
        TraceHeader header = configuration.applied(given);
        SpecChecker checker = checker(header, watchdog);
        watchdog.start();
        return new MergedReplay.Loaded(header, checker, opinion);
    }

    /** Returns the specification of a header, loaded. */
    SpecChecker checker(TraceHeader header) {
        return checker(header, new Watchdog(Duration.ZERO));
    }

    /** Loads the specification of an ITF file, whose ASSUMEs may hold only if the variants among the constants are functions. */
    private SpecChecker checkerOfItf(TraceSource states, TraceHeader header, Watchdog watchdog) {
        try {
            return checker(header, watchdog);
        } catch (SpecException e) {
            TraceHeader other = configuration.applied(LogFiles.inTermsOf(states, List.of(), tag -> true).header());
            if (other.constants().equals(header.constants())) {
                throw e;
            }
            try {
                return checker(header.withConstants(other.constants()), watchdog);
            } catch (SpecException again) {
                e.addSuppressed(again);
                throw e;
            }
        }
    }

    private SpecChecker checker(TraceHeader header, Watchdog watchdog) {
        Path file = module != null ? module
                : modules.computeIfAbsent(Arrays.asList(header.spec(), header.constants().keySet(), header.nullConstant(), header.observed(),
                        header.shared(), header.initial().keySet()), names -> folders.moduleFor(header));
        earlier = module == null && file.resolve("../..").normalize().endsWith("earlier") ? file : null;
        Key key = new Key(file, header.constants().entrySet().stream().map(e -> Map.entry(e.getKey(), e.getValue())).toList(),
                header.nullConstant());
        SpecChecker engine = loaded.get(key);
        if (engine == null) {
            watchdog.start();
            engine = new SpecEngine(new SpecSource(file, new Library(file, library, java),
                    header.withSource(laterTlc ? Map.of(SpecChecker.LATER_TLC, Value.of(true)) : Map.of()), SpecBounds.NONE, configuration),
                    limits, examination.properties(), examination.coverage());
            engine.judgedBesides(examination.second());
            watchdog.stop();
            loaded.put(key, engine);
            if (examination.opinion()) {
                opinions.put(key, new SecondOpinion(file, library, header, configuration, examination.properties()));
                engine.judgedBesides(opinions.get(key));
            }
            if (loaded.size() > MAX_LOADED) {
                Key eldest = loaded.keySet().iterator().next();
                loaded.remove(eldest);
                opinions.remove(eldest);
            }
        }
        opinion = opinions.get(key);
        if (opinion != null) {
            opinion.begin();
        }
        watchdog.follow(engine::progress);
        current = engine;
        return engine;
    }

    @Override
    public void close() {
        current = null;
        laterReleases = null;
        loaded.clear();
        modules.clear();
        opinions.clear();
    }

    /** @deprecated use {@link ReplayResult#unusable} */
    @Deprecated
    public static ReplayResult unusable(String trace, TraceHeader header, String error) {
        return ReplayResult.unusable(trace, header, error);
    }

    /** @deprecated use the type of the same name in {@code dev.synod.replay.source} */
    @Deprecated
    public Replayer withProperties(dev.synod.replay.PropertyChoice properties) {
        return withProperties((PropertyChoice) properties);
    }

    /** @deprecated use the type of the same name in {@code dev.synod.replay.result} */
    @Deprecated
    public Replayer withKnown(dev.synod.replay.KnownDivergences divergences) {
        return withKnown((KnownDivergences) divergences);
    }
}
