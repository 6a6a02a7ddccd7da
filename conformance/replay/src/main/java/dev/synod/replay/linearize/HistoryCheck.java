package dev.synod.replay.linearize;

import dev.synod.engine.State;
import dev.synod.engine.checks.LoadRequest;
import dev.synod.engine.checks.Tool;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.Plan;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.replay.history.FailureView;
import dev.synod.replay.history.History;
import dev.synod.replay.history.Linearizability;
import dev.synod.replay.history.Linearized;
import dev.synod.replay.history.Parts;
import dev.synod.replay.result.Timeline;
import dev.synod.replay.result.TraceRule;
import dev.synod.replay.source.Library;
import dev.synod.replay.source.SpecBounds;
import dev.synod.replay.source.SpecConfiguration;
import dev.synod.replay.source.SpecException;
import dev.synod.replay.source.SpecFolders;
import dev.synod.replay.source.SpecSource;
import dev.synod.replay.specification.LoadRequests;
import dev.synod.replay.specification.LoadedSpecification;
import dev.synod.spec.checks.RefusedException;
import dev.synod.spec.config.Configuration;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.limit.TimedTask;
import dev.synod.spec.text.UnusableInputException;
import dev.synod.spec.text.Words;
import dev.synod.trace.TraceHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Checks one recorded history, and explains the verdict. */
@NullMarked
public final class HistoryCheck {
    /**
     * How histories are checked.
     *
     * @param module     the specification; null for the one that a trace's header names
     * @param cfg        its configuration; null for the one with the module's name, if there is one and the history is not a trace
     * @param nullIs     the constant that null stands for, or null
     * @param candidates the most states to follow at one event
     */
    public record Request(@Nullable Path module, SpecFolders folders, @Nullable Path cfg, List<Path> library, Set<String> java,
            @Nullable String nullIs, List<String> hidden, int candidates) {}

    /** A verdict. */
    public enum Verdict { LINEARIZABLE, NOT_LINEARIZABLE, UNKNOWN }

    /**
     * The verdict on a history.
     *
     * @param lines    the diagnostic, which ends with the findings
     * @param order    the line numbers of the calls in the order of a linearization; empty if none was found
     * @param timeline the calls around the failure; null if there is none
     */
    public record Result(Verdict verdict, int calls, List<String> lines, List<Long> order, @Nullable Timeline timeline,
            List<Finding> findings) {}

    private record Searched(HistorySearch.Outcome outcome, @Nullable String missed) {}

    private final RecordedHistory recorded;
    private final Request request;
    private final LoadedSpecification specification;
    private final TraceHeader header;
    private final List<ActionCall> calls;
    /** The same, if the nil with which a pending call was invoked is its argument, and not the place of its result. */
    private final List<ActionCall> passingNull;
    private final History history;
    private final List<Finding> notes;
    private final TraceRule rule;
    private volatile @Nullable HistorySearch latest;

    private HistoryCheck(RecordedHistory recorded, Request request, @Nullable String caller, TraceRule rule) {
        this.rule = rule;
        this.recorded = recorded;
        this.request = request;
        TraceHeader given = recorded.header();
        if (request.module() == null && given == null) {
            throw new UnusableInputException(recorded.name(), "a history that names no specification", "--spec FILE", "add the option");
        }
        Path module = request.module() != null ? request.module() : request.folders().moduleFor(given);
        Path beside = Path.of(module.toString().replaceFirst("(\\.tla)?$", ".cfg"));
        Path cfg = request.cfg() == null && given == null && Files.isRegularFile(beside) ? beside : request.cfg();
        Configuration read = cfg == null ? LoadRequest.NO_CONFIGURATION : Configuration.read(cfg);
        SpecConfiguration configuration = cfg == null ? SpecConfiguration.NONE : SpecConfiguration.of(read);
        LoadRequest load = new LoadRequest(Tool.LINEARIZATION, read,
                request.nullIs() == null || configuration.gives(request.nullIs()) ? Map.of() : Map.of(request.nullIs(), "--null"), "");
        given = given != null ? given : TraceHeader.of(String.valueOf(module.getFileName()).replaceFirst("\\.tla$", ""));
        given = caller == null ? given : given.withSelf(caller);
        header = configuration.applied(request.nullIs() == null ? given : given.withNullConstant(request.nullIs()));
        specification = new LoadedSpecification(new SpecSource(module, new Library(module, request.library(), request.java()), header,
                SpecBounds.NONE, configuration),
                recorded.header() == null ? load : load.supplying(LoadRequests.constants(header), LoadRequests.HEADER), null);
        String self = header.self();
        if (self != null && specification.plans().stream().allMatch(plan -> plan.target(null, self) == null)) {
            throw new UnusableInputException(recorded.name(), caller != null ? "--self " + self : "\"self\":\"" + self + "\" in the header",
                    "an argument of some action of " + specification.moduleName(), "correct the name");
        }
        LoggedArguments logged = new LoggedArguments(recorded, header.nullConstant() != null);
        ParameterTypes types = new ParameterTypes(specification, recorded.name());
        calls = recorded.calls().stream()
                .map(entry -> ActionCall.of(entry, logged, types, recorded.name(), specification, header))
                .toList();
        passingNull = IntStream.range(0, calls.size()).mapToObj(call -> {
            RecordedHistory.Entry entry = recorded.calls().get(call);
            return entry.logged() != null && logged.mayPassNull(entry.logged()) ? calls.get(call).passingNull(types, entry.line())
                    : calls.get(call);
        }).toList();
        history = History.of(recorded.calls().stream().map(RecordedHistory.Entry::interval).toList(), header.options().skew());
        notes = new CopyOnWriteArrayList<>(recorded.notes());
        notes.addAll(specification.notes());
        try {
            notes.addAll(RefusedException.unlessErrors(specification.formulas().skippedProperties()));
        } catch (RefusedException e) {
            throw e.unusable();
        }
        notes.addAll(specification.slips().inModel(specification.formulas(), specification::isInConstants, specification::isInHeader));
    }

    /** Checks a file. Input that cannot be used causes an exception whose message says why. */
    public static Result of(Path file, Request request) throws IOException {
        return of(file, request, null, Duration.ZERO, new TraceRule(List.of(), false, "--accept"));
    }

    /**
     * Checks a file, as the other method does.
     *
     * @param self  the parameter that is the calling process; null for none, or for the one that a trace's header names
     * @param limit the time after which the search ends without a verdict; zero for none
     * @param rule  decides which findings leave a linearizable history unknown
     */
    public static Result of(Path file, Request request, @Nullable String self, Duration limit, TraceRule rule) throws IOException {
        RecordedHistory recorded = RecordedHistory.read(file);
        if (!recorded.complete()) {
            throw new UnusableInputException(recorded.name(), "a file that was cut short", "a complete history", "record it again");
        }
        HistoryCheck check = new HistoryCheck(recorded, request, self, rule);
        Supplier<Result> late = () -> check.unknown("no verdict within the time limit" + check.obstacle() + ". Raise --time-limit");
        try {
            return TimedTask.within(Optional.of(limit).filter(time -> !time.isZero()), check::decide).orElseGet(late);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return late.get();
        } catch (LimitException e) {
            return check.unknown(String.valueOf(e.getMessage()));
        } catch (EvalException e) {
            throw new SpecException(check.specification.module() + ": " + e.getMessage());
        }
    }

    private String obstacle() {
        return Optional.ofNullable(latest).map(HistorySearch::obstacle).map(cause -> ". The fast search is blocked by " + cause).orElse("");
    }

    private Result unknown(String why) {
        return result(Verdict.UNKNOWN, "unknown: " + why, List.of(), List.of(), null);
    }

    private Result decide() {
        if (IntStream.range(0, history.size()).allMatch(history::isPending)) {
            return result(Verdict.UNKNOWN, "unknown: no call has returned", List.of(), List.of(), null);
        }
        List<String> invariants = specification.configuration().properties().invariants();
        Searched search = search(withoutIncomplete(calls));
        if (search.outcome().failure() != null && calls.stream().anyMatch(ActionCall::incomplete)) {
            // With any value for an incomplete argument the calls allow too much, so only a refutation counts.
            search = search(calls);
            Optional<Integer> needed = search.outcome().order().stream().filter(call -> calls.get(call).incomplete()).findFirst();
            if (needed.isPresent()) {
                return unknown("no linearization was found without the call in line " + line(needed.get()) + ", which has no response "
                        + "and an argument that is known only in part. Give its results parameters of their own");
            }
        }
        Optional<Integer> doubtful = search.outcome().order().stream().filter(call -> !calls.get(call).equals(passingNull.get(call)))
                .findFirst();
        if (doubtful.isPresent()) {
            search = search(withoutIncomplete(passingNull));
            if (search.outcome().failure() != null) {
                return result(Verdict.UNKNOWN, "unknown: no linearization was found if the nil in line " + line(doubtful.get())
                        + " is an argument (see --null). If it stands for an unknown result, leave the value out",
                        List.of(), List.of(), null);
            }
        }
        HistorySearch.Outcome outcome = search.outcome();
        Parts.Part<State> failure = outcome.failure();
        if (failure == null) {
            return linearizable(outcome.order());
        } else if (failure.verdict() instanceof Linearizability.Unknown) {
            return result(Verdict.UNKNOWN, "unknown: no linearization was found, and too many remain possible at line "
                    + line(failure.lastCall()) + obstacle() + ". Raise --candidates", List.of(), List.of(), null);
        } else if (search.missed() != null) {
            return result(Verdict.UNKNOWN, "unknown: no linearization was found, but " + search.missed(), List.of(), List.of(), null);
        }
        return refuted(failure, outcome.used(), invariants);
    }

    private Result linearizable(List<Integer> order) {
        long pending = IntStream.range(0, history.size()).filter(history::isPending).count();
        if (pending > 0) {
            notes.add(0, Finding.of(FindingKind.PENDING_CALLS, "calls without a response, which may have had any result: " + pending));
        }
        TraceRule.Judged judged = rule.judge(notes, specification.moduleName());
        notes.clear();
        notes.addAll(judged.findings());
        return judged.blocking().isEmpty() ? result(Verdict.LINEARIZABLE, "linearizable, " + Words.of(calls.size(), "call"), List.of(),
                order.stream().map(this::line).toList(), null) : unknown("a linearization was found, but " + judged.reason());
    }

    private static List<ActionCall> withoutIncomplete(List<ActionCall> all) {
        return all.stream().map(call -> call.incomplete() ? call.leftOut() : call).toList();
    }

    /** Tries one order of the events that have equal times. A failure counts only if their other orders fail too. */
    private Searched search(List<ActionCall> read) {
        Searched ordered = search(read, history);
        if (ordered.outcome().failure() == null || recorded.header() != null) {
            return ordered;
        }
        History exact = History.of(recorded.calls().stream().map(RecordedHistory.Entry::ticks).toList(), 0);
        return exact.hasTies() ? search(read, exact) : ordered;
    }

    private Searched search(List<ActionCall> read, History order) {
        HistorySearch search = new HistorySearch(specification, order, read, initial(), request.candidates());
        latest = search;
        HistorySearch.Outcome outcome = search.run(hidden(), specification.configuration().properties().invariants().stream()
                .map(name -> Model.formula(specification.engine(), name)).toList());
        return new Searched(outcome, search.missed());
    }

    private List<Plan> hidden() {
        List<Plan> hidden = new ArrayList<>();
        Stream.concat(header.hidden().stream(), request.hidden().stream()).distinct().forEach(action -> {
            List<Plan> plans = specification.named(action);
            if (plans == null) {
                throw new UnusableInputException(specification.moduleName(), "no action " + action,
                        "hidden actions among " + specification.actions(), "correct the name");
            }
            hidden.addAll(plans);
        });
        return hidden;
    }

    private List<State> initial() {
        List<State> initial = new ArrayList<>(specification.initial());
        header.initial().forEach((name, value) -> {
            if (!specification.variables().containsKey(name)) {
                throw new SpecException(recorded.name() + ":1: " + name + " is not a variable of " + specification.moduleName());
            }
            initial.removeIf(state -> !state.get(specification.variables().get(name)).equals(specification.values().decode(value)));
        });
        if (initial.isEmpty()) {
            throw new SpecException(specification.module() + ": no initial state fits " + recorded.name());
        }
        return initial;
    }

    private long line(int call) {
        return recorded.calls().get(call).line();
    }

    private Result refuted(Parts.Part<State> part, List<Location> used, List<String> invariants) {
        int failed = part.lastCall();
        ActionCall call = calls.get(failed);
        FailureView<State> view = new FailureView<>(part, this::thread, each -> calls.get(each).toString());
        List<String> explanation = new ArrayList<>();
        view.attempt().map(Linearized::state).ifPresent(state -> {
            if (recorded.header() == null) {
                new TypeConfusion(specification, call, state, recorded.name(), line(failed)).refuse();
            }
            if (!used.isEmpty()) {
                explanation.add("state     " + used.stream().map(location -> location.shown(state)).collect(Collectors.joining(", ")));
            }
            specification.steps().whyDisabled(state, call.action(), call.arguments(), specification.unknown())
                    .ifPresent(obstacle -> explanation.addAll(Obstructions.lines(obstacle)));
        });
        if (!invariants.isEmpty()) {
            explanation.add("note      only states that satisfy " + String.join(", ", invariants) + " count");
        }
        String headline = "not linearizable: line " + line(failed) + ", " + call + " by " + FailureView.threadName(thread(failed));
        Timeline timeline = view.timeline(recorded.name() + ": " + headline, explanation);
        return result(Verdict.NOT_LINEARIZABLE, headline, timeline.lines(), List.of(), timeline);
    }

    private String thread(int call) {
        return Objects.toString(recorded.calls().get(call).interval().thread());
    }

    private Result result(Verdict verdict, String headline, List<String> details, List<Long> order, @Nullable Timeline timeline) {
        List<String> lines = new ArrayList<>(List.of(recorded.name() + ": " + headline));
        details.forEach(line -> lines.add("  " + line));
        notes.forEach(note -> lines.add(note.row()));
        return new Result(verdict, calls.size(), lines, order, timeline, List.copyOf(notes));
    }
}
