package dev.synod.replay;

import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.result.VerdictDetail.Rejection;
import dev.synod.replay.search.EventOrder;
import dev.synod.replay.search.ExplainingPath;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.TraceHeader;
import dev.synod.trace.reader.CausalMerge;
import dev.synod.trace.reader.LogFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Merged logs in an order that shows their verdict: first the events that validation has explained, then the rejected one, then the rest.
 *
 * @param path explains the first events; null if no initial state fits the header
 * @param result the verdict; for logs with instances, in terms of the one whose events these are
 */
@NullMarked
record OrderedLogs(LoadedSpecification specification, TraceHeader header, List<TraceEvent> events, @Nullable ExplainingPath path,
        ReplayResult result) {

    /** Like validation, it tries the order of the lines if sorting a file that looks shuffled does not explain it. */
    static OrderedLogs of(Replayer replayer, List<Path> logs, TraceFormats formats, ReplayResult trace, @Nullable String instance) {
        OrderedLogs sorted = of(replayer, logs, formats, trace, instance, true);
        boolean isShort = sorted.path != null && sorted.path.events() < sorted.result.events();
        return isShort && trace.verdict() instanceof Verdict.Ok ? of(replayer, logs, formats, trace, instance, false) : sorted;
    }

    private static OrderedLogs of(Replayer replayer, List<Path> logs, TraceFormats formats, ReplayResult trace, @Nullable String instance,
            boolean maySort) {
        try (CausalMerge merge = MergedReplay.open(logs, formats, () -> maySort)) {
            MergedReplay.Loaded loaded = replayer.loaded(merge.header(), merge.headerOrigin());
            LoadedSpecification specification = loaded.checker().specification();
            specification.readBy(LogFiles.mapping(merge));
            LogFiles.expectActions(merge, specification.actionsAndHelpers());
            MergedEvents all = new MergedEvents(merge, Long.MAX_VALUE);
            InstanceEvents division = InstanceEvents.of(loaded.header(), null);
            InstanceView view = division == null ? null : InstanceView.of(division, loaded.header(), all.events, trace.verdict(), instance);
            TraceHeader header = view == null ? loaded.header() : view.header();
            Set<Integer> unseen = view == null ? Set.of() : showOnly(view, specification, all.events);
            if (view != null && !view.constants().values().isEmpty()) {
                specification = replayer.specs().ofInstance(header).specification();
            }
            Optional<Rejection> rejection = trace.detail() instanceof Rejection place ? Optional.of(place) : Optional.empty();
            Set<Integer> valid = all.before(rejection.map(place -> place.cut().stream().mapToLong(Long::longValue).toArray())
                    .orElse(all.end));
            EventOrder allowed = (taken, cut) -> all.next(taken, cut).stream().filter(next -> valid.contains(next.event())).toList();
            Optional<ExplainingPath> path = ExplainingPath.search(specification, replayer.specs().settings().limits.ofSearch(),
                    trace.trace(), header, all.events, all.lines, allowed,
                    (int) Math.min(valid.size(), trace.events()));

            Set<Integer> order = new LinkedHashSet<>();
            path.ifPresent(found -> found.steps().stream().map(ExplainingPath.Step::event).filter(index -> index >= 0).forEach(order::add));
            order.addAll(valid);
            rejection.ifPresent(place -> order.add(all.index(place.log(), place.cut().get(place.log()))));
            order.addAll(all.before(all.end));
            order.removeAll(unseen);
            // A divergence of the depth-first search has the number that its event has in the list.
            boolean keepsNumbers = view == null && rejection.isEmpty() && trace.verdict() instanceof Verdict.Diverged;
            List<TraceEvent> events = new ArrayList<>();
            order.stream().map(all.events::get).forEach(event -> events.add(keepsNumbers ? event : event.withN(events.size() + 1)));
            ExplainingPath shown = path.map(found -> renumbered(found, unseen)).orElse(null);
            if (view == null) {
                return new OrderedLogs(specification, header, events, shown, trace);
            }
            // The rejected event is the next after those that are explained, and a violation is looked for again in this order.
            return new OrderedLogs(specification, header, events, shown, view.shown(trace, List.of(), shown == null ? 0 : shown.events()));
        }
    }

    /** Replaces the events by what an instance sees. The others stutter, so that the clocks stay valid, and are returned. */
    private static Set<Integer> showOnly(InstanceView view, LoadedSpecification specification, List<TraceEvent> events) {
        List<@Nullable TraceEvent> seen = view.seen(specification, events, false);
        Set<Integer> unseen = new HashSet<>();
        for (int i = 0; i < events.size(); i++) {
            TraceEvent event = seen.get(i);
            if (event == null) {
                unseen.add(i);
                event = view.division().seenBy(events.get(i), null, false);
            }
            events.set(i, event);
        }
        return unseen;
    }

    private static ExplainingPath renumbered(ExplainingPath path, Set<Integer> unseen) {
        List<ExplainingPath.Step> steps = new ArrayList<>();
        int events = 0;
        for (ExplainingPath.Step step : path.steps()) {
            if (unseen.contains(step.event())) {
                continue;
            }
            steps.add(step.event() < 0 ? step : new ExplainingPath.Step(step.action(), step.arguments(), step.to(), events++));
        }
        return new ExplainingPath(path.initial(), steps, events);
    }
}
