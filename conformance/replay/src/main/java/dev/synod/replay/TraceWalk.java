package dev.synod.replay;

import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.TraceRule;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.search.ExplainingPath;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceFormatException;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.reader.ListedTrace;
import dev.synod.trace.reader.LogFiles;
import dev.synod.trace.reader.TraceSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A trace with its verdict, its specification, and one behaviour that explains it as far as it is valid.
 *
 * @param events     all events that could be read
 * @param path       null if no initial state fits the header
 * @param candidates how many states explain each prefix of the events, from the empty one on; 0 or missing where that is not known
 * @param unread     why the rest of the file could not be read; null if it could
 */
@NullMarked
public record TraceWalk(ReplayResult result, LoadedSpecification specification, TraceHeader header, List<TraceEvent> events,
        @Nullable ExplainingPath path, List<Integer> candidates, @Nullable String unread) {

    /**
     * Validates one run of a log, or of logs that are merged, and finds the behaviour.
     *
     * @param name the name of the run, or the key of an instance; null for the first run with the worst verdict
     * @throws SpecException if the trace or its specification cannot be used
     */
    public static TraceWalk of(Replayer replayer, List<Path> logs, boolean merge, @Nullable String name, TraceFormats all) {
        Path file = logs.get(0);
        boolean namesInstance = name != null && !all.hasRuns() && hasInstances(file, all);
        String instance = namesInstance ? name : null;
        String run = namesInstance ? null : name;
        TraceFormats formats = run == null ? all : run(logs, all, run::equals).orElseThrow(() -> new SpecException(
                MergedReplay.name(logs) + ": there is no run \"" + run + "\". Use a name that synod replay prints in brackets"));
        ReplayResult result = run == null ? replayer.worstRun(logs, merge, all)
                : replayer.rule().judge(replayer.replayRun(logs, merge, formats));
        if (result.verdict() instanceof Verdict.Malformed malformed) {
            throw new SpecException(malformed.error());
        } else if (run == null) {
            formats = run(logs, all, one -> one.isEmpty() || result.trace().endsWith("[" + one + "]")).orElse(all);
        }
        if (merge || formats.isUnordered(file) || needsAnotherOrder(replayer, file, formats, result)) {
            OrderedLogs ordered = OrderedLogs.of(replayer, logs, formats, result, instance);
            return merged(replayer, ordered, ordered.result());
        }
        return inOrder(replayer, file, formats, result, instance);
    }

    private static boolean hasInstances(Path file, TraceFormats formats) {
        try (TraceSource log = formats.openPart(file)) {
            return log.header().options().instances() != null;
        }
    }

    private static Optional<TraceFormats> run(List<Path> logs, TraceFormats formats, Predicate<String> name) {
        List<TraceFormats> found = new ArrayList<>();
        formats.eachRun(logs, run -> {
            if (name.test(run.runName())) {
                found.add(run);
            }
        });
        return found.stream().findFirst();
    }

    /** Returns whether validation has tried other orders, because calls overlap and the order of the lines fails. */
    private static boolean needsAnotherOrder(Replayer replayer, Path file, TraceFormats formats, ReplayResult result) {
        if (result.header() == null || !LogFiles.hasIntervals(result.header())) {
            return false;
        }
        try (TraceSource times = formats.open(file); TraceSource lines = formats.open(file)) {
            if (!LogFiles.hasOverlaps(times)) {
                return false;
            }
            ReplayResult inOrder = replayer.withRule(TraceRule.NONE).replay(lines);
            return inOrder.exitCode() != 0 && !(inOrder.verdict() instanceof Verdict.Violated);
        }
    }

    private static TraceWalk merged(Replayer replayer, OrderedLogs logs, ReplayResult result) {
        Verdict verdict = result.verdict();
        // Every order violates the property, but not at the same event.
        TraceSource shown = ListedTrace.of(result.trace(), logs.header(), logs.events());
        if (verdict instanceof Verdict.Violated && replayer.replay(shown).verdict() instanceof Verdict.Violated here) {
            verdict = here;
        }
        Finding note = Finding.of(FindingKind.MERGED_ORDER, "The events are shown in one of the orders that their clocks allow");
        return new TraceWalk(result.with(verdict, result.events()).plus(note), logs.specification(), logs.header(), logs.events(),
                logs.path(), List.of(), null);
    }

    /** Of a trace with instances, and of a partitioned one that diverges, it keeps the events of one key. */
    private static TraceWalk inOrder(Replayer replayer, Path file, TraceFormats formats, ReplayResult whole, @Nullable String instance) {
        String by = replayer.specs().settings().by;
        InstanceEvents division = InstanceEvents.of(whole.header(), whole.verdict() instanceof Verdict.Diverged ? by : null);
        List<Integer> candidates = new ArrayList<>();
        if (by == null && division == null && formats.runName().isEmpty()) {
            try (TraceSource source = formats.open(file)) {
                replayer.replay(source, (events, session) -> candidates.add(session.hasAllStates() ? session.candidates() : 0));
            }
        }
        try (TraceSource source = formats.open(file)) {
            MappedTrace trace = MappedTrace.of(source, replayer.specs(), new Watchdog(Duration.ZERO));
            List<TraceEvent> events = new ArrayList<>();
            List<Long> lines = new ArrayList<>();
            String unread = null;
            try {
                for (TraceEvent event = trace.events().next(); event != null; event = trace.events().next()) {
                    events.add(event);
                    lines.add(trace.events().line());
                }
            } catch (TraceFormatException | SpecException e) {
                // Validation has stopped before this line.
                unread = e.getMessage();
            }
            TraceWalk all = new TraceWalk(whole, trace.spec().engine().specification(), trace.header(), events, null, candidates, unread);
            return division == null ? all.explained(replayer, lines)
                    : all.of(InstanceView.of(division, trace.header(), events, whole.verdict(), instance), replayer, lines);
        }
    }

    /** Returns the walk of one instance. */
    private TraceWalk of(InstanceView view, Replayer replayer, List<Long> lines) {
        List<@Nullable TraceEvent> seen = view.seen(specification, events, true);
        List<TraceEvent> own = new ArrayList<>();
        List<Long> numbers = new ArrayList<>();
        List<Long> ownLines = new ArrayList<>();
        for (int i = 0; i < seen.size(); i++) {
            TraceEvent event = seen.get(i);
            if (event != null) {
                own.add(event.withN(own.size() + 1L));
                numbers.add(event.n());
                ownLines.add(lines.get(i));
            }
        }
        // A late key may fail at a shared step that the others have taken.
        long explained = result.verdict() instanceof Verdict.Diverged diverged && !diverged.divergence().atEnd()
                ? Math.min(result.events(), diverged.divergence().event().n() - 1) : result.events();
        ReplayResult shown = view.shown(result, numbers, numbers.stream().filter(n -> n <= explained).count());
        LoadedSpecification loaded = view.constants().values().isEmpty() ? specification
                : replayer.specs().ofInstance(view.header()).specification();
        return new TraceWalk(shown, loaded, view.header(), own, null, candidates, unread).explained(replayer, ownLines);
    }

    private TraceWalk explained(Replayer replayer, List<Long> lines) {
        List<TraceEvent> valid = events.subList(0, (int) Math.min(events.size(), result.events()));
        ExplainingPath found = ExplainingPath.of(specification, replayer.specs().settings().limits.ofSearch(), result.trace(), header,
                valid, lines.stream().mapToLong(Long::longValue).toArray()).orElse(null);
        return new TraceWalk(result, specification, header, events, found, candidates, unread);
    }
}
