package dev.synod.checker;

import dev.synod.engine.Evaluator;
import dev.synod.engine.State;
import dev.synod.engine.model.Culprit;
import dev.synod.engine.model.Model;
import dev.synod.engine.model.RejectedEvent;
import dev.synod.engine.search.QueueCheck;
import dev.synod.engine.search.SearchResult;
import dev.synod.engine.value.EvalException;
import dev.synod.engine.value.LimitException;
import dev.synod.engine.value.ValueText;
import dev.synod.spec.finding.Finding;
import dev.synod.spec.finding.FindingKind;
import dev.synod.spec.finding.Place;
import dev.synod.tlc.result.CheckResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Explains why a trace specification gets no further in its log: the event, the action and its false conjunct. */
@NullMarked
final class Rejection {
    private static final Duration TIME = Duration.ofSeconds(20);
    private static final int MOST_CALLERS = 6;

    private Rejection() {
    }

    /** Returns whether a result is of a kind by which trace specifications reject a log. */
    static boolean appliesTo(CheckResult result) {
        return result instanceof CheckResult.AssumptionFailed || result instanceof CheckResult.Deadlock
                || result instanceof CheckResult.LivenessViolation violation && violation.lasso().stuttering();
    }

    /** Examines the last state of a counterexample that stops there. */
    static Optional<Finding> atEndOf(SearchResult found, Model model) {
        int length = found.behaviour().size();
        boolean stutters = found.verdict() == SearchResult.Verdict.LIVENESS && found.loop() == length - 1;
        boolean stops = stutters || found.verdict() == SearchResult.Verdict.DEADLOCK;
        return stops ? in(found.behaviour().subList(length - 1, length), length, model) : Optional.empty();
    }

    /** Examines the states in which the search ended, which lie on one level. Returns nothing if they have no unmatched event. */
    static Optional<Finding> in(List<State> states, int level, Model model) {
        Evaluator evaluator = new Evaluator(model.engine());
        evaluator.watch().limit(TIME.toNanos());
        try {
            return RejectedEvent.in(states, level, model, evaluator).flatMap(found -> finding(found, level, model));
        } catch (EvalException | LimitException e) {
            // The failure is then reported like that of any other model.
            return Optional.empty();
        }
    }

    private static Optional<Finding> finding(RejectedEvent.Found found, int level, Model model) {
        String event = "the event at " + found.place() + ", in state " + level + ":\n" + Cause.shortened(ValueText.of(found.event()));
        if (found.matches() > 1 && QueueCheck.appliesTo(model)) {
            return Optional.of(Finding.of(FindingKind.REJECTED_EVENT, Place.NONE, found.matches() + " different steps match " + event,
                    "If the log may leave that open, demand only TLCGet(\"queue\") > 0"));
        } else if (found.causes().isEmpty()) {
            return Optional.empty();
        }
        List<String> lines = new ArrayList<>(List.of("no step matches " + event));
        for (Culprit cause : found.causes()) {
            lines.add(Cause.shortened(Place.of(cause.position()) + "  " + cause.text()));
            lines.add("    " + Cause.shortened(cause.reason()));
            if (!cause.values().isEmpty()) {
                lines.add("    where " + Cause.shortened(String.join(", ", cause.values())));
            }
            if (!cause.callers().isEmpty()) {
                lines.add("    in " + cause.callers().stream().limit(MOST_CALLERS).collect(Collectors.joining(", in ")));
            }
        }
        return Optional.of(Finding.of(FindingKind.REJECTED_EVENT, Place.NONE, String.join("\n", lines), ""));
    }
}
