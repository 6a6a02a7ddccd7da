package dev.synod.replay;

import dev.synod.replay.result.KnownDivergences;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.TraceRule;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.source.PropertyChoice;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.source.SpecFolders;
import dev.synod.replay.specification.LoadRequests;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.text.Words;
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
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Replays traces against their specifications.
 *
 * <p>Every event must be one step of the specification's next-state relation, from a state that explains the events
 * before. The set of all such states is kept, so that a trace which leaves variables out is decided exactly. What cannot
 * be decided is {@link Verdict.Unknown}, never {@link Verdict.Ok}. So is a trace with a finding which shows that a part of
 * the check did not happen, unless the finding is {@linkplain #accepting accepted}.
 *
 * <p>Specifications stay loaded, up to a small number; {@link #close()} lets them go. Not safe for use by several threads
 * at once: give each a replayer of its own.
 */
public final class Replayer implements Closeable {
    /** How many seconds loading a specification, or one event, may take unless chosen otherwise. */
    public static final int TIME_LIMIT_SECONDS = 60;

    private static final String OTHER_RELEASE = "a CHOOSE picks among records or functions with different domains, which the bundled "
            + "TLC 2.18 and later releases order differently";

    private final SpecCache specs;
    private final ReplaySettings settings;
    /** The specifications with the choices of the releases of TLC after the bundled one. Mostly it stays empty. */
    private final SpecCache laterReleases;
    private final TraceRule rule;

    private Replayer(SpecCache specs, TraceRule rule) {
        this(specs, specs.with(copy -> copy.laterTlc = true), rule);
    }

    private Replayer(SpecCache specs, SpecCache laterReleases, TraceRule rule) {
        this.specs = specs;
        this.laterReleases = laterReleases;
        this.rule = rule;
        settings = specs.settings();
    }

    private static Replayer of(Function<TraceHeader, Path> modules, boolean versioned) {
        ReplaySettings settings = new ReplaySettings(Duration.ofSeconds(TIME_LIMIT_SECONDS));
        return new Replayer(new SpecCache(modules, versioned, settings), TraceRule.DEFAULT);
    }

    private Replayer changed(Consumer<ReplaySettings> change) {
        return new Replayer(specs.with(change), rule);
    }

    /** Returns a replayer that finds each trace's specification by the name in its header. */
    public static Replayer of(SpecFolders folders) {
        return of(header -> folders.moduleFor(header), true).withLibrary(folders.library());
    }

    /** Returns a replayer that checks all traces against one module, whatever their headers name. */
    public static Replayer ofModule(Path module) {
        return of(header -> module, false);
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

    /**
     * Returns a replayer that also checks properties of the behaviours that explain a whole trace. If all of them violate one,
     * the verdict is {@link Verdict.Violated}; if some do, or if a property cannot be evaluated, {@link Verdict.Unknown}. What
     * cannot be judged on a finite trace is listed in the result's warnings, and a property of which nothing can be judged makes the
     * verdict unknown.
     */
    public Replayer withProperties(PropertyChoice properties) {
        PropertyChoice configured = settings.configuration.properties();
        PropertyChoice all = properties.and(configured.invariants(), configured.properties());
        return changed(copy -> copy.examination = copy.examination.with(all)).withRule(rule.requesting(properties.properties()));
    }

    /**
     * Returns a replayer that also accepts some findings.
     *
     * @param acceptances each of the form {@code ID NAME: REASON}, as the finding's remedy prints it
     */
    public Replayer accepting(String... acceptances) {
        return changed(copy -> { }).withRule(rule.amended(List.of(acceptances), false, "Replayer.accepting"));
    }

    /** Returns a replayer for which what a trace does not log also makes the verdict unknown, unless it is accepted. */
    public Replayer strict() {
        return changed(copy -> { }).withRule(rule.amended(List.of(), true, "Replayer.accepting"));
    }

    /** Returns a replayer with a front end's rule. It shares the loaded specifications with this one, so closing either will do. */
    public Replayer withRule(TraceRule other) {
        return new Replayer(specs, laterReleases, other);
    }

    /** Returns the rule by which findings change a verdict. */
    public TraceRule rule() {
        return rule;
    }

    /**
     * Returns a replayer that also counts which places of the next-state relation the events take, for {@link
     * ReplayResult#coverage()}.
     */
    public Replayer withCoverage() {
        return changed(copy -> copy.examination = copy.examination.withCoverage());
    }

    /** Returns a replayer that accepts a step only if another judge accepts it, too. */
    public Replayer withSecondJudge(StepJudge judge) {
        return changed(copy -> copy.examination = copy.examination.with(judge));
    }

    /**
     * Returns a replayer that also asks a second evaluator, which shares no code with the engine. It judges the initial states and steps
     * that the engine accepts, the event that it refuses, and the invariants that are asked for. Where the two disagree the
     * verdict is {@link Verdict.Unknown}. {@link ReplayResult#second()} tells how much was judged by both.
     */
    public Replayer withSecondOpinion() {
        return changed(copy -> copy.examination = copy.examination.withOpinion());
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
            copy.examination = copy.examination.with(copy.examination.properties().and(own.invariants(), own.properties()));
            copy.configuration = configuration;
        });
    }

    /** Replays the trace in a file. */
    public ReplayResult replay(Path trace) {
        return replay(trace, TraceFormats.OWN);
    }

    /** Replays the trace in a file of one of these formats. Of several runs, the result is that of the first with the worst verdict. */
    public ReplayResult replay(Path trace, TraceFormats formats) {
        return worstRun(List.of(trace), false, formats);
    }

    /**
     * Replays each run in a file, or in the logs of several processes.
     *
     * @param logs  one file, unless they are merged
     * @param merge whether the events are ordered as by {@link #replayMerged}
     * @return at least one result; where there are several runs, each has its name in brackets after that of the file
     */
    public List<ReplayResult> replayRuns(List<Path> logs, boolean merge, TraceFormats formats) {
        List<ReplayResult> results = new ArrayList<>();
        replayRuns(logs, merge, formats, results::add);
        return results;
    }

    /**
     * Replays each run as the other method does, and passes the results on while the logs are read, in the caller's thread. The receiver
     * must not use this replayer.
     */
    public void replayRuns(List<Path> logs, boolean merge, TraceFormats formats, Consumer<ReplayResult> results) {
        if (logs.isEmpty() || !merge && logs.size() > 1) {
            throw new IllegalArgumentException(logs.size() + " logs");
        }
        validateRuns(logs, merge, formats, run -> results.accept(rule.judge(run)));
    }

    private void validateRuns(List<Path> logs, boolean merge, TraceFormats formats, Consumer<ReplayResult> results) {
        RunBatches batches = new RunBatches(run -> advised(replayRun(logs, merge, run), run).ofRun(run.runName()), this::close, results);
        String error = null;
        try {
            Optional<Supplier<TraceSource>> readers = merge ? Optional.empty() : formats.readersInOrder(logs.get(0));
            if (readers.isPresent()) {
                results.accept(replayInOrder(logs.get(0), readers.get(), formats));
                return;
            }
            formats.eachRun(logs, formats.hasRuns() ? batches::add
                    : run -> results.accept(replayRun(logs, merge, run).ofRun(run.runName())));
        } catch (TraceFormatException e) {
            error = e.getMessage();
        } catch (UncheckedIOException e) {
            error = MergedReplay.name(logs) + ": the file cannot be read (" + Words.why(e.getCause()) + "). Check its name and permissions";
        }
        batches.finish();
        if (error != null) {
            results.accept(ReplayResult.unusable(MergedReplay.name(logs), error));
        }
    }

    /** Returns the result of the first run with the worst verdict. */
    ReplayResult worstRun(List<Path> logs, boolean merge, TraceFormats formats) {
        List<Integer> worstFirst = List.of(1, 2, 3, 0);
        return replayRuns(logs, merge, formats).stream().min(Comparator.comparing((ReplayResult run) -> worstFirst.indexOf(run.exitCode()))
                .thenComparing(ReplayResult::complete)).orElseThrow();
    }

    private static ReplayResult advised(ReplayResult run, TraceFormats formats) {
        return !(run.verdict() instanceof Verdict.Diverged) ? run
                : formats.advice(run.events()).map(text -> run.plus(Finding.of(FindingKind.INPUT_WARNING, text))).orElse(run);
    }

    ReplayResult replayRun(List<Path> logs, boolean merge, TraceFormats formats) {
        Path first = logs.get(0);
        if (merge || formats.isUnordered(first)) {
            return inEitherRelease(release -> orWithLowerLimits(new Validation(release).ofLogs(logs, formats), release,
                    lower -> lower.ofLogs(logs, formats)));
        }
        return replayInOrder(first, () -> formats.open(first), formats);
    }

    private ReplayResult replayInOrder(Path file, Supplier<TraceSource> readers, TraceFormats formats) {
        ReplayResult inOrder = inEitherRelease(release -> orWithLowerLimits(
                new Validation(release).ofFile(file, readers, true, formats.hasRuns()), release,
                lower -> lower.ofFile(file, readers, false, formats.hasRuns())));
        boolean readsAgain = formats.hasRuns() || Files.isRegularFile(file);
        if (readsAgain && LineOrder.isContradicted(inOrder)) {
            return LineOrder.comparedWith(inOrder, replayRun(List.of(file), true, formats));
        }
        // In the wrong order a step may also be undefined, such as the head of an empty queue.
        if (inOrder.exitCode() == 0 || inOrder.verdict() instanceof Verdict.Violated || inOrder.header() == null
                || !LogFiles.hasIntervals(inOrder.header())) {
            return inOrder;
        }
        try (TraceSource trace = readers.get()) {
            return LogFiles.hasOverlaps(trace) ? replayRun(List.of(file), true, formats) : inOrder;
        }
    }

    /** Lets a trace fail only if it also fails with the choices of the other releases of TLC, where these differ. */
    private ReplayResult inEitherRelease(Function<SpecCache, Validation.Outcome> validate) {
        Validation.Outcome outcome = validate.apply(specs);
        ReplayResult bundled = outcome.result();
        if (!outcome.dependsOnRelease()) {
            return bundled;
        }
        ReplayResult later = validate.apply(laterReleases).result();
        if (later.exitCode() == 0 && bundled.verdict() instanceof Verdict.Diverged) {
            return later.plus(Finding.of(FindingKind.RELEASE_DEPENDENT_CHOICE, OTHER_RELEASE + ". The trace follows the later releases"));
        } else if (later.verdict() instanceof Verdict.Malformed) {
            return later;
        }
        return later.exitCode() == 1 ? bundled : undecidedByRelease(bundled);
    }

    private static ReplayResult undecidedByRelease(ReplayResult failed) {
        long events = failed.events();
        return failed.with(new Verdict.Unknown("the trace fails after " + events + " events, but " + OTHER_RELEASE
                + ". Make the choice unique", List.of()), events);
    }

    /** Where raised limits leave a trace undecided, tries lower ones, so that more effort never decides less. */
    private Validation.Outcome orWithLowerLimits(Validation.Outcome first, SpecCache release,
            Function<Validation, Validation.Outcome> validate) {
        Validation.Outcome outcome = first;
        for (ReplayLimits less = settings.limits.less(); !outcome.isDecided() && less != null; less = less.less()) {
            ReplayLimits limits = less;
            outcome = validate.apply(new Validation(release.with(copy -> copy.limits = limits)));
        }
        return outcome.isDecided() ? outcome : first;
    }

    /**
     * Replays the logs of several processes of one run, each with a vector clock or a time in every event. They are ok if some order
     * of their events that the clocks allow is a behaviour of the specification, and diverge if none is.
     *
     * @param logs    one for each process
     * @param formats how they are read
     */
    public ReplayResult replayMerged(List<Path> logs, TraceFormats formats) {
        return worstRun(logs, true, formats);
    }

    /** Replays the rest of a trace; it stays open. */
    public ReplayResult replay(TraceSource reader) {
        // Who listens wants to hear of an event as soon as it is there, so only a trace without a listener is read ahead.
        return replay(ReadAhead.ifPartitioned(reader, settings), ReplayListener.NONE);
    }

    /** Replays the rest of a trace, and tells the listener after each event; the trace stays open. */
    public ReplayResult replay(TraceSource reader, ReplayListener listener) {
        Validation.Outcome outcome = new Validation(specs).ofStream(reader, listener);
        // The trace cannot be read again.
        return outcome.dependsOnRelease() ? undecidedByRelease(outcome.result()) : rule.judge(outcome.result());
    }

    /**
     * Returns the events that are in the same part or instance as the last one, or in all; all events if the trace is not
     * separated.
     */
    public List<TraceEvent> partOfLast(List<TraceEvent> events) {
        InstanceEvents division = new InstanceEvents(Objects.requireNonNullElse(settings.by, ""), settings.by != null);
        Value key = events.isEmpty() ? null : division.keyOf(events.get(events.size() - 1));
        return key == null ? events
                : events.stream().filter(event -> key.equals(Objects.requireNonNullElse(division.keyOf(event), key))).toList();
    }

    /**
     * Replays the events one by one, skips those that are not explained, and returns the others.
     *
     * @return the events taken; empty as well where one cannot be decided or used
     */
    public List<TraceEvent> taken(TraceHeader header, List<TraceEvent> events) {
        List<TraceEvent> taken = new ArrayList<>();
        try {
            TraceHeader applied = settings.configuration.applied(header);
            SpecEngine checker = checker(applied);
            SpecSession session = InstanceSession.of(checker.open("events", applied), checker, specs.engines(), "events", applied,
                    List.of(), false);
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
     * Returns the names of the variables and actions of a header's specification. An action is listed by its innermost definition.
     *
     * @throws SpecException if it cannot be loaded with the header's constants
     */
    public SpecOutline outline(TraceHeader header) {
        return checker(settings.configuration.applied(header)).outline(plan -> plan.disjunct().innermost());
    }

    /**
     * Returns the actions, as results name them, that have a name or whose innermost definition has it.
     *
     * @throws SpecException if the specification cannot be loaded with the header's constants
     */
    public Set<String> actionsNamed(TraceHeader header, String name) {
        return checker(settings.configuration.applied(header)).specification().actionsNamed(name);
    }

    SpecCache specs() {
        return specs;
    }

    /** Returns the specification of the header of logs, loaded. */
    MergedReplay.Loaded loaded(TraceHeader given, String origin) {
        return specs.forMerging(given, origin, new Watchdog(Duration.ZERO), spec -> { });
    }

    /** Returns the specification of a header, loaded. */
    SpecEngine checker(TraceHeader header) {
        return specs.get(header, LoadRequests.HEADER, new Watchdog(Duration.ZERO)).engine();
    }

    @Override
    public void close() {
        specs.clear();
        laterReleases.clear();
    }
}
