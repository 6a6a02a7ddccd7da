package dev.synod.replay;

import dev.synod.replay.history.Access;
import dev.synod.replay.history.Cell;
import dev.synod.replay.history.FailureView;
import dev.synod.replay.history.History;
import dev.synod.replay.history.Linearizability;
import dev.synod.replay.history.Linearizer;
import dev.synod.replay.history.Parts;
import dev.synod.replay.history.Product;
import dev.synod.replay.history.Sequential;
import dev.synod.replay.result.Attempt;
import dev.synod.replay.result.Divergence;
import dev.synod.replay.result.KnownDivergences;
import dev.synod.replay.result.ReplayResult;
import dev.synod.replay.result.Timeline;
import dev.synod.replay.result.Unlogged;
import dev.synod.replay.result.Verdict;
import dev.synod.replay.result.VerdictDetail;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.replay.source.SpecFolders;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.trace.Fields;
import dev.synod.trace.TraceEvent;
import dev.synod.trace.Value;
import dev.synod.trace.reader.LogFiles;
import dev.synod.trace.reader.TraceSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Decides a history of registers or of a map with append, whose events are those of a bundled specification, by the {@link Linearizer}. */
@NullMarked
final class HistoryReplay {
    private static final int SHOWN = 60;

    private final MappedTrace trace;
    private final TraceSource reader;
    private final ReplayLimits limits;
    private final String initial;
    private final List<TraceEvent> events = new ArrayList<>();
    /** The last event of each call, with its line. */
    private final List<Call> calls = new ArrayList<>();
    private final List<History.Interval> intervals = new ArrayList<>();
    /** The same with the times of a coarse clock, which may leave the order of some events open. */
    private final List<History.Interval> ticks = new ArrayList<>();
    /** Null unless the keys had to be searched together. */
    private @Nullable Product allKeys;

    private record Explained(Verdict verdict, VerdictDetail.@Nullable FailedHistory calls) {}

    private record Call(TraceEvent event, long line) {
        private Map<String, Value> arguments() {
            return Objects.requireNonNull(event.args());
        }

        String key() {
            return ((Value.Str) Objects.requireNonNull(arguments().get("k"))).value();
        }

        String field(String name) {
            return arguments().get("op") instanceof Value.Rec op && op.fields().get(name) instanceof Value.Str text ? text.value() : "";
        }

        Access access() {
            String value = field("value");
            return switch (field("f")) {
                case "read", "get" -> Access.only(value, value);
                case "cas" -> Access.only(field("expected"), value);
                case "append" -> Access.always(Access.Change.APPEND, value);
                default -> Access.always(Access.Change.SET, value);
            };
        }
    }

    private HistoryReplay(MappedTrace trace, TraceSource reader, ReplayLimits limits) {
        this.trace = trace;
        this.reader = reader;
        this.limits = limits;
        initial = ((Value.Str) Objects.requireNonNull(reader.header().constants().get("Initial"))).value();
    }

    /**
     * Returns the result for such a history. It is empty for any other trace, and if the settings change the specification or ask about its
     * steps and states, so that the events have to be validated against it. The last parameter is called before the search of each key.
     */
    static Optional<ReplayResult> of(MappedTrace trace, ReplaySettings settings, Runnable nextKey) {
        SpecConfiguration configuration = settings.configuration;
        if (!trace.header().source().containsKey("partition") || !settings.known.equals(KnownDivergences.NONE)
                || !configuration.isPlain()
                || !Set.of("Initial").containsAll(configuration.constants().keySet()) || !new SpecFolders(List.of())
                        .find(trace.header().spec()).equals(Optional.of(trace.spec().engine().specification().module()))) {
            return Optional.empty();
        }
        boolean needsSteps = settings.needsAllBehaviours() || settings.examination.opinion() || settings.examination.second() != null;
        return LogFiles.history(trace.events()).filter(reader -> !needsSteps)
                .map(reader -> new HistoryReplay(trace, reader, settings.limits).result(nextKey));
    }

    private void read() {
        Map<String, Integer> open = new HashMap<>();
        for (TraceEvent event = reader.next(); event != null; event = reader.next()) {
            events.add(event);
            if ("Return".equals(event.action())) {
                int call = Objects.requireNonNull(open.remove(event.node()));
                calls.set(call, new Call(event, reader.line()));
                intervals.set(call, new History.Interval(event.node(), intervals.get(call).start(), event.n()));
                ticks.set(call, new History.Interval(event.node(), ticks.get(call).start(), LogFiles.tick(reader)));
            } else if (!"Fail".equals(event.action())) {
                open.put(event.node(), calls.size());
                calls.add(new Call(event, reader.line()));
                intervals.add(new History.Interval(event.node(), event.n(), History.PENDING));
                ticks.add(new History.Interval(event.node(), LogFiles.tick(reader), History.PENDING));
            }
        }
    }

    private ReplayResult result(Runnable nextKey) {
        long start = System.nanoTime();
        read();
        Parts<Object> parts = new Parts<>(History.of(intervals, 0), call -> calls.get(call).key(), (part, history) -> {
            nextKey.run();
            return decide(part, history);
        });
        Parts.Part<Object> failure = parts.failure().isPresent() ? failureByTicks(parts, nextKey) : null;
        long explained = failure == null ? events.size() : calls.get(failure.lastCall()).event().n() - 1;
        Map<String, Long> actions = new LinkedHashMap<>();
        trace.spec().engine().specification().actions().forEach(action -> actions.put(action, 0L));
        events.stream().limit(explained).forEach(event -> actions.merge(event.action(), 1L, Long::sum));
        List<Finding> warnings = new ArrayList<>(trace.spec().engine().findings());
        warnings.addAll(Finding.each(FindingKind.INPUT_WARNING, reader.notes()));
        if (failure == null && actions.getOrDefault("Return", 0L) == 0) {
            warnings.add(Findings.NO_SUCCESS);
        }
        if (reader.cutShort()) {
            warnings.add(Findings.CUT_SHORT);
        }
        Explained outcome = failure == null ? new Explained(new Verdict.Ok(), null) : explain(failure);
        return new ReplayResult(reader.name(), trace.header(), outcome.verdict(),
                failure == null && reader.complete(),
                explained, actions, warnings, Duration.ofNanos(System.nanoTime() - start), null, trace.spec().engine().steps())
                .with(outcome.calls()).leaving(Unlogged.NOTHING, reader.skipped());
    }

    /** Returns the calls that have no linearization even if events with equal times have another order; null if there are none. */
    private Parts.@Nullable Part<Object> failureByTicks(Parts<Object> parts, Runnable nextKey) {
        History whole = History.of(ticks, 0);
        if (!whole.hasTies()) {
            return parts.failure().orElseThrow();
        }
        parts.retry(part -> {
            nextKey.run();
            return decideByTicks(part.calls());
        });
        if (parts.failure().isPresent() || parts.orderIn(whole).isPresent()) {
            return parts.failure().orElse(null);
        }
        // The orders of the keys contradict that of some process.
        nextKey.run();
        Product merged = new Product(parts.calls(), part -> Cell.of(initial, accesses(part)).orElseThrow());
        allKeys = new Product(parts.calls(), part -> Cell.exact(initial, accesses(part)));
        Linearizability<Object> verdict = decide(whole, merged, allKeys);
        List<Integer> all = IntStream.range(0, calls.size()).boxed().toList();
        return verdict instanceof Linearizability.Yes ? null : new Parts.Part<>(all, whole, verdict);
    }

    private List<Access> accesses(List<Integer> part) {
        return part.stream().map(call -> calls.get(call).access()).toList();
    }

    private Parts.Part<Object> decideByTicks(List<Integer> part) {
        History exact = History.of(part.stream().map(ticks::get).toList(), 0);
        return new Parts.Part<>(part, exact, Linearizer.relaxedFirst(exact, history -> decide(part, history)));
    }

    private Linearizability<Object> decide(List<Integer> part, History history) {
        List<Access> accesses = accesses(part);
        return decide(history, Cell.of(initial, accesses).orElseThrow(), Cell.exact(initial, accesses));
    }

    private Linearizability<Object> decide(History history, Sequential<Object> merged, Sequential<Object> exact) {
        // The default of this limit is lower than that of the linearizer, whose states are smaller than those of a trace.
        int candidates = (int) Math.min(Integer.MAX_VALUE, (long) limits.candidates() * Linearizer.CANDIDATES
                / ReplayLimits.DEFAULT.candidates());
        return Objects.requireNonNull(new Linearizer<>(history, merged, candidates).decide().on(exact));
    }

    private Explained explain(Parts.Part<Object> part) {
        Call call = calls.get(part.lastCall());
        if (part.verdict() instanceof Linearizability.Unknown) {
            return new Explained(new Verdict.Unknown("no linearization was found, and too many remain possible at line " + call.line()
                    + " " + ReplayLimits.limit("candidates", limits.candidates())
                    + (allKeys == null ? "" : ". Each key alone is linearizable, but equal times link them; record finer times"),
                    List.of()), null);
        }
        FailureView<Object> view = new FailureView<>(part, each -> calls.get(each).event().node(), each -> text(calls.get(each)));
        String object = call.key().equals("register") ? "the register" : "key " + call.key();
        Optional<String> value = view.attempt()
                .map(order -> allKeys == null ? order.state() : allKeys.stateFor(part.lastCall(), order.state()))
                .map(state -> shown(state.toString()));
        String reason = "not linearizable: " + text(call) + " by " + FailureView.threadName(call.event().node());
        Timeline timeline = view.timeline(reader.name() + ":" + call.line() + ": " + reason,
                List.of("state     " + object + value.map(known -> " = " + known).orElse(" cannot have the value that the call needs")));
        LoadedSpecification specification = trace.spec().engine().specification();
        Attempt attempt = new Attempt("Return", Fields.of(call.event().args(), Value::toString), "p \\notin DOMAIN waiting[k]",
                specification.location(Objects.requireNonNull(specification.definition("Return")).body()), reason, List.of(), List.of(), 0);
        return new Explained(new Verdict.Diverged(new Divergence(call.event(), call.line(), List.of(attempt), 1, 1,
                value.map(known -> Map.of(object, known)).orElse(Map.of()), List.of(),
                new Divergence.Enabled(List.of(), 0, List.of(), false))), new VerdictDetail.FailedHistory(timeline));
    }

    private String text(Call call) {
        String function = call.field("f");
        String key = allKeys == null ? "" : call.key() + ", ";
        String expected = function.equals("cas") ? shown(call.field("expected")) + ", " : "";
        return function + "(" + key + expected + shown(call.field("value")) + ")";
    }

    /** A long string is shown by its end, where appended parts differ. */
    private String shown(String value) {
        String end = value.length() > SHOWN ? "..." + value.substring(value.length() - SHOWN) : value;
        return trace.header().constants().containsKey("Results") ? '"' + end + '"' : end;
    }
}
