package dev.synod.web.step;

import dev.synod.check.ResultKind;
import dev.synod.engine.model.Obstacle;
import dev.synod.engine.value.BoolValue;
import dev.synod.engine.value.LimitException;
import dev.synod.replay.TraceWalk;
import dev.synod.replay.explanation.GuardCauses;
import dev.synod.replay.result.Verdict;
import dev.synod.spec.analysis.ModuleComments;
import dev.synod.spec.text.Words;
import dev.synod.trace.TraceHeader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Finds what is wrong with a trace: by its verdict, by the steps of its run, and by what the tool that wrote it says in the header's
 * source. Invariants, deadlocks and the closing of a loop are evaluated again. Other claims are shown as they were recorded.
 */
@NullMarked
final class Failures {
    /** The keys of a header's source for an invariant that faults outside the system model violate, and for the event. */
    static final String FAULTS_VIOLATE = "faultsViolate";
    static final String FAULTS_VIOLATE_AT = "faultsViolateAt";

    private static final Duration EACH_INVARIANT = Duration.ofSeconds(2);

    private final TraceWalk walk;
    private final TraceRun run;
    private final Consumer<String> notes;
    private final List<Failure> found = new ArrayList<>();
    private final Set<String> violated = new HashSet<>();

    private Failures(TraceWalk walk, TraceRun run, Consumer<String> notes) {
        this.walk = walk;
        this.run = run;
        this.notes = notes;
    }

    /** Returns the failures, the consequences before the forbidden steps that led to them. */
    static List<Failure> of(TraceWalk walk, TraceRun run, List<String> invariants, Consumer<String> notes) {
        Failures failures = new Failures(walk, run, notes);
        failures.addHarmOfFaults();
        failures.addForbiddenSteps();
        failures.addVerdict();
        if (!run.last().isRoot() && (!failures.found.isEmpty() || isCounterexample(walk.header()))) {
            failures.addClaims(failures.addInvariants(invariants));
        }
        return failures.found.stream().sorted(Comparator.comparing(Failure::kind)).toList();
    }

    /** Returns whether a header says that its trace ends in a failure. */
    static boolean isCounterexample(TraceHeader header) {
        return Stream.of("violates", "failure", "loop").anyMatch(header.source()::containsKey) || claimsDeadlock(header)
                || claim(header, "result").equals(Optional.of(ResultKind.EVALUATION_ERROR.label()));
    }

    static Optional<String> claim(TraceHeader header, String key) {
        return header.source().get(key) instanceof dev.synod.trace.Value.Str text ? Optional.of(text.value()) : Optional.empty();
    }

    private static boolean claimsDeadlock(TraceHeader header) {
        return claim(header, "result").equals(Optional.of(ResultKind.DEADLOCK_FAILURE.label()));
    }

    private void addHarmOfFaults() {
        Optional<Integer> event = claim(walk.header(), FAULTS_VIOLATE_AT).filter(text -> text.matches("\\d{1,9}"))
                .map(Integer::valueOf).filter(number -> number <= run.last().events);
        Optional<String> invariant = claim(walk.header(), FAULTS_VIOLATE);
        if (event.isPresent() && invariant.isPresent()) {
            addViolation(invariant.get(), run.after(event.get()));
            notes.accept("The violation of " + invariant.get() + " is the one that was recorded. A trace has no events for loss and "
                    + "duplication, so the network and the invariants are shown without them");
        }
    }

    private void addForbiddenSteps() {
        List<RunTree.Node> steps = run.last().path().stream().filter(node -> node.move().forbidden() != null).toList();
        if (!steps.isEmpty()) {
            RunTree.Node first = steps.get(0);
            Obstacle obstacle = Objects.requireNonNull(first.move().forbidden());
            String rule = isRejected(walk, first) ? walk.result().rule()
                    : GuardCauses.rule(walk.specification().evaluator(), obstacle.cause().guard());
            add(Failure.Kind.FORBIDDEN, "The specification forbids step " + first.depth + ", " + first.move().action()
                    + (steps.size() == 1 ? "" : ", and " + Words.of(steps.size() - 1, "later step")), first, rule);
        } else if (walk.result().verdict() instanceof Verdict.Diverged diverged) {
            add(Failure.Kind.FORBIDDEN, "The trace leaves the specification: " + diverged.divergence().closest().reason(),
                    run.lastGood(walk), walk.result().rule());
        }
    }

    private void addVerdict() {
        if (walk.result().verdict() instanceof Verdict.Violated verdict) {
            verdict.violations().forEach(each -> addViolation(each.property(), run.after(each.event() == null ? 0 : each.event().n())));
        } else if (walk.result().verdict() instanceof Verdict.Failed failed) {
            add(Failure.Kind.EXCEPTION, "The code of " + failed.failure().node() + " fails in " + failed.failure().action() + ": "
                    + failed.failure().reason(), run.last());
        }
    }

    /** Adds each invariant at the first state that violates it, and returns those that hold in all states. */
    private Set<String> addInvariants(List<String> invariants) {
        Set<String> holding = new HashSet<>();
        for (String name : invariants) {
            try {
                Expressions.Parsed invariant = Expressions.of(walk.specification()).parse(name);
                Limits.call(EACH_INVARIANT, () -> run.last().path().stream().filter(node -> !holds(invariant, node)).findFirst())
                        .ifPresentOrElse(node -> addViolation(name, node), () -> holding.add(name));
            } catch (StepException e) {
                // The list of invariants says in each state why it has no value.
            }
        }
        return holding;
    }

    private static boolean holds(Expressions.Parsed invariant, RunTree.Node node) {
        LimitException.checkInterrupt();
        return BoolValue.truth(invariant.value(node));
    }

    /** Returns whether a step is the event that validation has rejected, and no code has taken it. */
    static boolean isRejected(TraceWalk walk, RunTree.Node node) {
        return node.move().code() == null && walk.result().verdict() instanceof Verdict.Diverged diverged
                && diverged.divergence().event().n() == node.events;
    }

    private void addViolation(String property, RunTree.Node node) {
        if (violated.add(property)) {
            String text = property + " is violated " + place(node) + ".";
            found.add(new Failure(Failure.Kind.VIOLATION, text, node, property, comment(property)));
        }
    }

    private String comment(String property) {
        return ModuleComments.ofDefinition(walk.specification().engine().spec(), property);
    }

    private void addClaims(Set<String> holding) {
        TraceHeader header = walk.header();
        Optional<String> property = claim(header, "violates");
        Optional<String> sentence = claim(header, "failure");
        Optional<Loop> loop = Loop.of(walk, run.last());
        if (loop.isPresent()) {
            add(Failure.Kind.LIVENESS, property.map(name -> name + " is violated").orElse("The run is infinite") + ": "
                    + loop.get().text(), run.last(), property.map(this::comment).orElse(""));
            notes.accept("The violation of liveness is the one that was recorded. This page checks its steps and that its loop closes");
        } else if (header.source().containsKey("loop")) {
            add(Failure.Kind.REPORTED, "The trace was recorded as a loop" + property.map(name -> " that violates " + name).orElse("")
                    + ", but its last state is not the loop's first", run.last());
        } else if (property.isPresent() && holding.contains(property.get())) {
            notes.accept("The trace was recorded as a counterexample to " + property.get() + ", which now holds in all of its states");
        } else if (property.isPresent() && sentence.isEmpty() && !violated.contains(property.get())) {
            add(Failure.Kind.VIOLATION, "The trace was recorded as a violation of " + property.get(), run.last());
        }
        sentence.ifPresent(text -> add(Failure.Kind.REPORTED, text, run.last()));
        if (claimsDeadlock(header)) {
            addDeadlock();
        } else if (property.isEmpty() && found.isEmpty()) {
            claim(header, "result").ifPresent(result -> add(Failure.Kind.REPORTED, "The model check ended here: " + result, run.last()));
        }
    }

    private void addDeadlock() {
        if (run.stepping().moves(run.last().position(), null, Map.of(), true).moves().isEmpty()) {
            add(Failure.Kind.DEADLOCK, "Deadlock: no step is enabled " + place(run.last()), run.last());
        } else {
            notes.accept("The trace was recorded as a deadlock, but a step is now enabled in its last state");
        }
    }

    private static String place(RunTree.Node node) {
        return node.depth <= 0 ? "in the initial state" : "after step " + node.depth;
    }

    private void add(Failure.Kind kind, String text, RunTree.Node node) {
        add(kind, text, node, "");
    }

    private void add(Failure.Kind kind, String text, RunTree.Node node, String rule) {
        found.add(new Failure(kind, text.endsWith(".") ? text : text + ".", node, "", rule));
    }
}
